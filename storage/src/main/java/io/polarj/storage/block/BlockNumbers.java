package io.polarj.storage.block;

import java.util.Arrays;

/**
 * Maps each block of a chunk to a disk block, or to -1. Memory is allocated only for the parts of
 * the chunk in use, so an unwritten chunk of any size costs almost nothing.
 */
final class BlockNumbers {
  /** 64 MiB of the chunk. */
  private static final int PART = 1024;

  private final int count;
  private final int[][] parts;

  BlockNumbers(int count) {
    this.count = count;
    this.parts = new int[(count + PART - 1) / PART][];
  }

  int count() {
    return count;
  }

  int get(int at) {
    int[] part = parts[at / PART];
    return part == null ? -1 : part[at % PART];
  }

  void put(int at, int number) {
    int[] part = parts[at / PART];
    if (part == null) {
      part = new int[PART];
      Arrays.fill(part, -1);
      parts[at / PART] = part;
    }
    part[at % PART] = number;
  }

  /** Returns the first mapped block in [from, end), or {@code end}. */
  int next(int from, int end) {
    int at = from;
    while (at < end && get(at) < 0) {
      at = parts[at / PART] == null ? (at / PART + 1) * PART : at + 1;
    }
    return Math.min(at, end);
  }

  void clear() {
    Arrays.fill(parts, null);
  }
}
