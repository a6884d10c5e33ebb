package io.polarj.sql.value.temporal;

import io.polarj.sql.error.Deprecation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The first delimiter in a date or time that departs from {@code YYYY-MM-DD hh:mm:ss}. MySQL reads
 * such text, but warns, which is the only sign that {@code 05.03.2021} has become 2005-03-20.
 *
 * @param standard the delimiter that belongs at the position, or 0 if none does
 */
@NullMarked
public record OddDelimiter(String text, int position, char standard) {
  private static final String STANDARD = "-- ::";
  private static final int QUOTED_LENGTH = 128;

  /** Takes text that {@link TemporalParser#date(String)} accepts. */
  public static @Nullable OddDelimiter inDate(String text) {
    if (isBlank(text, 0)) {
      return new OddDelimiter(text, 0, '\0');
    }
    int at = digitsEnd(text, 0);
    int field =
        at > 4 && (at == text.length() || ".T".indexOf(text.charAt(at)) >= 0)
            ? STANDARD.length()
            : 0;
    for (; field < STANDARD.length() && at < text.length(); field++) {
      char standard = STANDARD.charAt(field);
      char found = text.charAt(at);
      if (!(field == 2 && found == 'T')) {
        if (!isDelimiter(text, at)) {
          return null;
        }
        if (found != standard) {
          return new OddDelimiter(text, at, standard);
        }
        if (isDelimiter(text, at + 1)) {
          return new OddDelimiter(text, at + 1, '\0');
        }
      }
      at = digitsEnd(text, at + 1);
    }
    return trailingBlank(text);
  }

  /** Takes text that {@link TemporalParser#time(String)} accepts, and that has no date. */
  public static @Nullable OddDelimiter inTime(String text) {
    int days = digitsEnd(text, text.startsWith("-") ? 1 : 0);
    if (isBlank(text, 0) || (isBlank(text, days) && isBlank(text, days + 1))) {
      return new OddDelimiter(text, isBlank(text, 0) ? 0 : days, '\0');
    }
    return trailingBlank(text);
  }

  private static @Nullable OddDelimiter trailingBlank(String text) {
    return isBlank(text, text.length() - 1)
        ? new OddDelimiter(text, text.stripTrailing().length(), '\0')
        : null;
  }

  private static int digitsEnd(String text, int from) {
    int at = from;
    while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
      at++;
    }
    return at;
  }

  private static boolean isBlank(String text, int at) {
    return at >= 0 && at < text.length() && Character.isWhitespace(text.charAt(at));
  }

  private static boolean isDelimiter(String text, int at) {
    return at < text.length()
        && text.charAt(at) < 127
        && !Character.isLetterOrDigit(text.charAt(at));
  }

  public Deprecation warning() {
    return standard == 0 ? Deprecation.SUPERFLUOUS_DELIMITER : Deprecation.DELIMITER;
  }

  /** The arguments of {@link #warning}. */
  public Object[] arguments(int rowNumber) {
    char found = text.charAt(position);
    int control = "\t\n\013\f\r".indexOf(found);
    return new Object[] {
      control < 0 ? String.valueOf(found) : "\\" + "tnvfr".charAt(control),
      position,
      text.substring(0, Math.min(text.length(), QUOTED_LENGTH)),
      rowNumber,
      standard
    };
  }
}
