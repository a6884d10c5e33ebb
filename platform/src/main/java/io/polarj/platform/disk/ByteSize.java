package io.polarj.platform.disk;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats sizes such as {@code 64M}, {@code 1.5G} and {@code 4096}. */
public final class ByteSize {
  private static final String UNITS = "KMGT";
  private static final Pattern SIZE = Pattern.compile("([+-]?\\d*\\.?\\d+)\\s*([KMGT])?I?B?");

  private ByteSize() {}

  public static long parse(String text) {
    Matcher parts = SIZE.matcher(text.strip().toUpperCase(Locale.ROOT));
    if (parts.matches()) {
      int exponent = parts.group(2) == null ? 0 : UNITS.indexOf(parts.group(2)) + 1;
      BigDecimal number = new BigDecimal(parts.group(1));
      BigInteger bytes = number.multiply(BigDecimal.valueOf(1024).pow(exponent)).toBigInteger();
      // Without a unit, the point in 4.096 could only be a thousands separator.
      if (bytes.bitLength() < Long.SIZE && (exponent > 0 || number.scale() == 0)) {
        return bytes.longValue();
      }
    }
    throw new IllegalArgumentException("'" + text + "' is not a size such as 512M or 4G");
  }

  public static String format(long bytes) {
    if (bytes >= 10L << 30) {
      return (bytes >> 30) + " GiB";
    }
    if (bytes >= 10L << 20) {
      return (bytes >> 20) + " MiB";
    }
    return bytes >= 10 << 10 ? (bytes >> 10) + " KiB" : bytes + " B";
  }
}
