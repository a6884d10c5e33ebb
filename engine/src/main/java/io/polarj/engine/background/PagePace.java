package io.polarj.engine.background;

import io.polarj.platform.clock.Clock;

/**
 * Limits background work that no session waits for to 64 MiB of pages per second. One second's
 * worth runs at once, so small jobs are not delayed. Not thread-safe.
 */
public final class PagePace {
  private static final long BURST_NANOS = 1_000_000_000L;
  private static final long NANOS_PER_PAGE = BURST_NANOS / 4096;

  private final Clock clock;
  private long dueNanos;

  public PagePace(Clock clock) {
    this.clock = clock;
    dueNanos = clock.nanoTime() - BURST_NANOS;
  }

  /** Returns how long to pause after processing that many pages. */
  public long pauseNanos(int pages) {
    long now = clock.nanoTime();
    long aheadNanos = Math.max(dueNanos - now, -BURST_NANOS) + pages * NANOS_PER_PAGE;
    dueNanos = now + aheadNanos;
    return Math.max(0, aheadNanos);
  }
}
