package io.polarj.sql.operator;

import io.polarj.sql.expr.Expr;
import java.util.List;

/** All rows of the input if a condition that reads none of them holds. Otherwise it reads none. */
public record ConstantFilterNode(PlanNode input, Expr condition) implements RowWiseNode {
  @Override
  public RowSource open(Execution execution) {
    return condition.holds(Execution.NO_ROW, execution) ? input.open(execution) : RowSource.EMPTY;
  }

  @Override
  public RowSource over(RowSource rows, Execution execution) {
    if (condition.holds(Execution.NO_ROW, execution)) {
      return rows;
    }
    rows.close();
    return RowSource.EMPTY;
  }

  @Override
  public String label() {
    return "Constant filter";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
