package io.polarj.engine.api;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A point in a database's history. The timeline distinguishes equal LSNs of histories that forked.
 * The text form has a fixed width and starts with the LSN, so later positions sort higher.
 */
public record LogPosition(long lsn, long timeline) {
  /** Precedes every commit. Its text form is empty. */
  public static final LogPosition NONE = new LogPosition(0, 0);

  private static final Pattern TEXT = Pattern.compile("([0-7]\\p{XDigit}{15})-(\\p{XDigit}{16})");

  public static Optional<LogPosition> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      return text.isEmpty() ? Optional.of(NONE) : Optional.empty();
    }
    return Optional.of(
        new LogPosition(
            HexFormat.fromHexDigitsToLong(parts.group(1)),
            HexFormat.fromHexDigitsToLong(parts.group(2))));
  }

  @Override
  public String toString() {
    return equals(NONE)
        ? ""
        : HexFormat.of().toHexDigits(lsn) + "-" + HexFormat.of().toHexDigits(timeline);
  }
}
