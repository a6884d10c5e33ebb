package io.polarj.sql.value.temporal;

import java.time.DayOfWeek;
import java.time.LocalDate;

/** Week numbers in the modes of WEEK(). */
public final class Weeks {
  private Weeks() {}

  /** Year and week as yyyyww, in MySQL's modes 0 to 7. */
  public static int yearWeek(LocalDate date, int mode) {
    boolean monday = (mode & 1) != 0;
    boolean yearOfWeek = (mode & 2) != 0;
    boolean firstFull = ((mode & 4) != 0) == monday;
    int year = date.getYear();
    LocalDate first = firstWeek(year, monday, firstFull);
    if (date.isBefore(first)) {
      if (!yearOfWeek) {
        return year * 100;
      }
      year--;
      first = firstWeek(year, monday, firstFull);
    } else if (yearOfWeek && !date.isBefore(firstWeek(year + 1, monday, firstFull))) {
      return (year + 1) * 100 + 1;
    }
    return year * 100 + (int) ((date.toEpochDay() - first.toEpochDay()) / 7) + 1;
  }

  /** The first day of week 1: the first full week, or the first with four days in the year. */
  static LocalDate firstWeek(int year, boolean monday, boolean full) {
    LocalDate newYear = LocalDate.of(year, 1, 1);
    DayOfWeek start = monday ? DayOfWeek.MONDAY : DayOfWeek.SUNDAY;
    int after = Math.floorMod(start.getValue() - newYear.getDayOfWeek().getValue(), 7);
    LocalDate next = newYear.plusDays(after);
    boolean before = !full && after >= 4;
    return before ? next.minusDays(7) : next;
  }
}
