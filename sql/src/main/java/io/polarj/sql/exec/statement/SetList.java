package io.polarj.sql.exec.statement;

import io.polarj.sql.bind.BoundAssignment;
import io.polarj.sql.bind.BoundUpdate;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.plan.rewrite.HoistedSubQueries;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexNode;

/**
 * The assignments of a single-table UPDATE. A subquery must see the table as it was before the
 * statement, but a stored function must see the rows that have been changed.
 *
 * @param hoisted the subqueries whose values follow the table's columns in the row
 * @param readsTable whether the assignments still have a subquery that reads the updated table
 */
record SetList(List<BoundAssignment> assignments, List<RexNode> hoisted, boolean readsTable) {
  static SetList of(BoundUpdate update) {
    List<RexNode> written = values(update.assignments());
    boolean readsTable = readsTable(update, written);
    if (readsTable && StoredCalls.inAny(written)) {
      HoistedSubQueries hoisting =
          new HoistedSubQueries(
              update.source().getRowType().getFieldCount(),
              subQuery -> readsTable(update, List.of(subQuery)));
      List<BoundAssignment> rest = new ArrayList<>();
      Set<Integer> assigned = new HashSet<>();
      for (BoundAssignment assignment : update.assignments()) {
        rest.add(
            new BoundAssignment(
                assignment.column(), hoisting.replace(assignment.value(), assigned)));
        assigned.add(assignment.column());
      }
      if (!readsTable(update, values(rest))) {
        return new SetList(rest, hoisting.subQueries(), false);
      }
    }
    return new SetList(update.assignments(), List.of(), readsTable);
  }

  private static List<RexNode> values(List<BoundAssignment> assignments) {
    return assignments.stream().map(BoundAssignment::value).toList();
  }

  private static boolean readsTable(BoundUpdate update, List<RexNode> values) {
    return TableScans.of(update.table(), null, values) > 0;
  }
}
