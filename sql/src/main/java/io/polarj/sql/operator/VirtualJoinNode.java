package io.polarj.sql.operator;

import java.util.List;

/** Joins each input row with the rows of a virtual table that its values select. */
public record VirtualJoinNode(
    PlanNode input, VirtualScanNode table, boolean outer, double estimatedRows)
    implements PlanNode {

  @Override
  public RowSource open(Execution execution) {
    return new NestedLoop(input.open(execution), table.newLookup(execution), outer);
  }

  @Override
  public String label() {
    return "Nested loop " + (outer ? "left" : "inner") + " join";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input, table);
  }
}
