package io.polarj.sql.operator;

/** An operator that turns each input row into output rows, whatever the other input rows are. */
public interface RowWiseNode extends PlanNode {
  PlanNode input();

  /** Closing the result closes {@code rows}. */
  RowSource over(RowSource rows, Execution execution);

  @Override
  default RowSource open(Execution execution) {
    return over(input().open(execution), execution);
  }
}
