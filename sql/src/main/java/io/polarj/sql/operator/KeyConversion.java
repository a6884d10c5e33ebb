package io.polarj.sql.operator;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.ComparisonType;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.type.MySqlTypes;
import io.polarj.sql.type.NumericTypes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Arrays;

/**
 * Turns the converted operands of a {@link ComparisonType} into bounds for an index on the column
 * they are compared with. A bound never excludes a matching row. It may include others, so the
 * planner keeps the condition as a filter unless {@link #exact} holds.
 */
public record KeyConversion(ColumnType column, ComparisonType comparison) {
  /** Returned by {@link #equal} if no value of the column can be equal. */
  static final Object NOTHING = new Object();

  /** Returned by {@link #equal} if several values of the column can be equal. */
  static final Object ANYTHING = new Object();

  record Limit(Object value, boolean inclusive) {}

  static final Limit UNBOUNDED = new Limit(ANYTHING, true);
  static final Limit NONE_MATCHES = new Limit(NOTHING, false);

  /** Decimals of this many digits stay distinct as doubles. */
  private static final int DOUBLE_DIGITS = 15;

  /** Whether the comparison orders the column's values as its index does. */
  public boolean usable() {
    return switch (comparison.domain()) {
      case EXACT -> MySqlTypes.isNumeric(column) || MySqlTypes.isTemporal(column);
      case DOUBLE ->
          comparison.hashable() ? MySqlTypes.isNumeric(column) : NumericTypes.isApproximate(column);
      case STRING ->
          MySqlTypes.isString(column)
              && column.members().isEmpty()
              && comparison.collation() == column.collation();
      case DATETIME -> MySqlTypes.hasDate(column);
      case TIME -> true;
      case JSON -> false;
    };
  }

  /** Whether the bounds include only matching rows. Then {@link #equal} finds at most one value. */
  public boolean exact() {
    return switch (comparison.domain()) {
      case EXACT -> MySqlTypes.isNumeric(column);
      case DOUBLE ->
          NumericTypes.isApproximate(column)
              ? comparison.hashable()
              : MySqlTypes.digits(column) <= DOUBLE_DIGITS;
      default -> column.kind() != TypeKind.TIMESTAMP;
    };
  }

  /** The only column value that can equal {@code value}, {@link #NOTHING} or {@link #ANYTHING}. */
  Object equal(Object value, int prefixLength, EvalContext context) {
    if (value instanceof Long number && holdsAsIs(number)) {
      return value;
    }
    if (comparison.domain() == ComparisonType.Domain.STRING) {
      return prefixLength == 0 ? value : prefix(value, prefixLength);
    }
    Limit low = limit(value, true, true, context);
    Limit high = limit(value, true, false, context);
    if (low.value == NOTHING || high.value == NOTHING) {
      return NOTHING;
    }
    if (low.value == ANYTHING || high.value == ANYTHING) {
      return ANYTHING;
    }
    int order = ValueOrder.of(column).compare(low.value, high.value);
    return order == 0 ? low.value : order > 0 ? NOTHING : ANYTHING;
  }

  private static Object prefix(Object value, int length) {
    if (value instanceof String text) {
      return text.substring(
          0, text.offsetByCodePoints(0, Math.min(length, text.codePointCount(0, text.length()))));
    }
    byte[] bytes = (byte[]) value;
    return Arrays.copyOf(bytes, Math.min(length, bytes.length));
  }

  /** A lower or upper bound, moved inward to the nearest value that the column can hold. */
  Limit limit(Object value, boolean inclusive, boolean low, EvalContext context) {
    return switch (value) {
      case Long number when holdsAsIs(number) -> new Limit(value, inclusive);
      case Double number -> ofDouble(number, inclusive, low);
      case Number number -> {
        BigDecimal decimal =
            number instanceof BigDecimal given ? given : BigDecimal.valueOf(number.longValue());
        yield MySqlTypes.isTemporal(column)
            ? ofTemporalNumber(decimal, low, context)
            : ofDecimal(decimal, inclusive, low);
      }
      case LocalDateTime time -> ofDateTime(time, inclusive, low, context);
      default -> new Limit(value, inclusive);
    };
  }

  private boolean holdsAsIs(long number) {
    return number >= 0
        && MySqlTypes.isInteger(column)
        && Long.SIZE - Long.numberOfLeadingZeros(number) <= valueBits();
  }

  private boolean unsigned() {
    return column.unsigned() || column.kind() == TypeKind.BIT || column.kind() == TypeKind.YEAR;
  }

  private int valueBits() {
    int bits =
        switch (column.kind()) {
          case TINYINT -> 8;
          case SMALLINT, YEAR -> 16;
          case MEDIUMINT -> 24;
          case INT -> 32;
          case BIT -> column.length();
          default -> 64;
        };
    return unsigned() ? bits : bits - 1;
  }

  private Limit ofDecimal(BigDecimal value, boolean inclusive, boolean low) {
    BigDecimal rounded =
        value.setScale(column.scale(), low ? RoundingMode.CEILING : RoundingMode.FLOOR);
    boolean decimal = column.kind() == TypeKind.DECIMAL;
    boolean fits =
        decimal
            ? rounded.precision() <= column.length()
            : rounded.toBigInteger().bitLength() <= valueBits()
                && (rounded.signum() >= 0 || !unsigned());
    if (!fits) {
      return low == (rounded.signum() > 0) ? NONE_MATCHES : UNBOUNDED;
    }
    return new Limit(
        decimal ? rounded : (Object) rounded.longValue(),
        inclusive || rounded.compareTo(value) != 0);
  }

  private Limit ofDouble(double value, boolean inclusive, boolean low) {
    if (!Double.isFinite(value)) {
      return low == (value < 0) ? UNBOUNDED : NONE_MATCHES;
    }
    if (NumericTypes.isApproximate(column)) {
      double bound = value + (low ? -comparison.tolerance() : comparison.tolerance());
      if (column.kind() == TypeKind.DOUBLE) {
        return new Limit(bound, inclusive || !exact());
      }
      float nearest = (float) bound;
      boolean outside = low ? nearest < bound : nearest > bound;
      return new Limit(
          outside ? Math.nextAfter(nearest, bound) : nearest,
          inclusive || !exact() || nearest != bound);
    }
    if (exact()) {
      return ofDecimal(BigDecimal.valueOf(value), inclusive, low);
    }
    // Many wide numbers round to the same double.
    return ofDecimal(
        new BigDecimal(value).add(new BigDecimal(low ? -Math.ulp(value) : Math.ulp(value))),
        true,
        low);
  }

  /** The number is compared with the column's numeric form, such as YYYYMMDD for a DATE. */
  private Limit ofTemporalNumber(BigDecimal number, boolean low, EvalContext context) {
    Object value = Temporals.ofNumericForm(number, column.kind());
    return value == null ? UNBOUNDED : limit(value, true, low, context);
  }

  private Limit ofDateTime(
      LocalDateTime time, boolean inclusive, boolean low, EvalContext context) {
    ChronoUnit unit = column.kind() == TypeKind.DATE ? ChronoUnit.DAYS : ChronoUnit.MICROS;
    LocalDateTime floor = time.truncatedTo(unit);
    boolean moved = !floor.equals(time);
    LocalDateTime bound = moved && low ? floor.plus(1, unit) : floor;
    if (column.kind() != TypeKind.TIMESTAMP) {
      return new Limit(
          column.kind() == TypeKind.DATE ? bound.toLocalDate() : bound, inclusive || moved);
    }
    // A local time occurs twice when the clocks go back: the range covers both occurrences.
    ZoneId zone = context.settings().timeZone();
    ZoneOffsetTransition change = zone.getRules().getTransition(bound);
    LocalDateTime utc = Temporals.utc(bound, zone);
    return new Limit(
        change != null && !low ? utc.plus(change.getDuration().abs()) : utc,
        inclusive || moved || change != null);
  }
}
