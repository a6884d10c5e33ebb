package io.polarj.verify.workload;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** The successes of one client, and the longest pause between them. Thread-safe. */
@NullMarked
public final class Progress {
  private long lastStartNanos;
  private long lastEndNanos;
  private long longestPauseNanos;

  Progress(long nowNanos) {
    restart(nowNanos);
  }

  /** Forgets the earlier pauses. */
  public synchronized void restart(long nowNanos) {
    lastStartNanos = nowNanos;
    lastEndNanos = nowNanos;
    longestPauseNanos = 0;
  }

  synchronized void succeeded(long startNanos, long endNanos) {
    longestPauseNanos = Math.max(longestPauseNanos, endNanos - lastEndNanos);
    lastStartNanos = startNanos;
    lastEndNanos = endNanos;
  }

  /** Whether an operation that began after this time has succeeded. */
  public synchronized boolean succeededAfter(long nanos) {
    return lastStartNanos - nanos > 0;
  }

  /** Includes a pause that has not ended yet. */
  public synchronized Duration longestPause(long nowNanos) {
    return Duration.ofNanos(Math.max(longestPauseNanos, nowNanos - lastEndNanos));
  }
}
