package io.polarj.sql.plan.range;

import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.PartialDates;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.NumericForms;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.expr.convert.MemberMatch;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.stream.Stream;

/**
 * Turns the converted operands of a {@link ComparisonType} into bounds for an index on the column
 * they are compared with. A bound never excludes a matching row. It may include others, so the
 * planner keeps the condition as a filter unless {@link #exact} holds.
 */
public record KeyConversion(ColumnType column, ComparisonType comparison) {
  record Limit(Object value, boolean inclusive) {}

  static final Limit UNBOUNDED = new Limit(null, true);
  static final Limit NONE_MATCHES = new Limit(null, false);

  /** Decimals of this many digits stay distinct as doubles. */
  private static final int DOUBLE_DIGITS = 15;

  /** With this many digits, rounding errors stay far below the margin of {@link #SURELY_EQUAL}. */
  private static final int ROUNDED_DIGITS = 12;

  /** Numbers within this share of the tolerance are equal, however their difference is rounded. */
  private static final double SURELY_EQUAL = 0.99;

  /** A double holds every integer of this many bits. */
  private static final int DOUBLE_BITS = 53;

  /** Whether the comparison orders the column's values as its index does. */
  public boolean usable() {
    if (!column.members().isEmpty() && comparesNumbers()) {
      return comparison.hashable()
          && (enumerated() || valueBits() <= DOUBLE_BITS)
          && !column.members().contains("")
          && hasDistinctNames();
    }
    return switch (comparison.domain()) {
      case EXACT -> MySqlTypes.isNumeric(column) || MySqlTypes.isTemporal(column);
      case DOUBLE ->
          comparison.hashable() ? MySqlTypes.isNumeric(column) : NumericTypes.isApproximate(column);
      case STRING ->
          MySqlTypes.isString(column)
              && comparison.collation() == column.collation()
              && (column.members().isEmpty() || hasDistinctNames());
      case DATETIME -> MySqlTypes.hasDate(column);
      case TIME -> true;
      case JSON -> false;
    };
  }

  /**
   * Whether the comparison tells all characters of a text column apart, as {@code LIKE BINARY}
   * does. Texts that match then also match in the column's collation.
   */
  public boolean stricter() {
    if (comparison.domain() != ComparisonType.Domain.STRING
        || !MySqlTypes.isText(column.kind())
        || !column.members().isEmpty()) {
      return false;
    }
    CharacterSet own = column.collation().characterSet();
    return comparison.collation() == Collation.BINARY
        ? own == CharacterSet.UTF8MB4 || own == CharacterSet.UTF8MB3 || own.maxBytes() == 1
        : comparison.collation().isBin() && comparison.collation().characterSet() == own;
  }

  /** Whether the index serves only equalities. A SET is ordered by its bits, not as text. */
  public boolean onlyEqualities() {
    return column.kind() == TypeKind.SET && !comparesNumbers();
  }

  /** Whether the matching keys are found by comparing each of the {@link #allValues}. */
  boolean enumerated() {
    return column.kind() == TypeKind.ENUM;
  }

  private boolean comparesNumbers() {
    return comparison.domain() == ComparisonType.Domain.EXACT
        || comparison.domain() == ComparisonType.Domain.DOUBLE;
  }

  /** The values of an {@link #enumerated} column, in index order. */
  List<String> allValues() {
    return names();
  }

  /** Compares one of the {@link #allValues} with an operand. */
  int compare(String name, Object value) {
    return value instanceof String text
        ? CollationOrder.compare(column.collation(), name, text)
        : BigDecimal.valueOf(MySqlTypes.memberNumber(name, column))
            .compareTo(Values.toDecimal(value));
  }

  /** ENUM and SET are ordered by position, so their members are compared with a value by name. */
  private boolean hasDistinctNames() {
    return !(column.kind() == TypeKind.SET && column.members().contains(""))
        && column.collation() != Collation.BINARY
        && names().stream()
                .map(name -> new EncodedKey(CollationOrder.sortKey(column.collation(), name)))
                .distinct()
                .count()
            == names().size();
  }

  /** The members in index order, after the empty string that stands for an invalid ENUM value. */
  private List<String> names() {
    return column.members().contains("")
        ? column.members()
        : Stream.concat(Stream.of(""), column.members().stream()).toList();
  }

  /** Whether the bounds include only matching rows. */
  public boolean exact() {
    return switch (comparison.domain()) {
      case DOUBLE ->
          NumericTypes.isApproximate(column)
              ? comparison.hashable()
              : !column.members().isEmpty() || MySqlTypes.digits(column) <= DOUBLE_DIGITS;
      default -> column.kind() != TypeKind.TIMESTAMP;
    };
  }

  /** For an {@link #exact} conversion: the column value that equals {@code value}, or null. */
  Object equal(Object value, EvalContext context) {
    if (value == null || (value instanceof Long number && holdsAsIs(number))) {
      return value;
    }
    if (column.kind() == TypeKind.SET && value instanceof String text) {
      String members = MemberMatch.of(value, column).value();
      return CollationOrder.equal(column.collation(), members, text) ? members : null;
    }
    if (enumerated()) {
      return allValues().stream()
          .filter(name -> compare(name, value) == 0)
          .findFirst()
          .orElse(null);
    }
    if (comparison.domain() == ComparisonType.Domain.STRING) {
      return value;
    }
    Object low = limit(value, true, true, context).value;
    Object high = limit(value, true, false, context).value;
    return low != null && ValueOrder.of(column).compare(low, high) == 0 ? low : null;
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
            ? ofTemporalNumber(decimal, inclusive, low, context)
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
    return column.unsigned()
        || column.kind() == TypeKind.BIT
        || column.kind() == TypeKind.YEAR
        || column.kind() == TypeKind.SET;
  }

  private int valueBits() {
    int bits =
        switch (column.kind()) {
          case TINYINT -> 8;
          case SMALLINT, YEAR -> 16;
          case MEDIUMINT -> 24;
          case INT -> 32;
          case BIT -> column.length();
          case SET -> column.members().size();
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
    Object stored =
        switch (column.kind()) {
          case DECIMAL -> rounded;
          case SET -> MemberMatch.of(rounded.longValue(), column).value();
          default -> rounded.longValue();
        };
    return new Limit(stored, inclusive || rounded.compareTo(value) != 0);
  }

  private Limit ofDouble(double value, boolean inclusive, boolean low) {
    if (!Double.isFinite(value) || Math.abs(value) > 2 * maxApproximate()) {
      return low == (value < 0) ? UNBOUNDED : NONE_MATCHES;
    }
    if (!comparison.hashable() && storesRoundedValuesNear(value)) {
      double nearest = StoreConversion.rounded(value, column.scale());
      double distance = Math.abs(nearest - value);
      if (distance < comparison.tolerance() * SURELY_EQUAL) {
        return new Limit(nearest, inclusive);
      }
      if (distance > comparison.tolerance() / SURELY_EQUAL) {
        return new Limit(value, false);
      }
    }
    if (NumericTypes.isApproximate(column)) {
      double outward = comparison.tolerance() * (inclusive ? 1 : -SURELY_EQUAL);
      double bound = low ? value - outward : value + outward;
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

  /**
   * At most one value of a DOUBLE(M,D) is within the tolerance of a number. The largest value is
   * excluded, because it is also stored for an overflow, and is then computed in another way.
   */
  private boolean storesRoundedValuesNear(double value) {
    return column.kind() == TypeKind.DOUBLE
        && column.length() > 0
        && column.length() <= ROUNDED_DIGITS
        && Math.abs(value) + 1 < maxApproximate();
  }

  /** The magnitude that a FLOAT(M,D) or DOUBLE(M,D) does not exceed; infinite for other types. */
  private double maxApproximate() {
    return NumericTypes.isApproximate(column) && column.length() > 0
        ? Math.pow(10, column.length() - column.scale())
        : Double.POSITIVE_INFINITY;
  }

  /** The number is compared with the column's numeric form, such as YYYYMMDD for a DATE. */
  private Limit ofTemporalNumber(
      BigDecimal number, boolean inclusive, boolean low, EvalContext context) {
    Object value = NumericForms.equal(number, column.kind());
    if (value != null) {
      return limit(value, inclusive, low, context);
    }
    Object nearest = NumericForms.nearest(number, column.kind(), low);
    return nearest == null ? NONE_MATCHES : limit(nearest, true, low, context);
  }

  private Limit ofDateTime(
      LocalDateTime time, boolean inclusive, boolean low, EvalContext context) {
    if (column.kind() == TypeKind.DATE) {
      boolean moved = !time.toLocalTime().equals(LocalTime.MIDNIGHT);
      long floor = PartialDates.ordinal(time.toLocalDate());
      return new Limit(
          PartialDates.ofOrdinal(moved && low ? floor + 1 : floor), inclusive || moved);
    }
    if (column.kind() == TypeKind.TIMESTAMP && PartialDates.isPartial(time.toLocalDate())) {
      return ofDateTime(
          PartialDates.nextInCalendar(time.toLocalDate()).atStartOfDay(), low, low, context);
    }
    LocalDateTime floor = time.truncatedTo(ChronoUnit.MICROS);
    boolean moved = !floor.equals(time);
    LocalDateTime bound = moved && low ? floor.plus(1, ChronoUnit.MICROS) : floor;
    if (column.kind() == TypeKind.DATETIME) {
      return new Limit(bound, inclusive || moved);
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
