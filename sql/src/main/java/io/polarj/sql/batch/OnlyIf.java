package io.polarj.sql.batch;

import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Opens its input only if a condition holds that reads no field. */
@NullMarked
public record OnlyIf(BatchOperator input, Expr condition, double estimatedRows)
    implements BatchOperator {
  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    return condition.holds(Execution.NO_ROW, run.statement())
        ? run.open(input, filters)
        : Pipeline.EMPTY;
  }

  @Override
  public boolean keepsTableOrder() {
    return input.keepsTableOrder();
  }

  @Override
  public String label() {
    return "Filter on constants";
  }

  @Override
  public List<BatchOperator> inputs() {
    return List.of(input);
  }
}
