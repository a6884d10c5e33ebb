package io.polarj.engine.kernel;

import io.polarj.engine.api.WriteDelay;
import io.polarj.engine.background.Backpressure;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.buffer.Flusher;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.recovery.Checkpointer;
import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import io.polarj.engine.space.SpaceReserve;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Delays writers while the checkpoint, purge or the replicas lag, or storage is out of space. When
 * space runs out, new work stops first, and rollbacks and other work in progress stop next. The
 * remaining redo and buffer pool serve commits, checkpoints, DROP and TRUNCATE. Every wait is
 * bounded. Thread-safe.
 */
public final class WriteThrottle {
  private static final long SPACE_WAIT_NANOS = 5_000_000_000L;
  private static final long RECHECK_NANOS = 1_000_000L;

  /** Several batches of purge must fit below the lag at which writers begin to pause. */
  private static final long MIN_PURGE_LAG_BYTES = 32 << 20;

  /** A lag in bytes, and the one at which writers stop. */
  private record Lag(LongSupplier bytes, long limit) {
    static final Lag NONE = new Lag(() -> 0, Long.MAX_VALUE);

    long pauseNanos() {
      return Backpressure.pauseNanos(bytes.getAsLong(), limit);
    }
  }

  private final LogWriter log;
  private final LogAppender appender;
  private final BufferPool pool;
  private final Flusher flusher;
  private final FlushBound flushBound;
  private final Checkpointer checkpointer;
  private final SpaceReserve reserve;
  private final Lag checkpoint;
  private volatile Lag replicas = Lag.NONE;
  private volatile Lag purge = Lag.NONE;

  /** The redo of the {@link #largeStep}s that are running. */
  private final AtomicLong announcedBytes = new AtomicLong();

  WriteThrottle(
      LogWriter log,
      LogAppender appender,
      BufferPool pool,
      Flusher flusher,
      FlushBound flushBound,
      Checkpointer checkpointer,
      SpaceReserve reserve,
      long maxCheckpointAgeBytes) {
    this.log = log;
    this.appender = appender;
    this.pool = pool;
    this.flusher = flusher;
    this.flushBound = flushBound;
    this.checkpointer = checkpointer;
    this.reserve = reserve;
    checkpoint =
        new Lag(() -> log.newestLsn() - checkpointer.current().lsn(), maxCheckpointAgeBytes);
  }

  /** Keeps the log's end within the limit of an LSN, which may be {@code Long.MAX_VALUE}. */
  public void followReplicas(LongSupplier pacedLsn, long maxLagBytes) {
    replicas = new Lag(() -> Math.max(0, log.newestLsn() - pacedLsn.getAsLong()), maxLagBytes);
  }

  public void followPurge(LongSupplier lagBytes) {
    purge = new Lag(lagBytes, Math.max(MIN_PURGE_LAG_BYTES, checkpoint.limit / 4));
  }

  /** Whether writers currently pause for that work. */
  public boolean delays(WriteDelay cause) {
    boolean flushIsHeld = log.newestLsn() - flushBound.lsn() > checkpoint.limit / 16;
    return switch (cause) {
      case FLUSHING -> awaitsCheckpoint() && !flushIsHeld;
      case PURGE -> purge.pauseNanos() > 0;
      case REPLICAS -> replicas.pauseNanos() > 0 || (awaitsCheckpoint() && flushIsHeld);
    };
  }

  public boolean awaitsCheckpoint() {
    return checkpoint.pauseNanos() > 0;
  }

  /** A writer calls this before each row change, while it holds no page. */
  public void awaitPurge() {
    pauseFor(purge);
  }

  /**
   * Returns after a second for each at the latest, because the caller may hold pages in another
   * mini-transaction. The log is not a ring, so continuing costs space and not safety.
   */
  void awaitCheckpointAndReplicas() {
    if (log.failure() != null) {
      throw new EngineException.StorageFailure(
          "the engine has stopped after a storage failure; restart it", log.failure());
    }
    long pause = checkpoint.pauseNanos();
    if (pause > 0) {
      long begin = System.nanoTime();
      awaitEnd(
          () -> System.nanoTime() - begin < checkpoint.pauseNanos(),
          pause,
          Math.min(pause, RECHECK_NANOS));
    }
    pauseFor(replicas);
  }

  private void pauseFor(Lag lag) {
    long pause = lag.pauseNanos();
    for (long begin = pause > 0 ? System.nanoTime() : 0;
        pause > 0 && log.failure() == null && !log.outOfSpaceState().closing();
        pause = lag.pauseNanos() - (System.nanoTime() - begin)) {
      LockSupport.parkNanos(this, Math.min(pause, RECHECK_NANOS));
    }
  }

  /** Whether new work must wait. Waits until that is known. */
  public boolean refusesNewWork() {
    appender.awaitAhead(log.newestLsn());
    return log.outOfSpaceState().message() != null;
  }

  /** Whether work in progress must wait too. */
  private boolean refusesAllWork() {
    return refusesNewWork()
        && (appender.nearlyUsedUp(log.newestLsn())
            || pool.dirtyCount() > pool.frameCount() - pool.frameCount() / 4
            || (log.outOfSpaceState().isRefused(WriteKind.REDO)
                && log.newestLsn() - log.durableLsn() > LogWriter.MAX_WRITE_BYTES));
  }

  /**
   * New work calls this while it holds no page. When storage is out of space, it waits briefly and
   * then throws {@code NoSpace}, which leaves the remaining space to work in progress.
   */
  public void awaitSpaceToBegin() {
    if (refusesNewWork()) {
      awaitSpace(this::refusesNewWork);
    }
  }

  void awaitSpaceToContinue() {
    if (refusesAllWork()) {
      awaitSpace(this::refusesAllWork);
    }
  }

  /**
   * Counts the step's redo before it is written. Many writers that each saw space for one step
   * could otherwise use up the remaining redo together.
   */
  <T> T largeStep(long redoBytes, Supplier<T> step) {
    while (true) {
      awaitSpaceToContinue();
      long others = announcedBytes.getAndAdd(redoBytes);
      try {
        if (others == 0 ? !refusesAllWork() : !appender.nearlyUsedUp(log.newestLsn() + others)) {
          return step.get();
        }
      } finally {
        announcedBytes.addAndGet(-redoBytes);
      }
      LockSupport.parkNanos(this, 1_000_000L);
    }
  }

  /** Flushing pages lets the checkpoint recycle old redo files, which often frees enough space. */
  private void awaitSpace(BooleanSupplier refused) {
    awaitEnd(
        () -> refused.getAsBoolean() && !log.outOfSpaceState().closing(),
        SPACE_WAIT_NANOS,
        20_000_000L);
    String message = log.outOfSpaceState().message();
    if (message != null && refused.getAsBoolean()) {
      throw new EngineException.NoSpace(reserve.explained(message), log.failure());
    }
  }

  private void awaitEnd(BooleanSupplier condition, long limitNanos, long pauseNanos) {
    long begin = System.nanoTime();
    while (condition.getAsBoolean()
        && System.nanoTime() - begin < limitNanos
        && log.failure() == null) {
      flusher.hurry();
      checkpointer.hurry();
      LockSupport.parkNanos(this, pauseNanos);
    }
  }

  /** The out-of-space message, once the state has lasted long enough to make statements fail. */
  Optional<String> persistentOutOfSpace() {
    return Optional.ofNullable(log.outOfSpaceState().message())
        .filter(_ -> log.outOfSpaceState().ageNanos() >= SPACE_WAIT_NANOS);
  }
}
