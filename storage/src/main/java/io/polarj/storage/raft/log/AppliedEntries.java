package io.polarj.storage.raft.log;

import java.util.Arrays;

/**
 * The log entries that have been applied to the blocks: a prefix, and single entries above it.
 *
 * <p>If the set contains an entry, it contains every earlier entry that overlaps it (INV-RAFT-7).
 * Entries outside the set can therefore be applied after those inside.
 *
 * @param through the last index of the prefix
 * @param above bit b of word w is the entry at {@code through + 1 + 64 w + b}
 */
public record AppliedEntries(long through, long[] above) {
  public static final AppliedEntries NONE = new AppliedEntries(0, new long[0]);

  /** Entries beyond this range are omitted, and are applied again after a restart. */
  public static final int MAX_WORDS = 32;

  public AppliedEntries {
    if (through < 0 || above.length > MAX_WORDS) {
      throw new IllegalArgumentException(
          "applied through " + through + " and " + above.length + " words above");
    }
  }

  public boolean contains(long index) {
    if (index <= through) {
      return true;
    }
    long bit = index - through - 1;
    return bit >> 6 < above.length && (above[(int) (bit >> 6)] >>> (bit & 63) & 1) != 0;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AppliedEntries(long otherThrough, long[] otherAbove)
        && through == otherThrough
        && Arrays.equals(above, otherAbove);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(through) * 31 + Arrays.hashCode(above);
  }

  @Override
  public String toString() {
    return "through " + through + ", above " + Arrays.toString(above);
  }
}
