package io.polarj.binlog.encode;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.charset.TextCodec;
import io.polarj.sql.type.MySqlTypes;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;

/**
 * How a table map describes a column, and how a row image holds its values.
 *
 * @param type MySQL's field type
 * @param metadata the little-endian value of the type's parameters, in {@code metadataBytes}
 */
record ColumnFormat(int type, int metadata, int metadataBytes, ValueWriter writer) {
  static final int NEWDECIMAL = 246;

  private static final int TINY = 1;
  private static final int SHORT = 2;
  private static final int LONG = 3;
  private static final int FLOAT = 4;
  private static final int DOUBLE = 5;
  private static final int LONGLONG = 8;
  private static final int INT24 = 9;
  private static final int DATE = 10;
  private static final int YEAR = 13;
  private static final int VARCHAR = 15;
  private static final int BIT = 16;
  private static final int TIMESTAMP2 = 17;
  private static final int DATETIME2 = 18;
  private static final int TIME2 = 19;
  private static final int JSON = 245;
  private static final int ENUM = 247;
  private static final int SET = 248;
  private static final int BLOB = 252;
  private static final int STRING = 254;
  private static final int GEOMETRY = 255;

  interface ValueWriter {
    /** The value is not null, and has the Java class of the column's type. */
    void write(EventBody out, Object value);
  }

  static ColumnFormat of(ColumnType type) {
    int scale = type.scale();
    return switch (type.kind()) {
      case TINYINT -> integer(TINY, 1);
      case SMALLINT -> integer(SHORT, 2);
      case MEDIUMINT -> integer(INT24, 3);
      case INT -> integer(LONG, 4);
      case BIGINT -> integer(LONGLONG, 8);
      case DECIMAL ->
          new ColumnFormat(
              NEWDECIMAL,
              type.length() | scale << 8,
              2,
              (out, value) -> PackedDecimal.write(out, (BigDecimal) value, type.length(), scale));
      case FLOAT ->
          new ColumnFormat(
              FLOAT,
              4,
              1,
              (out, value) -> out.littleEndian(Float.floatToIntBits((Float) value), 4));
      case DOUBLE ->
          new ColumnFormat(
              DOUBLE,
              8,
              1,
              (out, value) -> out.littleEndian(Double.doubleToLongBits((Double) value), 8));
      case BIT ->
          new ColumnFormat(
              BIT,
              (type.length() % 8) | (type.length() / 8) << 8,
              2,
              (out, value) -> out.bigEndian((Long) value, Math.ceilDiv(type.length(), 8)));
      case YEAR ->
          new ColumnFormat(
              YEAR, 0, 0, (out, value) -> out.littleEndian(Math.max(0, (Long) value - 1900), 1));
      case DATE ->
          new ColumnFormat(
              DATE, 0, 0, (out, value) -> PackedTemporals.date(out, (LocalDate) value));
      case TIME ->
          new ColumnFormat(
              TIME2, scale, 1, (out, value) -> PackedTemporals.time(out, (Duration) value, scale));
      case DATETIME ->
          new ColumnFormat(
              DATETIME2,
              scale,
              1,
              (out, value) -> PackedTemporals.dateTime(out, (LocalDateTime) value, scale));
      case TIMESTAMP ->
          new ColumnFormat(
              TIMESTAMP2,
              scale,
              1,
              (out, value) -> PackedTemporals.timestamp(out, (LocalDateTime) value, scale));
      case CHAR, BINARY -> fixedString(type);
      case VARCHAR, VARBINARY ->
          new ColumnFormat(VARCHAR, maxBytes(type), 2, string(type, lengthBytes(type)));
      case TINYTEXT, TINYBLOB -> new ColumnFormat(BLOB, 1, 1, string(type, 1));
      case TEXT, BLOB -> new ColumnFormat(BLOB, 2, 1, string(type, 2));
      case MEDIUMTEXT, MEDIUMBLOB -> new ColumnFormat(BLOB, 3, 1, string(type, 3));
      case LONGTEXT, LONGBLOB -> new ColumnFormat(BLOB, 4, 1, string(type, 4));
      case GEOMETRY -> new ColumnFormat(GEOMETRY, 4, 1, string(type, 4));
      case JSON ->
          new ColumnFormat(
              JSON, 4, 1, (out, value) -> counted(out, PackedJson.of((String) value), 4));
      case ENUM -> members(type, ENUM, type.members().size() > 255 ? 2 : 1);
      case SET ->
          members(
              type, SET, type.members().size() > 32 ? 8 : Math.ceilDiv(type.members().size(), 8));
    };
  }

  /** Whether the table map has a sign flag for the column. */
  boolean numeric() {
    return switch (type) {
      case TINY, SHORT, INT24, LONG, LONGLONG, NEWDECIMAL, FLOAT, DOUBLE, YEAR -> true;
      default -> false;
    };
  }

  boolean hasMembers() {
    return type == STRING && ((metadata & 0xff) == ENUM || (metadata & 0xff) == SET);
  }

  /** Whether the table map lists the column's collation among those of the strings. */
  boolean string() {
    return type == VARCHAR || type == BLOB || (type == STRING && !hasMembers());
  }

  private static ColumnFormat integer(int type, int width) {
    return new ColumnFormat(type, 0, 0, (out, value) -> out.littleEndian((Long) value, width));
  }

  private static ColumnFormat members(ColumnType type, int realType, int width) {
    return new ColumnFormat(
        STRING,
        realType | width << 8,
        2,
        (out, value) -> out.littleEndian(MySqlTypes.memberNumber((String) value, type), width));
  }

  /** The two high bits of the length are folded into the type. Values lose their padding. */
  private static ColumnFormat fixedString(ColumnType type) {
    int length = maxBytes(type);
    int width = lengthBytes(type);
    ValueWriter withoutZeros =
        (out, value) -> {
          byte[] bytes = (byte[]) value;
          int end = bytes.length;
          while (end > 0 && bytes[end - 1] == 0) {
            end--;
          }
          out.littleEndian(end, width).bytes(bytes, end);
        };
    return new ColumnFormat(
        STRING,
        (STRING ^ (length & 0x300) >> 4) | (length & 0xff) << 8,
        2,
        type.kind() == TypeKind.BINARY ? withoutZeros : string(type, width));
  }

  private static ValueWriter string(ColumnType type, int width) {
    TextCodec codec = TextCodec.of(type.collation());
    return (out, value) ->
        counted(out, value instanceof String text ? codec.encode(text) : (byte[]) value, width);
  }

  private static void counted(EventBody out, byte[] bytes, int width) {
    out.littleEndian(bytes.length, width).bytes(bytes);
  }

  private static int maxBytes(ColumnType type) {
    return type.length() * type.collation().characterSet().maxBytes();
  }

  private static int lengthBytes(ColumnType type) {
    return maxBytes(type) > 255 ? 2 : 1;
  }
}
