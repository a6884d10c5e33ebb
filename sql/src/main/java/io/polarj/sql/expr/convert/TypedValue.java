package io.polarj.sql.expr.convert;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.context.EvalSettings;
import io.polarj.sql.expr.JsonValues;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.expr.Values;
import io.polarj.sql.memory.CompoundValue;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDateTime;

/**
 * A value on its way into a column, with the type it came from. The type matters where a value has
 * several forms: an ENUM is stored as its position in a number and as its name in a string.
 */
public record TypedValue(Object value, ColumnType type, boolean hexLiteral)
    implements CompoundValue {
  private record Source(ColumnType type, boolean hexLiteral) implements Shape {
    @Override
    public Object withContent(Object content) {
      return new TypedValue(content, type, hexLiteral);
    }
  }

  @Override
  public Shape shape() {
    return new Source(type, hexLiteral);
  }

  @Override
  public Object content() {
    return value;
  }

  /** Whether the class of a value is not enough to convert it. */
  public static boolean isNeeded(ColumnType type) {
    return switch (type.kind()) {
      case ENUM, SET, JSON, YEAR, FLOAT, DOUBLE, TIME, DATETIME, TIMESTAMP -> true;
      default -> type.zerofill() || isOutsideUtf8(type);
    };
  }

  private static boolean isOutsideUtf8(ColumnType type) {
    return type.collation() != Collation.BINARY
        && type.collation().characterSet() != CharacterSet.UTF8MB4;
  }

  /** The form of the value that a column of the given type takes. */
  Object toward(ColumnType column, EvalSettings settings) {
    boolean takesBytes =
        MySqlTypes.isBinary(column) || (column.kind() == TypeKind.BIT && type.members().isEmpty());
    if (value instanceof String text && isOutsideUtf8(type) && takesBytes) {
      return TextCodec.of(type.collation()).encode(text);
    }
    if (hexLiteral) {
      return MySqlTypes.isNumeric(column)
          ? Values.integer(new BigInteger(1, (byte[]) value))
          : value;
    }
    if (type.kind() == TypeKind.JSON && column.kind() == TypeKind.JSON) {
      return JsonValues.of(value, type);
    }
    if (type.kind() == TypeKind.JSON) {
      return MySqlTypes.isString(column) ? value : JsonValues.scalar(value);
    }
    if (!type.members().isEmpty()) {
      return MySqlTypes.isNumeric(column)
          ? Values.unsigned(MySqlTypes.memberNumber(Values.toText(value), type))
          : column.equals(type) ? value : ValueText.of(value, type);
    }
    if (!MySqlTypes.isString(column)
        || column.kind() == TypeKind.JSON
        || !column.members().isEmpty()
        || type.equals(MySqlTypes.DOUBLE)) {
      return value instanceof Float number ? (Object) number.doubleValue() : value;
    }
    return ValueText.string(
        value instanceof Instant instant
            ? LocalDateTime.ofInstant(instant, settings.timeZone())
            : value,
        type);
  }
}
