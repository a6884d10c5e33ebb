package io.polarj.sql.metadata.variable;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Resolves MySQL's time zone names. */
public final class TimeZones {
  /** The system time zone, normalized to an offset if that is fixed. */
  private static final ZoneId SYSTEM = ZoneId.systemDefault().normalized();

  private static final Pattern OFFSET = Pattern.compile("[+-](\\d{1,3}):([0-5]?\\d)");
  private static final int MAX_OFFSET_MINUTES = 14 * 60;
  private static final Map<String, String> NAMES =
      ZoneId.getAvailableZoneIds().stream()
          .collect(Collectors.toMap(id -> id.toLowerCase(Locale.ROOT), id -> id));

  private TimeZones() {}

  /** The zone of a name, in any case, or of an offset from -13:59 to +14:00; otherwise null. */
  public static ZoneId find(String name) {
    if (name.equalsIgnoreCase("SYSTEM")) {
      return SYSTEM;
    }
    Matcher offset = OFFSET.matcher(name);
    if (offset.matches()) {
      int minutes =
          (name.startsWith("-") ? -1 : 1)
              * (Integer.parseInt(offset.group(1)) * 60 + Integer.parseInt(offset.group(2)));
      return minutes > -MAX_OFFSET_MINUTES && minutes <= MAX_OFFSET_MINUTES
          ? ZoneOffset.ofTotalSeconds(minutes * 60)
          : null;
    }
    try {
      return ZoneId.of(NAMES.getOrDefault(name.toLowerCase(Locale.ROOT), name)).normalized();
    } catch (DateTimeException e) {
      return null;
    }
  }
}
