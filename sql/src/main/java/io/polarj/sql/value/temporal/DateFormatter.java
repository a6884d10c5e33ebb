package io.polarj.sql.value.temporal;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;

/** DATE_FORMAT and TIME_FORMAT. The result is null if the format needs a part the value lacks. */
public final class DateFormatter {
  private final DateFields date;
  private final long hours;
  private final TimeNames names;

  private DateFormatter(DateFields date, long hours, TimeNames names) {
    this.date = date;
    this.hours = hours;
    this.names = names;
  }

  public static String format(DateFields date, String format, TimeNames names) {
    return new DateFormatter(date, date.time().getHour(), names).expand(format);
  }

  /** Formats a TIME, which can be negative and longer than a day. */
  public static String format(Duration time, String format) {
    DateFields clock = new DateFields(0, 0, 0, LocalTime.MIDNIGHT.plus(time.abs()));
    String text = new DateFormatter(clock, time.abs().toHours(), TimeNames.ENGLISH).expand(format);
    return text != null && time.isNegative() ? "-" + text : text;
  }

  /** GET_FORMAT: the format of DATE, TIME or DATETIME in a standard, or null if it is unknown. */
  public static String standardFormat(String type, String standard) {
    List<String> formats =
        switch (standard.toUpperCase(Locale.ROOT)) {
          case "USA" -> List.of("%m.%d.%Y", "%h:%i:%s %p", "%Y-%m-%d %H.%i.%s");
          case "JIS", "ISO" -> List.of("%Y-%m-%d", "%H:%i:%s", "%Y-%m-%d %H:%i:%s");
          case "EUR" -> List.of("%d.%m.%Y", "%H.%i.%s", "%Y-%m-%d %H.%i.%s");
          case "INTERNAL" -> List.of("%Y%m%d", "%H%i%s", "%Y%m%d%H%i%s");
          default -> null;
        };
    return formats == null
        ? null
        : formats.get(type.equalsIgnoreCase("DATE") ? 0 : type.equalsIgnoreCase("TIME") ? 1 : 2);
  }

  private String expand(String format) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < format.length(); i++) {
      if (format.charAt(i) != '%' || i + 1 == format.length()) {
        text.append(format.charAt(i));
        continue;
      }
      String part = part(format.charAt(++i));
      if (part == null) {
        return null;
      }
      text.append(part);
    }
    return format.isEmpty() ? null : text.toString();
  }

  private String part(char code) {
    LocalTime time = date.time();
    return switch (code) {
      case 'Y' -> pad(date.year(), 4);
      case 'y' -> pad(date.year() % 100, 2);
      case 'm' -> pad(date.month(), 2);
      case 'c' -> pad(date.month(), 1);
      case 'd' -> pad(date.day(), 2);
      case 'e' -> pad(date.day(), 1);
      case 'D' -> date.day() + ordinalSuffix(date.day());
      case 'H' -> pad(hours, 2);
      case 'k' -> pad(hours, 1);
      case 'h', 'I' -> pad((hours + 11) % 12 + 1, 2);
      case 'l' -> pad((hours + 11) % 12 + 1, 1);
      case 'i' -> pad(time.getMinute(), 2);
      case 's', 'S' -> pad(time.getSecond(), 2);
      case 'f' -> pad(time.get(ChronoField.MICRO_OF_SECOND), 6);
      case 'p' -> time.getHour() < 12 ? "AM" : "PM";
      case 'r' -> expand("%h:%i:%s %p");
      case 'T' -> expand("%H:%i:%s");
      case 'b' -> date.month() == 0 ? null : names.shortMonths().get(date.month() - 1);
      case 'M' -> date.month() == 0 ? null : names.months().get(date.month() - 1);
      case 'j', 'w', 'a', 'W', 'U', 'u', 'V', 'v', 'X', 'x' ->
          date.isZeroDate() ? null : calendarPart(code, date.toDate());
      default -> String.valueOf(code);
    };
  }

  private String calendarPart(char code, LocalDate day) {
    return switch (code) {
      case 'j' -> pad(day.getDayOfYear(), 3);
      case 'w' -> pad(day.getDayOfWeek().getValue() % 7, 1);
      case 'a' -> names.shortDays().get(day.getDayOfWeek().getValue() - 1);
      case 'W' -> names.days().get(day.getDayOfWeek().getValue() - 1);
      case 'X' -> pad(Weeks.yearWeek(day, 2) / 100, 4);
      case 'x' -> pad(Weeks.yearWeek(day, 3) / 100, 4);
      default -> pad(Weeks.yearWeek(day, "UuVv".indexOf(code)) % 100, 2);
    };
  }

  private static String ordinalSuffix(int day) {
    return switch (day) {
      case 1, 21, 31 -> "st";
      case 2, 22 -> "nd";
      case 3, 23 -> "rd";
      default -> "th";
    };
  }

  private static String pad(long number, int width) {
    String digits = Long.toString(number);
    return "0".repeat(Math.max(0, width - digits.length())) + digits;
  }
}
