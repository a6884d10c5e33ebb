package io.polarj.server.node;

import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.server.config.ClientKeys;
import io.polarj.sql.session.SessionRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Tells PolarCtrl when a node may sleep. Only a session that has logged in restarts the idle time,
 * so port probes keep no instance awake. Thread-safe.
 */
@NullMarked
final class IdleWatch {
  private final Optional<Duration> limit;
  private final SessionRegistry sessions;
  private long endedSessions;
  private long activeNanos = System.nanoTime();

  IdleWatch(NodeEnvironment node, SessionRegistry sessions) {
    this.sessions = sessions;
    limit =
        node.settings()
            .get(ClientKeys.INSTANCE_SLEEP_AFTER)
            .filter(_ -> !node.cluster().instance().isDefault());
  }

  /**
   * {@code idleUntilMillis} returns the time of the node's next background work, or 0 if it has
   * some.
   */
  synchronized NodeReport addTo(NodeReport report, boolean started, LongSupplier idleUntilMillis) {
    if (limit.isEmpty() || sessions.size() > 0) {
      return report;
    }
    long ended = sessions.endedConnections().values().stream().mapToLong(Long::longValue).sum();
    if (!started || ended != endedSessions) {
      endedSessions = ended;
      activeNanos = System.nanoTime();
    }
    long until =
        System.nanoTime() - activeNanos < limit.get().toNanos() ? 0 : idleUntilMillis.getAsLong();
    return until == 0 ? report : report.with(ServiceInfo.IDLE_UNTIL, until);
  }
}
