package io.polarj.sql.expr;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.value.charset.TextCodec;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;

/**
 * Conversions between the intermediate values of expressions: Long (BigDecimal for an unsigned
 * number above its range), BigDecimal, Double, String, byte[], LocalDate, LocalDateTime (in the
 * session's time zone) and Duration. Conversions never fail: as in MySQL, they use the longest
 * valid prefix of the input.
 */
public final class Values {
  private static final BigDecimal MIN_LONG = BigDecimal.valueOf(Long.MIN_VALUE);
  private static final BigDecimal MAX_LONG = BigDecimal.valueOf(Long.MAX_VALUE);
  private static final BigDecimal TWO_64 = new BigDecimal(BigInteger.ONE.shiftLeft(64));

  private Values() {}

  /** The 64 bits of an unsigned column as a number. */
  public static Object unsigned(long bits) {
    return bits >= 0 ? (Object) bits : BigDecimal.valueOf(bits).add(TWO_64);
  }

  public static Object integer(BigInteger value) {
    return value.bitLength() < 64 ? (Object) value.longValue() : new BigDecimal(value);
  }

  /** Converts a value to a Long, BigDecimal or Double for arithmetic. */
  public static Number toNumber(Object value) {
    return switch (value) {
      case Long number -> number;
      case BigDecimal number -> number;
      case Double number -> number;
      case Float number -> number.doubleValue();
      case LocalDate date -> Temporals.number(date);
      case LocalDateTime time -> Temporals.number(time);
      case Duration time -> Temporals.number(time);
      case byte[] bytes -> parseDouble(text(bytes));
      default -> parseDouble(value.toString());
    };
  }

  public static double toDouble(Object value) {
    return toNumber(value).doubleValue();
  }

  public static BigDecimal toDecimal(Object value) {
    if (value instanceof String || value instanceof byte[]) {
      return parseDecimal(toText(value));
    }
    return decimal(toNumber(value));
  }

  public static BigDecimal decimal(Number number) {
    return switch (number) {
      case BigDecimal decimal -> decimal;
      case Double d -> d.isNaN() || d.isInfinite() ? BigDecimal.ZERO : shortest(d);
      default -> BigDecimal.valueOf(number.longValue());
    };
  }

  private static BigDecimal shortest(double value) {
    BigDecimal digits = BigDecimal.valueOf(value).stripTrailingZeros();
    return digits.scale() < 0 ? digits.setScale(0) : digits;
  }

  /** Rounds the value and clamps it to the BIGINT range. */
  public static long toLong(Object value) {
    if (value instanceof Long number) {
      return number;
    }
    if (value instanceof String || value instanceof byte[]) {
      BigDecimal whole = parseDecimal(toText(value)).setScale(0, RoundingMode.DOWN);
      return clamp(whole);
    }
    Number number = toNumber(value);
    return switch (number) {
      case Long l -> l;
      case Double d -> Math.round(Math.rint(d));
      default -> clamp(decimal(number).setScale(0, RoundingMode.HALF_UP));
    };
  }

  public static long clamp(BigDecimal value) {
    if (value.compareTo(MIN_LONG) <= 0) {
      return Long.MIN_VALUE;
    }
    return value.compareTo(MAX_LONG) >= 0 ? Long.MAX_VALUE : value.longValue();
  }

  /** The low 64 bits, for bit operations and unsigned columns. */
  public static long toBits(Object value) {
    if (value instanceof Long number) {
      return number;
    }
    if (value instanceof byte[] bytes && bytes.length <= 8) {
      return bigEndian(bytes);
    }
    BigInteger whole = toDecimal(value).setScale(0, RoundingMode.HALF_UP).toBigInteger();
    BigInteger max = BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE);
    return whole.signum() < 0 ? clamp(new BigDecimal(whole)) : whole.min(max).longValue();
  }

  public static long bigEndian(byte[] bytes) {
    long value = 0;
    for (byte b : bytes) {
      value = value << 8 | (b & 0xff);
    }
    return value;
  }

  public static int toInt(Object value) {
    return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, toLong(value)));
  }

  public static String toText(Object value) {
    return switch (value) {
      case String text -> text;
      case Long number -> number.toString();
      case BigDecimal number -> number.toPlainString();
      case Double number -> ValueText.floating(number);
      case Float number -> ValueText.floating(number);
      case byte[] bytes -> text(bytes);
      case LocalDate date -> Temporals.format(date);
      case LocalDateTime time -> Temporals.format(time);
      case Duration time -> Temporals.format(time);
      default -> value.toString();
    };
  }

  public static byte[] toBytes(Object value) {
    return value instanceof byte[] bytes
        ? bytes
        : TextCodec.of(CharacterSet.UTF8MB4).encode(toText(value));
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  public static boolean isString(Object value) {
    return value instanceof String || value instanceof byte[];
  }

  /** The length of the numeric prefix of the text, or 0 if it has none. */
  public static int numberPrefix(String text, int from) {
    int i = from;
    if (i < text.length() && (text.charAt(i) == '-' || text.charAt(i) == '+')) {
      i++;
    }
    int digits = i;
    while (i < text.length() && isDigit(text.charAt(i))) {
      i++;
    }
    int count = i - digits;
    if (i < text.length() && text.charAt(i) == '.') {
      int fraction = i + 1;
      while (fraction < text.length() && isDigit(text.charAt(fraction))) {
        fraction++;
      }
      count += fraction - i - 1;
      i = fraction;
    }
    if (count == 0) {
      return from;
    }
    if (i < text.length() && (text.charAt(i) == 'e' || text.charAt(i) == 'E')) {
      int e = i + 1;
      if (e < text.length() && (text.charAt(e) == '-' || text.charAt(e) == '+')) {
        e++;
      }
      int first = e;
      while (e < text.length() && isDigit(text.charAt(e)) && e - first < 6) {
        e++;
      }
      i = e > first ? e : i;
    }
    return i;
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  public static int skipBlanks(String text) {
    int i = 0;
    while (i < text.length() && text.charAt(i) <= ' ') {
      i++;
    }
    return i;
  }

  static double parseDouble(String text) {
    int from = skipBlanks(text);
    int to = numberPrefix(text, from);
    if (to == from) {
      return 0;
    }
    double value = Double.parseDouble(text.substring(from, to));
    return Double.isInfinite(value) ? Math.copySign(Double.MAX_VALUE, value) : value;
  }

  public static BigDecimal parseDecimal(String text) {
    int from = skipBlanks(text);
    int to = numberPrefix(text, from);
    if (to == from) {
      return BigDecimal.ZERO;
    }
    // BigDecimal parses in quadratic time.
    BigDecimal value =
        to - from > 1000 ? shortest(parseDouble(text)) : new BigDecimal(text.substring(from, to));
    if (value.scale() - value.precision() > 100) {
      return BigDecimal.ZERO;
    }
    // A large exponent must not expand to millions of digits.
    if (value.signum() == 0 || value.precision() - (long) value.scale() > 100) {
      return value.signum() == 0
          ? BigDecimal.ZERO
          : BigDecimal.TEN.pow(82).multiply(BigDecimal.valueOf(value.signum()));
    }
    return value.scale() > 60
        ? value.setScale(60, RoundingMode.HALF_UP)
        : value.scale() < 0 ? value.setScale(0) : value;
  }

  /** Whether the whole text, ignoring surrounding spaces, is a number. */
  public static boolean isNumber(String text) {
    int from = skipBlanks(text);
    int to = numberPrefix(text, from);
    return to > from && text.substring(to).isBlank();
  }
}
