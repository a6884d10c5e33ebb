package io.polarj.sql.value.temporal;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Reads dates and times from strings and numbers in MySQL's lenient formats. It checks only the
 * range of each field; the caller applies sql_mode. Every method returns null for invalid input.
 */
public final class TemporalParser {
  /** A parsed date. {@code offset} is null if absent; {@code truncated} reports trailing text. */
  public record ParsedDate(
      DateFields fields,
      boolean hasTime,
      int fractionDigits,
      ZoneOffset offset,
      boolean truncated) {}

  /** A parsed time, possibly beyond TIME's range. {@code date} is set if the input had a date. */
  public record ParsedTime(Duration value, ParsedDate date, int fractionDigits, boolean truncated) {
    public static ParsedTime of(ParsedDate date) {
      return date == null
          ? null
          : new ParsedTime(
              Duration.ofNanos(date.fields().time().toNanoOfDay())
                  .plusDays(date.fields().dateNumber() <= 31 ? date.fields().day() : 0),
              date,
              date.fractionDigits(),
              date.truncated());
    }
  }

  private static final Pattern OFFSET = Pattern.compile("[+-](?:(?:0\\d|1[0-3]):[0-5]\\d|14:00)");
  private static final Pattern DATE_AND_TIME =
      Pattern.compile(
          "\\d++\\p{Punct}++\\d++\\p{Punct}++\\d++\\p{Punct}*+[\\sT]|\\d[\\dT]{11,}+(\\.|$)");
  private static final long MAX_FIELD = 0xffffffffL;
  private static final BigDecimal MAX_NUMBER = BigDecimal.valueOf(99_999_999_999_999L);
  private static final int UNLIMITED = Integer.MAX_VALUE;

  private final String text;
  private int at;
  private int fractionDigits;

  private TemporalParser(String text) {
    this.text = text.strip();
  }

  public static ParsedDate date(String text) {
    return new TemporalParser(text).readDate();
  }

  /** Reads YYMMDD, YYYYMMDD, YYMMDDhhmmss or YYYYMMDDhhmmss. */
  public static ParsedDate date(BigDecimal number) {
    if (number.signum() < 0 || number.compareTo(MAX_NUMBER) > 0) {
      return null;
    }
    long whole = number.longValue();
    boolean hasTime = whole > 99_991_231;
    long date = hasTime ? whole / 1_000_000 : whole;
    long time = hasTime ? whole % 1_000_000 : 0;
    if (whole != 0 && (date < 101 || (date > 691_231 && date < 700_101))) {
      return null;
    }
    long year =
        whole != 0 && date <= 991_231 ? DateFields.withCentury((int) (date / 10000)) : date / 10000;
    long[] parts = {year, date / 100 % 100, date % 100, time / 10000, time / 100 % 100, time % 100};
    DateFields fields = fields(parts, hasTime ? nanos(number) : 0);
    return fields == null
        ? null
        : new ParsedDate(fields, hasTime, Math.clamp(number.scale(), 0, 6), null, false);
  }

  public static ParsedTime time(String text) {
    return new TemporalParser(text).readTime();
  }

  /** Reads hhmmss, or the time of day of a number that is long enough to include a date. */
  public static ParsedTime time(BigDecimal number) {
    long whole = number.abs().min(MAX_NUMBER).longValue();
    ParsedDate date = whole >= 10_000_000_000L ? date(number) : null;
    if (date != null) {
      return ParsedTime.of(date);
    }
    Duration size =
        whole > 8_385_959
            ? Duration.ofHours(839)
            : duration(whole / 10000, whole / 100 % 100, whole % 100, nanos(number.abs()));
    return size == null
        ? null
        : new ParsedTime(
            number.signum() < 0 ? size.negated() : size,
            null,
            Math.clamp(number.scale(), 0, 6),
            false);
  }

  private static int nanos(BigDecimal number) {
    return number.remainder(BigDecimal.ONE).movePointRight(9).intValue();
  }

  private ParsedDate readDate() {
    int run = 0;
    while (isDigit(run) || peek(run) == 'T') {
      run++;
    }
    boolean compact = run == text.length() || peek(run) == '.';
    int yearDigits = run == 4 || run == 8 || run >= 14 ? 4 : 2;
    long[] parts = new long[6];
    int count = 0;
    int end = 0;
    while (count < parts.length && isDigit(0)) {
      parts[count] = readNumber(!compact ? UNLIMITED : count == 0 ? yearDigits : 2);
      if (count++ == 0 && !compact) {
        yearDigits = at;
      }
      end = at;
      if (count < parts.length && !skipDelimiters(count == 3)) {
        return null;
      }
      if (at == text.length()) {
        end = at;
      }
    }
    at = end;
    int nanos = count == parts.length ? readFraction() : 0;
    ZoneOffset offset = null;
    if (count == parts.length && (peek(0) == '+' || peek(0) == '-')) {
      String rest = text.substring(at);
      if (!OFFSET.matcher(rest).matches() || rest.equals("-00:00")) {
        return null;
      }
      offset = ZoneOffset.of(rest);
      at = text.length();
    }
    if (yearDigits == 2 && (nanos != 0 || Arrays.stream(parts).anyMatch(part -> part != 0))) {
      parts[0] = DateFields.withCentury((int) parts[0]);
    }
    DateFields fields = count < 3 ? null : fields(parts, nanos);
    return fields == null
        ? null
        : new ParsedDate(fields, count > 3, fractionDigits, offset, at < text.length());
  }

  /** Returns false for white space anywhere but between the date and the time. */
  private boolean skipDelimiters(boolean afterDate) {
    if (afterDate && peek(0) == 'T') {
      at++;
      return true;
    }
    for (; peek(0) > 0 && peek(0) < 127 && !Character.isLetterOrDigit(peek(0)); at++) {
      if (peek(0) <= ' ' && !afterDate) {
        return false;
      }
    }
    return true;
  }

  private static DateFields fields(long[] parts, int nanos) {
    if (parts[0] > 9999
        || parts[1] > 12
        || parts[2] > 31
        || parts[3] > 23
        || parts[4] > 59
        || parts[5] > 59) {
      return null;
    }
    return new DateFields(
        (int) parts[0],
        (int) parts[1],
        (int) parts[2],
        LocalTime.of((int) parts[3], (int) parts[4], (int) parts[5], nanos));
  }

  private ParsedTime readTime() {
    boolean negative = peek(0) == '-';
    at = negative ? 1 : 0;
    if (text.length() - at >= 12
        && DATE_AND_TIME.matcher(text).region(at, text.length()).lookingAt()) {
      return ParsedTime.of(date(text.substring(at)));
    }
    if (!isDigit(0) && peek(0) != '.' && peek(0) != ':') {
      return null;
    }
    long first = readNumber(UNLIMITED);
    while (peek(0) == ' ') {
      at++;
    }
    boolean days = isDigit(0) && at + 1 < text.length();
    Duration size;
    if (days || (peek(0) == ':' && isDigit(1))) {
      long hours = days ? first * 24 + readNumber(UNLIMITED) : first;
      long minutes = readAfterColon();
      long seconds = readAfterColon();
      size = duration(hours, minutes, seconds, readFraction());
    } else {
      size = duration(first / 10000, first / 100 % 100, first % 100, readFraction());
    }
    boolean exponent =
        (peek(0) == 'e' || peek(0) == 'E')
            && (isDigit(1) || ((peek(1) == '-' || peek(1) == '+') && isDigit(2)));
    return size == null || exponent || first > MAX_FIELD
        ? null
        : new ParsedTime(
            negative ? size.negated() : size, null, fractionDigits, at < text.length());
  }

  private static Duration duration(long hours, long minutes, long seconds, int nanos) {
    return minutes > 59 || seconds > 59
        ? null
        : Duration.ofSeconds(hours * 3600 + minutes * 60 + seconds, nanos);
  }

  private long readAfterColon() {
    if (peek(0) != ':' || !isDigit(1)) {
      return 0;
    }
    at++;
    return readNumber(UNLIMITED);
  }

  private long readNumber(int maxDigits) {
    long number = 0;
    for (int i = 0; i < maxDigits && isDigit(0); i++) {
      number = Math.min(MAX_FIELD + 1, number * 10 + text.charAt(at++) - '0');
    }
    return number;
  }

  private int readFraction() {
    if (peek(0) != '.') {
      return 0;
    }
    int start = ++at;
    int nanos = 0;
    for (int unit = 100_000_000; isDigit(0); unit /= 10) {
      nanos += unit * (text.charAt(at++) - '0');
    }
    fractionDigits = Math.min(6, at - start);
    return nanos;
  }

  private char peek(int ahead) {
    return at + ahead < text.length() ? text.charAt(at + ahead) : '\0';
  }

  private boolean isDigit(int ahead) {
    return peek(ahead) >= '0' && peek(ahead) <= '9';
  }
}
