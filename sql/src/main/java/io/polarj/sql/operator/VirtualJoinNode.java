package io.polarj.sql.operator;

import java.util.List;

/** For each row of the input, the rows of a virtual table that the row's values name. */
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
