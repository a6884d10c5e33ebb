package io.polarj.server.cluster;

import com.sun.management.UnixOperatingSystemMXBean;
import io.polarj.server.config.Host;
import io.polarj.sql.session.ConnectionSlots;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * Checks that the limit on open files, which the roles inherit, covers {@code max.connections}. A
 * process without free descriptors cannot even accept an administrator.
 */
final class DescriptorLimit {
  /** The epoll, event and timer descriptors that a connection has besides its socket. */
  private static final int PER_BUSY_CONNECTION = 3;

  /** A process is not expected to have more busy connections than this. */
  private static final int MAX_BUSY = 4096;

  /** For libraries, disks, temporary files and the connections between roles. */
  private static final int RESERVED = 1024;

  private DescriptorLimit() {}

  /** {@code processes}: whether each role gets a process of its own. */
  static Optional<String> warning(HostPlan plan, boolean processes) {
    int nodes = plan.nodes().size();
    boolean servesClients = nodes > 0 || plan.runs(Host.Role.PROXY);
    return servesClients
        ? warning(current(), plan.settings().maxConnections(), processes ? 1 : Math.max(1, nodes))
        : Optional.empty();
  }

  static long current() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        ? system.getMaxFileDescriptorCount()
        : Long.MAX_VALUE;
  }

  static Optional<String> warning(long limit, long maxConnections, int nodesPerProcess) {
    long sockets = (maxConnections + ConnectionSlots.maxPending(maxConnections)) * nodesPerProcess;
    long needed = RESERVED + sockets + PER_BUSY_CONNECTION * Math.min(sockets, MAX_BUSY);
    return limit >= needed
        ? Optional.empty()
        : Optional.of(
            ("max.connections = %d may need %d open files, but the limit is %d. Raise it with"
                    + " `ulimit -n` or systemd's LimitNOFILE, or lower max.connections.")
                .formatted(maxConnections, needed, limit));
  }
}
