package io.polarj.sql.operator;

import io.polarj.sql.expr.Accumulator;
import io.polarj.sql.expr.Expr;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * GROUP BY by hash, groups in the order of their first rows; without group fields exactly one row.
 * A result row has the group fields and then the aggregates.
 */
public record AggregateNode(
    PlanNode input, int[] groupFields, ValueOrder[] orders, List<Call> calls, double estimatedRows)
    implements PlanNode {
  /** {@code arguments}: the input's fields it takes. {@code filter}: FILTER (WHERE), or null. */
  public record Call(Supplier<Accumulator> maker, int[] arguments, Expr filter) {
    Object[] arguments(Object[] row) {
      Object[] values = new Object[arguments.length];
      for (int i = 0; i < values.length; i++) {
        values[i] = row[arguments[i]];
      }
      return values;
    }
  }

  @Override
  public RowSource open(Execution execution) {
    Grouping grouping = new Grouping(groupFields, calls);
    Map<Object, Grouping.Group> groups = new LinkedHashMap<>();
    Grouping.Group single =
        groupFields.length == 0 ? grouping.begin(Execution.NO_ROW, 0, execution) : null;
    try (RowSource rows = input.open(execution)) {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        execution.tick();
        Grouping.Group group = single;
        if (group == null) {
          Object key = HashKey.of(row, groupFields, orders);
          group = groups.get(key);
          if (group == null) {
            group = grouping.begin(row, groupFields.length, execution);
            groups.put(key, group);
          }
        }
        grouping.add(group, row, execution);
      }
    }
    Iterator<Grouping.Group> finished =
        (single != null ? List.of(single) : groups.values()).iterator();
    return new RowSource() {
      @Override
      public Object[] next() {
        return finished.hasNext() ? grouping.end(finished.next(), execution) : null;
      }

      @Override
      public void close() {}
    };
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
