package io.polarj.sql.batch;

import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.batch.vector.Abandoned;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vectors;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import java.util.ArrayList;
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
    Allocation memory = run.allocateBuffer();
    List<Batch> batches = new ArrayList<>();
    try (RowSource source = plan.open(run.statement())) {
      do {
        batches.add(next(source, run).kept(fields, memory));
        Abandoned.unlessReserved(memory, (long) Integer.BYTES * batches.getLast().size());
      } while (batches.getLast().size() == Batch.MAX_ROWS);
    }
    return Pipeline.of(Batch.concat(batches, width, fields));
  }

  private Batch next(RowSource source, BatchRun run) {
    Allocation memory = run.allocateBuffer();
    List<Object[]> rows = new ArrayList<>();
    for (Object[] row; rows.size() < Batch.MAX_ROWS && (row = source.next()) != null; ) {
      run.statement().tick();
      Abandoned.unlessReserved(memory, HeapSize.of(row));
      rows.add(row);
    }
    memory.close();
    return Batch.computed(
        rows.size(),
        width,
        fields,
        field -> Vectors.of(rows.stream().map(row -> row[field]).toArray()));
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
