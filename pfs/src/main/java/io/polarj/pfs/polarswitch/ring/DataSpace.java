package io.polarj.pfs.polarswitch.ring;

import java.util.BitSet;

/**
 * Allocates contiguous ranges of a ring's data buffer. First fit keeps a small working set in the
 * CPU caches. Not thread-safe.
 */
final class DataSpace {
  private final BitSet used = new BitSet();
  private final int units;

  DataSpace(long bytes) {
    this.units = (int) (bytes / RingArea.UNIT);
  }

  /** Allocates a range and returns its offset, or -1 if there is not enough space. */
  long take(long bytes) {
    int count = (int) Math.ceilDiv(bytes, (long) RingArea.UNIT);
    int at = used.nextClearBit(0);
    int taken = used.nextSetBit(at);
    while (taken >= 0 && taken < at + count) {
      at = used.nextClearBit(taken);
      taken = used.nextSetBit(at);
    }
    if (at + count > units) {
      return -1;
    }
    used.set(at, at + count);
    return (long) at * RingArea.UNIT;
  }

  void release(long place, long bytes) {
    int at = (int) (place / RingArea.UNIT);
    used.clear(at, at + (int) Math.ceilDiv(bytes, (long) RingArea.UNIT));
  }

  boolean isEmpty() {
    return used.isEmpty();
  }
}
