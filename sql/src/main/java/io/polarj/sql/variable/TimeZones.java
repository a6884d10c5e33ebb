package io.polarj.sql.variable;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** Time zones by the names that MySQL knows them by. */
public final class TimeZones {
  /** As an offset where it is one all year. */
  private static final ZoneId SYSTEM = ZoneId.systemDefault().normalized();

  private TimeZones() {}

  /** The zone of a name or of an offset such as {@code +02:00}; null when there is none. */
  public static ZoneId find(String name) {
    if (name.equalsIgnoreCase("SYSTEM")) {
      return SYSTEM;
    }
    try {
      return name.startsWith("+") || name.startsWith("-")
          ? ZoneOffset.of(name.indexOf(':') == 2 ? name.charAt(0) + "0" + name.substring(1) : name)
          : ZoneId.of(name).normalized();
    } catch (DateTimeException e) {
      return null;
    }
  }
}
