package io.polarj.sql.bind;

import io.polarj.engine.schema.TableDef;

/**
 * The cause of the error for DML on a virtual table. It names the table, so that the caller can run
 * the statement in another way. The statement has changed nothing.
 */
public final class VirtualTableWrite extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient TableDef table;

  VirtualTableWrite(TableDef table) {
    super(table.name(), null, false, false);
    this.table = table;
  }

  public TableDef table() {
    return table;
  }
}
