package io.polarj.sql.operator;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The first row of each input that has one: the ends of index ranges, for MIN and MAX. */
public record FirstRowsNode(List<PlanNode> inputs) implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    Deque<Object[]> rows = new ArrayDeque<>();
    for (PlanNode input : inputs) {
      try (RowSource source = input.open(execution)) {
        Object[] row = source.next();
        if (row != null) {
          rows.add(row);
        }
      }
    }
    return RowSource.of(rows::poll);
  }

  @Override
  public String label() {
    return "First rows for MIN and MAX";
  }

  @Override
  public double estimatedRows() {
    return inputs.size();
  }
}
