package io.polarj.sql.value.temporal;

import io.polarj.sql.error.SqlError;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The names of months and of days, from Monday, in a locale of {@code lc_time_names}. */
public record TimeNames(
    String locale,
    List<String> months,
    List<String> shortMonths,
    List<String> days,
    List<String> shortDays) {
  private static final List<TimeNames> BY_NUMBER = load();
  public static final TimeNames ENGLISH = BY_NUMBER.getFirst();

  /** Finds a locale by name or by MySQL's number for it. Throws error 1649 if there is none. */
  public static TimeNames of(Object locale) {
    if (locale instanceof Long number && number >= 0 && number < BY_NUMBER.size()) {
      return BY_NUMBER.get(number.intValue());
    }
    for (TimeNames names : BY_NUMBER) {
      if (locale instanceof String name && names.locale.equalsIgnoreCase(name)) {
        return names;
      }
    }
    throw SqlError.UNKNOWN_LOCALE.with(locale);
  }

  /** MySQL's number for the locale. */
  public int number() {
    return BY_NUMBER.indexOf(this);
  }

  private static List<TimeNames> load() {
    try (InputStream in = TimeNames.class.getResourceAsStream("time-names.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(TimeNames::parse)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static TimeNames parse(String line) {
    List<String> names = List.of(line.split("\\|", -1));
    return new TimeNames(
        names.getFirst(),
        names.subList(1, 13),
        names.subList(13, 25),
        names.subList(25, 32),
        names.subList(32, 39));
  }
}
