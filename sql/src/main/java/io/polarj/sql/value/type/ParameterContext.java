package io.polarj.sql.value.type;

import io.polarj.engine.schema.ColumnType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;

/** The kind of value that the place of a {@code ?} in its statement calls for. */
public enum ParameterContext {
  /** The parameter has the type of its value. */
  ANY(String.class, 0),
  INTEGER(Long.class, 0),
  UNSIGNED(BigInteger.class, 0),
  DECIMAL(BigDecimal.class, MySqlTypes.MAX_SCALE),
  DOUBLE(Double.class, 0),
  DATE(LocalDate.class, 0),
  DATETIME(LocalDateTime.class, 6),
  TIME(Duration.class, 6),
  /** An argument of a time function. It keeps its value, and counts as six fractional digits. */
  MICROSECONDS(LocalDateTime.class, 6),
  /** A number of rows, as in LIMIT. Text counts by its leading digits. */
  COUNT(Long.class, 0);

  private final Class<?> valueClass;
  private final int scale;

  ParameterContext(Class<?> valueClass, int scale) {
    this.valueClass = valueClass;
    this.scale = scale;
  }

  /** The context beside an operand of this type. */
  public static ParameterContext of(ColumnType type) {
    if (MySqlTypes.isInteger(type)) {
      return NumericTypes.operand(type).unsigned() ? UNSIGNED : INTEGER;
    }
    return switch (type.kind()) {
      case DECIMAL -> DECIMAL;
      case FLOAT, DOUBLE -> DOUBLE;
      case DATE -> DATE;
      case DATETIME, TIMESTAMP -> DATETIME;
      case TIME -> TIME;
      default -> ANY;
    };
  }

  public boolean isNumeric() {
    return Number.class.isAssignableFrom(valueClass);
  }

  /** The widest type of this kind. */
  public ParameterType type() {
    return new ParameterType(valueClass, scale, false, false);
  }

  /** The type of text that is not a valid value of this kind. */
  public ParameterType malformed() {
    return new ParameterType(valueClass, scale, true, false);
  }
}
