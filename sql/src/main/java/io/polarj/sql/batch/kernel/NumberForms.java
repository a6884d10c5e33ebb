package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Vector;
import org.jspecify.annotations.NullMarked;

/** Exact conversions between the forms of numbers. They throw {@link Unsuitable} otherwise. */
@NullMarked
final class NumberForms {
  static final int MAX_SCALE = 18;

  private static final Form.Decimal WHOLE = new Form.Decimal(0, 0);

  /** Integers up to this size are doubles, so that one division gives the nearest double. */
  private static final long MAX_EXACT_DOUBLE = 1L << 53;

  private NumberForms() {}

  static Form.Decimal decimal(Vector vector) {
    if (vector.form() instanceof Form.Decimal decimal) {
      return decimal;
    }
    Unsuitable.unless(vector.form() == Form.Plain.INTEGER);
    return WHOLE;
  }

  /** The unscaled values at a scale that is at least the vector's. */
  static long[] unscaled(Vector vector, int scale) {
    return times(vector.numbers(), powerOfTen(scale - decimal(vector).scale()));
  }

  private static long powerOfTen(int exponent) {
    Unsuitable.unless(exponent <= MAX_SCALE);
    return Math.powExact(10L, exponent);
  }

  static long[] times(long[] numbers, long factor) {
    if (factor == 1) {
      return numbers;
    }
    long limit = Long.MAX_VALUE / factor;
    long[] products = new long[numbers.length];
    for (int row = 0; row < numbers.length; row++) {
      long number = numbers[row];
      if (number == Vector.NULL) {
        products[row] = Vector.NULL;
      } else {
        products[row] = number * factor;
        Unsuitable.unless(number <= limit && number >= -limit && products[row] != Vector.NULL);
      }
    }
    return products;
  }

  /** The bits of the nearest doubles. */
  static long[] doubles(Vector vector) {
    if (vector.form() == Form.Plain.DOUBLE) {
      return vector.numbers();
    }
    double divisor = (double) powerOfTen(decimal(vector).scale());
    long[] bits = vector.numbers().clone();
    for (int row = 0; row < bits.length; row++) {
      if (bits[row] != Vector.NULL) {
        Unsuitable.unless(bits[row] <= MAX_EXACT_DOUBLE && bits[row] >= -MAX_EXACT_DOUBLE);
        bits[row] = Double.doubleToRawLongBits(bits[row] / divisor);
      }
    }
    return bits;
  }
}
