package io.polarj.sql.monitor;

import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A session's counters, and the cost of the statement that its client sent last. Used by the
 * connection's thread, except for {@link #counters} and {@link #running}.
 */
public final class SessionStatistics {
  /** What one statement took, including the statements that it ran. */
  public record Cost(long nanos, long lockNanos, long rowsSent, long rowsExamined) {}

  private final Counters counters = new Counters();
  private final AtomicBoolean running = new AtomicBoolean();
  private Counters atReset = new Counters();
  private String text;
  private long startNanos;
  private long lockNanos;
  private long sentBefore;
  private long examinedBefore;

  public void increment(StatusCounter counter) {
    counters.add(counter, 1);
  }

  public void add(StatusCounter counter, long amount) {
    counters.add(counter, amount);
  }

  public void addLockWait(long nanos) {
    lockNanos += nanos;
  }

  public void begin(String sql) {
    increment(StatusCounter.QUESTIONS);
    running.setOpaque(true);
    text = sql;
    lockNanos = 0;
    sentBefore = counters.get(StatusCounter.POLARJ_ROWS_SENT);
    examinedBefore = counters.get(StatusCounter.POLARJ_ROWS_EXAMINED);
    startNanos = System.nanoTime();
  }

  /** Takes the plan cache's text for {@code sql}. That text repeats, so its digest is cached. */
  public void parameterized(String sql, String planText) {
    if (sql.equals(text)) {
      text = planText;
    }
  }

  /** The running statement, parameterized if possible. */
  public String text() {
    return text;
  }

  public Cost end(DigestTable table, StatementDigest digest, boolean failed) {
    Cost cost =
        new Cost(
            System.nanoTime() - startNanos,
            lockNanos,
            counters.get(StatusCounter.POLARJ_ROWS_SENT) - sentBefore,
            counters.get(StatusCounter.POLARJ_ROWS_EXAMINED) - examinedBefore);
    text = null;
    running.setOpaque(false);
    counters.addLatency(cost.nanos());
    increment(digest.command());
    if (failed) {
      increment(StatusCounter.POLARJ_STATEMENT_ERRORS);
    }
    table.record(digest, cost.nanos(), cost.rowsExamined(), failed);
    return cost;
  }

  /** Ends a statement that another node will run and record instead. */
  public void abandon() {
    text = null;
    running.setOpaque(false);
  }

  /** Sets the session's values to zero. The node's values keep what the session has counted. */
  public void reset() {
    atReset = counters.copy();
  }

  /** The values in which SHOW SESSION STATUS differs from SHOW GLOBAL STATUS. */
  public Map<String, Long> status() {
    return Stream.of(StatusCounter.values())
        .filter(StatusCounter::perSession)
        .collect(
            Collectors.toMap(
                StatusCounter::variableName,
                counter -> counters.get(counter) - atReset.get(counter)));
  }

  Counters counters() {
    return counters;
  }

  boolean running() {
    return running.getOpaque();
  }
}
