package io.polarj.sql.exec;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.ast.Statement.InsertMode;
import io.polarj.sql.exec.write.WriteTarget;
import io.polarj.sql.expr.Expr;

/**
 * The table of an INSERT or REPLACE.
 *
 * @param defaults the default of each column, or null where there is none
 * @param onDuplicate the assignments of ON DUPLICATE KEY UPDATE, or null
 */
record InsertTarget(WriteTarget rows, InsertMode mode, Expr[] defaults, RowChange onDuplicate) {
  TableDef table() {
    return rows.table();
  }

  boolean ignore() {
    return mode == InsertMode.IGNORE;
  }
}
