package io.polarj.sql.expr.convert;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.context.QueryContext;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.expr.Values;
import io.polarj.sql.value.type.MySqlTypes;

/**
 * Converts the stored values of a column whose type ALTER TABLE changes. The rules are those of an
 * assignment, except that MySQL reads a number as its text for ENUM, SET and JSON, and a text, a
 * date or a time as its number for BIT.
 */
public record TypeChange(ColumnType from, ColumnDef column, QueryContext session) {
  /** {@code value} is not null. */
  public Object apply(Object value, int rowNumber) {
    ColumnType to = column.type();
    if (from.equals(to) || (to.kind() == TypeKind.ENUM && isEnumErrorValue(value))) {
      return value;
    }
    if (session.strictMode() && isCut(value)) {
      throw SqlError.WARN_DATA_TRUNCATED.with(column.name(), rowNumber);
    }
    boolean parsesText = to.kind() == TypeKind.JSON || !to.members().isEmpty();
    Object operand;
    if (from.kind() == TypeKind.BIT && MySqlTypes.isString(to) && isLarge(to)) {
      operand = ValueText.string(value, from);
    } else if (from.kind() != TypeKind.BIT && value instanceof Number && parsesText) {
      operand = ValueText.of(value, from);
    } else if (to.kind() == TypeKind.BIT && isReadAsNumber(value)) {
      EvalContext context = new EvalContext(null, session);
      context.strict(true);
      operand = Values.unsigned((Long) Coercion.BITS.from(from).convert(value, context));
    } else {
      return StoreConversion.toColumn(value, from, column, session, rowNumber, false);
    }
    return StoreConversion.toColumn(operand, column, session, rowNumber, false);
  }

  private boolean isEnumErrorValue(Object value) {
    return from.kind() == TypeKind.ENUM && value.equals("") && !from.members().contains("");
  }

  private boolean isReadAsNumber(Object value) {
    return MySqlTypes.isTemporal(from) || (Values.isString(value) && from.members().isEmpty());
  }

  private static boolean isLarge(ColumnType type) {
    return type.length() == 0 && type.members().isEmpty();
  }

  /** Shortening a string type has its own error, which even trailing spaces raise. */
  private boolean isCut(Object value) {
    ColumnType to = column.type();
    return from.kind() == to.kind()
        && from.collation().current() == to.collation().current()
        && switch (to.kind()) {
          case CHAR, VARCHAR ->
              value instanceof String text && text.codePointCount(0, text.length()) > to.length();
          case BINARY, VARBINARY -> ((byte[]) value).length > to.length();
          default -> false;
        };
  }
}
