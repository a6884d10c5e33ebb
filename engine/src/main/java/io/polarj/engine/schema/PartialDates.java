package io.polarj.engine.schema;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.Year;
import java.util.Locale;

/**
 * Represents dates that are not in the calendar, such as {@code 2024-05-00}, by {@code LocalDate}s
 * long before the year 0. {@code 0000-00-00} is the day before the year 0. Rows store these
 * stand-ins like any other date. They are equal exactly when their dates are, but only {@link
 * #compare} and {@link #ordinal} give their order.
 */
public final class PartialDates {
  public static final LocalDate ZERO = LocalDate.of(-1, 12, 31);

  /** The day 0 to 31 of the months 0 to 12. */
  private static final int DAYS = 32;

  private static final int MONTHS = 13;

  /** The ordinal of the first date after the year 9999. */
  public static final long END = ordinal(10_000, 0, 0);

  private static final long FIRST_STAND_IN = LocalDate.of(-20_000, 1, 1).toEpochDay();

  private PartialDates() {}

  /** The value of a date whose month or day can be zero. */
  public static LocalDate of(int year, int month, int day) {
    if (month > 0 && day > 0 && (day <= 28 || day <= Month.of(month).length(Year.isLeap(year)))) {
      return LocalDate.of(year, month, day);
    }
    long ordinal = ordinal(year, month, day);
    return ordinal == 0 ? ZERO : LocalDate.ofEpochDay(FIRST_STAND_IN + ordinal);
  }

  /** Whether the value stands for a date outside the calendar, other than {@code 0000-00-00}. */
  public static boolean isPartial(LocalDate value) {
    return value.getYear() < ZERO.getYear();
  }

  /** A number that orders dates by year, month and day. It is 0 for {@code 0000-00-00}. */
  public static long ordinal(LocalDate value) {
    if (value.getYear() >= 0) {
      return ordinal(value.getYear(), value.getMonthValue(), value.getDayOfMonth());
    }
    return isPartial(value) ? value.toEpochDay() - FIRST_STAND_IN : 0;
  }

  private static long ordinal(int year, int month, int day) {
    return ((long) year * MONTHS + month) * DAYS + day;
  }

  public static LocalDate ofOrdinal(long ordinal) {
    return of(year(ordinal), month(ordinal), day(ordinal));
  }

  public static int year(long ordinal) {
    return (int) (ordinal / DAYS / MONTHS);
  }

  public static int month(long ordinal) {
    return (int) (ordinal / DAYS % MONTHS);
  }

  public static int day(long ordinal) {
    return (int) (ordinal % DAYS);
  }

  public static String text(LocalDate value) {
    if (value.getYear() >= 0) {
      return value.toString();
    }
    long ordinal = ordinal(value);
    return String.format(
        Locale.ROOT, "%04d-%02d-%02d", year(ordinal), month(ordinal), day(ordinal));
  }

  /** The first calendar date after a partial one. */
  public static LocalDate nextInCalendar(LocalDate partial) {
    long ordinal = ordinal(partial);
    LocalDate first = LocalDate.of(year(ordinal), Math.max(1, month(ordinal)), 1);
    return month(ordinal) == 0 || day(ordinal) == 0 ? first : first.plusMonths(1);
  }

  public static int compare(LocalDate a, LocalDate b) {
    return Long.compare(ordinal(a), ordinal(b));
  }

  public static int compare(LocalDateTime a, LocalDateTime b) {
    int dates = compare(a.toLocalDate(), b.toLocalDate());
    return dates != 0 ? dates : a.toLocalTime().compareTo(b.toLocalTime());
  }
}
