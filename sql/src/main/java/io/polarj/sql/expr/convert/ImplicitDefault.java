package io.polarj.sql.expr.convert;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Temporals;
import java.math.BigDecimal;
import java.time.Duration;

/** The value of a NOT NULL column that has no default and gets no valid value. */
public final class ImplicitDefault {
  private ImplicitDefault() {}

  /** The replacement of an explicit NULL, which for an ENUM is the error value. */
  public static Object ofNull(ColumnType type) {
    return type.kind() == TypeKind.ENUM ? "" : of(type);
  }

  public static Object of(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT, BIT, YEAR -> 0L;
      case DECIMAL -> BigDecimal.ZERO.setScale(type.scale());
      case FLOAT -> 0f;
      case DOUBLE -> 0d;
      case ENUM -> type.members().get(0);
      case CHAR, VARCHAR, TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT, SET -> "";
      case JSON -> "null";
      case BINARY -> new byte[type.length()];
      case VARBINARY, TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB, VECTOR -> new byte[0];
      case GEOMETRY -> throw SqlError.INVALID_USE_OF_NULL.with();
      case DATE -> Temporals.ZERO.toLocalDate();
      case TIME -> Duration.ZERO;
      case DATETIME, TIMESTAMP -> Temporals.ZERO;
    };
  }
}
