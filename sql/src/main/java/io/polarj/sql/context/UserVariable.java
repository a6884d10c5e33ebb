package io.polarj.sql.context;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The value of a user variable. {@code collation} is null unless the value is text, and {@code
 * unsigned} is set for an integer of an unsigned type.
 */
@NullMarked
public record UserVariable(
    @Nullable Object value, @Nullable Collation collation, boolean unsigned) {
  public static final UserVariable UNSET = new UserVariable(null, null, false);

  /** The value of an expression of the given type. */
  public static UserVariable of(@Nullable Object value, ColumnType type) {
    return new UserVariable(
        value,
        value instanceof String && type.collation() != Collation.BINARY
            ? type.collation().current()
            : null,
        value != null && MySqlTypes.isInteger(type) && NumericTypes.operand(type).unsigned());
  }
}
