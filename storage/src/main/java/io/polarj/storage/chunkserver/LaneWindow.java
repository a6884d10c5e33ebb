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

  private long fastestNanos = Long.MAX_VALUE;
  private int bytes = MIN_BYTES;

  int bytes() {
    return bytes;
  }

  /** Only a write that others have waited for shows that a larger window would be used. */
  void committed(int length, long nanos, boolean awaited) {
    fastestNanos = Math.min(fastestNanos, nanos);
    if (nanos > 2 * fastestNanos) {
      bytes = Math.max(MIN_BYTES, bytes - length / 2);
    } else if (awaited) {
      bytes = Math.min(MAX_BYTES, bytes + length / 8);
    }
  }
}
