package io.polarj.sql.operator;

import io.polarj.sql.expr.Expr;
import java.util.Arrays;
import java.util.List;

/**
 * A projection. {@code from} holds the input index of each field that is passed through, and -1 for
 * each computed field.
 */
public record ProjectNode(PlanNode input, int[] from, Expr[] expressions) implements RowWiseNode {
  @Override
  public RowSource over(RowSource rows, Execution execution) {
    return new RowSource() {
      @Override
      public Object[] next() {
        Object[] row = rows.next();
        return row == null ? null : project(row, execution);
      }

      @Override
      public void close() {
        rows.close();
      }
    };
  }

  public ProjectNode firstFields(int count) {
    return new ProjectNode(input, Arrays.copyOf(from, count), Arrays.copyOf(expressions, count));
  }

  public Object[] project(Object[] row, Execution execution) {
    Object[] result = new Object[from.length];
    for (int i = 0; i < result.length; i++) {
      result[i] = field(i, row, execution);
    }
    return result;
  }

  public Object field(int index, Object[] row, Execution execution) {
    return from[index] >= 0 ? row[from[index]] : expressions[index].eval(row, execution);
  }

  @Override
  public String label() {
    return "Project";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
