package io.polarj.sql.operator;

/** An operator that is a stateless {@link Stage}, and so can run in a parallel scan. */
public interface RowWiseNode extends StagedNode, Stage {
  @Override
  default Stage newStage() {
    return this;
  }

  @Override
  default RowSource open(Execution execution) {
    RowSource parallel = ParallelScan.tryOpen(this, execution, ParallelScan::buffer);
    return parallel != null ? parallel : over(input().open(execution), execution);
  }
}
