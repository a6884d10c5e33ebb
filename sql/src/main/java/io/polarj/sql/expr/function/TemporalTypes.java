package io.polarj.sql.expr.function;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.temporal.DateFormatParser;
import io.polarj.sql.value.temporal.Interval;
import io.polarj.sql.value.temporal.TemporalParser;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import io.polarj.sql.value.type.ParameterType;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Result types of date and time functions. */
public final class TemporalTypes {
  private static final int MAX_DIGITS = 6;
  private static final ColumnType TEXT = Derivation.NUMERIC.string(29);

  private TemporalTypes() {}

  /** The fractional digits of a number of seconds. */
  public static int secondDigits(ColumnType type) {
    return Math.min(MAX_DIGITS, NumericTypes.scale(type));
  }

  /** The fractional digits of a date or time. A constant string has as many as it shows. */
  public static int digits(ColumnType type, Object constant) {
    if (constant instanceof String text) {
      TemporalParser.ParsedTime time = TemporalParser.time(text);
      return time != null
          ? time.fractionDigits()
          : TemporalParser.date(text) != null ? 0 : MAX_DIGITS;
    }
    return constant instanceof ParameterType parameter && !MySqlTypes.isNumeric(type)
        ? parameter.scale()
        : secondDigits(type);
  }

  /** A type with the most fractional digits among the first {@code count} arguments. */
  public static FunctionDef.ValueRule ofArguments(TypeKind kind, int count) {
    return (types, constants) ->
        MySqlTypes.temporal(
            kind,
            IntStream.range(0, Math.min(count, types.size()))
                .map(i -> digits(types.get(i), constants.get(i)))
                .max()
                .orElse(0));
  }

  /** A type whose precision is the argument, as in NOW(3). */
  public static FunctionDef.ValueRule ofPrecision(TypeKind kind, String function) {
    return (types, constants) -> {
      long digits =
          types.isEmpty() ? 0 : constants.getFirst() instanceof Long given ? given : MAX_DIGITS;
      if (digits > MAX_DIGITS) {
        throw SqlError.TOO_BIG_PRECISION.with(
            digits, function.toLowerCase(Locale.ROOT), MAX_DIGITS);
      }
      return MySqlTypes.temporal(kind, (int) digits);
    };
  }

  /** The type of {@code date + INTERVAL amount unit}. */
  public static ColumnType shifted(ColumnType date, ColumnType amount, String unit) {
    if (!MySqlTypes.isTemporal(date)) {
      return TEXT;
    }
    int digits =
        unit.endsWith("MICROSECOND")
            ? MAX_DIGITS
            : Math.max(date.scale(), unit.equals("SECOND") ? secondDigits(amount) : 0);
    boolean days = Interval.isDateUnit(unit);
    boolean sameKind =
        date.kind() == TypeKind.DATE
            ? days
            : date.kind() == TypeKind.TIME
                && !days
                && (!unit.startsWith("DAY") || unit.equals("DAY_MICROSECOND"));
    return MySqlTypes.temporal(sameKind ? date.kind() : TypeKind.DATETIME, digits);
  }

  public static ColumnType ofAddTime(List<ColumnType> types, List<Object> constants) {
    ColumnType first = types.getFirst();
    return MySqlTypes.isTemporal(first)
        ? ofArguments(MySqlTypes.hasDate(first) ? TypeKind.DATETIME : TypeKind.TIME, 2)
            .infer(types, constants)
        : TEXT;
  }

  public static ColumnType ofStrToDate(List<ColumnType> types, List<Object> constants) {
    if (!(constants.get(1) instanceof String format)) {
      return MySqlTypes.temporal(TypeKind.DATETIME, MAX_DIGITS);
    }
    if (!DateFormatParser.hasCode(format, "HISThiklrsf")) {
      return MySqlTypes.DATE;
    }
    return MySqlTypes.temporal(
        DateFormatParser.hasCode(format, "MVUXYWabcjmvuxywdeD") ? TypeKind.DATETIME : TypeKind.TIME,
        DateFormatParser.hasCode(format, "f") ? MAX_DIGITS : 0);
  }

  public static ColumnType ofUnixTimestamp(List<ColumnType> types, List<Object> constants) {
    int digits = types.isEmpty() ? 0 : digits(types.getFirst(), constants.getFirst());
    return digits == 0 ? MySqlTypes.BIGINT : MySqlTypes.decimal(12 + digits, digits);
  }
}
