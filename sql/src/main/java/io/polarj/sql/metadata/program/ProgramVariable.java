package io.polarj.sql.metadata.program;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;

/**
 * A parameter, a local variable, or a column of NEW or OLD. It holds its value as a nullable column
 * of that type would.
 *
 * @param slot the position of the value in the frame of a call
 */
public record ProgramVariable(int slot, ColumnDef column) implements VariableTarget {
  public ColumnType type() {
    return column.type();
  }
}
