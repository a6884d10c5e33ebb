package io.polarj.sql.batch;

import io.polarj.sql.batch.kernel.Kernel;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.OutOfWorkMemory;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A projection. {@code from} holds the input field of each field that is passed through, and -1 for
 * the others. {@code computed} has the kernels of those that are needed.
 */
@NullMarked
public record BatchProject(BatchOperator input, int[] from, Map<Integer, Kernel> computed)
    implements BatchOperator {
  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    List<KeyFilter> below =
        filters.stream()
            .filter(filter -> from[filter.field()] >= 0)
            .map(filter -> filter.on(from[filter.field()]))
            .toList();
    return run.open(input, below).map(this::project);
  }

  private Batch project(Batch batch, Worker worker) {
    if (!worker.tryUse((long) Long.BYTES * batch.size() * computed.size()) && batch.size() > 1) {
      throw new OutOfWorkMemory();
    }
    Vector[] results = new Vector[from.length];
    computed.forEach((field, kernel) -> results[field] = kernel.eval(batch, worker));
    return batch.withFields(
        from.length, field -> from[field] >= 0 ? batch.field(from[field]) : results[field]);
  }

  @Override
  public boolean onlyMovesFields() {
    return computed.isEmpty();
  }

  @Override
  public boolean keepsTableOrder() {
    return input.keepsTableOrder();
  }

  @Override
  public String label() {
    return "Project";
  }

  @Override
  public List<BatchOperator> inputs() {
    return List.of(input);
  }

  @Override
  public double estimatedRows() {
    return input.estimatedRows();
  }
}
