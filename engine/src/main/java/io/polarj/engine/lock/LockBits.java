package io.polarj.engine.lock;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The locks of one transaction on one leaf: a byte of mode bits per slot. Only a window around the
 * locked slots is stored, so a single lock is small. Guarded by the monitor of {@link #page}.
 */
final class LockBits {
  static final int SHARED = 1;
  static final int EXCLUSIVE = 2;
  static final int SHARED_GAP = 4;
  static final int EXCLUSIVE_GAP = 8;
  static final int RECORD = SHARED | EXCLUSIVE;
  static final int GAP = SHARED_GAP | EXCLUSIVE_GAP;

  /** An estimate for this object, its page's queue and their entries in lists and maps. */
  private static final int OVERHEAD_BYTES = 200;

  final RowLockHolder holder;
  final PageLocks page;
  private int first;
  private byte[] window = new byte[8];

  LockBits(RowLockHolder holder, PageLocks page, int slot) {
    this.holder = holder;
    this.page = page;
    this.first = slot;
  }

  /** Adds the shared bits that the exclusive bits imply. */
  static int implied(int bits) {
    return bits | ((bits & (EXCLUSIVE | EXCLUSIVE_GAP)) >> 1);
  }

  int first() {
    return first;
  }

  /** No slot from this one on is locked. */
  int end() {
    return first + window.length;
  }

  int get(int slot) {
    return slot >= first && slot < end() ? window[slot - first] : 0;
  }

  void add(int slot, int bits) {
    if (bits != 0) {
      cover(slot);
      window[slot - first] |= (byte) bits;
    }
  }

  void clear(int slot, int bits) {
    if (get(slot) != 0) {
      window[slot - first] &= (byte) ~bits;
    }
  }

  private void cover(int slot) {
    if (slot < first) {
      int newFirst = Math.clamp(first - window.length / 2L, 0, slot);
      byte[] grown = new byte[end() - newFirst];
      System.arraycopy(window, 0, grown, first - newFirst, window.length);
      window = grown;
      first = newFirst;
    } else if (slot >= end()) {
      window = Arrays.copyOf(window, Math.max(slot - first + 1, window.length * 3 / 2));
    }
  }

  /** A new record divides a gap. Both halves stay locked. */
  void recordInserted(int slot) {
    if (slot < first) {
      first++;
    } else if (slot < end()) {
      if (window[window.length - 1] != 0) {
        cover(end());
      }
      System.arraycopy(window, slot - first, window, slot - first + 1, end() - slot - 1);
      clear(slot, RECORD);
    }
  }

  /**
   * The key of a removed record becomes part of the next record's gap, which inherits its locks.
   * Returns whether a lock was inherited.
   */
  boolean recordRemoved(int slot) {
    int bits = get(slot);
    if (slot < first) {
      first--;
    } else if (slot < end()) {
      System.arraycopy(window, slot - first + 1, window, slot - first, end() - slot - 1);
      window[window.length - 1] = 0;
    }
    int inherited = (bits & GAP) | (holder.locksGaps() ? (bits & RECORD) << 2 : 0);
    add(slot, inherited);
    return inherited != 0;
  }

  long lockedSlots() {
    return IntStream.range(first, end()).filter(slot -> get(slot) != 0).count();
  }

  int memoryBytes() {
    return OVERHEAD_BYTES + window.length;
  }
}
