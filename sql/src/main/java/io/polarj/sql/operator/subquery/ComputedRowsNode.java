package io.polarj.sql.operator.subquery;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import org.jspecify.annotations.NullMarked;

/** Reads shared rows whose plan is not an input, because the statement shows it only once. */
@NullMarked
public record ComputedRowsNode(SharedRowsNode rows, double estimatedRows) implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    return rows.open(execution);
  }

  @Override
  public String label() {
    return "Read a materialized common table expression";
  }
}
