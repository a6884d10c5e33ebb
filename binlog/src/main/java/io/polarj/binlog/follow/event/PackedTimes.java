package io.polarj.binlog.follow.event;

import io.polarj.sql.expr.Temporals;
import io.polarj.sql.temporal.DateFields;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Locale;

/** MySQL's binary forms of dates and times. */
final class PackedTimes {
  private static final int FRACTION_BITS = 24;
  private static final int[] MICROS_PER_UNIT = {0, 10_000, 100, 1};

  private PackedTimes() {}

  static DateFields date(EventReader in) {
    int packed = (int) in.unsigned(3);
    return fields(packed >> 9, packed >> 5 & 15, packed & 31, Duration.ZERO);
  }

  static DateFields dateTime(EventReader in, int digits) {
    return dateTime(signed(in, 5, digits));
  }

  /** Unpacks the form that JSON documents hold. */
  static DateFields dateTime(long packed) {
    long date = packed >> (FRACTION_BITS + 17);
    int months = (int) (date >> 5);
    return fields(
        months / 13,
        months % 13,
        (int) date & 31,
        time(packed & ((1L << (FRACTION_BITS + 17)) - 1)));
  }

  static Duration time(EventReader in, int digits) {
    return time(signed(in, 3, digits));
  }

  static Duration time(long packed) {
    long clock = Math.abs(packed) >> FRACTION_BITS;
    long seconds = (clock >> 12) * 3600 + (clock >> 6 & 63) * 60 + (clock & 63);
    Duration time =
        Duration.ofSeconds(seconds, (Math.abs(packed) & ((1 << FRACTION_BITS) - 1)) * 1000);
    return packed < 0 ? time.negated() : time;
  }

  static LocalDateTime timestamp(EventReader in, int digits) {
    long seconds = in.bigEndian(4);
    int width = Math.ceilDiv(digits, 2);
    long micros = in.bigEndian(width) * MICROS_PER_UNIT[width];
    return seconds == 0 && micros == 0
        ? Temporals.ZERO
        : LocalDateTime.ofInstant(Instant.ofEpochSecond(seconds, micros * 1000), ZoneOffset.UTC);
  }

  /**
   * The whole and the fractional part are one big-endian number with an inverted sign bit. The
   * result has its microseconds in the low 24 bits of its magnitude.
   */
  private static long signed(EventReader in, int wholeBytes, int digits) {
    int width = Math.ceilDiv(digits, 2);
    int bits = width * Byte.SIZE;
    long value = in.bigEndian(wholeBytes + width) - (1L << (wholeBytes * Byte.SIZE + bits - 1));
    long size = Math.abs(value);
    return Long.signum(value)
        * (size >> bits << FRACTION_BITS | (size & ((1L << bits) - 1)) * MICROS_PER_UNIT[width]);
  }

  private static DateFields fields(int year, int month, int day, Duration time) {
    if (year < 0 || year > 9999 || month < 0 || month > 12 || time.toDays() != 0) {
      throw EventReader.invalid("a date is out of range");
    }
    return new DateFields(year, month, day, LocalTime.ofNanoOfDay(time.toNanos()));
  }

  static String format(DateFields fields) {
    return String.format(
            Locale.ROOT, "%04d-%02d-%02d ", fields.year(), fields.month(), fields.day())
        + Temporals.format(Duration.ofNanos(fields.time().toNanoOfDay()), 6);
  }
}
