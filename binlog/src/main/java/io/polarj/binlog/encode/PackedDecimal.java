package io.polarj.binlog.encode;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** MySQL's binary form of a DECIMAL: groups of nine digits that compare as bytes. */
final class PackedDecimal {
  private static final int GROUP_DIGITS = 9;
  private static final int[] BYTES_OF_DIGITS = {0, 1, 1, 2, 2, 3, 3, 4, 4, 4};

  private PackedDecimal() {}

  static void write(EventBody out, BigDecimal value, int precision, int scale) {
    String significant =
        value.setScale(scale, RoundingMode.UNNECESSARY).unscaledValue().abs().toString();
    String digits = "0".repeat(precision - significant.length()) + significant;
    // The incomplete groups are the first of the integer part and the last of the fraction.
    int first = (precision - scale) % GROUP_DIGITS;
    for (int at = 0; at < precision; ) {
      int count = at == 0 && first > 0 ? first : Math.min(GROUP_DIGITS, precision - at);
      int width = BYTES_OF_DIGITS[count];
      long group = Long.parseLong(digits, at, at + count, 10);
      long signBit = at == 0 ? 1L << (Byte.SIZE * width - 1) : 0;
      out.bigEndian((value.signum() < 0 ? ~group : group) ^ signBit, width);
      at += count;
    }
  }
}
