package io.polarj.sql.expr.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigInteger;
import org.jspecify.annotations.NullMarked;

/**
 * A sum of doubles or of their squares without any rounding, which therefore does not depend on the
 * order of its terms. It is a fixed-point number with only the digits that its terms have touched.
 */
@NullMarked
final class ExactSum {
  /** Each digit has this many bits, and the rest of its long absorbs the carries. */
  private static final int DIGIT_BITS = 32;

  private static final long DIGIT_MASK = (1L << DIGIT_BITS) - 1;
  private static final int MANTISSA_BITS = 53;
  private static final int TERMS_PER_CARRY = 1 << 29;

  /** The value {@code unscaled * 2^exponent}. */
  record Value(BigInteger unscaled, int exponent) {
    Value times(Value other) {
      return new Value(unscaled.multiply(other.unscaled), exponent + other.exponent);
    }

    Value minus(Value other) {
      int common = Math.min(exponent, other.exponent);
      return new Value(
          unscaled
              .shiftLeft(exponent - common)
              .subtract(other.unscaled.shiftLeft(other.exponent - common)),
          common);
    }

    /** Rounds the value to a double's precision, and divides that. */
    double dividedBy(double divisor) {
      BigInteger size = unscaled.abs();
      int dropped = size.bitLength() - (Long.SIZE - 1);
      long leading =
          size.shiftRight(dropped).longValue()
              | (dropped > 0 && size.getLowestSetBit() < dropped ? 1 : 0);
      return Math.scalb((double) (unscaled.signum() * leading) / divisor, exponent + dropped);
    }
  }

  private long[] digits = {};

  /** The first digit counts {@code 2^(DIGIT_BITS * lowest)}. */
  private int lowest;

  private long termsSinceCarry;

  /** An upper bound for the size of a sum of the type's values, raised to the power 1 or 2. */
  static long maxBytes(ColumnType type, int power) {
    boolean exact = type.kind() == TypeKind.DECIMAL || MySqlTypes.isInteger(type);
    int bits = MANTISSA_BITS + (exact ? 4 * MySqlTypes.length(type) : 2100);
    return 48 + (long) Long.BYTES * (power * bits / DIGIT_BITS + 5);
  }

  void add(double value) {
    add(value < 0 ? -1 : 1, mantissa(value), exponent(value));
  }

  void addSquare(double value) {
    long mantissa = mantissa(value);
    add(1, mantissa * mantissa, 2 * exponent(value));
    add(1, Math.multiplyHigh(mantissa, mantissa), 2 * exponent(value) + Long.SIZE);
  }

  private static int exponent(double value) {
    return Math.getExponent(value) - (MANTISSA_BITS - 1);
  }

  private static long mantissa(double value) {
    return (long) Math.scalb(Math.abs(value), -exponent(value));
  }

  /** {@code bits} is unsigned. */
  private void add(int sign, long bits, int exponent) {
    if (bits == 0) {
      return;
    }
    int digit = Math.floorDiv(exponent, DIGIT_BITS);
    int shift = Math.floorMod(exponent, DIGIT_BITS);
    cover(digit, digit + 3);
    long upper = bits >>> (DIGIT_BITS - shift);
    digits[digit - lowest] += sign * ((bits << shift) & DIGIT_MASK);
    digits[digit - lowest + 1] += sign * (upper & DIGIT_MASK);
    digits[digit - lowest + 2] += sign * (upper >>> DIGIT_BITS);
    counted(1);
  }

  void add(ExactSum other) {
    if (other.digits.length > 0) {
      cover(other.lowest, other.lowest + other.digits.length);
      for (int i = 0; i < other.digits.length; i++) {
        digits[other.lowest - lowest + i] += other.digits[i];
      }
      counted(other.termsSinceCarry);
    }
  }

  private void cover(int from, int to) {
    if (digits.length == 0) {
      lowest = from;
      digits = new long[to - from];
    } else if (from < lowest || to > lowest + digits.length) {
      int first = Math.min(from, lowest);
      long[] wider = new long[Math.max(to, lowest + digits.length) - first];
      System.arraycopy(digits, 0, wider, lowest - first, digits.length);
      digits = wider;
      lowest = first;
    }
  }

  private void counted(long terms) {
    termsSinceCarry += terms;
    if (termsSinceCarry >= TERMS_PER_CARRY) {
      if (Math.abs(digits[digits.length - 1]) > DIGIT_MASK) {
        cover(lowest, lowest + digits.length + 1);
      }
      for (int i = 0; i + 1 < digits.length; i++) {
        digits[i + 1] += digits[i] >> DIGIT_BITS;
        digits[i] &= DIGIT_MASK;
      }
      termsSinceCarry = 2;
    }
  }

  Value value() {
    BigInteger unscaled = BigInteger.ZERO;
    for (int i = digits.length - 1; i >= 0; i--) {
      unscaled = unscaled.shiftLeft(DIGIT_BITS).add(BigInteger.valueOf(digits[i]));
    }
    return new Value(unscaled, DIGIT_BITS * lowest);
  }
}
