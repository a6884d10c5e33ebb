package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Vector;
import org.jspecify.annotations.NullMarked;

/** Tests that give 1 or 0 without a branch, which a filter would often mispredict. */
@NullMarked
final class Bits {
  private Bits() {}

  static int isNonZero(long number) {
    return (int) ((number | -number) >>> (Long.SIZE - 1));
  }

  static int isNotNull(long number) {
    return isNonZero(number ^ Vector.NULL);
  }

  /** The sign of the difference, corrected if that overflows. */
  static int isLess(long a, long b) {
    long difference = a - b;
    return (int) ((difference ^ ((a ^ b) & (difference ^ a))) >>> (Long.SIZE - 1));
  }

  /** The mask of a row number that makes a {@linkplain Kernel#evalCompactly single row} repeat. */
  static int rowMask(long[] numbers) {
    return numbers.length == 1 ? 0 : -1;
  }
}
