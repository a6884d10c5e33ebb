package io.polarj.binlog.follow.event;

import com.github.shyiko.mysql.binlog.event.deserialization.AbstractRowsEventDataDeserializer;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.SetValues;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.json.JsonText;
import io.polarj.sql.temporal.DateFields;
import java.math.BigDecimal;
import java.util.BitSet;

/**
 * Matches the column types of a table map with local columns. The local definition supplies what
 * the binlog may lack: signedness, character sets and the members of ENUM and SET.
 */
final class ColumnDecoders {
  static final int JSON = 245;

  private static final int ENUM = 247;
  private static final int SET = 248;
  private static final int[] DECIMAL_DIGIT_BYTES = {0, 1, 1, 2, 2, 3, 3, 4, 4};

  private final ColumnDef column;
  private final ColumnType type;
  private final EvalContext context;

  private ColumnDecoders(ColumnDef column, EvalContext context) {
    this.column = column;
    this.type = column.type();
    this.context = context;
  }

  /** Consumes the column's metadata. Returns null if the column cannot hold the source's values. */
  static ColumnDecoder of(int code, EventReader metadata, ColumnDef column, EvalContext context) {
    return new ColumnDecoders(column, context).match(code, metadata);
  }

  private ColumnDecoder match(int code, EventReader metadata) {
    return switch (code) {
      case 1 -> integer(TypeKind.TINYINT, 1);
      case 2 -> integer(TypeKind.SMALLINT, 2);
      case 9 -> integer(TypeKind.MEDIUMINT, 3);
      case 3 -> integer(TypeKind.INT, 4);
      case 8 -> integer(TypeKind.BIGINT, 8);
      case 4 ->
          when(
              TypeKind.FLOAT, metadata.u8() == 4, in -> Float.intBitsToFloat((int) in.unsigned(4)));
      case 5 ->
          when(TypeKind.DOUBLE, metadata.u8() == 8, in -> Double.longBitsToDouble(in.unsigned(8)));
      case 246 ->
          when(
              TypeKind.DECIMAL,
              metadata.u16() == (type.scale() << 8 | type.length()),
              in -> decimal(in, type.length(), type.scale()));
      case 16 ->
          when(
              TypeKind.BIT,
              metadata.u8() + 8 * metadata.u8() == type.length(),
              in -> in.bigEndian(Math.ceilDiv(type.length(), 8)));
      case 13 -> when(TypeKind.YEAR, true, in -> year(in.u8()));
      case 10 -> when(TypeKind.DATE, true, in -> checked(PackedTimes.date(in)));
      case 17 ->
          when(
              TypeKind.TIMESTAMP,
              metadata.u8() == type.scale(),
              in -> PackedTimes.timestamp(in, type.scale()));
      case 18 ->
          when(
              TypeKind.DATETIME,
              metadata.u8() == type.scale(),
              in -> checked(PackedTimes.dateTime(in, type.scale())));
      case 19 ->
          when(
              TypeKind.TIME,
              metadata.u8() == type.scale(),
              in -> PackedTimes.time(in, type.scale()));
      case 15 -> shortString(metadata.u16());
      case 254 -> fixedString(metadata.u8(), metadata.u8());
      case 252 -> blob(metadata.u8());
      case JSON ->
          when(
              TypeKind.JSON,
              metadata.u8() == 4,
              in -> JsonText.print(BinaryJson.parse(in.bytes(in.unsigned(4)))));
      case 255 ->
          when(TypeKind.GEOMETRY, metadata.u8() == 4, in -> exactly(in.bytes(in.unsigned(4))));
      default -> null;
    };
  }

  private ColumnDecoder when(TypeKind kind, boolean sameSize, ColumnDecoder decoder) {
    return type.kind() == kind && sameSize ? decoder : null;
  }

  private ColumnDecoder integer(TypeKind kind, int width) {
    int unused = type.unsigned() ? 0 : Long.SIZE - width * Byte.SIZE;
    return when(kind, true, in -> in.unsigned(width) << unused >> unused);
  }

  private static long year(int stored) {
    return stored == 0 ? 0 : 1900L + stored;
  }

  static BigDecimal decimal(EventReader in, int precision, int scale) {
    byte[] packed = in.bytes((long) digitBytes(precision - scale) + digitBytes(scale));
    return AbstractRowsEventDataDeserializer.asBigDecimal(precision, scale, packed).setScale(scale);
  }

  private static int digitBytes(int digits) {
    return digits / 9 * 4 + DECIMAL_DIGIT_BYTES[digits % 9];
  }

  /** A date that the calendar lacks is stored, or refused, like the same date in a statement. */
  private Object checked(DateFields fields) {
    if (!fields.isCalendarDate()) {
      return exactly(PackedTimes.format(fields));
    }
    return type.kind() == TypeKind.DATE ? fields.toDate() : fields.toDateTime();
  }

  private Object exactly(Object value) {
    return StoreConversion.exactly(value, column, context);
  }

  /** CHAR, BINARY, ENUM or SET. The first byte also holds the high bits of the length. */
  private ColumnDecoder fixedString(int first, int second) {
    return switch (first) {
      case ENUM -> when(TypeKind.ENUM, second <= 2, in -> member(in.unsigned(second)));
      case SET -> when(TypeKind.SET, second <= 8, in -> members(in.unsigned(second)));
      default -> shortString((~first & 0x30) << 4 | second);
    };
  }

  private String member(long number) {
    if (number > type.members().size()) {
      throw unknownMember();
    }
    return number == 0 ? "" : type.members().get((int) number - 1);
  }

  private String members(long bits) {
    if (Long.SIZE - Long.numberOfLeadingZeros(bits) > type.members().size()) {
      throw unknownMember();
    }
    return SetValues.join(
        BitSet.valueOf(new long[] {bits}).stream().mapToObj(type.members()::get).toList());
  }

  private SqlException unknownMember() {
    return SqlError.WARN_DATA_TRUNCATED.with(column.name(), 1);
  }

  private ColumnDecoder shortString(int maxBytes) {
    return switch (type.kind()) {
      case CHAR, VARCHAR, BINARY, VARBINARY -> string(maxBytes > 255 ? 2 : 1);
      default -> null;
    };
  }

  private ColumnDecoder blob(int lengthBytes) {
    return switch (type.kind()) {
      case TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT, TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB ->
          lengthBytes <= 4 ? string(lengthBytes) : null;
      // MariaDB's JSON is a LONGTEXT.
      case JSON -> lengthBytes == 4 ? in -> exactly(in.text(in.unsigned(4))) : null;
      default -> null;
    };
  }

  /** The conversion decodes and pads the value, and refuses one that does not fit. */
  private ColumnDecoder string(int lengthBytes) {
    return in -> exactly(in.bytes(in.unsigned(lengthBytes)));
  }
}
