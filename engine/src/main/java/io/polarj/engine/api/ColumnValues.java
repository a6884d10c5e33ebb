package io.polarj.engine.api;

import io.polarj.engine.schema.ColumnType;
import org.jspecify.annotations.NullMarked;

/**
 * One column of consecutive rows, as one number per row. Immutable.
 *
 * <p>For a type that {@link #isNumber}, that is an integer's bits, a DECIMAL's unscaled value, a
 * floating-point number's bits as a {@code double}, a DATE's epoch day, or the epoch microseconds
 * of a DATETIME or TIMESTAMP. For other types it is a position in a dictionary, which can hold a
 * value more than once.
 */
@Internal
@NullMarked
public interface ColumnValues {
  /** Stands for NULL. It is a NaN, and no usual integer. */
  long NULL = 0xFFF7_5A3C_9E1D_B247L;

  static boolean isNumber(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT, BIT, YEAR, DECIMAL, FLOAT, DOUBLE -> true;
      case DATE, DATETIME, TIMESTAMP -> true;
      default -> false;
    };
  }

  /** Copies the numbers of {@code count} rows, beginning at row {@code from}. */
  void read(int from, int count, long[] target, int targetOffset);

  long number(int row);

  /** An entry of the dictionary, with the Java class that a {@link Row} gives it. */
  Object value(long position);

  long heapBytes();
}
