package io.polarj.sql.batch.vector;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The rows of a batch, grouped by identical numbers. Groups are numbered in the order of their
 * first rows. Two groups can still have equal values, such as {@code 'a'} and {@code 'A'}.
 *
 * @param ids the group of each row
 */
@NullMarked
public record Groups(int[] ids, int[] firstRows) {
  /** Up to this many combinations per row, an array replaces the hash table. */
  private static final int SLOTS_PER_ROW = 4;

  public int count() {
    return firstRows.length;
  }

  public static Groups of(int rows, List<Vector> keys) {
    int[] ids = new int[rows];
    int slots = slots(keys, ids);
    if (slots == 0) {
      return hashed(rows, keys.stream().map(Vector::numbers).toArray(long[][]::new));
    }
    int[] idsPlusOne = new int[slots];
    int count = 0;
    for (int row = 0; row < rows; row++) {
      if (idsPlusOne[ids[row]] == 0) {
        idsPlusOne[ids[row]] = ++count;
      }
      ids[row] = idsPlusOne[ids[row]] - 1;
    }
    return numbered(ids, count);
  }

  /** The table holds only the numbers of the groups, so that it fits the processor's cache. */
  private static Groups hashed(int rows, long[][] keys) {
    long[] hashes = new long[rows];
    for (long[] key : keys) {
      for (int row = 0; row < rows; row++) {
        hashes[row] = LongTable.mix(hashes[row], key[row]);
      }
    }
    int[] idsPlusOne = new int[4 * Integer.highestOneBit(rows + 1)];
    int shift = Long.numberOfLeadingZeros(idsPlusOne.length - 1);
    int[] ids = new int[rows];
    int[] firstRows = new int[rows];
    int count = 0;
    for (int row = 0; row < rows; row++) {
      int at = (int) (hashes[row] >>> shift);
      while (idsPlusOne[at] != 0 && !areEqual(hashes, keys, firstRows[idsPlusOne[at] - 1], row)) {
        at = (at + 1) & (idsPlusOne.length - 1);
      }
      if (idsPlusOne[at] == 0) {
        firstRows[count++] = row;
        idsPlusOne[at] = count;
      }
      ids[row] = idsPlusOne[at] - 1;
    }
    return new Groups(ids, Arrays.copyOf(firstRows, count));
  }

  private static boolean areEqual(long[] hashes, long[][] keys, int one, int other) {
    boolean equal = hashes[one] == hashes[other];
    for (int i = 0; equal && i < keys.length; i++) {
      equal = keys[i][one] == keys[i][other];
    }
    return equal;
  }

  /** Gives each combination a slot, and returns the number of slots, or 0 if they are too many. */
  private static int slots(List<Vector> keys, int[] slotOfRow) {
    long limit = (long) SLOTS_PER_ROW * slotOfRow.length + 16;
    long slots = 1;
    for (Vector key : keys) {
      long min = key.min();
      long span = Math.max(min, key.max()) - min;
      if (span < 0 || span > limit || slots * (span + 2) > limit) {
        return 0;
      }
      int values = (int) span + 2;
      slots *= values;
      long[] numbers = key.numbers();
      for (int row = 0; row < numbers.length; row++) {
        int value = numbers[row] == Vector.NULL ? values - 1 : (int) (numbers[row] - min);
        slotOfRow[row] = slotOfRow[row] * values + value;
      }
    }
    return (int) slots;
  }

  private static Groups numbered(int[] ids, int count) {
    return new Groups(ids, firstRows(ids, 0, count));
  }

  /**
   * The rows that introduce the numbers from {@code from} up to {@code to}, which they do in order.
   */
  public static int[] firstRows(int[] numbers, int from, int to) {
    int[] rows = new int[to - from];
    for (int row = 0, next = from; next < to; row++) {
      if (numbers[row] == next) {
        rows[next++ - from] = row;
      }
    }
    return rows;
  }
}
