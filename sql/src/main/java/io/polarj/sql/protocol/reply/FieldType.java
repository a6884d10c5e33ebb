package io.polarj.sql.protocol.reply;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.session.result.ResultColumn;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ReportedType;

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

  static int of(ReportedType type) {
    return switch (type.code()) {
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
      case CHAR -> STRING;
      case VARCHAR -> VAR_STRING;
      case BLOB -> BLOB;
      case MEDIUM_BLOB -> MEDIUM_BLOB;
      case LONG_BLOB -> LONG_BLOB;
      case JSON -> JSON;
      case GEOMETRY -> GEOMETRY;
      case DATE -> DATE;
      case TIME -> TIME;
      case DATETIME -> DATETIME;
      case TIMESTAMP -> TIMESTAMP;
      case NULL -> NULL;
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
    if (column.reported().unsigned()) {
      flags |= ResultColumn.UNSIGNED;
    }
    if (!MySqlTypes.isNumeric(type)
        && (type.collation() == Collation.BINARY || type.collation().isBin())) {
      flags |= ResultColumn.BINARY;
    }
    return flags | (isExpression(column) ? expressionFlags(type) : storedFlags(type));
  }

  private static int expressionFlags(ColumnType type) {
    return (MySqlTypes.isNumeric(type) && type.kind() != TypeKind.BIT)
            || type.kind() == TypeKind.JSON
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
