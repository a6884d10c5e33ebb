package io.polarj.sql.batch;

import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** UNION ALL of inputs with the same fields. Each is opened after the previous one's last part. */
@NullMarked
public record BatchUnion(List<BatchOperator> inputs, double estimatedRows)
    implements BatchOperator {
  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    Pipeline all = Pipeline.EMPTY;
    for (BatchOperator input : inputs) {
      all = all.followedBy(() -> run.open(input, filters));
    }
    return all;
  }

  @Override
  public String label() {
    return "UNION ALL";
  }
}
