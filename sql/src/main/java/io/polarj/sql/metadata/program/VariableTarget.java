package io.polarj.sql.metadata.program;

import io.polarj.engine.schema.ColumnType;

/** The destination of a value from SELECT ... INTO, an OUT parameter or GET DIAGNOSTICS. */
public sealed interface VariableTarget
    permits OutputFile, ProgramVariable, VariableTarget.User, VariableTarget.Caller {
  record User(String name) implements VariableTarget {}

  /**
   * The code that runs the statement. If it {@code stores} the value, strict mode applies. {@code
   * type} is the type to which it converts the value, or null.
   */
  record Caller(boolean stores, ColumnType type) implements VariableTarget {
    public Caller(boolean stores) {
      this(stores, null);
    }
  }
}
