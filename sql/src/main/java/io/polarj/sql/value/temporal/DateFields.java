package io.polarj.sql.value.temporal;

import io.polarj.engine.schema.PartialDates;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.Year;
import java.time.YearMonth;

/**
 * A date and time as separate fields. Unlike a {@code LocalDateTime}, it can have a zero month or
 * day, or a day past the end of its month, as MySQL allows in some places.
 */
public record DateFields(int year, int month, int day, LocalTime time) {
  public static final DateFields ZERO = new DateFields(0, 0, 0, LocalTime.MIDNIGHT);

  /** Splits the value of a DATE or DATETIME; see {@link PartialDates}. */
  public static DateFields of(LocalDateTime value) {
    long date = PartialDates.ordinal(value.toLocalDate());
    return new DateFields(
        PartialDates.year(date),
        PartialDates.month(date),
        PartialDates.day(date),
        value.toLocalTime());
  }

  /** The inverse of {@link #of}. */
  public LocalDateTime toValue() {
    return PartialDates.of(year, month, day).atTime(time);
  }

  /** Expands a two-digit year to the range 1970 to 2069. */
  public static int withCentury(int year) {
    return year + (year < 70 ? 2000 : 1900);
  }

  public boolean isZeroDate() {
    return year == 0 && month == 0 && day == 0;
  }

  public boolean hasZeroPart() {
    return month == 0 || day == 0;
  }

  /** Whether the month has no such day. In MySQL's calendar the year 0 is not a leap year. */
  public boolean isPastEndOfMonth() {
    return month > 0 && day > daysInMonth();
  }

  public int daysInMonth() {
    return Month.of(month).length(year > 0 && Year.isLeap(year));
  }

  public boolean isCalendarDate() {
    return !hasZeroPart() && !isPastEndOfMonth();
  }

  /** The date, with fields outside their range carried into the adjacent month or year. */
  public LocalDate toDate() {
    return isCalendarDate()
        ? LocalDate.of(year, month, day)
        : LocalDate.of(year, 1, 1).plusMonths(month - 1L).plusDays(day - 1L);
  }

  public LocalDateTime toDateTime() {
    return toDate().atTime(time);
  }

  /** Keeps the day if the other month has it, even if this month does not. */
  public LocalDateTime plusMonths(long months) {
    if (months == 0 || isCalendarDate()) {
      return toDateTime().plusMonths(months);
    }
    YearMonth target = YearMonth.of(year, month).plusMonths(months);
    return target.atDay(Math.min(day, target.lengthOfMonth())).atTime(time);
  }

  /** The date as the number YYYYMMDD. */
  public long dateNumber() {
    return year * 10000L + month * 100L + day;
  }
}
