package io.polarj.sql.value.temporal;

import io.polarj.sql.value.temporal.TemporalParser.ParsedDate;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/** STR_TO_DATE: reads a date according to a format. Parts missing from the text are zero. */
public final class DateFormatParser {
  private final String text;

  /** The parts read so far, each under the canonical one of its format codes. */
  private final Map<Character, Integer> parts = new HashMap<>();

  private int at;

  private DateFormatParser(String text) {
    this.text = text.stripTrailing();
  }

  /** Whether the format contains any of the given codes. */
  public static boolean hasCode(String format, String codes) {
    for (int i = 0; i + 1 < format.length(); i++) {
      if (format.charAt(i) == '%' && codes.indexOf(format.charAt(++i)) >= 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns null if the text does not match the format. */
  public static ParsedDate parse(String text, String format) {
    DateFormatParser parser = new DateFormatParser(text);
    DateFields fields = parser.read(format) ? parser.fields() : null;
    return fields == null
        ? null
        : new ParsedDate(fields, true, 6, null, parser.at < parser.text.length());
  }

  private boolean read(String format) {
    for (int i = 0; i < format.length() && at < text.length(); i++) {
      skip(Character::isWhitespace);
      char c = format.charAt(i);
      boolean matches =
          (c == '%' && i + 1 < format.length())
              ? readPart(format.charAt(++i))
              : Character.isWhitespace(c) || text.charAt(at++) == c;
      if (!matches) {
        return false;
      }
    }
    return true;
  }

  private boolean readPart(char code) {
    return switch (code) {
      case 'Y', 'X', 'x' -> number(code, 4, 0, 9999);
      case 'y' -> number('Y', 2, 0, 99);
      case 'm', 'c' -> number('m', 2, 0, 12);
      case 'd', 'e' -> number('d', 2, 0, 31);
      case 'D' -> number('d', 2, 0, 31) && skip(Character::isLetter);
      case 'H', 'k' -> number('H', 2, 0, 23);
      case 'h', 'I', 'l' -> number('h', 2, 1, 12);
      case 'i' -> number('i', 2, 0, 59);
      case 's', 'S' -> number('s', 2, 0, 59);
      case 'f' -> number('f', 6, 0, 999_999);
      case 'j' -> number('j', 3, 0, 999);
      case 'w' -> number('w', 1, 0, 6);
      case 'U', 'u' -> number(code, 2, 0, 53);
      case 'V', 'v' -> number(code, 2, 1, 53);
      case 'M' -> name('m', TimeNames.ENGLISH.months());
      case 'b' -> name('m', TimeNames.ENGLISH.shortMonths());
      case 'W' -> name('w', TimeNames.ENGLISH.days());
      case 'a' -> name('w', TimeNames.ENGLISH.shortDays());
      case 'p' -> parts.containsKey('h') && name('p', List.of("AM", "PM"));
      case 'T' -> read("%H:%i:%s");
      case 'r' -> read("%h:%i:%s %p");
      case '.' -> skip(c -> c > ' ' && !Character.isLetterOrDigit(c));
      case '@' -> skip(Character::isLetter);
      case '#' -> skip(Character::isDigit);
      default -> false;
    };
  }

  /** Skips any number of matching characters, so it always succeeds. */
  private boolean skip(IntPredicate matching) {
    while (at < text.length() && matching.test(text.charAt(at))) {
      at++;
    }
    return true;
  }

  private boolean number(char part, int width, int min, int max) {
    int start = at;
    skip(c -> c >= '0' && c <= '9' && at - start < width);
    if (at == start) {
      return false;
    }
    int number = Integer.parseInt(text, start, at, 10);
    parts.put(
        part,
        part == 'f'
            ? number * Math.powExact(10, width - (at - start))
            : part == 'Y' && at - start <= 2 ? DateFields.withCentury(number) : number);
    return number >= min && number <= max;
  }

  /** Reads a name or an unambiguous prefix of one, and records its position from 1. */
  private boolean name(char part, List<String> names) {
    int start = at;
    skip(Character::isLetter);
    int matches = 0;
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).regionMatches(true, 0, text, start, at - start)) {
        parts.put(part, i + 1);
        matches++;
      }
    }
    return matches == 1;
  }

  private int part(char code) {
    return parts.getOrDefault(code, 0);
  }

  private DateFields fields() {
    int hour = parts.containsKey('h') ? part('h') % 12 + (part('p') == 2 ? 12 : 0) : part('H');
    LocalTime time = LocalTime.of(hour, part('i'), part('s'), part('f') * 1000);
    LocalDate day = part('j') > 0 ? LocalDate.of(part('Y'), 1, 1).plusDays(part('j') - 1L) : null;
    for (int mode = 0; mode < 4; mode++) {
      char week = "UuVv".charAt(mode);
      char year = "YYXx".charAt(mode);
      if (parts.containsKey(week) && parts.containsKey('w')) {
        if (!parts.containsKey(year)) {
          return null;
        }
        boolean monday = mode % 2 == 1;
        day =
            Weeks.firstWeek(part(year), monday, !monday)
                .plusWeeks(part(week) - 1L)
                .plusDays((part('w') + (monday ? 6 : 0)) % 7);
      }
    }
    if (day == null) {
      return new DateFields(part('Y'), part('m'), part('d'), time);
    }
    return day.getYear() > 9999 ? null : DateFields.of(day.atTime(time));
  }
}
