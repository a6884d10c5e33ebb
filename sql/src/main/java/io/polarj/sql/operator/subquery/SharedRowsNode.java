package io.polarj.sql.operator.subquery;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import java.util.List;

/** Reads rows that several operators share through a slot. The first one to open fills it. */
public record SharedRowsNode(PlanNode input, int slot) implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    if (execution.slot(slot) == null) {
      RowBuffer rows = new RowBuffer(execution);
      rows.fill(input);
      execution.slot(slot, rows);
    }
    return new RecursiveNode.WorkingScan(slot).open(execution);
  }

  @Override
  public String label() {
    return "Materialize if needed";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
