package io.polarj.sql.operator.aggregate;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.aggregate.Aggregation;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.ValueOrder;
import java.util.Arrays;
import java.util.List;

/**
 * Hash aggregation. Groups are returned in the order of their first rows, and without group fields
 * there is exactly one. A result row has the group fields followed by the aggregates.
 */
public record AggregateNode(
    PlanNode input, int[] groupFields, ValueOrder[] orders, List<Call> calls, double estimatedRows)
    implements PlanNode {
  /** {@code arguments} are input fields. {@code filter} is the FILTER (WHERE) clause, or null. */
  public record Call(Aggregation aggregation, int[] arguments, Expr filter) {}

  @Override
  public RowSource open(Execution execution) {
    GroupTable groups = new GroupTable(groupFields, orders, calls, execution);
    try (RowSource rows = input.open(execution)) {
      groups.addAll(rows);
    }
    return groups.results();
  }

  @Override
  public String label() {
    return calls.isEmpty()
        ? "Distinct on " + Arrays.toString(groupFields)
        : groupFields.length == 0 ? "Aggregate" : "Group aggregate";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
