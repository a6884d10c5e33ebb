package io.polarj.sql.session.monitor;

import io.polarj.sql.context.StatusCounter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The statistics of a node since its start. Sessions count on their own, and a reader sums them.
 * Thread-safe.
 */
public final class NodeStatistics {
  private final Set<SessionStatistics> connected = new HashSet<>();
  private final Counters disconnected = new Counters();
  private final DigestTable digests = new DigestTable();
  private final SlowQueryLog slowLog = new SlowQueryLog(SlowQueryLog.DEFAULT_MAX_BYTES);
  private final RecentStatements recent = new RecentStatements();
  private long maxConnected;
  private long maxConnectedMillis;
  private long flushedMillis;

  /** Called by the session's thread. */
  public synchronized void connect(SessionStatistics session) {
    connected.add(session);
    session.increment(StatusCounter.CONNECTIONS);
    if (connected.size() > maxConnected) {
      resetMaxUsedConnections();
    }
  }

  public synchronized void disconnect(SessionStatistics session) {
    if (connected.remove(session)) {
      disconnected.addAll(session.counters());
    }
  }

  public synchronized void resetMaxUsedConnections() {
    maxConnected = connected.size();
    maxConnectedMillis = System.currentTimeMillis();
  }

  /** FLUSH STATUS. */
  public synchronized void flush(long nowMillis) {
    resetMaxUsedConnections();
    flushedMillis = nowMillis;
  }

  /** When Max_used_connections got its value. */
  public synchronized long maxConnectedMillis() {
    return maxConnectedMillis;
  }

  /** The time of the latest FLUSH STATUS, or 0. */
  public synchronized long flushedMillis() {
    return flushedMillis;
  }

  /** The values of SHOW GLOBAL STATUS that sessions contribute. */
  public synchronized Map<String, Long> status() {
    Counters totals = totals();
    Map<String, Long> values = new HashMap<>();
    for (StatusCounter counter : StatusCounter.values()) {
      values.put(counter.variableName(), totals.get(counter));
    }
    values.put("Max_used_connections", maxConnected);
    values.put(
        "Prepared_stmt_count",
        connected.stream().mapToLong(SessionStatistics::preparedStatements).sum());
    values.put("Threads_connected", (long) connected.size());
    values.put("Threads_created", totals.get(StatusCounter.CONNECTIONS));
    values.put("Threads_running", connected.stream().filter(SessionStatistics::running).count());
    return values;
  }

  public LatencyHistogram latency() {
    return totals().latency();
  }

  private synchronized Counters totals() {
    Counters totals = disconnected.copy();
    connected.forEach(session -> totals.addAll(session.counters()));
    return totals;
  }

  public DigestTable digests() {
    return digests;
  }

  public RecentStatements recent() {
    return recent;
  }

  public SlowQueryLog slowLog() {
    return slowLog;
  }
}
