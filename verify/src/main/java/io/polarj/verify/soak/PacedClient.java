package io.polarj.verify.soak;

import io.polarj.bench.jdbc.TimedRun;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Runs a client once per period, and records its errors. It does not catch up after a long stall.
 */
final class PacedClient implements TimedRun.Client {
  private static final long MAX_BACKLOG_NANOS = 100_000_000;

  private final TimedRun.Client client;
  private final Duration period;
  private final TimedRun run;
  private final Problems problems;
  private long dueNanos = System.nanoTime();

  PacedClient(TimedRun.Client client, Duration period, TimedRun run, Problems problems) {
    this.client = client;
    this.period = period;
    this.run = run;
    this.problems = problems;
  }

  @Override
  public void runTransaction() throws SQLException, InterruptedException {
    try {
      client.runTransaction();
    } catch (SQLException e) {
      problems.add("error " + e.getErrorCode() + ": " + e.getMessage());
      if (problems.tooMany()) {
        throw e;
      }
    }
    long now = System.nanoTime();
    long waitNanos = Math.max(-MAX_BACKLOG_NANOS, dueNanos + period.toNanos() - now);
    dueNanos = now + waitNanos;
    run.pause(Duration.ofNanos(waitNanos));
  }

  @Override
  public void close() throws SQLException {
    client.close();
  }
}
