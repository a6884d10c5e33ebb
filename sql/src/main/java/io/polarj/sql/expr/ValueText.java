package io.polarj.sql.expr;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.SetValues;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;

/** Formats values as MySQL prints them, in results and in string context alike. */
public final class ValueText {
  private static final MathContext FLOAT_DIGITS = new MathContext(6, RoundingMode.HALF_EVEN);
  private static final int MAX_PLAIN_EXPONENT = 15;

  private ValueText() {}

  /** Formats a value that is not NULL, from a row or from inside an expression. */
  public static String of(Object value, ColumnType type) {
    String text =
        switch (value) {
          case Number number when type.kind() == TypeKind.DECIMAL ->
              Values.decimal(number).setScale(type.scale(), RoundingMode.HALF_UP).toPlainString();
          case Number number when NumericTypes.isApproximate(type) -> approximate(number, type);
          case Long bits when MySqlTypes.isUnsigned64(type) -> Long.toUnsignedString(bits);
          case LocalDateTime _, Duration _ -> Temporals.format(value, type.scale());
          case String members when type.kind() == TypeKind.SET -> SetValues.text(members);
          default -> Values.toText(value);
        };
    return isZeroPadded(type)
        ? "0".repeat(Math.max(0, paddedWidth(type) - text.length())) + text
        : text;
  }

  /** The value in string context, where a BIT is its bytes. */
  public static Object string(Object value, ColumnType type) {
    if (type.equals(MySqlTypes.DOUBLE) && value instanceof Double number) {
      return floating(number, MySqlTypes.length(type));
    }
    return type.kind() == TypeKind.BIT
        ? bitBytes(Values.toBits(value), type.length())
        : of(value, type);
  }

  /** A BIT(n) as big-endian bytes. */
  public static byte[] bitBytes(long bits, int length) {
    byte[] bytes = new byte[Math.max(1, (length + 7) / 8)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) (bits >>> (8 * (bytes.length - 1 - i)));
    }
    return bytes;
  }

  public static boolean isZeroPadded(ColumnType type) {
    return type.zerofill() || type.kind() == TypeKind.YEAR;
  }

  private static int paddedWidth(ColumnType type) {
    if (type.kind() == TypeKind.DECIMAL) {
      return type.length() + (type.scale() > 0 ? 1 : 0);
    }
    return type.length() > 0 ? type.length() : MySqlTypes.length(type);
  }

  private static String approximate(Number number, ColumnType type) {
    if (type.length() == 0) {
      return type.kind() == TypeKind.FLOAT
          ? floating(number.floatValue())
          : floating(number.doubleValue());
    }
    double size = Math.abs(number.doubleValue());
    BigDecimal shortest = Values.decimal(size);
    BigDecimal digits = shortest.scale() <= type.scale() ? shortest : new BigDecimal(size);
    return (Double.compare(number.doubleValue(), 0) < 0 ? "-" : "")
        + digits.setScale(type.scale(), RoundingMode.HALF_EVEN).toPlainString();
  }

  /** The shortest text that reads back as the same DOUBLE. */
  public static String floating(double value) {
    if (value == 0) {
      return Double.compare(value, 0) < 0 ? "-0" : "0";
    }
    if (!Double.isFinite(value)) {
      return Double.toString(value);
    }
    BigDecimal digits = BigDecimal.valueOf(value).stripTrailingZeros();
    int exponent = digits.precision() - digits.scale() - 1;
    boolean plain =
        exponent >= -MAX_PLAIN_EXPONENT && (exponent < MAX_PLAIN_EXPONENT || digits.scale() > 0);
    return plain ? digits.toPlainString() : scientific(digits);
  }

  /** A DOUBLE rounded to at most {@code width} characters, if any notation is that short. */
  public static String floating(double value, int width) {
    String full = floating(value);
    for (int count = Math.min(width, 17); full.length() > width && count > 0; count--) {
      BigDecimal digits =
          BigDecimal.valueOf(value)
              .round(new MathContext(count, RoundingMode.HALF_EVEN))
              .stripTrailingZeros();
      for (String text : List.of(digits.toPlainString(), scientific(digits))) {
        if (text.length() <= width) {
          return text;
        }
      }
    }
    return full;
  }

  /** A FLOAT with six significant digits. */
  public static String floating(float value) {
    return floating(
        value == 0 || !Float.isFinite(value)
            ? (double) value
            : new BigDecimal(value).round(FLOAT_DIGITS).doubleValue());
  }

  private static String scientific(BigDecimal digits) {
    int exponent = digits.precision() - digits.scale() - 1;
    return digits.scaleByPowerOfTen(-exponent).toPlainString() + "e" + exponent;
  }
}
