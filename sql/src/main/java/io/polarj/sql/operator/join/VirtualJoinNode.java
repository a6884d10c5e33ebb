package io.polarj.sql.operator.join;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.VirtualScanNode;
import java.util.List;

/** Joins each input row with the rows of a virtual table that its values select. */
public record VirtualJoinNode(
    PlanNode input, VirtualScanNode table, JoinKind kind, double estimatedRows)
    implements PlanNode {

  @Override
  public RowSource open(Execution execution) {
    VirtualScanNode.Lookup lookup = table.newLookup(execution);
    return lookup.closedWith(
        new NestedLoop(
            input.open(execution), (_, _) -> lookup::rows, null, kind, Adaptation.NONE, execution));
  }

  @Override
  public String label() {
    return kind.nestedLoopLabel();
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input, table);
  }
}
