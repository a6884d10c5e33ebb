package io.polarj.sql.bind;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.account.Privilege;
import io.polarj.sql.account.Privileges;
import io.polarj.sql.account.Resource;
import io.polarj.sql.ast.Statement;
import io.polarj.sql.validate.PolarTable;
import java.util.List;

/**
 * Checks the privileges for the rows that a bound statement changes. The validator checks reads and
 * locks.
 */
final class WritePrivileges {
  private WritePrivileges() {}

  static void check(BoundStatement statement, Privileges privileges) {

    switch (statement) {
      case BoundQuery _ -> {}
      case BoundInsert insert -> {
        TableDef table = insert.table().def();
        insert
            .targetColumns()
            .forEach(column ->
                writer(insert.table(), privileges)
                    .require(Privilege.INSERT, column(table, column)));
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
    TableDef table = target.def();
    Privileges privileges = writer(target, session);
    if (assignments == null) {
      privileges.require(Privilege.DELETE, Resource.table(table));
    } else {
      assignments.forEach(
          assignment -> privileges.require(Privilege.UPDATE, column(table, assignment.column())));
    }
  }

  private static Resource column(TableDef table, int column) {
    return Resource.table(table).withColumn(table.columns().get(column).name());
  }

  /** Through a view, the table is written with the privileges of that view. */
  private static Privileges writer(PolarTable target, Privileges session) {
    return target.viewAccess() == null ? session : target.viewAccess().privileges();
  }
}
