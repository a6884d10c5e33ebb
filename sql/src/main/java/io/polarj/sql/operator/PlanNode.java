package io.polarj.sql.operator;

import java.util.List;

/** A physical operator. Immutable; any thread may open it. */
public interface PlanNode {
  RowSource open(Execution execution);

  /** The description that EXPLAIN prints. */
  String label();

  default List<PlanNode> inputs() {
    return List.of();
  }

  /** The planner's estimate of the row count. */
  default double estimatedRows() {
    return inputs().isEmpty() ? 1 : inputs().get(0).estimatedRows();
  }
}
