package io.polarj.engine.buffer;

/**
 * Decides on each tick which dirty pages the {@link Flusher} writes. Not thread-safe.
 *
 * <p>An early flush costs six disk writes on three ChunkServers and saves none, because the page
 * will change again. A late flush prolongs recovery and increases the pending redo of replicas. A
 * busy engine therefore writes only pages older than a target age, unless too much of the pool is
 * dirty. An idle engine becomes clean one batch at a time.
 */
final class FlushPace {
  /** A tick with less new redo than this counts as quiet. */
  static final long QUIET_REDO_BYTES = 16 << 10;

  /** After this many consecutive quiet ticks, one batch is written regardless of age. */
  static final int QUIET_TICKS = 4;

  private final long targetAge;
  private final int targetDirty;
  private long lastNewestLsn;
  private int quietTicks;

  /**
   * @param targetAge the bytes of redo after which a change should have been flushed
   * @param targetDirty the number of pages that may be dirty
   */
  FlushPace(long targetAge, int targetDirty) {
    this.targetAge = targetAge;
    this.targetDirty = targetDirty;
  }

  /** Returns the LSN below which dirty pages should be written now. */
  long writeBelow(long newestLsn, int dirty) {
    boolean quiet = newestLsn - lastNewestLsn < QUIET_REDO_BYTES;
    lastNewestLsn = newestLsn;
    quietTicks = quiet ? quietTicks + 1 : 0;
    if (dirty > targetDirty) {
      return Long.MAX_VALUE;
    }
    if (quietTicks >= QUIET_TICKS) {
      quietTicks = 0;
      return Long.MAX_VALUE;
    }
    return newestLsn - targetAge;
  }
}
