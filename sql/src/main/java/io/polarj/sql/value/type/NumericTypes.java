package io.polarj.sql.value.type;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import org.apache.calcite.sql.SqlKind;

/** MySQL's result types for arithmetic. */
public final class NumericTypes {
  /** The scale of a floating-point type without a declared number of decimals. */
  public static final int FLOATING_SCALE = 31;

  /** The capacity of MySQL's intermediate decimals. */
  public static final int MAX_DIGITS = 81;

  private static final int DOUBLE_DIGITS = 17;
  private static final int WORD_DIGITS = 9;

  private NumericTypes() {}

  public static boolean isApproximate(ColumnType type) {
    return type.kind() == TypeKind.DOUBLE || type.kind() == TypeKind.FLOAT;
  }

  /** The digits shown after the point, or {@link #FLOATING_SCALE}. */
  public static int scale(ColumnType type) {
    return (MySqlTypes.isString(type) && type != MySqlTypes.NULL)
            || (isApproximate(type) && type.length() == 0)
        ? FLOATING_SCALE
        : type.scale();
  }

  /** FLOAT or DOUBLE, shown with a fixed number of decimals if {@code scale} allows it. */
  public static ColumnType approximate(TypeKind kind, int scale) {
    return scale >= FLOATING_SCALE
        ? ColumnType.of(kind)
        : new ColumnType(kind, false, DOUBLE_DIGITS + scale, scale, Collation.BINARY, List.of());
  }

  /** The type of a value in numeric context: an integer type, DECIMAL or DOUBLE. */
  public static ColumnType operand(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT -> type;
      case DECIMAL -> decimal(type.length(), type.scale());
      case YEAR, BIT -> MySqlTypes.UNSIGNED_BIGINT;
      case DATE, TIME, DATETIME, TIMESTAMP ->
          type.scale() == 0
              ? MySqlTypes.BIGINT
              : MySqlTypes.decimal(14 + type.scale(), type.scale());
      default -> approximate(TypeKind.DOUBLE, scale(type));
    };
  }

  /** The same for unary minus, ABS and rounding, which read a date or time as DOUBLE. */
  public static ColumnType unaryOperand(ColumnType type) {
    return MySqlTypes.isTemporal(type) ? approximate(TypeKind.DOUBLE, type.scale()) : operand(type);
  }

  public static ColumnType bigint(boolean unsigned) {
    return unsigned ? MySqlTypes.UNSIGNED_BIGINT : MySqlTypes.BIGINT;
  }

  /** The type of {@code a + b}, {@code a - b}, {@code a * b} or {@code a % b}. */
  public static ColumnType result(SqlKind operator, ColumnType a, ColumnType b) {
    int scale = Math.max(scale(a), scale(b));
    if (isApproximate(a) || isApproximate(b)) {
      return approximate(TypeKind.DOUBLE, scale);
    }
    if (MySqlTypes.isInteger(a) && MySqlTypes.isInteger(b)) {
      return bigint(a.unsigned() || (b.unsigned() && operator != SqlKind.MOD));
    }
    if (operator == SqlKind.TIMES) {
      return MySqlTypes.decimal(MySqlTypes.digits(a) + MySqlTypes.digits(b), a.scale() + b.scale());
    }
    int carry = operator == SqlKind.MOD ? 0 : 1;
    return decimal(Math.max(wholeDigits(a), wholeDigits(b)) + carry + scale, scale);
  }

  /** The type of {@code a / b} under a {@code div_precision_increment}. */
  public static ColumnType quotient(ColumnType a, ColumnType b, int increment) {
    return isApproximate(a) || isApproximate(b)
        ? approximate(TypeKind.DOUBLE, Math.max(scale(a), scale(b)) + increment)
        : MySqlTypes.decimal(MySqlTypes.digits(a) + b.scale() + increment, a.scale() + increment);
  }

  /**
   * The decimals to which a quotient is computed. MySQL divides in words of nine digits, and
   * further arithmetic sees all of them, although the quotient's type shows fewer.
   */
  public static int quotientScale(int dividendScale, int divisorScale, int increment) {
    return Math.max(
        wholeWords(dividendScale) + wholeWords(divisorScale),
        wholeWords(dividendScale + divisorScale + increment));
  }

  private static int wholeWords(int digits) {
    return Math.ceilDiv(digits, WORD_DIGITS) * WORD_DIGITS;
  }

  public static int wholeDigits(ColumnType type) {
    return MySqlTypes.digits(type) - MySqlTypes.scale(type);
  }

  /** ZEROFILL belongs to a column: values computed from it are not padded. */
  public static ColumnType withoutZerofill(ColumnType type) {
    return type.zerofill()
        ? new ColumnType(
            type.kind(), true, type.length(), type.scale(), type.collation(), List.of())
        : type;
  }

  /** A computed DECIMAL. It keeps the scale of a literal that has more decimals than any column. */
  public static ColumnType decimal(int precision, int scale) {
    return scale <= MySqlTypes.MAX_SCALE
        ? MySqlTypes.decimal(precision, scale)
        : new ColumnType(TypeKind.DECIMAL, false, precision, scale, Collation.BINARY, List.of());
  }

  /** A literal beyond the capacity loses decimals first, and then becomes the largest DECIMAL. */
  public static BigDecimal literal(BigDecimal number) {
    int room = MAX_DIGITS - wholeWords(Math.max(0, number.precision() - number.scale()));
    if (room < 0) {
      return new BigDecimal((number.signum() < 0 ? "-" : "") + "9".repeat(65));
    }
    return number.setScale(Math.min(number.scale(), room), RoundingMode.DOWN);
  }
}
