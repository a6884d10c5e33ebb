package io.polarj.sql.expr;

import io.polarj.engine.schema.PartialDates;
import io.polarj.sql.value.temporal.DateFields;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.zone.ZoneOffsetTransition;

/**
 * Date and time values: their ranges, time zones, and numeric and text forms. {@link PartialDates}
 * represents the dates with a zero month or day.
 */
public final class Temporals {
  public static final LocalDateTime ZERO = PartialDates.ZERO.atStartOfDay();

  static final Duration MAX_TIME = Duration.ofHours(839).minusSeconds(1);

  private Temporals() {}

  /** Whether the date is {@code 0000-00-00}. */
  public static boolean isZero(LocalDate date) {
    return date.equals(PartialDates.ZERO);
  }

  public static boolean inRange(LocalDateTime time) {
    return time.getYear() >= 0 && time.getYear() <= 9999;
  }

  public static boolean inRange(Duration time) {
    return time.abs().compareTo(MAX_TIME) <= 0;
  }

  public static Duration clamp(Duration time) {
    return inRange(time) ? time : time.isNegative() ? MAX_TIME.negated() : MAX_TIME;
  }

  /** Converts from UTC to a zone. The zero date is the same in every zone. */
  public static LocalDateTime local(LocalDateTime utc, ZoneId zone) {
    return utc.getYear() < 0 ? utc : LocalDateTime.ofInstant(utc.toInstant(ZoneOffset.UTC), zone);
  }

  /** The Instant of a stored TIMESTAMP. The zero date is returned unchanged. */
  public static Object instant(LocalDateTime utc) {
    return utc.getYear() < 0 ? utc : utc.toInstant(ZoneOffset.UTC);
  }

  /**
   * Converts from a zone to UTC. A local time that occurs twice is its first occurrence, and one
   * that daylight saving skips is the moment of the change.
   */
  public static LocalDateTime utc(LocalDateTime local, ZoneId zone) {
    if (local.getYear() < 0) {
      return local;
    }
    ZoneOffsetTransition change = zone.getRules().getTransition(local);
    return LocalDateTime.ofInstant(
        change != null && change.isGap() ? change.getInstant() : local.atZone(zone).toInstant(),
        ZoneOffset.UTC);
  }

  public static long number(LocalDate date) {
    return DateFields.of(date.atStartOfDay()).dateNumber();
  }

  public static Number number(LocalDateTime time) {
    return withFraction(
        number(time.toLocalDate()) * 1_000_000
            + time.getHour() * 10000L
            + time.getMinute() * 100L
            + time.getSecond(),
        time.get(ChronoField.NANO_OF_SECOND));
  }

  public static Number number(Duration time) {
    Duration size = time.abs();
    int sign = time.isNegative() ? -1 : 1;
    return withFraction(
        sign * (size.toHours() * 10000 + size.toMinutesPart() * 100L + size.toSecondsPart()),
        sign * size.toNanosPart());
  }

  public static Number withFraction(long whole, int nanos) {
    return nanos == 0
        ? (Number) whole
        : BigDecimal.valueOf(whole).add(BigDecimal.valueOf(nanos / 1000, 6));
  }

  static String format(LocalDate date) {
    return PartialDates.text(date);
  }

  static String format(LocalDateTime time) {
    return format(time, time.get(ChronoField.NANO_OF_SECOND) == 0 ? 0 : 6);
  }

  static String format(Duration time) {
    return format(time, time.toNanosPart() == 0 ? 0 : 6);
  }

  /** Formats a LocalDateTime or Duration with exactly that many fractional digits. */
  public static String format(Object value, int digits) {
    StringBuilder text = new StringBuilder(26);
    Duration clock;
    if (value instanceof LocalDateTime time) {
      text.append(format(time.toLocalDate())).append(' ');
      clock = timeOfDay(time.toLocalTime());
    } else {
      text.append(((Duration) value).isNegative() ? "-" : "");
      clock = ((Duration) value).abs();
    }
    pad(text, clock.toHours()).append(':');
    pad(text, clock.toMinutesPart()).append(':');
    pad(text, clock.toSecondsPart());
    if (digits > 0) {
      text.append('.').append(Integer.toString(1_000_000_000 + clock.toNanosPart()), 1, 1 + digits);
    }
    return text.toString();
  }

  private static StringBuilder pad(StringBuilder text, long number) {
    return text.append(number < 10 ? "0" : "").append(number);
  }

  public static LocalDateTime now(EvalContext context, int digits) {
    return truncated(
        LocalDateTime.ofInstant(context.settings().statementTime(), context.settings().timeZone()),
        digits);
  }

  public static LocalDateTime utcNow(EvalContext context, int digits) {
    return truncated(
        LocalDateTime.ofInstant(context.settings().statementTime(), ZoneOffset.UTC), digits);
  }

  public static LocalDateTime truncated(LocalDateTime time, int digits) {
    return time.minusNanos(time.get(ChronoField.NANO_OF_SECOND) % Math.powExact(10, 9 - digits));
  }

  static Duration timeOfDay(LocalTime time) {
    return Duration.ofNanos(time.toNanoOfDay());
  }
}
