package io.polarj.storage.raft.copy;

/**
 * Limits the combined rate of the full copies that a node sends. Each copy pauses after a small
 * piece, which leaves the disks idle for client requests. Confined to one event loop.
 */
public final class CopyRateLimiter {
  /** A comparison costs a read on both sides, but no transfer and no write. */
  private static final int COMPARISON_DISCOUNT = 8;

  private static final double SECOND_NANOS = 1e9;

  private final long bytesPerSecond;
  private long freeNanos;

  /**
   * Creates a limiter.
   *
   * @param bytesPerSecond 0 for no limit
   */
  public CopyRateLimiter(long bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
    this.freeNanos = Long.MIN_VALUE / 2;
  }

  /**
   * Returns how long a copy must pause after a piece sent at {@code sentNanos}.
   *
   * @param compared whether only the piece's digest was sent
   */
  long pauseNanos(long nowNanos, long sentNanos, int bytes, boolean compared) {
    if (bytesPerSecond == 0) {
      return 0;
    }
    double cost = bytes * SECOND_NANOS / bytesPerSecond;
    long from = freeNanos - sentNanos > 0 ? freeNanos : sentNanos;
    freeNanos = from + (long) (compared ? cost / COMPARISON_DISCOUNT : cost);
    return Math.max(0, freeNanos - nowNanos);
  }
}
