package io.polarj.server.cluster;

import io.netty.channel.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.route.ClientGate;
import io.polarj.server.route.ClientRouter;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * This host's part of a started instance: its ports, and its roles unless it sleeps. Asleep, it has
 * no process, thread or timer. Not thread-safe.
 */
@NullMarked
final class RunningInstance implements AutoCloseable {
  /** A client may have to wait for a stop, the replacement of a lost host, and a start. */
  private static final Duration WAKE_WAIT = Duration.ofMinutes(1);

  private final InstanceHost host;
  private final InstanceRecord started;
  private final InstanceDirectory directory;
  private final Address address;
  private final boolean hasProxy;
  private final ClientGate gate;
  private final ClientRouter router;
  private @Nullable InstanceRoles roles;
  private boolean announced;

  /** Opens no port yet. The directory must hold the record. {@code onWaiting} must not block. */
  RunningInstance(InstanceHost host, InstanceRecord record, Runnable onWaiting) {
    this.host = host;
    started = record;
    directory = new InstanceDirectory(host.pool().data(), record.name());
    Settings settings = Settings.read(directory.path());
    address = new Address(settings.sqlHost(), record.spec().primaryPort());
    hasProxy = settings.get(ClientKeys.PROXY);
    EventLoop loop = host.routerLoop();
    gate = new ClientGate(loop, onWaiting);
    router =
        new ClientRouter(
            loop,
            settings.get(ClientKeys.MYSQL_HOST),
            gate,
            settings.get(ClientKeys.INSTANCE_SLEEP_AFTER).isPresent()
                ? WAKE_WAIT
                : ClientRouter.FAILOVER_WAIT);
  }

  /** Whether the host has a part in it. A port that the operator chose may be taken elsewhere. */
  static boolean isWanted(InstanceRecord record, String host) {
    return record.state().isStarted()
        && (record.spec().ownPort() == 0 || record.spec().hosts().contains(host));
  }

  /** Whether {@link #converge} can apply that record, or else the roles must restart. */
  boolean canFollow(InstanceRecord next) {
    return isWanted(next, host.name())
        && next.id() == started.id()
        && next.isLocal() == started.isLocal()
        && next.spec().firstPort() == started.spec().firstPort()
        && next.spec().ownPort() == started.spec().ownPort()
        && next.spec().settings().equals(started.spec().settings());
  }

  boolean hasClients() {
    return gate.hasClients();
  }

  /** Holds new clients back, and stops the roles, as far as the state demands. */
  void restrict(InstanceState state) {
    if (state.holdsClients()) {
      gate.open(false);
    }
    if (state == InstanceState.SLEEPING && roles != null) {
      roles.close();
      roles = null;
    }
  }

  /**
   * Opens the ports, and runs the roles if the instance is awake. After a failure it can be
   * repeated.
   */
  void converge(InstanceRecord record) {
    InstanceSpec spec = record.spec();
    router.listen(spec.primaryPort());
    if (spec.ownPort() == 0 || spec.replicas() > 0) {
      router.listen(spec.readPort());
    }
    if (hasProxy && spec.hosts().contains(host.name())) {
      router.listen(spec.proxyPort());
    } else {
      router.stopListening(spec.proxyPort());
    }
    if (record.state().holdsClients()) {
      announce();
      return;
    }
    if (roles == null) {
      roles = new InstanceRoles(host, directory.path(), record, router);
    }
    gate.open(true);
    router.retryNow();
    roles.converge(record, this::announce);
  }

  private void announce() {
    if (!announced) {
      directory.announce(Optional.of(address));
      announced = true;
    }
  }

  @Override
  public void close() {
    RunningRoles.closeInOrder(
        () -> directory.announce(Optional.empty()), router::stopListening, roles, router);
  }
}
