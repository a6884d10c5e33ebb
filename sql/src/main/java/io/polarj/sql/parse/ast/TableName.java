package io.polarj.sql.parse.ast;

import io.polarj.sql.error.SqlError;

/** A table's name; {@code schema} null when it was not given. */
public record TableName(String schema, String name) {
  @Override
  public String toString() {
    return schema == null ? name : schema + "." + name;
  }

  /** The name with its schema filled in. Throws error 1046 if there is none. */
  public TableName qualified(String currentSchema) {
    if (schema == null && currentSchema == null) {
      throw SqlError.NO_DB.with();
    }
    return schema == null ? new TableName(currentSchema, name) : this;
  }
}
