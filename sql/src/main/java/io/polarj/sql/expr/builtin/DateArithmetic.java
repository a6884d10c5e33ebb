package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.convert.Coercion.DATETIME;
import static io.polarj.sql.expr.convert.Coercion.DATE_FIELDS;
import static io.polarj.sql.expr.convert.Coercion.DECIMAL;
import static io.polarj.sql.expr.convert.Coercion.INTEGER;
import static io.polarj.sql.expr.convert.Coercion.NONE;
import static io.polarj.sql.expr.convert.Coercion.TEXT;
import static io.polarj.sql.expr.function.CallCompiler.define;
import static io.polarj.sql.expr.function.CallCompiler.defineOptional;
import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.strict;
import static io.polarj.sql.expr.function.FunctionRegistry.text;

import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Comparison;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.convert.TemporalConversion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.expr.function.TemporalTypes;
import io.polarj.sql.value.temporal.DateFields;
import io.polarj.sql.value.temporal.Interval;
import io.polarj.sql.value.temporal.TemporalParser;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.apache.calcite.rex.RexLiteral;

/** Functions that add to and subtract dates and times. */
final class DateArithmetic {
  private static final long EPOCH_DAY_NUMBER = 719_528;
  private static final long MAX_DAY_NUMBER = 3_652_424;

  private DateArithmetic() {}

  static void register() {
    FunctionDef.TypeRule number = always(MySqlTypes.BIGINT);
    FunctionDef.TypeRule date = always(MySqlTypes.DATE);
    FunctionDef.ValueRule sum = TemporalTypes::ofAddTime;
    strict("DATE_ADD", 3, 3, List::getFirst, addInterval(1));
    strict("DATE_SUB", 3, 3, List::getFirst, addInterval(-1));
    define("ADDTIME", sum, List.of(NONE, NONE), (a, c) -> addTime(dateOrTime(a[0], c), a[1], 1, c));
    define(
        "SUBTIME", sum, List.of(NONE, NONE), (a, c) -> addTime(dateOrTime(a[0], c), a[1], -1, c));
    defineOptional(
        "TIMESTAMP",
        TemporalTypes.ofArguments(TypeKind.DATETIME, 2),
        List.of(NONE, NONE),
        (a, c) ->
            a.length == 1
                ? a[0]
                : addTime(TemporalConversion.calendarDateTime(a[0], c), a[1], 1, c));
    define(
        "DATEDIFF",
        number,
        List.of(DATETIME, DATETIME),
        (a, c) -> dayNumber((LocalDateTime) a[0]) - dayNumber((LocalDateTime) a[1]));
    define(
        "TIMESTAMPDIFF",
        number,
        List.of(NONE, DATETIME, DATETIME),
        (a, c) -> difference((String) a[0], (LocalDateTime) a[1], (LocalDateTime) a[2]));
    define(
        "TIMEDIFF",
        TemporalTypes.ofArguments(TypeKind.TIME, 2),
        List.of(NONE, NONE),
        (a, c) -> timeDifference(a[0], a[1], c));
    define(
        "PERIOD_DIFF",
        number,
        List.of(INTEGER, INTEGER),
        (a, c) -> months((Long) a[0], "period_diff") - months((Long) a[1], "period_diff"));
    define(
        "PERIOD_ADD",
        number,
        List.of(INTEGER, INTEGER),
        (a, c) -> period(months((Long) a[0], "period_add") + (Long) a[1]));
    define("LAST_DAY", date, List.of(DATE_FIELDS), (a, c) -> lastDay((DateFields) a[0]));
    define("FROM_DAYS", date, List.of(INTEGER), (a, c) -> fromDays((Long) a[0]));
    define(
        "MAKEDATE", date, List.of(INTEGER, INTEGER), (a, c) -> makeDate((Long) a[0], (Long) a[1]));
  }

  /** TO_DAYS. MySQL's year 0 has no February 29. */
  static long dayNumber(LocalDateTime time) {
    return time.toLocalDate().toEpochDay()
        + EPOCH_DAY_NUMBER
        + (time.getYear() == 0 && time.getMonthValue() < 3 ? 1 : 0);
  }

  private static LocalDate fromDays(long days) {
    return days < 366 || days > MAX_DAY_NUMBER
        ? Temporals.ZERO.toLocalDate()
        : LocalDate.ofEpochDay(days - EPOCH_DAY_NUMBER);
  }

  private static LocalDate lastDay(DateFields date) {
    return date.month() == 0 ? null : LocalDate.of(date.year(), date.month(), date.daysInMonth());
  }

  private static LocalDate makeDate(long year, long day) {
    if (year < 0 || year > 9999 || day < 1 || day > MAX_DAY_NUMBER) {
      return null;
    }
    LocalDate date = LocalDate.of(fullYear((int) year), 1, 1).plusDays(day - 1);
    return date.getYear() > 9999 ? null : date;
  }

  private static int fullYear(int year) {
    return year < 100 ? DateFields.withCentury(year) : year;
  }

  private static long months(long period, String function) {
    if (period % 100 < 1 || period % 100 > 12) {
      throw SqlError.WRONG_ARGUMENTS.with(function);
    }
    return (period < 10000 ? fullYear((int) period / 100) : period / 100) * 12 + period % 100 - 1;
  }

  private static long period(long months) {
    return months / 12 * 100 + months % 12 + 1;
  }

  /** The operands are the date, the amount and the unit. */
  private static CallCompiler addInterval(int sign) {
    return (call, operands) -> {
      String unit = RexLiteral.stringValue(call.getOperands().get(2));
      TypeKind result = MySqlTypes.columnType(call.getType()).kind();
      Coercion amount = unit.contains("_") ? TEXT : unit.equals("SECOND") ? DECIMAL : INTEGER;
      return CallCompiler.of(
              List.of(Coercion.SCALAR, amount, NONE),
              (a, c) -> {
                try {
                  Interval interval = interval(a[1], unit);
                  return interval == null
                      ? overflow("datetime", c)
                      : add(a[0], interval.times(sign), unit, result, c);
                } catch (ArithmeticException | DateTimeException e) {
                  return overflow("datetime", c);
                }
              })
          .compile(call, operands);
    };
  }

  private static Interval interval(Object amount, String unit) {
    return switch (amount) {
      case String text -> Interval.parse(text, unit);
      case BigDecimal seconds ->
          new Interval(0, seconds.movePointRight(6).toBigInteger().longValueExact());
      default -> Interval.of((Long) amount, unit);
    };
  }

  private static Object add(
      Object value, Interval interval, String unit, TypeKind result, EvalContext context) {
    if (result == TypeKind.TIME) {
      Duration sum = ((Duration) value).plus(interval.micros(), ChronoUnit.MICROS);
      return Temporals.inRange(sum) ? sum : overflow("time", context);
    }
    DateFields start = TemporalConversion.completeFields(value, context);
    if (start == null) {
      return null;
    }
    LocalDateTime sum =
        start.plusMonths(interval.months()).plus(interval.micros(), ChronoUnit.MICROS);
    if (!Temporals.inRange(sum)) {
      return overflow("datetime", context);
    }
    return Interval.isDateUnit(unit)
            && !TemporalConversion.parseDate(value, context.settings()).hasTime()
        ? sum.toLocalDate()
        : sum;
  }

  private static Object overflow(String type, EvalContext context) {
    context.warnOrThrow(SqlError.DATETIME_FUNCTION_OVERFLOW, type);
    return null;
  }

  /** A LocalDateTime if the value has a date, otherwise a Duration. */
  private static Object dateOrTime(Object value, EvalContext context) {
    TemporalParser.ParsedTime parsed = TemporalConversion.parseTime(value, context.settings());
    if (Comparison.isTemporal(value)
        && parsed.date() != null
        && !parsed.date().fields().isZeroDate()) {
      return parsed
          .date()
          .fields()
          .toDateTime(); // As in MySQL, day 0 counts as the day before day 1.
    }
    return parsed != null && parsed.date() != null
        ? TemporalConversion.calendarDateTime(value, context)
        : TemporalConversion.time(value, context);
  }

  private static Object addTime(Object start, Object amount, int sign, EvalContext context) {
    if (start == null || !(dateOrTime(amount, context) instanceof Duration time)) {
      return null;
    }
    if (start instanceof Duration base) {
      return TemporalConversion.clamped(base.plus(time.multipliedBy(sign)), context);
    }
    LocalDateTime sum = ((LocalDateTime) start).plus(time.multipliedBy(sign));
    return Temporals.inRange(sum) ? sum : overflow("add_time", context);
  }

  private static Object timeDifference(Object end, Object start, EvalContext context) {
    if ((end instanceof LocalDate) != (start instanceof LocalDate)) {
      return null;
    }
    Object to = dateOrTime(end, context);
    Object from = dateOrTime(start, context);
    if (to instanceof Duration a && from instanceof Duration b) {
      return TemporalConversion.clamped(a.minus(b), context);
    }
    return to instanceof LocalDateTime a && from instanceof LocalDateTime b
        ? TemporalConversion.clamped(Duration.between(b, a), context)
        : null;
  }

  private static long difference(String unit, LocalDateTime from, LocalDateTime to) {
    if (unit.contains("_")) {
      throw SqlError.WRONG_ARGUMENTS.with("TIMESTAMPDIFF");
    }
    Interval one = Interval.of(1, unit);
    if (one.months() == 0) {
      return ChronoUnit.MICROS.between(from, to) / one.micros();
    }
    return (from.isAfter(to) ? -wholeMonths(to, from) : wholeMonths(from, to)) / one.months();
  }

  private static long wholeMonths(LocalDateTime from, LocalDateTime to) {
    boolean partial =
        to.getDayOfMonth() == from.getDayOfMonth()
            ? to.toLocalTime().isBefore(from.toLocalTime())
            : to.getDayOfMonth() < from.getDayOfMonth();
    return (to.getYear() - from.getYear()) * 12L
        + to.getMonthValue()
        - from.getMonthValue()
        - (partial ? 1 : 0);
  }
}
