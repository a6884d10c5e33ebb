package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.convert.Coercion.DATETIME;
import static io.polarj.sql.expr.convert.Coercion.DATE_FIELDS;
import static io.polarj.sql.expr.convert.Coercion.INTEGER;
import static io.polarj.sql.expr.convert.Coercion.NONE;
import static io.polarj.sql.expr.convert.Coercion.TIME;
import static io.polarj.sql.expr.function.CallCompiler.define;
import static io.polarj.sql.expr.function.CallCompiler.defineOptional;
import static io.polarj.sql.expr.function.FunctionRegistry.alias;
import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.text;

import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.convert.TemporalConversion;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.value.temporal.DateFields;
import io.polarj.sql.value.temporal.Interval;
import io.polarj.sql.value.temporal.TemporalParser;
import io.polarj.sql.value.temporal.Weeks;
import io.polarj.sql.value.type.MySqlTypes;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.function.ToLongFunction;

/** Functions that return a part of a date or time. */
final class DateParts {
  private static final FunctionDef.TypeRule NUMBER = always(MySqlTypes.BIGINT);

  private DateParts() {}

  static void register() {
    for (String unit : List.of("YEAR", "QUARTER", "MONTH", "DAY")) {
      define(unit, NUMBER, List.of(DATE_FIELDS), (a, c) -> datePart(unit, (DateFields) a[0]));
    }
    alias("DAYOFMONTH", "DAY");
    for (String unit : List.of("HOUR", "MINUTE", "SECOND", "MICROSECOND")) {
      define(unit, NUMBER, List.of(TIME), (a, c) -> timePart(unit, ((Duration) a[0]).abs()));
    }
    calendarPart("DAYOFWEEK", d -> d.getDayOfWeek().getValue() % 7 + 1);
    calendarPart("WEEKDAY", d -> d.getDayOfWeek().getValue() - 1);
    calendarPart("DAYOFYEAR", LocalDateTime::getDayOfYear);
    calendarPart("WEEKOFYEAR", d -> yearWeek(d, 3) % 100);
    calendarPart("TO_DAYS", DateArithmetic::dayNumber);
    calendarPart(
        "TO_SECONDS", d -> DateArithmetic.dayNumber(d) * 86400 + d.toLocalTime().toSecondOfDay());
    defineOptional(
        "WEEK",
        NUMBER,
        List.of(DATETIME, INTEGER),
        (a, c) -> yearWeek(a[0], a.length > 1 ? (Long) a[1] : defaultWeekMode(c)) % 100);
    defineOptional(
        "YEARWEEK",
        NUMBER,
        List.of(DATETIME, INTEGER),
        (a, c) -> yearWeek(a[0], (a.length > 1 ? (Long) a[1] : 0) | 2));
    define(
        "DAYNAME",
        text(20),
        List.of(DATETIME),
        (a, c) -> TemporalFunctions.format(DateFields.of((LocalDateTime) a[0]), "%W", c));
    define(
        "MONTHNAME",
        text(20),
        List.of(DATE_FIELDS),
        (a, c) -> TemporalFunctions.format((DateFields) a[0], "%M", c));
    define(
        "TIME_TO_SEC",
        NUMBER,
        List.of(TIME),
        (a, c) -> ((Duration) a[0]).toNanos() / 1_000_000_000);
    define("EXTRACT", NUMBER, List.of(NONE, NONE), (a, c) -> extract((String) a[0], a[1], c));
  }

  private static void calendarPart(String name, ToLongFunction<LocalDateTime> part) {
    define(name, NUMBER, List.of(DATETIME), (a, c) -> part.applyAsLong((LocalDateTime) a[0]));
  }

  private static long defaultWeekMode(EvalContext context) {
    return context.settings().variable(Variables.DEFAULT_WEEK_FORMAT);
  }

  private static long yearWeek(Object date, long mode) {
    return Weeks.yearWeek(((LocalDateTime) date).toLocalDate(), (int) (mode & 7));
  }

  private static long datePart(String unit, DateFields date) {
    return switch (unit) {
      case "YEAR" -> date.year();
      case "QUARTER" -> (date.month() + 2) / 3;
      case "MONTH" -> date.month();
      case "DAY" -> date.day();
      default -> date.dateNumber() / 100;
    };
  }

  private static long timePart(String unit, Duration size) {
    return switch (unit) {
      case "HOUR" -> size.toHours();
      case "MINUTE" -> size.toMinutesPart();
      case "SECOND" -> size.toSecondsPart();
      default -> size.toNanosPart() / 1000;
    };
  }

  private static Long extract(String unit, Object value, EvalContext context) {
    if (unit.equals("WEEK")) {
      LocalDateTime date = TemporalConversion.calendarDateTime(value, context);
      return date == null ? null : yearWeek(date, defaultWeekMode(context)) % 100;
    }
    if (Interval.isDateUnit(unit)) {
      DateFields date = TemporalConversion.fields(value, context);
      return date == null ? null : datePart(unit, date);
    }
    Duration time = TemporalConversion.time(value, context);
    if (time == null) {
      return null;
    }
    TemporalParser.ParsedDate date = TemporalConversion.parseTime(value, context.settings()).date();
    long day = date == null ? 0 : date.fields().day();
    long digits = 0;
    for (String part : Interval.parts(unit).reversed()) {
      digits =
          digits * (part.equals("MICROSECOND") ? 1_000_000 : 100)
              + (part.equals("DAY") ? day : timePart(part, time.abs()));
    }
    return time.isNegative() ? -digits : digits;
  }
}
