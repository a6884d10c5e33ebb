package io.polarj.sql.bind;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;

/**
 * CHECK OPTION for INSERT into a join view: the view must have a row if the new row takes the place
 * of its table.
 */
final class JoinViewCheck {
  private JoinViewCheck() {}

  /** A condition over a row of the table whose columns begin at {@code offset} of the join. */
  static RexNode of(RelNode join, int offset) {
    return RexSubQuery.exists(withNewRow(join, offset));
  }

  private static RelNode withNewRow(RelNode rel, int offset) {
    if (rel instanceof TableScan scan) {
      return newRow(scan);
    }
    List<RelNode> inputs = new ArrayList<>(rel.getInputs());
    int leftWidth = inputs.getFirst().getRowType().getFieldCount();
    if (offset < leftWidth) {
      inputs.set(0, withNewRow(inputs.get(0), offset));
    } else {
      inputs.set(1, withNewRow(inputs.get(1), offset - leftWidth));
    }
    return rel.copy(rel.getTraitSet(), inputs);
  }

  private static RelNode newRow(TableScan scan) {
    RexBuilder rex = scan.getCluster().getRexBuilder();
    RexNode row = rex.makeCorrel(scan.getRowType(), scan.getCluster().createCorrel());
    List<RexNode> columns =
        scan.getRowType().getFieldList().stream()
            .map(field -> rex.makeFieldAccess(row, field.getIndex()))
            .toList();
    return LogicalProject.create(
        LogicalValues.createOneRow(scan.getCluster()),
        List.of(),
        columns,
        scan.getRowType(),
        Set.of());
  }
}
