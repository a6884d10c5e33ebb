package io.polarj.sql.expr.convert;

import io.polarj.sql.context.EvalSettings;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Comparison;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.Values;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.value.temporal.DateFields;
import io.polarj.sql.value.temporal.OddDelimiter;
import io.polarj.sql.value.temporal.TemporalParser;
import io.polarj.sql.value.temporal.TemporalParser.ParsedDate;
import io.polarj.sql.value.temporal.TemporalParser.ParsedTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;

/**
 * Converts values to dates and times under the session's sql_mode and time zone. Methods that take
 * an {@link EvalContext} warn about an invalid value and return null for it.
 */
public final class TemporalConversion {
  private TemporalConversion() {}

  /**
   * Reads a date in the session's time zone, rounded to microseconds. A TIME counts from the start
   * of the current day. Returns null if the value is invalid; zero parts are left to the caller.
   */
  public static ParsedDate parseDate(Object value, EvalSettings settings) {
    ParsedDate parsed =
        switch (value) {
          case LocalDateTime time -> exactly(time, true);
          case LocalDate date -> exactly(date.atStartOfDay(), false);
          case Duration time ->
              exactly(
                  LocalDate.ofInstant(settings.statementTime(), settings.timeZone())
                      .atStartOfDay()
                      .plus(time),
                  true);
          case Number number -> TemporalParser.date(Values.decimal(number));
          default -> TemporalParser.date(Values.toText(value));
        };
    if (parsed == null
        || (!Comparison.isTemporal(value) && !hasAllowedDay(parsed.fields(), settings))) {
      return null;
    }
    return normalized(parsed, settings);
  }

  /** Whether the month has the day, or ALLOW_INVALID_DATES is on. */
  public static boolean hasAllowedDay(DateFields fields, EvalSettings settings) {
    return !fields.isPastEndOfMonth() || settings.sqlMode(SqlMode.ALLOW_INVALID_DATES);
  }

  private static ParsedDate exactly(LocalDateTime time, boolean hasTime) {
    return new ParsedDate(DateFields.of(time), hasTime, 0, null, false);
  }

  private static ParsedDate normalized(ParsedDate parsed, EvalSettings settings) {
    DateFields fields = parsed.fields();
    if (fields.hasZeroPart()) {
      return parsed.offset() != null ? null : parsed;
    }
    if (parsed.offset() == null
        && (fields.isPastEndOfMonth()
            || fields.time().get(ChronoField.NANO_OF_SECOND) % 1000 == 0)) {
      return parsed;
    }
    LocalDateTime time = (LocalDateTime) rounded(fields.toDateTime(), 6, settings);
    ZoneOffset offset = null;
    if (parsed.offset() != null) {
      Instant instant = time.toInstant(parsed.offset());
      offset = settings.timeZone().getRules().getOffset(instant);
      time = LocalDateTime.ofInstant(instant, offset);
    }
    return Temporals.inRange(time)
        ? new ParsedDate(
            DateFields.of(time), true, parsed.fractionDigits(), offset, parsed.truncated())
        : null;
  }

  /** Reads a time, which can be beyond TIME's range. Returns null if the value is invalid. */
  public static ParsedTime parseTime(Object value, EvalSettings settings) {
    ParsedTime parsed =
        switch (value) {
          case Duration time -> new ParsedTime(time, null, 0, false);
          case LocalDateTime _, LocalDate _ -> ParsedTime.of(parseDate(value, settings));
          case Number number -> TemporalParser.time(Values.decimal(number));
          default -> TemporalParser.time(Values.toText(value));
        };
    if (parsed == null || parsed.date() == null) {
      return parsed;
    }
    return Comparison.isTemporal(value) || !parsed.date().fields().isPastEndOfMonth()
        ? ParsedTime.of(normalized(parsed.date(), settings))
        : null;
  }

  /** Whether NO_ZERO_DATE and NO_ZERO_IN_DATE permit the date. */
  public static boolean isAllowed(DateFields fields, EvalSettings settings) {
    return !fields.hasZeroPart()
        || !settings.sqlMode(
            fields.equals(DateFields.ZERO) ? SqlMode.NO_ZERO_DATE : SqlMode.NO_ZERO_IN_DATE);
  }

  /** A date whose month or day can be zero. */
  public static DateFields fields(Object value, EvalContext context) {
    ParsedDate parsed = parseDate(value, context.settings());
    if (parsed == null
        || (Values.isString(value)
            && parsed.fields().equals(DateFields.ZERO)
            && !isAllowed(parsed.fields(), context.settings()))) {
      warnInvalid(value, context);
      return null;
    }
    warn(oddDelimiter(value, true), context);
    if (parsed.truncated()) {
      context.warnOrThrow(
          SqlError.TRUNCATED_WRONG_VALUE,
          parsed.hasTime() ? "datetime" : "date",
          Values.toText(value));
    }
    return parsed.fields();
  }

  /** Takes a value that has been read as a date or a time. Null if there is nothing to report. */
  static OddDelimiter oddDelimiter(Object value, boolean hasDate) {
    if (!Values.isString(value)) {
      return null;
    }
    String text = Values.toText(value);
    return hasDate ? OddDelimiter.inDate(text) : OddDelimiter.inTime(text);
  }

  private static void warn(OddDelimiter delimiter, EvalContext context) {
    if (delimiter != null) {
      context.warn(delimiter.warning(), delimiter.arguments(1));
    }
  }

  /** A date to compute with. Days past the end of its month count into the next month. */
  public static LocalDateTime calendarDateTime(Object value, EvalContext context) {
    DateFields fields = completeFields(value, context);
    return fields == null ? null : fields.toDateTime();
  }

  /** A date of which neither the month nor the day is zero. */
  public static DateFields completeFields(Object value, EvalContext context) {
    DateFields fields = fields(value, context);
    if (fields != null && fields.hasZeroPart() && !Comparison.isTemporal(value)) {
      warnInvalid(value, context);
    }
    return fields == null || fields.hasZeroPart() ? null : fields;
  }

  /** The result of a CAST: any date that sql_mode permits. */
  static LocalDateTime dateTime(Object value, EvalContext context) {
    DateFields fields = fields(value, context);
    if (fields != null && !Comparison.isTemporal(value) && !isAllowed(fields, context.settings())) {
      warnInvalid(value, context);
      return null;
    }
    return fields == null ? null : fields.toValue();
  }

  public static void warnInvalid(Object value, EvalContext context) {
    context.warnOrThrow(SqlError.WRONG_VALUE, "datetime", Values.toText(value));
  }

  /** A TIME. A string beyond the range is limited to it; such a number is invalid. */
  public static Duration time(Object value, EvalContext context) {
    ParsedTime parsed = parseTime(value, context.settings());
    boolean valid = parsed != null && Temporals.inRange(parsed.value());
    if (valid && (parsed.date() != null || !parsed.truncated())) {
      warn(oddDelimiter(value, parsed.date() != null), context);
    }
    if (!valid || parsed.truncated()) {
      context.warnOrThrow(SqlError.TRUNCATED_WRONG_VALUE, "time", Values.toText(value));
    }
    return parsed == null || (!valid && value instanceof Number)
        ? null
        : (Duration) rounded(Temporals.clamp(parsed.value()), 6, context.settings());
  }

  /** Limits a computed time to the range of TIME, with a warning. */
  public static Duration clamped(Duration time, EvalContext context) {
    if (!Temporals.inRange(time)) {
      context.warnOrThrow(SqlError.TRUNCATED_WRONG_VALUE, "time", Values.toText(time));
    }
    return Temporals.clamp(time);
  }

  /** Rounds fractional seconds, or truncates them under TIME_TRUNCATE_FRACTIONAL. */
  public static Object rounded(Object value, int digits, EvalSettings settings) {
    return switch (value) {
      case LocalDateTime time ->
          plusNanos(time, roundingStep(time.get(ChronoField.NANO_OF_SECOND), digits, settings));
      case Duration time ->
          time.plusNanos(
              roundingStep(time.abs().toNanosPart(), digits, settings)
                  * (time.isNegative() ? -1 : 1));
      default -> value;
    };
  }

  /** A partial date has no next day, so rounding it past midnight gives the zero date. */
  private static LocalDateTime plusNanos(LocalDateTime time, long nanos) {
    LocalDateTime sum = time.plusNanos(nanos);
    return time.getYear() < 0 && !sum.toLocalDate().equals(time.toLocalDate())
        ? Temporals.ZERO
        : sum;
  }

  private static long roundingStep(int nanos, int digits, EvalSettings settings) {
    long unit = Math.powExact(10L, 9 - digits);
    long excess = nanos % unit;
    return excess * 2 < unit || settings.sqlMode(SqlMode.TIME_TRUNCATE_FRACTIONAL)
        ? -excess
        : unit - excess;
  }

  /** The YEAR that a number or string denotes, or -1 if it is out of range. */
  public static long year(Object value) {
    if (value instanceof Number number && number.doubleValue() < 0) {
      return -1;
    }
    long year = Values.toLong(value instanceof Number ? value : Values.toDecimal(value));
    boolean shortZero = year == 0 && Values.isString(value) && Values.toText(value).length() != 4;
    if ((year > 0 && year < 100) || shortZero) {
      return DateFields.withCentury((int) year);
    }
    return year == 0 || (year >= 1901 && year <= 2155) ? year : -1;
  }
}
