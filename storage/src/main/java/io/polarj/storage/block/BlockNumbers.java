package io.polarj.storage.block;

import io.polarj.platform.memory.SparseMemory;

/**
 * Maps each block of a chunk to a disk block, or to -1, outside the heap. The unused parts of the
 * chunk take neither memory nor time to search.
 */
final class BlockNumbers {
  /** 64 MiB of the chunk. */
  private static final int PART = 1024;

  private static final int[] NO_PARTS = {};

  private final int count;

  /** Holds each number plus one. */
  private final SparseMemory numbers = new SparseMemory(Integer.BYTES);

  private int[] mappedInPart = NO_PARTS;

  BlockNumbers(int count) {
    this.count = count;
  }

  int count() {
    return count;
  }

  int get(int at) {
    return numbers.getInt(at, 0) - 1;
  }

  void put(int at, int number) {
    if (mappedInPart.length == 0) {
      mappedInPart = new int[Math.ceilDiv(count, PART)];
    }
    mappedInPart[at / PART] += Boolean.compare(number >= 0, get(at) >= 0);
    numbers.putInt(at, 0, number + 1);
  }

  /** Returns the first mapped block in [from, end), or {@code end}. */
  int next(int from, int end) {
    int at = mappedInPart.length == 0 ? end : from;
    while (at < end && get(at) < 0) {
      at = mappedInPart[at / PART] == 0 ? (at / PART + 1) * PART : at + 1;
    }
    return Math.min(at, end);
  }

  void clear() {
    numbers.clear();
    mappedInPart = NO_PARTS;
  }
}
