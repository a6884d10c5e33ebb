package io.polarj.server.monitor;

import io.polarj.engine.api.LockReport;
import io.polarj.sql.exec.admin.StatusVariables;
import io.polarj.sql.protocol.ServerContext;
import io.polarj.sql.session.monitor.DigestTable;
import io.polarj.sql.session.monitor.LatencyHistogram;
import io.polarj.sql.session.monitor.NodeStatistics;
import io.polarj.sql.session.monitor.StatementDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A database node's statistics at one moment. It contains no literals and no row data. A node of
 * the previous release omits new fields, and its console ignores them.
 *
 * @param clockMillis the node's monotonic clock, for rates between two snapshots
 * @param status the numeric values of SHOW GLOBAL STATUS, and the {@link Resources}
 */
public record NodeSnapshot(
    long clockMillis,
    Map<String, Long> status,
    LatencyHistogram latency,
    List<DigestTable.Summary> statements,
    List<LockWait> lockWaits) {
  private static final int MAX_ROWS = 50;

  /** A connection that waits for a row lock or a metadata lock. */
  public record LockWait(
      long connection,
      String digest,
      String object,
      String mode,
      long millis,
      List<Long> blockers) {}

  static NodeSnapshot of(ServerContext server, Map<String, Long> resources) {
    Map<String, Long> status = new TreeMap<>(resources);
    status.putAll(StatusVariables.global(server.services(), server.engine()));
    NodeStatistics statistics = server.services().sessions().statistics();
    return new NodeSnapshot(
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
        status,
        statistics.latency(),
        statistics.digests().top(MAX_ROWS),
        server.services().engine().lockMonitor().waits().waiters().stream()
            .sorted(Comparator.comparing(LockReport.Waiter::since))
            .limit(MAX_ROWS)
            .map(NodeSnapshot::lockWait)
            .toList());
  }

  private static LockWait lockWait(LockReport.Waiter waiter) {
    LockReport.Lock lock = waiter.lock();
    return new LockWait(
        waiter.owner().connectionId(),
        StatementDigest.inUnknownMode(Objects.toString(waiter.owner().statement(), "")).text(),
        Stream.of(lock.schema(), lock.table(), lock.index())
            .filter(name -> name != null && !name.isEmpty())
            .collect(Collectors.joining(".")),
        lock.mode(),
        Duration.between(waiter.since(), Instant.now()).toMillis(),
        waiter.blockers().stream()
            .map(blocker -> blocker.owner().connectionId())
            .distinct()
            .toList());
  }
}
