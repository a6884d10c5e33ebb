package io.polarj.sql.operator;

import java.util.List;

/** A physical operator. Immutable; any thread may open it. */
public interface PlanNode extends Operator {
  RowSource open(Execution execution);

  @Override
  default List<PlanNode> inputs() {
    return List.of();
  }

  @Override
  default double estimatedRows() {
    return inputs().isEmpty() ? 1 : inputs().get(0).estimatedRows();
  }
}
