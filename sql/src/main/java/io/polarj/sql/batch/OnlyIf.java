package io.polarj.sql.batch;

import io.polarj.sql.batch.kernel.Conjunction;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vector;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Opens its input only if conditions hold that read no field. */
@NullMarked
public record OnlyIf(BatchOperator input, Conjunction conditions, double estimatedRows)
    implements BatchOperator {
  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    return conditions
                .filter(
                    Batch.computed(1, 0, new int[0], _ -> Vector.integers(new long[1])),
                    run.local())
                .size()
            == 0
        ? Pipeline.EMPTY
        : run.open(input, filters);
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
