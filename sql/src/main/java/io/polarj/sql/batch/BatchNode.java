package io.polarj.sql.batch;

import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchProfile;
import io.polarj.sql.batch.pipeline.BatchReader;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.expr.DeferredConditions;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.Operator;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Returns the output of batch operators as rows. It raises the warnings and the error of a row when
 * its consumer reaches that row, as a row operator would.
 *
 * @param fields the fields that the consumer reads
 */
@NullMarked
public record BatchNode(BatchOperator root, int[] fields, BatchProfile profile)
    implements PlanNode {
  /** {@code positions} are those of the rows, and are empty if the batch has no conditions. */
  private record Output(Batch rows, int[] positions) {
    static final Output EMPTY = new Output(Batch.EMPTY, new int[0]);
  }

  @Override
  public RowSource open(Execution execution) {
    execution.count(StatusCounter.POLARJ_BATCH_RUNS);
    BatchRun run = new BatchRun(execution, profile);
    try {
      return new Rows(run, run.read(run.open(root, List.of()), this::output));
    } catch (RuntimeException e) {
      run.close();
      throw e;
    }
  }

  private Output output(Batch batch, Worker worker) {
    int[] positions = new int[worker.conditions().isEmpty() ? 0 : batch.size()];
    Arrays.setAll(positions, batch::position);
    Batch kept = batch.kept(fields);
    worker.keep(kept.heapBytes());
    return new Output(kept, positions);
  }

  private final class Rows implements RowSource {
    private final BatchRun run;
    private final BatchReader<Output> reader;
    private Output output = Output.EMPTY;
    private DeferredConditions conditions = new DeferredConditions();
    private int row;

    Rows(BatchRun run, BatchReader<Output> reader) {
      this.run = run;
      this.reader = reader;
    }

    @Override
    public @Nullable Object @Nullable [] next() {
      run.statement().tick();
      while (row == output.rows.size()) {
        conditions.raiseAll(run.statement());
        BatchReader.Item<Output> item = reader.nextItem();
        if (item == null) {
          return null;
        }
        output = Objects.requireNonNullElse(item.result(), Output.EMPTY);
        conditions = item.conditions();
        row = 0;
      }
      if (output.positions.length > 0) {
        conditions.raiseUpTo(output.positions[row], run.statement());
      }
      return output.rows.row(row++, fields);
    }

    @Override
    public void close() {
      run.close();
    }
  }

  @Override
  public String label() {
    return "Batch execution";
  }

  @Override
  public double estimatedRows() {
    return root.estimatedRows();
  }

  @Override
  public List<Operator> shownInputs() {
    return List.of(profile.view(root));
  }
}
