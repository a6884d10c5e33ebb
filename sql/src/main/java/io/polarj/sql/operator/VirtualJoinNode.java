package io.polarj.sql.operator;

import java.util.List;

/** Joins each input row with the rows of a virtual table that its values select. */
public record VirtualJoinNode(
    PlanNode input, VirtualScanNode table, JoinKind kind, double estimatedRows)
    implements PlanNode {

  @Override
  public RowSource open(Execution execution) {
    return new NestedLoop(input.open(execution), table.newLookup(execution), kind);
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
