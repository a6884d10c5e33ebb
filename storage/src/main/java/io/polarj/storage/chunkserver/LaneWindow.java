package io.polarj.storage.chunkserver;

import org.jspecify.annotations.NullMarked;

/**
 * The bytes that a volume's lane of the {@link Backlog} may have in flight. The window shrinks
 * while writes take over twice as long as the fastest one did, since they then wait in a queue.
 * Otherwise it grows, so that distant followers do not limit the throughput. Confined to one event
 * loop.
 */
@NullMarked
final class LaneWindow {
  private static final int MIN_BYTES = 128 << 10;
  private static final int MAX_BYTES = 1 << 20;

  /** Where a write can be this quick, half the minimum costs a bulk load little throughput. */
  private static final long QUICK_NANOS = 1_000_000;

  private long fastestNanos = Long.MAX_VALUE;
  private int bytes = MIN_BYTES;

  int bytes() {
    return bytes;
  }

  /** Only a write that others have waited for shows that a larger window would be used. */
  void committed(int length, long nanos, boolean awaited) {
    fastestNanos = Math.min(fastestNanos, nanos);
    if (nanos > 2 * fastestNanos) {
      int minBytes = fastestNanos <= QUICK_NANOS ? MIN_BYTES / 2 : MIN_BYTES;
      bytes = Math.max(minBytes, bytes - length / 2);
    } else if (awaited) {
      bytes = Math.min(MAX_BYTES, bytes + length / 8);
    }
  }
}
