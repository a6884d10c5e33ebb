package io.polarj.sql.operator.aggregate;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.KeyTable;
import java.util.List;

/** DISTINCT that returns each row when it first occurs, so that LIMIT can stop the input. */
public record StreamingDistinctNode(
    PlanNode input, int[] fields, ValueOrder[] orders, double estimatedRows) implements PlanNode {

  @Override
  public RowSource open(Execution execution) {
    RowSource rows = input.open(execution);
    KeyTable seen = new KeyTable(execution.memory());
    Grouping grouping = new Grouping(fields, List.of(), execution);
    return new RowSource() {
      @Override
      public Object[] next() {
        for (Object[] row = rows.next(); row != null; row = rows.next()) {
          execution.tick();
          if (seen.add(ValueOrder.key(row, fields, orders))) {
            return grouping.end(grouping.begin(row, fields.length));
          }
        }
        return null;
      }

      @Override
      public void close() {
        try (seen) {
          rows.close();
        }
      }
    };
  }

  @Override
  public String label() {
    return "Remove duplicates in input order";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
