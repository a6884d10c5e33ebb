package io.polarj.sql.operator;

import io.polarj.sql.expr.Expr;
import java.util.List;

/** Returns the rows that satisfy a condition. */
public record FilterNode(PlanNode input, Expr condition, double estimatedRows)
    implements RowWiseNode {
  @Override
  public RowSource over(RowSource rows, Execution execution) {
    return new RowSource() {
      @Override
      public Object[] next() {
        Object[] row = rows.next();
        while (row != null && !condition.holds(row, execution)) {
          execution.tick();
          row = rows.next();
        }
        return row;
      }

      @Override
      public void close() {
        rows.close();
      }
    };
  }

  @Override
  public String label() {
    return "Filter";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
