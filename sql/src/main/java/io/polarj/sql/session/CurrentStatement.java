package io.polarj.sql.session;

import io.polarj.platform.clock.Clock;
import io.polarj.sql.error.SqlError;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Objects;

/**
 * The statement that a session is running: its text, start time, deadline and KILL flags. Other
 * threads may call {@link #kill}, {@link #runner} and {@link #process}.
 */
final class CurrentStatement {
  private final Clock clock;
  private volatile String text;
  private volatile String waitState;
  private volatile Thread runner;
  private volatile long sinceMillis;
  private volatile boolean statementKilled;
  private volatile boolean connectionKilled;
  private Instant time = Instant.EPOCH;
  private boolean hasDeadline;
  private long deadlineNanos;

  CurrentStatement(Clock clock) {
    this.clock = clock;
    this.sinceMillis = clock.wallMillis();
  }

  /** {@code fixedSeconds} is the value of NOW(), or zero to use the clock. */
  void begin(String sql, BigDecimal fixedSeconds) {
    text = sql;
    runner = Thread.currentThread();
    sinceMillis = clock.wallMillis();
    statementKilled = false;
    hasDeadline = false;
    time =
        fixedSeconds.signum() == 0
            ? Instant.ofEpochMilli(sinceMillis)
            : Instant.EPOCH.plusNanos(fixedSeconds.movePointRight(9).longValue());
  }

  void end() {
    text = null;
    runner = null;
    sinceMillis = clock.wallMillis();
  }

  void waitState(String state) {
    waitState = state;
  }

  Instant time() {
    return time;
  }

  /** The thread that runs the statement, or null between statements. */
  Thread runner() {
    return runner;
  }

  /** Zero means no limit. */
  void limitTime(long millis) {
    hasDeadline = millis > 0;
    deadlineNanos = hasDeadline ? System.nanoTime() + millis * 1_000_000 : 0;
  }

  void checkInterrupted() {
    if (hasDeadline && System.nanoTime() - deadlineNanos > 0) {
      throw SqlError.QUERY_TIMEOUT.with();
    }
    if (statementKilled || connectionKilled) {
      statementKilled = false;
      throw SqlError.QUERY_INTERRUPTED.with();
    }
  }

  void kill(boolean connection) {
    if (connection) {
      connectionKilled = true;
    }
    statementKilled = true;
  }

  boolean connectionKilled() {
    return connectionKilled;
  }

  ProcessInfo process(long connectionId, String account, String schema) {
    String running = text;
    int at = account.indexOf('@');
    return new ProcessInfo(
        connectionId,
        at < 0 ? account : account.substring(0, at),
        at < 0 ? "" : account.substring(at + 1),
        schema,
        running == null ? "Sleep" : "Query",
        Math.max(0, (clock.wallMillis() - sinceMillis) / 1000),
        running == null ? "" : Objects.requireNonNullElse(waitState, "executing"),
        running);
  }
}
