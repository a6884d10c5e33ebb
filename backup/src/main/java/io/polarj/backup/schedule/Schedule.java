package io.polarj.backup.schedule;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The times at which backups are due. */
@NullMarked
public sealed interface Schedule {
  /** When the successor of a backup is due. Any number of missed times yields one backup. */
  Instant after(Instant backup);

  record Every(Duration interval) implements Schedule {
    @Override
    public Instant after(Instant backup) {
      return backup.plus(interval);
    }
  }

  /** A time that daylight saving skips moves by the skipped span. A repeated time counts once. */
  record At(Set<DayOfWeek> days, Set<LocalTime> times, ZoneId zone) implements Schedule {
    public At {
      if (days.isEmpty() || times.isEmpty()) {
        throw new IllegalArgumentException("a schedule needs a day and a time");
      }
    }

    @Override
    public Instant after(Instant backup) {
      LocalDate today = LocalDate.ofInstant(backup, zone);
      return today
          .datesUntil(today.plusDays(8))
          .filter(date -> days.contains(date.getDayOfWeek()))
          .flatMap(date -> times.stream().map(time -> date.atTime(time).atZone(zone).toInstant()))
          .filter(backup::isBefore)
          .min(Comparator.naturalOrder())
          .orElseThrow();
    }
  }
}
