package io.polarj.backup.restore;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;

/** The argument of {@code --until}. */
public sealed interface RestorePoint {
  /** The end of the archive. */
  record Latest() implements RestorePoint {}

  /** Includes the redo groups that end at or before the LSN. */
  record Lsn(long lsn) implements RestorePoint {}

  /** Includes the commits and DDL up to this millisecond. */
  record Time(long millis) implements RestorePoint {}

  /** A time without an offset is read in {@code zone}. */
  static RestorePoint parse(String text, ZoneId zone) {
    if (text.equalsIgnoreCase("latest")) {
      return new Latest();
    }
    if (text.matches("\\d{1,18}")) {
      return new Lsn(Long.parseLong(text));
    }
    String iso =
        text.strip()
            .replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) ", "$1T")
            .replace(" ", "")
            .replace(',', '.')
            .replace("UTC", "Z")
            .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2")
            .replaceFirst("(T.*[+-]\\d\\d)$", "$1:00");
    try {
      return new Time(
          ZonedDateTime.parse(iso, DateTimeFormatter.ISO_DATE_TIME.withZone(zone))
              .toInstant()
              .toEpochMilli());
    } catch (DateTimeParseException | ArithmeticException e) {
      throw new IllegalArgumentException(
          "--until '"
              + text
              + "' is not an LSN, 'latest', or a time such as '2030-01-31 14:05:00' or 2030-01-31T13:05:00.250Z",
          e);
    }
  }
}
