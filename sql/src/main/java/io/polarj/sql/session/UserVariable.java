package io.polarj.sql.session;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;

/** The value of a user variable. {@code collation} is null unless the value is text. */
public record UserVariable(Object value, Collation collation) {
  public static final UserVariable UNSET = new UserVariable(null, null);

  /** The value of an expression of the given type. */
  public static UserVariable of(Object value, ColumnType type) {
    return new UserVariable(
        value,
        value instanceof String && type.collation() != Collation.BINARY
            ? type.collation().current()
            : null);
  }
}
