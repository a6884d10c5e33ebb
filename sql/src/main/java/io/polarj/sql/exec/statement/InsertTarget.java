package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.exec.write.WriteTarget;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.parse.ast.Statement.InsertMode;

/**
 * The table of an INSERT or REPLACE.
 *
 * @param defaults the default of each column, or null where there is none
 * @param onDuplicate the assignments of ON DUPLICATE KEY UPDATE, or null
 */
public record InsertTarget(
    WriteTarget rows, InsertMode mode, Expr[] defaults, RowChange onDuplicate) {
  public TableDef table() {
    return rows.table();
  }

  boolean ignore() {
    return mode == InsertMode.IGNORE;
  }
}
