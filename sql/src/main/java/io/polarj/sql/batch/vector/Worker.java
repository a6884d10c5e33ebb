package io.polarj.sql.batch.vector;

import io.polarj.sql.expr.DeferredConditions;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import org.jspecify.annotations.NullMarked;

/**
 * One thread's work on batches: the context of its expressions, their deferred conditions, and its
 * memory. On a pool thread, the context cannot use the session. Not thread-safe.
 */
@NullMarked
public final class Worker implements AutoCloseable {
  /** A batch may use this much without a reservation, as a row operator's current row does. */
  private static final long SMALL_BYTES = 64 << 10;

  /** A pool thread stops early if its results reach this size. */
  private static final long MAX_KEPT_BYTES = 32 << 20;

  /** The state to which {@link #undo} returns. */
  public record Mark(int conditions, long workingBytes, long keptBytes, long refusedBytes) {}

  private final Execution execution;
  private final Allocation working;
  private final Allocation kept;
  private long refusedBytes;
  private DeferredConditions conditions = new DeferredConditions();

  public Worker(Execution execution) {
    this.execution = execution;
    this.working = execution.memory().allocateBuffer();
    this.kept = execution.memory().allocateBuffer();
  }

  public Execution execution() {
    return execution;
  }

  /** Those of the current batch. */
  public DeferredConditions conditions() {
    return conditions;
  }

  public void checkInterrupted() {
    execution.checkInterrupted();
  }

  /**
   * Releases the vectors of the previous batch, and hands its conditions over to their consumer.
   */
  public void beginBatch() {
    working.close();
    conditions = new DeferredConditions();
  }

  /** Reserves memory for vectors until the next batch. Returns false if they must be smaller. */
  public boolean tryUse(long bytes) {
    return bytes <= SMALL_BYTES || working.tryGrow(bytes);
  }

  /** Counts values or results that exist already, until they have been consumed. */
  public void keep(long bytes) {
    refusedBytes += kept.tryGrow(bytes) ? 0 : bytes;
  }

  /** Whether it keeps considerably more than it could reserve. */
  public boolean isOverdrawn() {
    return refusedBytes > SMALL_BYTES;
  }

  /** Whether its results must be consumed before it computes more. */
  public boolean isFull() {
    return isOverdrawn() || kept.bytes() >= MAX_KEPT_BYTES;
  }

  public Mark mark() {
    return new Mark(conditions.mark(), working.bytes(), kept.bytes(), refusedBytes);
  }

  /** Releases the memory that was reserved since the mark. */
  public void release(Mark mark) {
    working.resize(mark.workingBytes);
    kept.resize(mark.keptBytes);
    refusedBytes = mark.refusedBytes;
  }

  /** Also forgets the conditions since the mark, because their rows will be evaluated again. */
  public void undo(Mark mark) {
    release(mark);
    conditions.forgetSince(mark.conditions);
  }

  /** Releases all memory. The worker can be used again. */
  @Override
  public void close() {
    working.close();
    kept.close();
    refusedBytes = 0;
  }
}
