package io.polarj.sql.batch;

import io.polarj.sql.batch.kernel.Conjunction;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Passes the rows that satisfy conditions. */
@NullMarked
public record BatchFilter(BatchOperator input, Conjunction conditions, double estimatedRows)
    implements BatchOperator {
  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    return run.open(input, filters).map(conditions::filter);
  }

  @Override
  public boolean keepsTableOrder() {
    return input.keepsTableOrder();
  }

  @Override
  public String label() {
    return "Filter";
  }

  @Override
  public List<BatchOperator> inputs() {
    return List.of(input);
  }
}
