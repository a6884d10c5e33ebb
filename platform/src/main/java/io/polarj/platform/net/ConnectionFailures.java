package io.polarj.platform.net;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the failures to accept or set up connections at one place, at most once per interval. The
 * usual cause, a process without free descriptors, fails every attempt. Thread-safe.
 */
@NullMarked
public final class ConnectionFailures {
  /** How long a listener stops accepting after a failure. New clients wait in its backlog. */
  public static final Duration PAUSE = Duration.ofMillis(100);

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionFailures.class);
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final String action;
  private final Clock clock;
  private long loggedNanos;
  private long unlogged;

  /** {@code action} completes the sentence "cannot ...". */
  public ConnectionFailures(String action) {
    this(action, SystemClock.INSTANCE);
  }

  ConnectionFailures(String action, Clock clock) {
    this.action = action;
    this.clock = clock;
    loggedNanos = clock.nanoTime() - INTERVAL.toNanos();
  }

  /** Returns whether this failure was logged. */
  public synchronized boolean report(Throwable cause) {
    unlogged++;
    if (clock.nanoTime() - loggedNanos < INTERVAL.toNanos()) {
      return false;
    }
    Throwable root = cause;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    // Only a defect needs its stack trace.
    boolean exhausted =
        root instanceof OutOfMemoryError
            || String.valueOf(root.getMessage()).contains("open files");
    LOG.error(
        "cannot {} (failures since the last report: {}): {}{}",
        action,
        unlogged,
        root,
        exhausted
            ? ". Close idle connections, lower max.connections, or raise the limits on open files and threads"
            : "",
        exhausted ? null : cause);
    loggedNanos = clock.nanoTime();
    unlogged = 0;
    return true;
  }

  /** For a listener with a thread of its own. */
  public void reportAndPause(Throwable cause) {
    report(cause);
    LockSupport.parkNanos(PAUSE.toNanos());
  }
}
