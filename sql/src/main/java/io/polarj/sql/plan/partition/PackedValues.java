package io.polarj.sql.plan.partition;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.value.type.MySqlTypes;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Arrays;

/** The bytes that MySQL's KEY partitioning hashes for a value that is not a string. */
final class PackedValues {
  private static final int GROUP_DIGITS = 9;
  private static final int[] BYTES_OF_DIGITS = {0, 1, 1, 2, 2, 3, 3, 4, 4, 4};

  private PackedValues() {}

  static byte[] of(ColumnType type, Object value) {
    return switch (type.kind()) {
      case TINYINT -> littleEndian((Long) value, 1);
      case SMALLINT -> littleEndian((Long) value, 2);
      case MEDIUMINT -> littleEndian((Long) value, 3);
      case INT -> littleEndian((Long) value, 4);
      case BIGINT -> littleEndian((Long) value, 8);
      case YEAR -> littleEndian((Long) value == 0 ? 0 : (Long) value - 1900, 1);
      case BIT -> bigEndian((Long) value, 8);
      // Adding zero turns -0.0 into 0.0, which it equals.
      case FLOAT -> littleEndian(Float.floatToIntBits(((Number) value).floatValue() + 0.0f), 4);
      case DOUBLE -> littleEndian(Double.doubleToLongBits(((Number) value).doubleValue() + 0.0), 8);
      case DECIMAL -> decimal(type, (BigDecimal) value);
      case ENUM ->
          littleEndian(
              MySqlTypes.memberNumber((String) value, type), type.members().size() < 256 ? 1 : 2);
      case SET -> littleEndian(MySqlTypes.memberNumber((String) value, type), setBytes(type));
      case DATE -> littleEndian(day((LocalDate) value, 16), 3);
      case DATETIME -> dateTime((LocalDateTime) value, type.scale());
      case TIMESTAMP -> timestamp((LocalDateTime) value, type.scale());
      case TIME -> time((Duration) value, type.scale());
      default -> throw new IllegalArgumentException(type.kind() + " cannot be a partitioning key");
    };
  }

  private static int setBytes(ColumnType type) {
    int bytes = Math.ceilDiv(type.members().size(), Byte.SIZE);
    return bytes > 4 ? 8 : bytes;
  }

  private static byte[] littleEndian(long number, int length) {
    return Arrays.copyOf(bigEndian(Long.reverseBytes(number), Long.BYTES), length);
  }

  private static byte[] bigEndian(long number, int length) {
    return Arrays.copyOfRange(
        ByteBuffer.allocate(Long.BYTES).putLong(number).array(), Long.BYTES - length, Long.BYTES);
  }

  private static long day(LocalDate date, int monthsPerYear) {
    long number = Temporals.number(date);
    return ((number / 10_000 * monthsPerYear + number / 100 % 100) << 5) | (number % 100);
  }

  private static long clock(long hours, int minutes, int seconds) {
    return (hours << 12) | ((long) minutes << 6) | seconds;
  }

  private static byte[] dateTime(LocalDateTime time, int digits) {
    long whole =
        (day(time.toLocalDate(), 13) << 17)
            | clock(time.getHour(), time.getMinute(), time.getSecond());
    return bigEndian(
        withFraction(whole | (1L << 39), time.getNano(), digits), 5 + fractionBytes(digits));
  }

  private static byte[] timestamp(LocalDateTime utc, int digits) {
    long seconds = Temporals.isZero(utc.toLocalDate()) ? 0 : utc.toEpochSecond(ZoneOffset.UTC);
    return bigEndian(
        withFraction(seconds, utc.get(ChronoField.NANO_OF_SECOND), digits),
        4 + fractionBytes(digits));
  }

  private static byte[] time(Duration time, int digits) {
    Duration size = time.abs();
    long number =
        withFraction(
            clock(size.toHours(), size.toMinutesPart(), size.toSecondsPart()),
            size.toNanosPart(),
            digits);
    int length = 3 + fractionBytes(digits);
    return bigEndian(
        (1L << (Byte.SIZE * length - 1)) + (time.isNegative() ? -number : number), length);
  }

  private static int fractionBytes(int digits) {
    return (digits + 1) / 2;
  }

  /** Each byte of the fraction holds two decimal digits. */
  private static long withFraction(long whole, int nanos, int digits) {
    int bytes = fractionBytes(digits);
    return (whole << (Byte.SIZE * bytes)) | (nanos / Math.powExact(10, 9 - 2 * bytes));
  }

  /** Groups of nine digits, counted from the decimal point. A negative number is inverted. */
  private static byte[] decimal(ColumnType type, BigDecimal value) {
    int whole = type.length() - type.scale();
    String unscaled =
        value.setScale(type.scale(), RoundingMode.HALF_UP).unscaledValue().abs().toString();
    String digits = "0".repeat(type.length() - unscaled.length()) + unscaled;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int at = 0; at < digits.length(); ) {
      int size =
          at < whole
              ? (whole - at - 1) % GROUP_DIGITS + 1
              : Math.min(GROUP_DIGITS, digits.length() - at);
      long group = Long.parseLong(digits.substring(at, at + size));
      out.writeBytes(bigEndian(value.signum() < 0 ? ~group : group, BYTES_OF_DIGITS[size]));
      at += size;
    }
    byte[] bytes = out.toByteArray();
    bytes[0] ^= (byte) 0x80;
    return bytes;
  }
}
