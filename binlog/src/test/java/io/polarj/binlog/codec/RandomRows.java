package io.polarj.binlog.codec;

import io.polarj.engine.codec.vector.FloatVectors;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.PartialDates;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.value.json.JsonText;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Generates column types and their values, with a preference for the ends of each range. */
@NullMarked
record RandomRows(Random random) {
  ColumnType type(TypeKind kind) {
    int length =
        switch (kind) {
          case DECIMAL -> between(1, 65);
          case BIT, SET -> between(1, 64);
          case CHAR, BINARY -> between(0, 255);
          case VARCHAR, VARBINARY, ENUM -> between(1, random.nextInt(255, 258));
          case VECTOR -> Float.BYTES * between(1, 100);
          default -> 0;
        };
    int scale =
        switch (kind) {
          case DECIMAL -> between(0, Math.min(30, length));
          case TIME, DATETIME, TIMESTAMP -> between(0, 6);
          case GEOMETRY -> -1;
          default -> 0;
        };
    Collation text = random.nextBoolean() ? Collation.DEFAULT : Collation.LATIN1_SWEDISH_CI;
    int members = kind == TypeKind.ENUM || kind == TypeKind.SET ? length : 0;
    return new ColumnType(
        kind,
        kind.name().endsWith("INT") && random.nextBoolean(),
        length,
        scale,
        kind.name().matches(".*(CHAR|TEXT|ENUM|SET)") ? text : Collation.BINARY,
        IntStream.range(0, members).mapToObj(i -> "m" + i).toList());
  }

  Object value(ColumnType type) {
    int length = type.length();
    List<String> members = type.members();
    return switch (type.kind()) {
      case TINYINT -> integer(8, type.unsigned());
      case SMALLINT -> integer(16, type.unsigned());
      case MEDIUMINT -> integer(24, type.unsigned());
      case INT -> integer(32, type.unsigned());
      case BIGINT -> integer(64, type.unsigned());
      case BIT -> integer(length, true);
      case DECIMAL -> decimal(between(1, length), type.scale());
      case FLOAT -> Math.scalb(random.nextFloat(-1, 1), between(-149, 127));
      case DOUBLE -> Math.scalb(random.nextDouble(-1, 1), between(-1074, 1023));
      case YEAR -> random.nextInt(8) == 0 ? 0L : between(1901, 2155);
      case CHAR, VARCHAR -> text(length);
      case TINYTEXT -> text(85);
      case TEXT, MEDIUMTEXT, LONGTEXT -> text(300);
      case BINARY -> bytes(length);
      case VECTOR -> vector(length / Float.BYTES);
      case VARBINARY -> bytes(between(0, length));
      case TINYBLOB -> bytes(between(0, 255));
      case BLOB, MEDIUMBLOB, LONGBLOB -> bytes(between(0, 300));
      case ENUM -> random.nextInt(8) == 0 ? "" : members.get(between(0, length - 1));
      case SET -> String.join(",", members.stream().filter(_ -> random.nextBoolean()).toList());
      case JSON -> JsonText.print(JsonText.parsePrinted(json(3)));
      case DATE -> date();
      case TIME -> time(0, 839 * 3600 - 2, type).multipliedBy(random.nextBoolean() ? 1 : -1);
      case DATETIME -> date().atTime(LocalTime.MIDNIGHT.plus(time(0, 86_399, type)));
      case TIMESTAMP ->
          random.nextInt(8) == 0
              ? Temporals.ZERO
              : LocalDate.EPOCH.atStartOfDay().plus(time(1, Integer.MAX_VALUE, type));
      case GEOMETRY -> point();
    };
  }

  int between(int min, int max) {
    return switch (random.nextInt(6)) {
      case 0 -> min;
      case 1 -> max;
      default -> (int) random.nextLong(min, max + 1L);
    };
  }

  String text(int maxLength) {
    return joined(between(0, maxLength), "", _ -> "" + "az0é€".charAt(random.nextInt(5)));
  }

  private long integer(int bits, boolean unsigned) {
    long[] ends = {0, -1, Long.MIN_VALUE, Long.MAX_VALUE};
    long value = random.nextBoolean() ? random.nextLong() : ends[random.nextInt(ends.length)];
    return unsigned ? value >>> (Long.SIZE - bits) : value >> (Long.SIZE - bits);
  }

  private BigDecimal decimal(int digits, int scale) {
    BigInteger size = new BigInteger(joined(digits, "", _ -> "" + between(0, 9)));
    return new BigDecimal(random.nextBoolean() ? size : size.negate(), scale);
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    IntStream.range(0, length).forEach(i -> bytes[i] = (byte) between(0, 255));
    return bytes;
  }

  private byte[] vector(int dimensions) {
    float[] components = new float[dimensions];
    IntStream.range(0, dimensions).forEach(i -> components[i] = (float) random.nextGaussian());
    return FloatVectors.encode(components);
  }

  private byte[] point() {
    byte[] point = new byte[25];
    ByteBuffer out = ByteBuffer.wrap(point).order(ByteOrder.LITTLE_ENDIAN).putInt(0).put((byte) 1);
    out.putInt(1).putDouble(random.nextGaussian()).putDouble(random.nextGaussian());
    return point;
  }

  private LocalDate date() {
    int month = between(0, 12);
    return PartialDates.of(between(0, 9999), month, between(0, month == 12 ? 31 : 28));
  }

  private Duration time(int minSeconds, int maxSeconds, ColumnType type) {
    int units = Math.powExact(10, type.scale());
    return Duration.ofSeconds(
        between(minSeconds, maxSeconds), between(0, units - 1) * (1_000_000_000L / units));
  }

  private String json(int depth) {
    return switch (random.nextInt(depth == 0 ? 6 : 12)) {
      case 0 -> List.of("null", "true", "false").get(random.nextInt(3));
      case 1 -> "" + integer(between(1, 64), false);
      case 2 -> Long.toUnsignedString(integer(between(1, 64), true));
      case 3 -> "" + random.nextGaussian();
      case 4 -> decimal(between(1, 40), between(1, 20)).toPlainString();
      // A long string makes its containers large.
      case 5 -> '"' + (random.nextInt(20) == 0 ? "x".repeat(65_500) : text(100)) + '"';
      case 6, 7, 8 -> "[" + joined(between(0, 5), ",", _ -> json(depth - 1)) + "]";
      default ->
          "{" + joined(between(0, 5), ",", _ -> '"' + text(4) + "\":" + json(depth - 1)) + "}";
    };
  }

  private static String joined(int count, String separator, IntFunction<String> item) {
    return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(separator));
  }
}
