package io.polarj.sql.batch.pipeline;

import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.spill.KeyTable;
import io.polarj.sql.spill.StatementMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * One execution of a tree of batch operators, which owns their threads and their memory. Used by
 * the session's thread.
 */
@NullMarked
public final class BatchRun implements StatementMemory.Resource {
  private final Execution statement;
  private final BatchProfile profile;

  /** The readers come first, because their workers use the other resources. */
  private final Deque<Runnable> releases = new ArrayDeque<>();

  public BatchRun(Execution statement, BatchProfile profile) {
    this.statement = statement;
    this.profile = profile;
    statement.memory().register(this);
  }

  public Execution statement() {
    return statement;
  }

  public Pipeline open(BatchOperator operator, List<KeyFilter> filters) {
    return profile.measured(operator, () -> operator.open(this, filters));
  }

  public <R> BatchReader<R> read(Pipeline pipeline, BatchReader.Reducer<R> reducer) {
    BatchReader<R> reader = new BatchReader<>(pipeline, reducer, statement);
    releases.addFirst(reader::close);
    return reader;
  }

  /** The rows of a row operator as batches with these fields. */
  public Pipeline batchesOf(RowSource rows, int width, int[] fields) {
    onClose(rows::close);
    return Pipeline.serial(new RowBatches(rows, width, fields));
  }

  public Allocation allocateBuffer() {
    Allocation allocation = statement.memory().allocateBuffer();
    onClose(allocation::close);
    return allocation;
  }

  public KeyTable newKeyTable() {
    KeyTable table = new KeyTable(statement.memory());
    onClose(table::close);
    return table;
  }

  public void onClose(Runnable release) {
    releases.addLast(release);
  }

  /** Counts a hash table that continues in a collection that can spill. */
  public void countFallback() {
    statement.count(StatusCounter.POLARJ_BATCH_FALLBACKS);
  }

  @Override
  public void close() {
    try {
      while (!releases.isEmpty()) {
        releases.poll().run();
      }
      statement.memory().unregister(this);
    } finally {
      if (!releases.isEmpty()) {
        close(); // A failure must not keep the other resources.
      }
    }
  }
}
