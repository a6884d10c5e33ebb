package io.polarj.sql.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects the counts of the joins of one execution, and calls a checkpoint when a given amount of
 * work has been done. The checkpoint runs on the session's thread, and may end the execution with
 * an exception. Workers call only {@link #addBatch}.
 */
@NullMarked
public final class PlanMonitor {
  private static final int JOINED_BATCH_ROWS_PER_ROW = 32;

  /** A stage, and its counts. */
  public record Observation(JoinStage stage, JoinCounts counts) {}

  private final Execution execution;
  private final LongConsumer checkpoint;
  private final List<Observation> observations = new ArrayList<>();
  private final List<JoinStage> repeated = new ArrayList<>(0);
  private long joinedBatchRows;
  private long workOfRows;
  private volatile long dueWork;

  /** The checkpoint receives the work so far. */
  PlanMonitor(Execution execution, long dueWork, LongConsumer checkpoint) {
    this.execution = execution;
    this.dueWork = dueWork;
    this.checkpoint = checkpoint;
  }

  public void nextCheckpoint(long work) {
    dueWork = work;
  }

  /** Ends the checkpoints. */
  void stop() {
    dueWork = Long.MAX_VALUE;
  }

  /** The counts for a run of the stage, which is null if the planner cannot learn from it. */
  public static JoinCounts countsOf(@Nullable JoinStage stage, Execution execution) {
    JoinCounts counts = new JoinCounts();
    PlanMonitor monitor = execution.monitor();
    if (stage != null && monitor != null) {
      execution.requireSessionThread();
      monitor.observe(stage, counts);
    }
    return counts;
  }

  /** The runs of a stage that is opened again, as in a recursion, have different sizes. */
  private void observe(JoinStage stage, JoinCounts counts) {
    if (repeated.contains(stage)) {
      return;
    }
    for (int i = 0; i < observations.size(); i++) {
      if (observations.get(i).stage == stage) {
        repeated.add(observations.remove(i).stage);
        return;
      }
    }
    observations.add(new Observation(stage, counts));
  }

  public synchronized List<Observation> observations() {
    return List.copyOf(observations);
  }

  /** Counts the output of a join. A worker gives its part up if the checkpoint is due. */
  public void addBatch(JoinCounts counts, int rows, Execution caller) {
    boolean due;
    synchronized (this) {
      counts.output().add(rows);
      joinedBatchRows += rows;
      due = (caller == execution ? work() : lastWork()) >= dueWork;
    }
    if (due) {
      caller.requireSessionThread();
      check();
    }
  }

  private synchronized long work() {
    workOfRows = execution.work();
    return lastWork();
  }

  private synchronized long lastWork() {
    return workOfRows + joinedBatchRows / JOINED_BATCH_ROWS_PER_ROW;
  }

  void check() {
    long work = work();
    if (work >= dueWork) {
      checkpoint.accept(work);
    }
  }

  /** Calls the checkpoint early, because a count is complete. */
  public void checkNow() {
    if (dueWork != Long.MAX_VALUE) {
      checkpoint.accept(work());
    }
  }
}
