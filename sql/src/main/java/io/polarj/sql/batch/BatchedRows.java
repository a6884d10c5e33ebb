package io.polarj.sql.batch;

import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.operator.PlanNode;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Turns the rows of a row plan into batches: those that an index finds, or that an operator without
 * a batch form computes.
 */
@NullMarked
public record BatchedRows(PlanNode plan, int[] fields, int width) implements BatchOperator {

  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    return run.batchesOf(plan.open(run.statement()), width, fields);
  }

  @Override
  public String label() {
    return "Rows to batches";
  }

  @Override
  public List<BatchOperator> inputs() {
    return List.of();
  }

  @Override
  public List<PlanNode> shownInputs() {
    return List.of(plan);
  }

  @Override
  public double estimatedRows() {
    return plan.estimatedRows();
  }
}
