package io.polarj.engine.buffer;

import java.util.function.IntSupplier;

/**
 * Decides how many of the oldest dirty pages the {@link Flusher} writes. Not thread-safe.
 *
 * <p>An early flush costs six disk writes and saves none, because the page will change again. A
 * late flush prolongs recovery, and a burst delays commits. Pages therefore become due in
 * proportion to new redo, at the rate that writes each dirty page once per target age. Pages that
 * were dirtied together are thus not flushed together. The rate rises while the oldest page exceeds
 * that age.
 */
final class FlushPace {
  /** A period with less new redo than this counts as quiet. */
  static final long QUIET_REDO_BYTES = 64 << 10;

  static final long PERIOD_NANOS = 200_000_000L;

  /** The pages that become due after a quiet period, so that an idle engine becomes clean. */
  static final int QUIET_PAGES = 256;

  /** The rate doubles this many times for each target age by which the oldest page is late. */
  private static final int DOUBLINGS = 16;

  private final long targetAge;
  private final IntSupplier targetDirty;
  private long lastLsn;
  private long periodLsn;
  private long periodNanos;
  private double due;

  /**
   * @param targetAge the bytes of redo after which a change should have been flushed
   * @param targetDirty the number of pages that may be dirty
   */
  FlushPace(long targetAge, IntSupplier targetDirty, long newestLsn, long nowNanos) {
    this.targetAge = targetAge;
    this.targetDirty = targetDirty;
    this.lastLsn = newestLsn;
    this.periodLsn = newestLsn;
    this.periodNanos = nowNanos;
  }

  /** The number of pages to write now. {@code age} is the redo since the oldest was dirtied. */
  int due(long nowNanos, long newestLsn, long age, int dirty) {
    double late = Math.clamp((double) age / targetAge - 1, 0, 1);
    due += Math.pow(2, late * DOUBLINGS) * dirty * (newestLsn - lastLsn) / targetAge;
    lastLsn = newestLsn;
    if (nowNanos - periodNanos >= PERIOD_NANOS) {
      due += newestLsn - periodLsn < QUIET_REDO_BYTES ? QUIET_PAGES : 0;
      periodLsn = newestLsn;
      periodNanos = nowNanos;
    }
    due = Math.min(due, dirty);
    return Math.max((int) due, dirty - targetDirty.getAsInt());
  }

  void written(int pages) {
    due = Math.max(0, due - pages);
  }

  /**
   * How long recovery may pause before it loads pages of this age, if so much redo has been written
   * since its last pause. Sessions get the processors until those pages become due.
   */
  long recoveryPauseNanos(long age, long newRedoBytes) {
    return newRedoBytes >= QUIET_REDO_BYTES && age < targetAge ? PERIOD_NANOS : 0;
  }

  /** Pages dirtied below this LSN are written at full speed, before writers are throttled. */
  long overdueBelow(long newestLsn) {
    return newestLsn - targetAge - targetAge / 4;
  }
}
