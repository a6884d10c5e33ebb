package io.polarj.sql.value.type;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.temporal.TemporalParser;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.temporal.ChronoField;

/**
 * The properties of a parameter's value that a plan depends on. {@code valueClass} is {@code Void}
 * for NULL and {@code BigInteger} for a BIGINT UNSIGNED. {@code scale} is the scale of a DECIMAL,
 * or the fractional-second digits of a time or of a string that may be read as one. The value of a
 * {@code malformed} parameter is text, which the plan casts to this type with a warning. An {@code
 * unbounded} parameter stands for any value of its class, and for NULL.
 */
public record ParameterType(Class<?> valueClass, int scale, boolean malformed, boolean unbounded) {
  private static final ParameterType NULL = new ParameterType(Void.class, 0);
  private static final ParameterType INTEGER = new ParameterType(Long.class, 0);
  private static final ParameterType STRING = new ParameterType(String.class, 0);
  private static final int MAX_TIME_LENGTH = 40;

  private ParameterType(Class<?> valueClass, int scale) {
    this(valueClass, scale, false, false);
  }

  public static ParameterType of(Object value) {
    return switch (value) {
      case null -> NULL;
      case Long _ -> INTEGER;
      case String text -> ofString(text);
      case BigDecimal number ->
          MySqlTypes.isUnsignedLiteral(number)
              ? new ParameterType(BigInteger.class, 0)
              : new ParameterType(
                  BigDecimal.class, Math.clamp(number.scale(), 0, MySqlTypes.MAX_SCALE));
      case LocalDateTime time ->
          new ParameterType(LocalDateTime.class, time.get(ChronoField.NANO_OF_SECOND) == 0 ? 0 : 6);
      case Duration time -> new ParameterType(Duration.class, time.toNanosPart() == 0 ? 0 : 6);
      default -> new ParameterType(value.getClass(), 0);
    };
  }

  private static ParameterType ofString(String text) {
    TemporalParser.ParsedTime time =
        text.length() > MAX_TIME_LENGTH || text.indexOf('.') < 0 ? null : TemporalParser.time(text);
    return time == null ? STRING : new ParameterType(String.class, time.fractionDigits());
  }

  /** The type from which CREATE TABLE ... SELECT derives a column. NULL counts as text. */
  public ParameterType forColumn() {
    Class<?> stored = isNull() ? String.class : valueClass;
    return new ParameterType(stored, MySqlTypes.ofClass(stored).scale(), malformed, true);
  }

  /** This type for any number of fractional-second digits. */
  public ParameterType withMicroseconds() {
    return new ParameterType(valueClass, 6, malformed, unbounded);
  }

  public boolean nullable() {
    return malformed || unbounded;
  }

  public boolean isNull() {
    return valueClass == Void.class;
  }

  public ColumnType columnType() {
    if (valueClass == BigInteger.class) {
      return MySqlTypes.UNSIGNED_BIGINT;
    }
    ColumnType type = MySqlTypes.ofClass(valueClass);
    return switch (type.kind()) {
      case DECIMAL -> MySqlTypes.decimal(type.length(), scale);
      case TIME, DATETIME -> MySqlTypes.temporal(type.kind(), scale);
      case VARCHAR ->
          unbounded ? MySqlTypes.collated(ColumnType.of(TypeKind.TEXT), type.collation()) : type;
      case VARBINARY -> unbounded ? ColumnType.of(TypeKind.BLOB) : type;
      default -> type;
    };
  }
}
