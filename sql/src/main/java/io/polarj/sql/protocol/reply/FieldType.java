package io.polarj.sql.protocol.reply;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.type.ReportedType;
import io.polarj.sql.value.type.ReportedType.Code;
import io.polarj.sql.value.type.ResultColumn;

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
      case CHAR, ENUM -> STRING;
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
    int flags = column.flags() & 0xffff;
    if ((column.flags() & ResultColumn.NEVER_NULL) != 0) {
      flags |= ResultColumn.NOT_NULL;
    }
    ReportedType reported = column.reported();
    if (reported.unsigned()) {
      flags |= ResultColumn.UNSIGNED;
    }
    if (!reported.isNumber()
        && (reported.collation() == Collation.BINARY || reported.collation().isBin())) {
      flags |= ResultColumn.BINARY;
    }
    if (!isExpression(column)) {
      return flags | storedFlags(column.type(), reported);
    }
    return reported.isNumber() && reported.code() != Code.BIT ? flags | ResultColumn.BINARY : flags;
  }

  private static int storedFlags(ColumnType type, ReportedType reported) {
    return switch (reported.code()) {
      case YEAR -> ResultColumn.ZEROFILL;
      case ENUM -> type.kind() == TypeKind.SET ? ResultColumn.SET : ResultColumn.ENUM;
      case BLOB, JSON, GEOMETRY -> ResultColumn.BLOB;
      default -> type.zerofill() ? ResultColumn.ZEROFILL : 0;
    };
  }
}
