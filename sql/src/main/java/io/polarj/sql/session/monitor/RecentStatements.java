package io.polarj.sql.session.monitor;

import java.util.ArrayDeque;
import java.util.List;

/**
 * A node's latest slow queries and DDL statements, until the console collects them. It holds
 * digests only. Thread-safe.
 */
public final class RecentStatements {
  static final int MAX_SLOW_QUERIES = 100;
  static final int MAX_DDL = 500;
  static final int MAX_PLAN_LENGTH = 4096;

  /**
   * A statement that has ended.
   *
   * @param schema the session's database, or null
   */
  public record Execution(
      long endMillis, long connection, String user, String schema, String digest, long nanos) {}

  /** {@code hash} is that of the digest, and null from a node of release 0.6. */
  public record SlowQuery(
      long sequence,
      Execution execution,
      SessionStatistics.Cost cost,
      boolean failed,
      String plan,
      String hash) {}

  public record Ddl(long sequence, Execution execution) {}

  /** Pass {@code lastSequence} to the next {@link #after}. */
  public record Batch(long lastSequence, List<SlowQuery> slowQueries, List<Ddl> ddl) {}

  private final ArrayDeque<SlowQuery> slowQueries = new ArrayDeque<>();
  private final ArrayDeque<Ddl> ddl = new ArrayDeque<>();
  private long sequence;

  public synchronized void addSlowQuery(
      Execution execution, SessionStatistics.Cost cost, boolean failed, String plan, String hash) {
    if (slowQueries.size() == MAX_SLOW_QUERIES) {
      slowQueries.removeFirst();
    }
    String kept =
        plan.length() > MAX_PLAN_LENGTH ? plan.substring(0, MAX_PLAN_LENGTH) + " ..." : plan;
    slowQueries.add(new SlowQuery(++sequence, execution, cost, failed, kept, hash));
  }

  public synchronized void addDdl(Execution execution) {
    if (ddl.size() == MAX_DDL) {
      ddl.removeFirst();
    }
    ddl.add(new Ddl(++sequence, execution));
  }

  public synchronized Batch after(long lastSequence) {
    return new Batch(
        sequence,
        slowQueries.stream().filter(entry -> entry.sequence() > lastSequence).toList(),
        ddl.stream().filter(entry -> entry.sequence() > lastSequence).toList());
  }
}
