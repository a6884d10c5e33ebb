package io.polarj.binlog.encode;

import io.polarj.sql.expr.Temporals;
import io.polarj.sql.temporal.DateFields;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;

/** The forms that dates and times have in row images. {@code digits} is the fraction's length. */
final class PackedTemporals {
  private static final int FRACTION_BITS = 24;

  /** Microseconds per unit of a fraction of 0 to 3 bytes. */
  private static final int[] FRACTION_UNITS = {1_000_000, 10_000, 100, 1};

  private PackedTemporals() {}

  static void date(EventBody out, LocalDate value) {
    DateFields date = DateFields.of(value.atStartOfDay());
    out.littleEndian(date.year() << 9 | date.month() << 5 | date.day(), 3);
  }

  static void dateTime(EventBody out, LocalDateTime value, int digits) {
    DateFields date = DateFields.of(value);
    long day = (date.year() * 13L + date.month()) << 5 | date.day();
    int time = value.getHour() << 12 | value.getMinute() << 6 | value.getSecond();
    out.bigEndian(1L << 39 | day << 17 | time, 5);
    fraction(out, value.get(ChronoField.MICRO_OF_SECOND), digits);
  }

  static void timestamp(EventBody out, LocalDateTime utc, int digits) {
    out.bigEndian(Temporals.isZero(utc.toLocalDate()) ? 0 : utc.toEpochSecond(ZoneOffset.UTC), 4);
    fraction(out, utc.get(ChronoField.MICRO_OF_SECOND), digits);
  }

  /** A negative time is the two's complement of its size, with the fraction included. */
  static void time(EventBody out, Duration value, int digits) {
    Duration size = value.abs();
    long clock = size.toHours() << 12 | size.toMinutesPart() << 6 | size.toSecondsPart();
    int sign = value.isNegative() ? -1 : 1;
    int micros = size.toNanosPart() / 1000;
    out.bigEndian((1 << 23) + ((sign * (clock << FRACTION_BITS | micros)) >> FRACTION_BITS), 3);
    fraction(out, sign * micros, digits);
  }

  private static void fraction(EventBody out, int micros, int digits) {
    int width = Math.ceilDiv(digits, 2);
    out.bigEndian(micros / FRACTION_UNITS[width], width);
  }
}
