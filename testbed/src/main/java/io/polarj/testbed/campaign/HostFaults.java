package io.polarj.testbed.campaign;

import io.polarj.testbed.campaign.HostControl.RoleProcess;
import io.polarj.testbed.campaign.Round.Role;
import io.polarj.testbed.support.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The faults of the network and of processes, for real and simulated hosts.
 *
 * @param others the cluster's hosts without the victim
 * @param link the path that {@link Fault#DROP_LINK} cuts
 */
@NullMarked
public record HostFaults<H>(
    HostControl<H> control, Round round, H victim, List<H> others, Link<H> link) {
  private static final int ALL_PERCENT = 100;

  /** Long enough to include a checkpoint. */
  private static final Duration UNHEARD = Duration.ofSeconds(2);

  /** The packets from each sender to each receiver. */
  public record Link<H>(List<H> senders, List<H> receivers) {
    public Link<H> reversed() {
      return new Link<>(receivers, senders);
    }

    public boolean touches(H host) {
      return senders.contains(host) || receivers.contains(host);
    }

    @Override
    public String toString() {
      return "from " + senders + " to " + receivers;
    }
  }

  public ActiveFault inject(Fault fault) {
    Link<H> outgoing = new Link<>(List.of(victim), others);
    return switch (fault) {
      case IDLE, GROWTH -> ActiveFault.ENDS_BY_ITSELF; // The workloads play these.
      case DROP_OUTGOING -> drop(outgoing, ALL_PERCENT);
      case DROP_INCOMING -> drop(outgoing.reversed(), ALL_PERCENT);
      case DROP_LINK -> drop(link, ALL_PERCENT);
      case PACKET_LOSS ->
          drop(outgoing, round.lossPercent()).and(drop(outgoing.reversed(), round.lossPercent()));
      case BREAK_LINKS -> {
        ActiveFault dropped = dropReplies();
        control.breakLinks(victim, others);
        yield dropped;
      }
      case KILL -> process(Role.NODE).kill();
      case KILLED_SERVER -> process(Role.CHUNKSERVER).kill();
      case KILLED_POLARCTRL -> process(Role.POLARCTRL).kill();
      case KILL_PROXY -> process(Role.PROXY).kill();
      case KILL_ROLE -> process(round.role()).kill();
      case KILL_UNHEARD_NODE -> {
        ActiveFault dropped = dropReplies();
        Waits.pause(UNHEARD);
        yield dropped.and(process(Role.NODE).kill());
      }
      case KILL_SUCCESSOR -> killSuccessor();
      case KILL_HOST -> control.cutPower(victim);
      case FREEZE -> process(Role.NODE).freeze();
      case FREEZE_ROLE -> process(round.role()).freeze();
      case FREEZE_HOST -> control.freeze(victim);
      default -> throw new IllegalArgumentException(fault + " is not a fault of these hosts");
    };
  }

  private RoleProcess process(Role role) {
    return control.process(victim, role);
  }

  private ActiveFault drop(Link<H> path, int percent) {
    ActiveFault all = ActiveFault.ENDS_BY_ITSELF;
    for (H sender : path.senders()) {
      for (H receiver : path.receivers()) {
        all = all.and(control.drop(sender, receiver, percent));
      }
    }
    return all;
  }

  private ActiveFault dropReplies() {
    return others.stream()
        .map(receiver -> control.dropReplies(victim, receiver))
        .reduce(ActiveFault.ENDS_BY_ITSELF, ActiveFault::and);
  }

  /** The nodes are looked up first, so that the second kill can meet the promotion. */
  private ActiveFault killSuccessor() {
    Map<H, RoleProcess> nodes = new HashMap<>();
    others.forEach(host -> nodes.put(host, control.process(host, Role.NODE)));
    List<ActiveFault> kills = new ArrayList<>();
    control
        .successorAfter(() -> kills.add(process(Role.NODE).kill()), others, round.number() % 2 == 0)
        .map(nodes::get)
        .ifPresent(successor -> kills.add(successor.kill()));
    return kills.stream().reduce(ActiveFault.ENDS_BY_ITSELF, ActiveFault::and);
  }
}
