package io.polarj.sql.metadata.event;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.temporal.Interval;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The interval of {@code EVERY}.
 *
 * @param amount counts the unit, or the smallest part of a compound unit such as HOUR_MINUTE
 */
public record Recurrence(long amount, String unit) {
  private static final long MAX_AMOUNT = 1_000_000_000;
  private static final long DAY_SECONDS = 86_400;
  private static final long MAX_YEARS = 10_000;

  /** For a compound unit, whose amount is a text such as '1:30'. */
  public static Recurrence of(String text, String unit) {
    return of(parse(text, unit), unit);
  }

  /** Throws error 1542 if the amount is out of range. */
  public static Recurrence of(long amount, String unit) {
    if (amount < 1 || amount > MAX_AMOUNT) {
      throw SqlError.EVENT_INTERVAL_NOT_POSITIVE_OR_TOO_BIG.with();
    }
    return new Recurrence(amount, unit);
  }

  private static long parse(String text, String unit) {
    try {
      Interval interval = Interval.parse(text, unit);
      if (interval == null) {
        throw SqlError.WRONG_TEMPORAL_VALUE.with("INTERVAL", text);
      }
      return size(interval) / size(Interval.of(1, Interval.parts(unit).getFirst()));
    } catch (ArithmeticException _) {
      return Long.MAX_VALUE;
    }
  }

  /** An interval has either months or microseconds. */
  private static long size(Interval interval) {
    return interval.months() + interval.micros();
  }

  /** The amount as SHOW CREATE EVENT prints it, such as {@code 2} or {@code '1 2:30'}. */
  public String amountSql() {
    List<String> parts = Interval.parts(unit);
    if (parts.size() == 1) {
      return String.valueOf(amount);
    }
    StringBuilder text = new StringBuilder("'");
    long left = amount;
    for (String part : parts.reversed()) {
      long each = size(Interval.of(1, part)) / size(Interval.of(1, parts.getFirst()));
      text.append(left / each).append(part.equals("YEAR") ? '-' : part.equals("DAY") ? ' ' : ':');
      left %= each;
    }
    text.setCharAt(text.length() - 1, '\'');
    return text.toString();
  }

  /**
   * The epoch second of an occurrence, where the start has the index 0. Months and whole days keep
   * the local time of day; shorter intervals measure elapsed time.
   */
  long occurrence(ZonedDateTime start, long index) {
    if (index * averageSeconds() > MAX_YEARS * ChronoUnit.YEARS.getDuration().toSeconds()) {
      return Long.MAX_VALUE;
    }
    Interval one = Interval.of(1, Interval.parts(unit).getFirst());
    ZonedDateTime time;
    if (one.months() > 0) {
      time = start.plusMonths(index * amount * one.months());
    } else if (averageSeconds() % DAY_SECONDS == 0) {
      time = start.plusDays(index * averageSeconds() / DAY_SECONDS);
    } else {
      time = start.plusSeconds(index * averageSeconds());
    }
    return time.toEpochSecond();
  }

  /** The index of the last occurrence up to a time that is not before the start. */
  long lastIndex(ZonedDateTime start, long second) {
    long index = (second - start.toEpochSecond()) / averageSeconds() + 1;
    while (occurrence(start, index) > second) {
      index--;
    }
    return index;
  }

  private long averageSeconds() {
    Interval one = Interval.of(1, Interval.parts(unit).getFirst());
    return amount
        * (one.months() * ChronoUnit.MONTHS.getDuration().toSeconds() + one.micros() / 1_000_000);
  }
}
