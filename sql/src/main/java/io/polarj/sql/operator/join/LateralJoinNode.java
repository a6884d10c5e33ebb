package io.polarj.sql.operator.join;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.subquery.RowBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Runs the right input once for each left row, which it reads through a correlation variable.
 * {@code condition} may be null. The order of the left rows is kept.
 */
public record LateralJoinNode(
    PlanNode left,
    PlanNode right,
    int variable,
    int width,
    Expr condition,
    boolean outer,
    double estimatedRows)
    implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    RowSource leftRows = left.open(execution);
    RowBuffer rightRows = new RowBuffer(execution);
    return new RowSource() {
      private Object[] leftRow;
      private int position;
      private boolean unmatched;

      @Override
      public Object[] next() {
        while (true) {
          while (position < rightRows.size()) {
            Object[] joined = Arrays.copyOf(leftRow, width);
            System.arraycopy(
                rightRows.get(position++), 0, joined, leftRow.length, width - leftRow.length);
            if (condition == null || condition.holds(joined, execution)) {
              unmatched = false;
              return joined;
            }
          }
          if (outer && unmatched) {
            unmatched = false;
            return Arrays.copyOf(leftRow, width);
          }
          leftRow = leftRows.next();
          if (leftRow == null) {
            return null;
          }
          execution.outerRow(variable, leftRow);
          rightRows.fill(right);
          position = 0;
          unmatched = true;
        }
      }

      @Override
      public void close() {
        rightRows.clear();
        leftRows.close();
      }
    };
  }

  @Override
  public String label() {
    return "Nested loop " + (outer ? "left" : "inner") + " join (lateral)";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(left, right);
  }
}
