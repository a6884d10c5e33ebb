package io.polarj.sql.protocol.statement;

import io.netty.buffer.Unpooled;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.protocol.packet.PacketReader;
import io.polarj.sql.protocol.reply.FieldType;
import io.polarj.sql.value.charset.ConnectionCharsets;
import io.polarj.sql.value.charset.TextCodec;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.Locale;

/**
 * Reads the values of COM_STMT_EXECUTE. Types are remembered by the statement, because clients send
 * them only once.
 */
final class ParameterReader {
  private static final int UNSIGNED = 0x80;
  private static final Duration MAX_TIME = Duration.ofHours(839).minusSeconds(1);
  private static final int MAX_DECIMAL_DIGITS = 400;

  private ParameterReader() {}

  /** The values of the placeholders, and the query attributes or null. */
  record Parameters(Object[] values, QueryAttributes attributes) {}

  /**
   * Reads the null bitmap, the types if the client sent new ones, and the values. Long data
   * replaces the value of its parameter.
   *
   * @param named whether the values have a count and names. Those that follow the placeholders' are
   *     query attributes.
   */
  static Parameters read(
      PacketReader in, PreparedHandle handle, ConnectionCharsets charsets, boolean named) {
    int placeholders = handle.parameterCount();
    int count = named ? QueryAttributes.readCount(in) : placeholders;
    if (count < placeholders) {
      throw PacketReader.malformed(count + " values for " + placeholders + " parameters");
    }
    if (count == 0) {
      return new Parameters(new Object[0], null);
    }
    byte[] nulls = in.readBytes((count + 7) / 8);
    if (in.readByte() == 1) {
      readTypes(in, handle, named);
    } else if (count > placeholders) {
      throw PacketReader.malformed("query attributes without types");
    }
    if (count == placeholders) {
      return new Parameters(readValues(in, handle, nulls, charsets), null);
    }
    PacketReader definitions = in.duplicate();
    QueryAttributes.skipDefinitions(in, count - placeholders);
    Object[] values = readValues(in, handle, nulls, charsets);
    QueryAttributes.skipValues(nulls, placeholders, count, definitions.duplicate(), in.duplicate());
    return new Parameters(
        values,
        new QueryAttributes(
            nulls, placeholders, count, definitions, in, TextCodec.of(charsets.client())));
  }

  private static void readTypes(PacketReader in, PreparedHandle handle, boolean named) {
    int[] types = new int[handle.parameterCount()];
    for (int i = 0; i < types.length; i++) {
      types[i] = in.readShort();
      if (named) {
        in.skip(in.readLength());
      }
    }
    if (types.length > 0) {
      handle.parameterTypes(types);
    }
  }

  static boolean isNull(byte[] bitmap, int index) {
    return (bitmap[index / 8] & (1 << (index % 8))) != 0;
  }

  private static Object[] readValues(
      PacketReader in, PreparedHandle handle, byte[] nulls, ConnectionCharsets charsets) {
    Object[] values = new Object[handle.parameterCount()];
    for (int i = 0; i < values.length; i++) {
      byte[] longData = handle.takeLongData(i);
      if (longData != null) {
        values[i] = isBinary(type(handle, i) & 0xff) ? longData : text(longData, charsets);
      } else if (!isNull(nulls, i)) {
        int type = type(handle, i);
        Object number = readNumber(in, type);
        values[i] = number != null ? number : readOther(in, charsets, type & 0xff);
      }
    }
    return values;
  }

  /** The type of a non-NULL parameter. Clients send no types while all parameters are NULL. */
  private static int type(PreparedHandle handle, int parameter) {
    if (handle.parameterTypes() == null) {
      throw PacketReader.malformed("parameter types were never sent");
    }
    return handle.parameterTypes()[parameter];
  }

  /** Returns null, and reads nothing, unless the type is a number of fixed size. */
  static Object readNumber(PacketReader in, int typeAndFlags) {
    boolean unsigned = (typeAndFlags >> 8 & UNSIGNED) != 0;
    return switch (typeAndFlags & 0xff) {
      case FieldType.TINY -> unsigned ? (long) in.readByte() : (long) (byte) in.readByte();
      case FieldType.SHORT, FieldType.YEAR ->
          unsigned ? (long) in.readShort() : (long) (short) in.readShort();
      case FieldType.LONG, FieldType.INT24 ->
          unsigned ? in.readInt() & 0xffffffffL : (long) in.readInt();
      case FieldType.LONGLONG -> longlong(in.readLong(), unsigned);
      case FieldType.FLOAT -> finite(Float.intBitsToFloat(in.readInt()));
      case FieldType.DOUBLE -> finite(Double.longBitsToDouble(in.readLong()));
      default -> null;
    };
  }

  private static Object readOther(PacketReader in, ConnectionCharsets charsets, int type) {
    return switch (type) {
      case FieldType.NULL -> null;
      case FieldType.DATE, FieldType.DATETIME, FieldType.TIMESTAMP -> readDateTime(in, type);
      case FieldType.TIME -> readTime(in);
      case FieldType.DECIMAL, FieldType.NEWDECIMAL -> decimal(in.readLengthEncodedString());
      case FieldType.VARCHAR,
          FieldType.VAR_STRING,
          FieldType.STRING,
          FieldType.ENUM,
          FieldType.SET,
          FieldType.JSON ->
          text(in.readLengthEncodedBytes(), charsets);
      case FieldType.BIT,
          FieldType.BLOB,
          FieldType.TINY_BLOB,
          FieldType.MEDIUM_BLOB,
          FieldType.LONG_BLOB ->
          in.readLengthEncodedBytes();
      default -> throw PacketReader.malformed("parameter type " + type);
    };
  }

  /** An unsigned value above the range of long becomes a decimal, to preserve its magnitude. */
  private static Object longlong(long value, boolean unsigned) {
    return unsigned && value < 0 ? new BigDecimal(Long.toUnsignedString(value)) : (Object) value;
  }

  private static double finite(double value) {
    if (!Double.isFinite(value)) {
      throw SqlError.ILLEGAL_VALUE_FOR_TYPE.with("double", value);
    }
    return value;
  }

  /** The fields of a temporal value. Clients omit trailing fields that are zero. */
  private static PacketReader fields(PacketReader in, int fullLength) {
    return new PacketReader(
        Unpooled.wrappedBuffer(Arrays.copyOf(in.readBytes(in.readByte()), fullLength)));
  }

  /** A zero or invalid date becomes a string, so that sql_mode applies as it does to a literal. */
  private static Object readDateTime(PacketReader packet, int type) {
    PacketReader in = fields(packet, 11);
    int year = in.readShort();
    int month = in.readByte();
    int day = in.readByte();
    int hour = in.readByte();
    int minute = in.readByte();
    int second = in.readByte();
    long micros = Integer.toUnsignedLong(in.readInt());
    boolean validDate =
        year <= 9999 && month >= 1 && month <= 12 && YearMonth.of(year, month).isValidDay(day);
    if (!validDate || hour > 23 || minute > 59 || second > 59 || micros > 999_999) {
      return String.format(
          Locale.ROOT, "%04d-%02d-%02d %02d:%02d:%02d", year, month, day, hour, minute, second);
    }
    LocalDate date = LocalDate.of(year, month, day);
    return type == FieldType.DATE ? date : date.atTime(hour, minute, second, (int) micros * 1000);
  }

  private static Object readTime(PacketReader packet) {
    PacketReader in = fields(packet, 12);
    boolean negative = in.readByte() == 1;
    Duration value =
        Duration.ofDays(Integer.toUnsignedLong(in.readInt()))
            .plusHours(in.readByte())
            .plusMinutes(in.readByte())
            .plusSeconds(in.readByte())
            .plusNanos(Integer.toUnsignedLong(in.readInt()) * 1000);
    if (value.compareTo(MAX_TIME) > 0) {
      throw SqlError.WRONG_VALUE.with("time", value.toHours() + " hours");
    }
    return negative ? value.negated() : value;
  }

  private static BigDecimal decimal(String text) {
    try {
      BigDecimal value = text.length() > MAX_DECIMAL_DIGITS ? null : new BigDecimal(text);
      if (value == null || Math.abs((long) value.scale()) > MAX_DECIMAL_DIGITS) {
        throw SqlError.DATA_OUT_OF_RANGE.with("DECIMAL", "?");
      }
      return value.setScale(Math.max(0, value.scale()));
    } catch (NumberFormatException e) {
      throw SqlError.WRONG_VALUE.with("DECIMAL", text);
    }
  }

  private static boolean isBinary(int type) {
    return type >= FieldType.TINY_BLOB && type <= FieldType.BLOB;
  }

  /** Connector/J sends byte arrays as strings, so bytes that are not valid text stay binary. */
  private static Object text(byte[] bytes, ConnectionCharsets charsets) {
    TextCodec codec = TextCodec.of(charsets.client());
    String text = codec.decode(bytes);
    return codec.firstInvalid(text) >= 0 ? bytes : charsets.value(text);
  }
}
