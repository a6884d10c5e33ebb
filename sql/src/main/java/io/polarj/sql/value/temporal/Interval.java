package io.polarj.sql.value.temporal;

import java.math.BigInteger;
import java.util.List;
import java.util.regex.Pattern;

/** The value of {@code INTERVAL amount unit}: either months or microseconds. */
public record Interval(long months, long micros) {
  private static final List<String> CLOCK_UNITS =
      List.of("MICROSECOND", "SECOND", "MINUTE", "HOUR", "DAY", "WEEK");
  private static final long[] UNIT_MICROS = {
    1, 1_000_000, 60_000_000, 3_600_000_000L, 86_400_000_000L, 604_800_000_000L
  };
  private static final Pattern DIGITS = Pattern.compile("\\d+");

  /** Whether the unit has no part shorter than a day. */
  public static boolean isDateUnit(String unit) {
    return switch (unit) {
      case "DAY", "WEEK", "MONTH", "QUARTER", "YEAR", "YEAR_MONTH" -> true;
      default -> false;
    };
  }

  /** An amount of a simple unit. Throws {@link ArithmeticException} on overflow. */
  public static Interval of(long amount, String unit) {
    return switch (unit) {
      case "YEAR" -> new Interval(Math.multiplyExact(amount, 12), 0);
      case "QUARTER" -> new Interval(Math.multiplyExact(amount, 3), 0);
      case "MONTH" -> new Interval(amount, 0);
      default ->
          new Interval(0, Math.multiplyExact(amount, UNIT_MICROS[CLOCK_UNITS.indexOf(unit)]));
    };
  }

  /**
   * Parses the amount of a compound unit, such as '1:30' MINUTE_SECOND. The last number belongs to
   * the smallest unit. Returns null if there are too many numbers.
   */
  public static Interval parse(String text, String unit) {
    List<String> units = parts(unit);
    List<String> numbers =
        DIGITS
            .matcher(text)
            .results()
            .limit(units.size() + 1L)
            .map(match -> match.group())
            .toList()
            .reversed();
    if (numbers.size() > units.size() || numbers.stream().anyMatch(n -> n.length() > 64)) {
      return null;
    }
    long months = 0;
    long micros = 0;
    for (int i = 0; i < numbers.size(); i++) {
      String digits = numbers.get(i);
      if (units.get(i).equals("MICROSECOND")) {
        digits += "0".repeat(Math.max(0, 6 - digits.length()));
      }
      Interval part = of(new BigInteger(digits).longValueExact(), units.get(i));
      months = Math.addExact(months, part.months);
      micros = Math.addExact(micros, part.micros);
    }
    return new Interval(months, micros).times(text.stripLeading().startsWith("-") ? -1 : 1);
  }

  /** The simple units that a unit consists of, the smallest first. */
  public static List<String> parts(String unit) {
    int split = unit.indexOf('_');
    if (split < 0) {
      return List.of(unit);
    }
    return unit.equals("YEAR_MONTH")
        ? List.of("MONTH", "YEAR")
        : CLOCK_UNITS.subList(
            CLOCK_UNITS.indexOf(unit.substring(split + 1)),
            CLOCK_UNITS.indexOf(unit.substring(0, split)) + 1);
  }

  public Interval times(int factor) {
    return new Interval(Math.multiplyExact(months, factor), Math.multiplyExact(micros, factor));
  }
}
