package io.polarj.sql.batch.pipeline;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.DeferredConditions;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PartQueue;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads a pipeline on several threads, and returns the reduced batches in their order. Used by the
 * session's thread.
 *
 * <p>The session's thread computes the first batch alone, and with it the constants that workers
 * cannot evaluate. Workers have no side effects. If one needs the session or fails, the session's
 * thread reads its part instead. If one has no memory for more results, the session's thread
 * continues the part. That thread consumes each result before it computes the next.
 */
@NullMarked
public final class BatchReader<R> implements AutoCloseable {
  /** The objects of a result that waits for its consumer, besides its arrays. */
  private static final int RESULT_BYTES = 512;

  /** Condenses a batch that is not empty, on any thread. It counts what its result keeps. */
  public interface Reducer<R> {
    R reduce(Batch batch, Worker worker);
  }

  /** The consumer raises the conditions. {@code result} is null for a batch without rows. */
  public record Item<R>(@Nullable R result, DeferredConditions conditions) {}

  private final Pipeline pipeline;
  private final Reducer<R> reducer;
  private final Execution statement;
  private final Worker own;
  private final int degree;

  /** The parts in the queue, in their order. */
  private final Deque<Task> queued = new ArrayDeque<>();

  private @Nullable PartQueue<Task> queue;
  private @Nullable Task current;
  private PartQueue.@Nullable Part<Task> memoryOfCurrent;
  private boolean started;
  private boolean exhausted;
  private int droppedInARow;

  BatchReader(Pipeline pipeline, Reducer<R> reducer, Execution statement) {
    this.pipeline = pipeline;
    this.reducer = reducer;
    this.statement = statement;
    this.own = new Worker(statement);
    this.degree =
        statement.allowsParallelScans()
            ? statement.session().variable(QueryVariables.PARALLEL_DEGREE).intValue()
            : 1;
  }

  /** One attempt at a part. */
  private final class Task {
    final Pipeline.Part part;
    final BatchSource source;
    final Deque<Item<R>> items = new ArrayDeque<>();
    boolean ended;

    Task(Pipeline.Part part) {
      this.part = part;
      this.source = part.open();
    }

    Task runAhead(Execution forked) {
      Worker worker = new Worker(forked);
      while (!ended && !worker.isFull()) {
        advance(worker);
      }
      return this;
    }

    void advance(Worker worker) {
      worker.checkInterrupted();
      worker.beginBatch();
      DeferredConditions conditions = worker.conditions();
      Item<R> item = worker.execution().deferring(conditions, () -> compute(worker));
      if (item.result != null || !conditions.isEmpty()) {
        worker.keep(RESULT_BYTES + conditions.heapBytes());
        items.add(item);
      }
    }

    private Item<R> compute(Worker worker) {
      Batch batch = source.next(worker);
      ended = batch == null;
      return new Item<>(
          batch == null || batch.size() == 0 ? null : reducer.reduce(batch, worker),
          worker.conditions());
    }
  }

  /** The next result after raising its conditions, or null at the end. */
  public @Nullable R next() {
    for (Item<R> item = nextItem(); item != null; item = nextItem()) {
      item.conditions.raiseAll(statement);
      if (item.result != null) {
        return item.result;
      }
    }
    return null;
  }

  /** Null at the end. An item's memory is counted until the next call. */
  public @Nullable Item<R> nextItem() {
    while (true) {
      Task task = current != null ? current : beginPart();
      if (task == null) {
        close();
        return null;
      } else if (!task.items.isEmpty()) {
        return task.items.poll();
      } else if (task.ended) {
        endPart();
      } else {
        advanceHere(task);
      }
    }
  }

  private void advanceHere(Task task) {
    own.close();
    try {
      task.advance(own);
    } catch (SqlException e) {
      own.conditions().raiseAll(statement); // They precede the error.
      throw e;
    }
    if (!started) {
      started = true;
      fillQueue();
    }
  }

  private @Nullable Task beginPart() {
    fillQueue();
    if (queue != null && !queued.isEmpty()) {
      current = finished(queue.poll());
    } else {
      Pipeline.Part part = nextPart();
      if (part == null) {
        return null;
      }
      statement.settings().beforeLongStep();
      current = new Task(part);
    }
    if (usesWorkers()) {
      statement.count(StatusCounter.POLARJ_PARALLEL_PARTS);
    }
    return current;
  }

  private Task finished(PartQueue.Part<Task> done) {
    Task task = queued.remove();
    if (done.result() == null) {
      droppedInARow++;
      task.source.close();
      done.release();
      return new Task(task.part);
    }
    droppedInARow = 0;
    statement.addCounts(done.worker());
    memoryOfCurrent = done;
    return task;
  }

  /** Parts that were queued together fail together, so only a second round is conclusive. */
  private boolean usesWorkers() {
    return degree > 1 && droppedInARow <= 2 * degree;
  }

  private void fillQueue() {
    while (started && usesWorkers() && (queue == null || !queue.isFull())) {
      Pipeline.Part part = nextPart();
      if (part == null) {
        return;
      }
      if (queue == null) {
        queue = new PartQueue<>(degree, statement);
      }
      Task task = new Task(part);
      queued.add(task);
      queue.add(task::runAhead);
    }
  }

  private Pipeline.@Nullable Part nextPart() {
    Pipeline.Part part = exhausted ? null : pipeline.next();
    exhausted = part == null;
    return part;
  }

  private void endPart() {
    if (current != null) {
      current.source.close();
      current = null;
    }
    if (memoryOfCurrent != null) {
      memoryOfCurrent.release();
      memoryOfCurrent = null;
    }
  }

  /** Stops the workers. It may be called again. */
  @Override
  public void close() {
    PartQueue<Task> stopping = queue;
    queue = null;
    exhausted = true;
    try {
      if (stopping != null) {
        stopping.close();
      }
    } finally {
      queued.forEach(task -> task.source.close());
      queued.clear();
      endPart();
      own.close();
    }
  }
}
