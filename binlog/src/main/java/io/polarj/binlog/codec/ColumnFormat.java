package io.polarj.binlog.codec;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.protocol.reply.FieldType;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.json.JsonText;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a table map describes a column, and how a row image holds its values.
 *
 * @param type MySQL's field type
 * @param metadata the little-endian value of the type's parameters, in {@link #metadataBytes}
 */
@NullMarked
record ColumnFormat(int type, int metadata, ValueWriter writer, ValueReader reader) {
  private static final long BASE_YEAR = 1900;

  /** Only read. MySQL 8.4 and most consumers lack the type, so vectors are logged as BLOBs. */
  private static final int MYSQL_VECTOR = 242;

  interface ValueWriter {
    /** The value is not null, and has the Java class of the column's type. */
    void write(FieldWriter out, Object value);
  }

  interface ValueReader {
    /** Reads a value that is not null, in the form in which the column stores it. */
    Object read(FieldReader in, TargetColumn column);
  }

  static ColumnFormat of(ColumnType type) {
    int length = type.length();
    int scale = type.scale();
    return switch (type.kind()) {
      case TINYINT -> integer(type, FieldType.TINY, 1);
      case SMALLINT -> integer(type, FieldType.SHORT, 2);
      case MEDIUMINT -> integer(type, FieldType.INT24, 3);
      case INT -> integer(type, FieldType.LONG, 4);
      case BIGINT -> integer(type, FieldType.LONGLONG, 8);
      case DECIMAL ->
          new ColumnFormat(
              FieldType.NEWDECIMAL,
              length | scale << 8,
              (out, value) -> PackedDecimal.write(out, (BigDecimal) value, length, scale),
              (in, _) -> PackedDecimal.read(in, length, scale));
      case FLOAT ->
          new ColumnFormat(
              FieldType.FLOAT,
              4,
              (out, value) -> out.littleEndian(Float.floatToIntBits((Float) value), 4),
              (in, _) -> Float.intBitsToFloat((int) in.unsigned(4)));
      case DOUBLE ->
          new ColumnFormat(
              FieldType.DOUBLE,
              8,
              (out, value) -> out.littleEndian(Double.doubleToLongBits((Double) value), 8),
              (in, _) -> Double.longBitsToDouble(in.unsigned(8)));
      case BIT ->
          new ColumnFormat(
              FieldType.BIT,
              (length % 8) | (length / 8) << 8,
              (out, value) -> out.bigEndian((Long) value, Math.ceilDiv(length, 8)),
              (in, _) -> in.bigEndian(Math.ceilDiv(length, 8)));
      case YEAR ->
          new ColumnFormat(
              FieldType.YEAR,
              0,
              (out, value) -> out.littleEndian(Math.max(0, (Long) value - BASE_YEAR), 1),
              (in, _) -> year(in.u8()));
      case DATE ->
          new ColumnFormat(
              FieldType.DATE,
              0,
              (out, value) -> PackedTemporals.writeDate(out, (LocalDate) value),
              (in, column) -> column.date(PackedTemporals.readDate(in)));
      case TIME ->
          new ColumnFormat(
              FieldType.TIME2,
              scale,
              (out, value) -> PackedTemporals.writeTime(out, (Duration) value, scale),
              (in, _) -> PackedTemporals.readTime(in, scale));
      case DATETIME ->
          new ColumnFormat(
              FieldType.DATETIME2,
              scale,
              (out, value) -> PackedTemporals.writeDateTime(out, (LocalDateTime) value, scale),
              (in, column) -> column.date(PackedTemporals.readDateTime(in, scale)));
      case TIMESTAMP ->
          new ColumnFormat(
              FieldType.TIMESTAMP2,
              scale,
              (out, value) -> PackedTemporals.writeTimestamp(out, (LocalDateTime) value, scale),
              (in, _) -> PackedTemporals.readTimestamp(in, scale));
      case CHAR, BINARY -> fixedString(type);
      case VARCHAR, VARBINARY ->
          string(type, FieldType.VARCHAR, maxBytes(type), lengthBytes(maxBytes(type)));
      case TINYTEXT, TINYBLOB -> string(type, FieldType.BLOB, 1, 1);
      case TEXT, BLOB, VECTOR -> string(type, FieldType.BLOB, 2, 2);
      case MEDIUMTEXT, MEDIUMBLOB -> string(type, FieldType.BLOB, 3, 3);
      case LONGTEXT, LONGBLOB -> string(type, FieldType.BLOB, 4, 4);
      case GEOMETRY -> string(type, FieldType.GEOMETRY, 4, 4);
      case JSON ->
          new ColumnFormat(
              FieldType.JSON,
              4,
              (out, value) -> counted(out, PackedJson.write((String) value), 4),
              (in, _) -> JsonText.print(PackedJson.read(in.bytes(in.unsigned(4)))));
      case ENUM -> members(type, FieldType.ENUM, lengthBytes(type.members().size()));
      case SET ->
          members(
              type,
              FieldType.SET,
              type.members().size() > 32 ? 8 : Math.ceilDiv(type.members().size(), 8));
    };
  }

  /**
   * The reader for a source's column, or null if the local type cannot hold its values. Only
   * strings, ENUM and SET may differ in size. The local type supplies what the log may lack:
   * signedness, character sets and members.
   */
  static @Nullable ValueReader readerOf(int type, int metadata, ColumnType local) {
    ColumnFormat own = of(local);
    if (type == own.type && metadata == own.metadata) {
      return own.reader;
    }
    if (hasMembers(type, metadata)) {
      int realType = metadata & 0xff;
      int width = metadata >> 8;
      boolean fits =
          realType == FieldType.ENUM
              ? local.kind() == TypeKind.ENUM && width <= 2
              : local.kind() == TypeKind.SET && width <= 8;
      return fits ? members(local, realType, width).reader : null;
    }
    if (type == FieldType.BLOB && metadata == 4 && own.type == FieldType.JSON) {
      return (in, column) -> column.convert(in.text(in.unsigned(4))); // MariaDB's JSON
    }
    if (local.kind() == TypeKind.VECTOR && type == FieldType.VARCHAR) {
      return stringReader(lengthBytes(metadata)); // MariaDB's VECTOR
    }
    if (type == MYSQL_VECTOR) {
      return local.kind() == TypeKind.VECTOR && metadata <= 4 ? stringReader(metadata) : null;
    }
    if (!own.string() || (type == FieldType.BLOB) != (own.type == FieldType.BLOB)) {
      return null;
    }
    return switch (type) {
      case FieldType.VARCHAR -> stringReader(lengthBytes(metadata));
      case FieldType.STRING -> stringReader(lengthBytes((~metadata & 0x30) << 4 | metadata >> 8));
      case FieldType.BLOB -> metadata <= 4 ? stringReader(metadata) : null;
      default -> null;
    };
  }

  static int metadataBytes(int type) {
    return switch (type) {
      case FieldType.NEWDECIMAL, FieldType.BIT, FieldType.VARCHAR, FieldType.STRING -> 2;
      case FieldType.FLOAT, FieldType.DOUBLE, FieldType.BLOB, FieldType.JSON, FieldType.GEOMETRY ->
          1;
      case FieldType.TIME2, FieldType.DATETIME2, FieldType.TIMESTAMP2, MYSQL_VECTOR -> 1;
      default -> 0;
    };
  }

  /** Whether the table map has a sign flag for the column. */
  boolean numeric() {
    return switch (type) {
      case FieldType.TINY, FieldType.SHORT, FieldType.INT24, FieldType.LONG -> true;
      case FieldType.LONGLONG, FieldType.NEWDECIMAL, FieldType.FLOAT, FieldType.DOUBLE -> true;
      case FieldType.YEAR -> true;
      default -> false;
    };
  }

  boolean hasMembers() {
    return hasMembers(type, metadata);
  }

  private static boolean hasMembers(int type, int metadata) {
    return type == FieldType.STRING
        && ((metadata & 0xff) == FieldType.ENUM || (metadata & 0xff) == FieldType.SET);
  }

  /** Whether the table map lists the column's collation among those of the strings. */
  boolean string() {
    return type == FieldType.VARCHAR
        || type == FieldType.BLOB
        || (type == FieldType.STRING && !hasMembers());
  }

  private static ColumnFormat integer(ColumnType type, int code, int width) {
    int unused = type.unsigned() ? 0 : Long.SIZE - width * Byte.SIZE;
    return new ColumnFormat(
        code,
        0,
        (out, value) -> out.littleEndian((Long) value, width),
        (in, _) -> in.unsigned(width) << unused >> unused);
  }

  private static long year(int stored) {
    return stored == 0 ? 0 : BASE_YEAR + stored;
  }

  private static ColumnFormat members(ColumnType type, int realType, int width) {
    return new ColumnFormat(
        FieldType.STRING,
        realType | width << 8,
        (out, value) -> out.littleEndian(MySqlTypes.memberNumber((String) value, type), width),
        (in, column) -> column.members(in.unsigned(width)));
  }

  /** The two high bits of the length are folded into the type. Values lose their padding. */
  private static ColumnFormat fixedString(ColumnType type) {
    int length = maxBytes(type);
    int width = lengthBytes(length);
    int metadata = (FieldType.STRING ^ (length & 0x300) >> 4) | (length & 0xff) << 8;
    ValueWriter withoutZeros =
        (out, value) -> {
          byte[] bytes = (byte[]) value;
          int end = bytes.length;
          while (end > 0 && bytes[end - 1] == 0) {
            end--;
          }
          out.littleEndian(end, width).bytes(bytes, end);
        };
    return type.kind() == TypeKind.BINARY
        ? new ColumnFormat(FieldType.STRING, metadata, withoutZeros, stringReader(width))
        : string(type, FieldType.STRING, metadata, width);
  }

  private static ColumnFormat string(ColumnType type, int code, int metadata, int width) {
    TextCodec codec = TextCodec.of(type.collation());
    ValueWriter writer =
        (out, value) ->
            counted(out, value instanceof String text ? codec.encode(text) : (byte[]) value, width);
    return new ColumnFormat(code, metadata, writer, stringReader(width));
  }

  private static ValueReader stringReader(int width) {
    return (in, column) -> column.convert(in.bytes(in.unsigned(width)));
  }

  private static void counted(FieldWriter out, byte[] bytes, int width) {
    out.littleEndian(bytes.length, width).bytes(bytes);
  }

  private static int maxBytes(ColumnType type) {
    return type.length() * type.collation().characterSet().maxBytes();
  }

  private static int lengthBytes(int maximum) {
    return maximum > 255 ? 2 : 1;
  }
}
