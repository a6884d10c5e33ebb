package io.polarj.sql.bind;

import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.bind.validate.ViewAccess;
import io.polarj.sql.bind.validate.ViewExpansion;
import io.polarj.sql.context.Store;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.parse.ast.MySqlInsert;
import io.polarj.sql.parse.ast.Statement;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/**
 * Checks the privileges for the rows that a bound statement changes. The validator checks reads and
 * locks.
 */
final class WritePrivileges {
  private WritePrivileges() {}

  /** The checks on the table of an INSERT, which precede its validation. */
  static void checkTable(MySqlInsert insert, ViewExpansion names) {
    SqlIdentifier table = (SqlIdentifier) insert.getTargetTable();
    names.require(table, List.of(Privilege.INSERT));
    if (insert.mode() == Statement.InsertMode.REPLACE) {
      names.require(table, List.of(Privilege.DELETE));
    } else if (!insert.duplicateTargets().isEmpty()) {
      names.require(table, List.of(Privilege.UPDATE));
    }
  }

  /** For an INSERT without a column list. */
  static void checkAllColumns(PolarTable table, List<Integer> columns, Privileges privileges) {
    columns.forEach(
        column -> privileges.requireImplied(Privilege.INSERT, column(table, column), column));
  }

  static void check(BoundStatement statement, Privileges privileges) {

    switch (statement) {
      case BoundQuery _ -> {}
      case BoundInsert insert -> {
        insert
            .targetColumns()
            .forEach(column ->
                require(
                    Privilege.INSERT, insert.table(), column(insert.table(), column), privileges));
        change(
            insert.table(),
            insert.mode() == Statement.InsertMode.REPLACE ? null : insert.onDuplicate(),
            privileges);
      }
      case BoundUpdate update -> change(update.table(), update.assignments(), privileges);
      case BoundDelete delete -> change(delete.table(), null, privileges);
      case BoundJoinChange join ->
          join.targets()
              .forEach(target -> change(target.table(), target.assignments(), privileges));
    }
  }

  /** {@code assignments} is null if rows are deleted. */
  private static void change(
      PolarTable target, List<BoundAssignment> assignments, Privileges session) {
    if (assignments == null) {
      require(Privilege.DELETE, target, Store.resourceOf(target.def()), session);
    } else {
      assignments.forEach(assignment ->
          require(Privilege.UPDATE, target, column(target, assignment.column()), session));
    }
  }

  private static Resource column(PolarTable table, int column) {
    return Store.resourceOf(table.def()).withColumn(table.def().columns().get(column).name());
  }

  /** Through a view, the view's privileges apply, and a refusal does not name the table. */
  private static void require(
      Privilege privilege, PolarTable target, Resource resource, Privileges session) {
    ViewAccess access = target.viewAccess();
    if (access == null) {
      session.require(privilege, resource);
    } else if (!access.privileges().allows(privilege, resource)) {
      throw SqlError.VIEW_INVALID.with(access.view().schema(), access.view().name());
    }
  }
}
