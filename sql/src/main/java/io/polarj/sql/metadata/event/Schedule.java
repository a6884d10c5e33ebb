package io.polarj.sql.metadata.event;

import io.polarj.sql.metadata.variable.NamedZone;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * When an event runs. Times are in epoch seconds.
 *
 * @param timeZone the session's time_zone when the schedule was given
 * @param every null for an event that runs once, at the start
 * @param endSecond null if the event repeats indefinitely
 */
public record Schedule(String timeZone, long startSecond, Recurrence every, Long endSecond) {
  /** Comes before every occurrence. */
  static final long NEVER = -1;

  private static final DateTimeFormatter SQL =
      DateTimeFormatter.ofPattern("''uuuu-MM-dd HH:mm:ss''", Locale.ROOT);

  /** The last occurrence up to this time, or {@link #NEVER}. */
  long lastUpTo(long second) {
    long limit = endSecond == null ? second : Math.min(second, endSecond);
    if (limit < startSecond) {
      return NEVER;
    }
    return every == null ? startSecond : every.occurrence(start(), every.lastIndex(start(), limit));
  }

  /** Whether there is an occurrence after this time. */
  boolean continuesAfter(long second) {
    return (every != null && endSecond == null)
        || lastUpTo(every == null ? startSecond : endSecond) > second;
  }

  /** Whether AT or ENDS is before this time. */
  public boolean endsBefore(long second) {
    return every == null ? startSecond < second : endSecond != null && endSecond < second;
  }

  private ZonedDateTime start() {
    return Instant.ofEpochSecond(startSecond).atZone(NamedZone.of(timeZone).zone());
  }

  /** A time in the schedule's zone; null for null. */
  public LocalDateTime local(Long second) {
    return second == null
        ? null
        : LocalDateTime.ofInstant(Instant.ofEpochSecond(second), NamedZone.of(timeZone).zone());
  }

  /** The text that follows ON SCHEDULE. */
  public String toSql() {
    String start = SQL.format(local(startSecond));
    if (every == null) {
      return "AT " + start;
    }
    return "EVERY "
        + every.amountSql()
        + " "
        + every.unit()
        + " STARTS "
        + start
        + (endSecond == null ? "" : " ENDS " + SQL.format(local(endSecond)));
  }
}
