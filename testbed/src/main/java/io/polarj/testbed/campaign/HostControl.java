package io.polarj.testbed.campaign;

import io.polarj.testbed.campaign.Round.Role;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The operations of which {@link HostFaults} composes its faults. Real and simulated hosts each
 * implement them.
 *
 * @param <H> a host
 */
@NullMarked
public interface HostControl<H> {
  /** A process that runs when it is looked up. */
  interface RoleProcess {
    ActiveFault kill();

    ActiveFault freeze();
  }

  RoleProcess process(H host, Role role);

  ActiveFault freeze(H host);

  /** No peer sees a connection close. */
  ActiveFault cutPower(H host);

  /** Silently drops a percentage of the packets in one direction. */
  ActiveFault drop(H sender, H receiver, int percent);

  /** Silently drops the packets from one host's node to another host's proxy. */
  ActiveFault dropReplies(H sender, H receiver);

  /** Returns when the links from these hosts' proxies, whose replies are dropped, have failed. */
  void breakLinks(H node, List<H> proxies);

  /**
   * Runs an action that ends the primary, and waits until one of the candidates has been appointed,
   * or also serves. The result is empty if other faults prevent that.
   */
  Optional<H> successorAfter(Runnable action, List<H> candidates, boolean serving);
}
