package io.polarj.binlog.codec;

import io.polarj.sql.expr.Temporals;
import io.polarj.sql.value.temporal.DateFields;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Locale;

/** MySQL's binary forms of dates and times. {@code digits} is the fraction's length. */
final class PackedTemporals {
  private static final int FRACTION_BITS = 24;
  private static final int CLOCK_BITS = 17;
  private static final int DATETIME_BYTES = 5;
  private static final int TIME_BYTES = 3;

  /** For a fraction of 0 to 3 bytes. */
  private static final int[] MICROS_PER_UNIT = {1_000_000, 10_000, 100, 1};

  private PackedTemporals() {}

  static void writeDate(FieldWriter out, LocalDate value) {
    DateFields date = DateFields.of(value.atStartOfDay());
    out.littleEndian(date.year() << 9 | date.month() << 5 | date.day(), 3);
  }

  static DateFields readDate(FieldReader in) {
    int packed = (int) in.unsigned(3);
    return fields(packed >> 9, packed >> 5 & 15, packed & 31, Duration.ZERO);
  }

  static void writeDateTime(FieldWriter out, LocalDateTime value, int digits) {
    DateFields date = DateFields.of(value);
    long day = (date.year() * 13L + date.month()) << 5 | date.day();
    long packed = day << (FRACTION_BITS + CLOCK_BITS) | pack(value.toLocalTime().toNanoOfDay());
    writeSigned(out, packed, DATETIME_BYTES, digits);
  }

  static DateFields readDateTime(FieldReader in, int digits) {
    return dateTime(readSigned(in, DATETIME_BYTES, digits));
  }

  /** Unpacks the form that JSON documents hold. */
  static DateFields dateTime(long packed) {
    long date = packed >> (FRACTION_BITS + CLOCK_BITS);
    int months = (int) (date >> 5);
    return fields(
        months / 13,
        months % 13,
        (int) date & 31,
        time(packed & ((1L << (FRACTION_BITS + CLOCK_BITS)) - 1)));
  }

  static void writeTime(FieldWriter out, Duration value, int digits) {
    writeSigned(out, pack(value.toNanos()), TIME_BYTES, digits);
  }

  static Duration readTime(FieldReader in, int digits) {
    return time(readSigned(in, TIME_BYTES, digits));
  }

  /** The magnitude has the hours, minutes, seconds and microseconds in fields of their own. */
  private static long pack(long nanos) {
    long micros = Math.abs(nanos) / 1000;
    long seconds = micros / 1_000_000;
    long clock = (seconds / 3600) << 12 | (seconds / 60 % 60) << 6 | (seconds % 60);
    return Long.signum(nanos) * (clock << FRACTION_BITS | (micros % 1_000_000));
  }

  static Duration time(long packed) {
    long clock = Math.abs(packed) >> FRACTION_BITS;
    long seconds = (clock >> 12) * 3600 + (clock >> 6 & 63) * 60 + (clock & 63);
    Duration time =
        Duration.ofSeconds(seconds, (Math.abs(packed) & ((1 << FRACTION_BITS) - 1)) * 1000);
    return packed < 0 ? time.negated() : time;
  }

  static void writeTimestamp(FieldWriter out, LocalDateTime utc, int digits) {
    int width = Math.ceilDiv(digits, 2);
    out.bigEndian(Temporals.isZero(utc.toLocalDate()) ? 0 : utc.toEpochSecond(ZoneOffset.UTC), 4);
    out.bigEndian(utc.get(ChronoField.MICRO_OF_SECOND) / MICROS_PER_UNIT[width], width);
  }

  static LocalDateTime readTimestamp(FieldReader in, int digits) {
    long seconds = in.bigEndian(4);
    int width = Math.ceilDiv(digits, 2);
    long micros = in.bigEndian(width) * MICROS_PER_UNIT[width];
    return seconds == 0 && micros == 0
        ? Temporals.ZERO
        : LocalDateTime.ofInstant(Instant.ofEpochSecond(seconds, micros * 1000), ZoneOffset.UTC);
  }

  /** The whole and the fractional part are one big-endian number with an inverted sign bit. */
  private static void writeSigned(FieldWriter out, long packed, int wholeBytes, int digits) {
    int width = Math.ceilDiv(digits, 2);
    out.bigEndian((1L << (wholeBytes * Byte.SIZE - 1)) + (packed >> FRACTION_BITS), wholeBytes);
    out.bigEndian(packed % (1 << FRACTION_BITS) / MICROS_PER_UNIT[width], width);
  }

  private static long readSigned(FieldReader in, int wholeBytes, int digits) {
    int width = Math.ceilDiv(digits, 2);
    int bits = width * Byte.SIZE;
    long value = in.bigEndian(wholeBytes + width) - (1L << (wholeBytes * Byte.SIZE + bits - 1));
    long size = Math.abs(value);
    return Long.signum(value)
        * (size >> bits << FRACTION_BITS | (size & ((1L << bits) - 1)) * MICROS_PER_UNIT[width]);
  }

  private static DateFields fields(int year, int month, int day, Duration time) {
    if (year < 0 || year > 9999 || month < 0 || month > 12 || time.toDays() != 0) {
      throw FieldReader.invalid("a date is out of range");
    }
    return new DateFields(year, month, day, LocalTime.ofNanoOfDay(time.toNanos()));
  }

  static String format(DateFields fields) {
    return String.format(
            Locale.ROOT, "%04d-%02d-%02d ", fields.year(), fields.month(), fields.day())
        + Temporals.format(Duration.ofNanos(fields.time().toNanoOfDay()), 6);
  }
}
