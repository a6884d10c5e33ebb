package io.polarj.server.config;

import io.polarj.backup.schedule.Policy;
import io.polarj.backup.schedule.Schedule;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The syntax of the settings for scheduled backups. An empty result turns the job off. */
@NullMarked
final class ScheduleTypes {
  private static final Pattern TIME = Pattern.compile("(\\d{1,2}):(\\d\\d)(:00)?");
  private static final Map<String, String> NAMED_INTERVALS =
      Map.of(
          "hour", "1h", "hourly", "1h", "day", "1d", "daily", "1d", "week", "1w", "weekly", "1w");

  private ScheduleTypes() {}

  static ValueType<Optional<Schedule>> schedule() {
    return optional(
        "an interval such as 6h, times such as 02:00 or Wed,Sun 02:00 Europe/Berlin, or off",
        "never",
        text -> text.contains(":") ? times(text) : new Schedule.Every(interval(text)));
  }

  static ValueType<Optional<Policy.Keep>> keep() {
    return optional(
        "a number of backups such as 7, whole days such as 14d, or all",
        "all|forever",
        ScheduleTypes::parseKeep);
  }

  static ValueType<Optional<Duration>> period() {
    return optional("an interval such as 12h or 7d, or off", "never", ScheduleTypes::interval);
  }

  /** The parser receives the text in lower case. */
  private static <T> ValueType<Optional<T>> optional(
      String allowed, String offWords, Function<String, T> parser) {
    return new ValueType<>(
        allowed,
        text ->
            Optional.of(text.toLowerCase(Locale.ROOT))
                .filter(value -> !value.matches("|0|off|no|false|" + offWords))
                .map(parser),
        _ -> false);
  }

  /** Requires a unit, because a plain 2 could also be a time of day. */
  private static Duration interval(String text) {
    String length = text.replaceFirst("^@?(every\\s+)?", "");
    require(length.matches(".*[a-z]"));
    return ValueType.duration(ChronoUnit.SECONDS, "1s", "36500d")
        .parser()
        .apply(NAMED_INTERVALS.getOrDefault(length, length));
  }

  private static Policy.Keep parseKeep(String text) {
    String count = text.replaceFirst("\\s*backups?$", "");
    if (count.matches("\\+?\\d+")) {
      return new Policy.Keep(ValueType.integer(1).parser().apply(count), /* inDays= */ false);
    }
    Duration span = interval(text);
    require(text.matches("\\d.*") && span.equals(span.truncatedTo(ChronoUnit.DAYS)));
    return new Policy.Keep((int) span.toDays(), /* inDays= */ true);
  }

  /** Days, then times, then a zone. Another order could suggest that each day has its own time. */
  private static Schedule times(String text) {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    Set<LocalTime> times = new TreeSet<>();
    ZoneId zone = null;
    try {
      for (String word : text.split("[,\\s]+", 0)) {
        require(zone == null);
        Matcher time = TIME.matcher(word);
        if (time.matches()) {
          times.add(LocalTime.of(Integer.parseInt(time.group(1)), Integer.parseInt(time.group(2))));
        } else if (!times.isEmpty()) {
          zone = zone(word);
        } else if (!word.matches("every|day|daily|at")) {
          days.addAll(days(word));
        }
      }
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(e);
    }
    return new Schedule.At(
        days.isEmpty() ? EnumSet.allOf(DayOfWeek.class) : days,
        times,
        zone == null ? ZoneOffset.UTC : zone);
  }

  /** One day, or a range that may span the weekend. */
  private static List<DayOfWeek> days(String range) {
    String[] ends = range.split("-", 2);
    DayOfWeek first = day(ends[0]);
    int count = 1 + Math.floorMod(day(ends[ends.length - 1]).getValue() - first.getValue(), 7);
    return Stream.iterate(first, day -> day.plus(1)).limit(count).toList();
  }

  private static DayOfWeek day(String name) {
    return Stream.of(DayOfWeek.values())
        .filter(day -> name.length() >= 2 && day.name().startsWith(name.toUpperCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown day " + name));
  }

  private static ZoneId zone(String name) {
    return ZoneId.of(
        ZoneId.getAvailableZoneIds().stream()
            .filter(name::equalsIgnoreCase)
            .findFirst()
            .orElse(name.toUpperCase(Locale.ROOT)));
  }

  private static void require(boolean valid) {
    if (!valid) {
      throw new IllegalArgumentException("value not allowed");
    }
  }
}
