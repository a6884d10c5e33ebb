package io.polarj.sql.protocol.reply;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.session.result.ResultColumn;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;

/** The column type codes of the protocol and the binary log. */
public final class FieldType {
  public static final int DECIMAL = 0;
  public static final int TINY = 1;
  public static final int SHORT = 2;
  public static final int LONG = 3;
  public static final int FLOAT = 4;
  public static final int DOUBLE = 5;
  public static final int NULL = 6;
  public static final int TIMESTAMP = 7;
  public static final int LONGLONG = 8;
  public static final int INT24 = 9;
  public static final int DATE = 10;
  public static final int TIME = 11;
  public static final int DATETIME = 12;
  public static final int YEAR = 13;
  public static final int VARCHAR = 15;
  public static final int BIT = 16;
  public static final int TIMESTAMP2 = 17;
  public static final int DATETIME2 = 18;
  public static final int TIME2 = 19;
  public static final int JSON = 245;
  public static final int NEWDECIMAL = 246;
  public static final int ENUM = 247;
  public static final int SET = 248;
  public static final int TINY_BLOB = 249;
  public static final int MEDIUM_BLOB = 250;
  public static final int LONG_BLOB = 251;
  public static final int BLOB = 252;
  public static final int VAR_STRING = 253;
  public static final int STRING = 254;
  public static final int GEOMETRY = 255;

  private FieldType() {}

  static int of(ResultColumn column) {
    boolean expression = isExpression(column);
    if (expression && column.type() == MySqlTypes.NULL) {
      return NULL;
    }
    return switch (column.type().kind()) {
      case TINYINT -> TINY;
      case SMALLINT -> SHORT;
      case MEDIUMINT -> INT24;
      case INT -> LONG;
      case BIGINT -> LONGLONG;
      case DECIMAL -> NEWDECIMAL;
      case FLOAT -> FLOAT;
      case DOUBLE -> DOUBLE;
      case BIT -> BIT;
      case YEAR -> YEAR;
      case CHAR, BINARY, ENUM, SET -> STRING;
      case VARCHAR, VARBINARY -> VAR_STRING;
      case TINYTEXT, TEXT, TINYBLOB, BLOB -> BLOB;
      case MEDIUMTEXT, MEDIUMBLOB -> expression ? MEDIUM_BLOB : BLOB;
      case LONGTEXT, LONGBLOB -> expression ? LONG_BLOB : BLOB;
      case JSON -> JSON;
      case GEOMETRY -> GEOMETRY;
      case DATE -> DATE;
      case TIME -> TIME;
      case DATETIME -> DATETIME;
      case TIMESTAMP -> TIMESTAMP;
    };
  }

  /** Whether values are characters, sent in the connection's character set. */
  static boolean isText(TypeKind kind) {
    return switch (kind) {
      case CHAR, VARCHAR, TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT, ENUM, SET, JSON -> true;
      default -> false;
    };
  }

  /** The maximum length of a value in bytes, which clients use to size their buffers. */
  static long displayBytes(ColumnType type, long characterBytes) {
    return switch (type.kind()) {
      case TINYINT -> integerWidth(type, 4);
      case SMALLINT -> integerWidth(type, 6);
      case MEDIUMINT -> integerWidth(type, 9);
      case INT -> integerWidth(type, 11);
      case BIGINT -> type.length() > 0 ? type.length() : 20;
      case DECIMAL -> type.length() + (type.scale() > 0 ? 1 : 0) + (type.unsigned() ? 0 : 1);
      case FLOAT, DOUBLE -> type.length() > 0 ? type.length() : MySqlTypes.length(type);
      case BIT -> type.length();
      case YEAR -> 4;
      case CHAR, VARCHAR -> type.length() * characterBytes;
      case BINARY, VARBINARY -> type.length();
      case TINYBLOB -> 255;
      case BLOB -> 65535;
      case MEDIUMBLOB -> 16777215;
      case TINYTEXT -> 255 * characterBytes;
      case TEXT -> 65535 * characterBytes;
      case MEDIUMTEXT -> 16777215 * characterBytes;
      case LONGTEXT, LONGBLOB, JSON, GEOMETRY -> 4294967295L;
      case ENUM ->
          type.members().stream().mapToInt(String::length).max().orElse(0) * characterBytes;
      case SET ->
          (type.members().stream().mapToInt(m -> m.length() + 1).sum() - 1L) * characterBytes;
      case DATE -> 10;
      case TIME -> 10 + (type.scale() > 0 ? type.scale() + 1 : 0);
      case DATETIME, TIMESTAMP -> 19 + (type.scale() > 0 ? type.scale() + 1 : 0);
    };
  }

  /** The declared width, or by default that of the longest value, including any sign. */
  private static int integerWidth(ColumnType type, int signed) {
    boolean declared = type.length() > 0 && (type.length() != signed || type.zerofill());
    return declared ? type.length() : type.unsigned() ? signed - 1 : signed;
  }

  static int decimals(ResultColumn column) {
    ColumnType type = column.type();
    return switch (type.kind()) {
      case DECIMAL, TIME, DATETIME, TIMESTAMP -> type.scale();
      case FLOAT, DOUBLE -> NumericTypes.scale(type);
      default -> isExpression(column) && MySqlTypes.isString(type) ? NumericTypes.scale(type) : 0;
    };
  }

  private static boolean isExpression(ResultColumn column) {
    return (column.flags() & ResultColumn.EXPRESSION) != 0;
  }

  /** Client libraries derive NUM_FLAG from the type, so the server does not send it. */
  static int flags(ResultColumn column) {
    ColumnType type = column.type();
    int flags = column.flags() & 0xffff;
    if ((column.flags() & ResultColumn.NEVER_NULL) != 0) {
      flags |= ResultColumn.NOT_NULL;
    }
    if (type.unsigned() || type.kind() == TypeKind.BIT || type.kind() == TypeKind.YEAR) {
      flags |= ResultColumn.UNSIGNED;
    }
    if (!MySqlTypes.isNumeric(type) && (!isText(type.kind()) || type.collation().isBin())) {
      flags |= ResultColumn.BINARY;
    }
    return flags | (isExpression(column) ? expressionFlags(type) : storedFlags(type));
  }

  /** With the BINARY flag, Connector/J would read a BOOLEAN as bytes. */
  private static int expressionFlags(ColumnType type) {
    boolean bits =
        type.kind() == TypeKind.BIT || (type.kind() == TypeKind.TINYINT && type.length() == 1);
    return (MySqlTypes.isNumeric(type) && !bits) || type.kind() == TypeKind.JSON
        ? ResultColumn.BINARY
        : 0;
  }

  private static int storedFlags(ColumnType type) {
    return switch (type.kind()) {
      case YEAR -> ResultColumn.ZEROFILL;
      case ENUM -> ResultColumn.ENUM;
      case SET -> ResultColumn.SET;
      case JSON -> ResultColumn.BLOB | ResultColumn.BINARY;
      default ->
          MySqlTypes.isLarge(type)
              ? ResultColumn.BLOB
              : type.zerofill() ? ResultColumn.ZEROFILL : 0;
    };
  }
}
