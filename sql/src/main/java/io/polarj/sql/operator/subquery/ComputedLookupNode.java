package io.polarj.sql.operator.subquery;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Computes the rows of a table that match some values. Several readers share one plan and its
 * recent results.
 *
 * @param arguments the fields of the outer row that the plan reads
 * @param inputs empty within another such plan, where showing it would double each level
 */
@NullMarked
public record ComputedLookupNode(
    SubQueryRows rows, List<Expr> arguments, List<PlanNode> inputs, double estimatedRows)
    implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    Object[] values = SubQueryRows.values(arguments, Execution.NO_ROW, execution);
    RowBuffer result = rows.buffered(values, execution);
    // Another reader can evict the result while this one is open.
    RowBuffer copy = new RowBuffer(execution);
    for (int i = 0; i < result.size(); i++) {
      copy.add(result.get(i));
    }
    return new RowSource() {
      private int position;

      @Override
      public Object @Nullable [] next() {
        return position < copy.size() ? copy.get(position++) : null;
      }

      @Override
      public void close() {
        copy.close();
      }
    };
  }

  @Override
  public String label() {
    return "Compute the matching rows of a common table expression";
  }
}
