package io.polarj.sql.operator;

import io.polarj.engine.api.RowCursor;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.spill.StatementMemory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * A scan with the stages above it, which uses several threads once it proves to be long.
 *
 * <p>The session's thread reads the first rows alone. It then splits the rest of the range into
 * parts, which workers run through the stages and a {@link Reducer}. Results are consumed in key
 * order, so they are those of a serial scan. Workers have no side effects: if a part raises an
 * error or a warning, needs the session or runs out of memory, its result is dropped and the
 * session's thread repeats it.
 */
public final class ParallelScan implements RowSource, StatementMemory.Resource {
  private static final int SERIAL_ROWS = 8192;

  /** After this many dropped parts, the scan continues without workers. */
  private static final int MAX_DROPPED_PARTS = 4;

  /** Condenses the rows of a part on a worker. */
  public interface Reducer {
    Result reduce(RowSource rows, Execution worker);
  }

  /** A reduced part. */
  public interface Result {
    /** Runs on the session's thread. Returns the part's output, or null to drop the result. */
    RowSource consume();
  }

  private final TableAccess access;
  private final List<Stage> stages;
  private final Execution execution;
  private final Reducer reducer;
  private final TableAccess.Scan scan;
  private RowSource current;

  /** The parts that are split off, or null while the session's thread reads the scan itself. */
  private PartQueue<Result> parts;

  /** The rows of those parts, in case the session's thread must repeat one. */
  private final Deque<Supplier<RowCursor>> rowsOfParts = new ArrayDeque<>(0);

  /** The part that {@code current} reads, if any. */
  private PartQueue.Part<Result> part;

  private int droppedParts;

  private ParallelScan(
      TableAccess access, List<Stage> stages, Execution execution, Reducer reducer) {
    this.access = access;
    this.stages = stages;
    this.execution = execution;
    this.reducer = reducer;
    this.scan = access.scan(execution, Execution.NO_ROW);
    scan.pauseEvery(SERIAL_ROWS);
    this.current = untilPause();
  }

  /** Returns null unless the plan is a scan with only stages above it. */
  public static RowSource tryOpen(PlanNode plan, Execution execution, Reducer reducer) {
    if (!execution.allowsParallelScans()) {
      return null;
    }
    List<Stage> stages = new ArrayList<>();
    for (PlanNode node = plan; ; ) {
      if (node instanceof StagedNode staged) {
        stages.addFirst(staged.newStage());
        node = staged.input();
      } else if (node instanceof ScanNode(TableAccess access) && access.scansOneIndex()) {
        return new ParallelScan(access, stages, execution, reducer);
      } else {
        return null;
      }
    }
  }

  /** The reducer that keeps all rows. */
  public static Result buffer(RowSource rows, Execution worker) {
    Allocation allocation = worker.memory().allocateBuffer();
    Deque<Object[]> buffered = new ArrayDeque<>();
    for (Object[] row = rows.next(); row != null; row = rows.next()) {
      reserve(allocation, HeapSize.of(row));
      buffered.add(row);
    }
    return () -> RowSource.of(buffered::poll);
  }

  /** Reserves memory on a worker, which cannot spill. */
  public static void reserve(Allocation allocation, long bytes) {
    if (!allocation.tryGrow(bytes)) {
      throw new NeedsSessionThread("out of work memory");
    }
  }

  @Override
  public Object[] next() {
    Object[] row = current.next();
    while (row == null && advance()) {
      row = current.next();
    }
    return row;
  }

  /** Moves to the next part, or back to the scan. Returns false at the end. */
  private boolean advance() {
    closeCurrent();
    if (parts == null && !scan.paused()) {
      return false;
    }
    if (parts == null) {
      startWorkers();
    }
    part = parts == null ? null : nextPart();
    if (part == null) {
      stopWorkers();
    }
    current = part == null ? untilPause() : rowsOf(part);
    return true;
  }

  private void startWorkers() {
    long degree = execution.session().variable(QueryVariables.PARALLEL_DEGREE);
    if (degree > 1
        && droppedParts < MAX_DROPPED_PARTS
        && stages.stream().allMatch(Stage::shareable)) {
      execution.memory().register(this);
      parts = new PartQueue<>((int) degree, execution);
    }
  }

  private PartQueue.Part<Result> nextPart() {
    while (droppedParts < MAX_DROPPED_PARTS && !parts.isFull()) {
      Supplier<RowCursor> rows = scan.splitOff();
      if (rows == null) {
        break;
      }
      rowsOfParts.add(rows);
      parts.add(worker -> reduce(rows.get(), worker));
    }
    return parts.poll();
  }

  private Result reduce(RowCursor cursor, Execution worker) {
    try (RowSource rows = staged(access.part(worker, cursor), worker)) {
      return reducer.reduce(rows, worker);
    }
  }

  private RowSource rowsOf(PartQueue.Part<Result> next) {
    Supplier<RowCursor> stored = rowsOfParts.remove();
    RowSource rows = next.result() == null ? null : next.result().consume();
    if (rows != null) {
      execution.count(StatusCounter.POLARJ_PARALLEL_PARTS);
      execution.addCounts(next.worker());
      return rows;
    }
    droppedParts++;
    next.release();
    return staged(access.part(execution, stored.get()), execution);
  }

  private RowSource untilPause() {
    return staged(RowSource.of(scan::next), execution);
  }

  private RowSource staged(RowSource input, Execution context) {
    RowSource rows = input;
    for (Stage stage : stages) {
      rows = stage.over(rows, context);
    }
    return rows;
  }

  private void closeCurrent() {
    current.close();
    current = RowSource.EMPTY;
    if (part != null) {
      part.release();
      part = null;
    }
  }

  private void stopWorkers() {
    if (parts != null) {
      execution.memory().unregister(this);
      PartQueue<Result> stopped = parts;
      parts = null;
      stopped.close();
    }
  }

  @Override
  public void close() {
    try (scan) {
      closeCurrent();
    } finally {
      stopWorkers();
      stages.forEach(Stage::release);
    }
  }
}
