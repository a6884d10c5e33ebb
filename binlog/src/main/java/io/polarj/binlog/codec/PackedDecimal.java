package io.polarj.binlog.codec;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.NullMarked;

/** MySQL's binary form of a DECIMAL: groups of nine digits that compare as bytes. */
@NullMarked
final class PackedDecimal {
  private static final int GROUP_DIGITS = 9;
  private static final int[] BYTES_OF_DIGITS = {0, 1, 1, 2, 2, 3, 3, 4, 4, 4};

  private PackedDecimal() {}

  static void write(FieldWriter out, BigDecimal value, int precision, int scale) {
    String significant =
        value.setScale(scale, RoundingMode.UNNECESSARY).unscaledValue().abs().toString();
    String digits = "0".repeat(precision - significant.length()) + significant;
    for (int at = 0; at < precision; ) {
      int count = groupDigits(at, precision, scale);
      int width = BYTES_OF_DIGITS[count];
      long group = Long.parseLong(digits, at, at + count, 10);
      out.bigEndian((value.signum() < 0 ? ~group : group) ^ signBit(at, width), width);
      at += count;
    }
  }

  static BigDecimal read(FieldReader in, int precision, int scale) {
    BigDecimal digits = BigDecimal.ZERO;
    boolean negative = false;
    for (int at = 0; at < precision; ) {
      int count = groupDigits(at, precision, scale);
      int width = BYTES_OF_DIGITS[count];
      long stored = in.bigEndian(width) ^ signBit(at, width);
      negative |= (stored & signBit(at, width)) != 0;
      long group = negative ? (1L << (Byte.SIZE * width)) - 1 - stored : stored;
      if (group >= Math.powExact(10L, count)) {
        throw FieldReader.invalid("a DECIMAL has too many digits");
      }
      digits = digits.movePointRight(count).add(BigDecimal.valueOf(negative ? -group : group));
      at += count;
    }
    return digits.movePointLeft(scale);
  }

  /** The incomplete groups are the first of the integer part and the last of the fraction. */
  private static int groupDigits(int at, int precision, int scale) {
    int first = (precision - scale) % GROUP_DIGITS;
    return at == 0 && first > 0 ? first : Math.min(GROUP_DIGITS, precision - at);
  }

  private static long signBit(int at, int width) {
    return at == 0 ? 1L << (Byte.SIZE * width - 1) : 0;
  }
}
