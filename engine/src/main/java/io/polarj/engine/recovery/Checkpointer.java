package io.polarj.engine.recovery;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.PendingRedo;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Takes fuzzy checkpoints, and then removes the redo that neither recovery nor any hold needs. The
 * checkpoint LSN is the lowest of:
 *
 * <ul>
 *   <li>the durable LSN, read before the flush list, so that every group below it has its pages
 *       listed;
 *   <li>the oldest modification of a dirty page;
 *   <li>the oldest redo that recovery has yet to apply;
 *   <li>the LSN before the TRX_STATE record that is written for this checkpoint.
 * </ul>
 */
public final class Checkpointer implements AutoCloseable {

  private static final long INTERVAL_NANOS = 1_000_000_000L;

  private final FileSystem fileSystem;
  private final LogWriter log;
  private final LogAppender appender;
  private final BufferPool pool;
  private final PendingRedo pending;
  private final Supplier<Mtr> mtrs;
  private final CheckpointParticipant participant;

  private final List<RedoRetention> holds = new CopyOnWriteArrayList<>();
  private volatile Checkpoint current;

  /**
   * The end of the log after the last checkpoint that advanced as far as it could, or 0. Other
   * threads may have logged so much during that checkpoint that more than one redo file remains.
   * Another checkpoint is then due even without new redo, since writers may be waiting for an old
   * file to be freed.
   */
  private long stateEndLsn;

  private final BackgroundThread thread;
  private boolean due;

  public Checkpointer(
      FileSystem fileSystem,
      LogWriter log,
      LogAppender appender,
      BufferPool pool,
      PendingRedo pending,
      Supplier<Mtr> mtrs,
      CheckpointParticipant participant,
      RedoRetention initialHold,
      Checkpoint current) {
    this.fileSystem = fileSystem;
    this.log = log;
    this.appender = appender;
    this.pool = pool;
    this.pending = pending;
    this.mtrs = mtrs;
    this.participant = participant;
    holds.add(initialHold);
    this.current = current;
    this.thread = log.threads().essential("checkpointer", this::takePeriodically);
  }

  public Checkpoint current() {
    return current;
  }

  /** Keeps the redo from the hold's LSN on, until the hold is released. */
  public void hold(RedoRetention hold) {
    holds.add(hold);
  }

  public void release(RedoRetention hold) {
    holds.remove(hold);
  }

  public void start() {
    thread.start();
  }

  private long takePeriodically() {
    try {
      if (due) {
        take();
        log.outOfSpaceState().ended(WriteKind.CHECKPOINT);
      }
    } catch (RuntimeException e) {
      if (!log.outOfSpaceState().recordIfRetryable(WriteKind.CHECKPOINT, e)) {
        throw e;
      }
    }
    due = true;
    return INTERVAL_NANOS;
  }

  /** Requests a checkpoint without waiting for it. */
  public void hurry() {
    thread.wake();
  }

  /** Takes a checkpoint now and returns its LSN. */
  public synchronized long take() {
    // Read before the flush list: pages move from pending redo to that list, never back.
    long pendingLsn = pending.oldestLsn();
    long before = log.newestLsn();
    if (before == stateEndLsn
        && pool.oldestDirtyLsn() == Long.MAX_VALUE
        && fileOf(current.lsn()) == fileOf(before)) {
      removeRedo();
      return current.lsn(); // Nothing has changed.
    }
    if (log.outOfSpaceState().message() != null
        && Math.min(pendingLsn, pool.oldestDirtyLsn()) <= current.lsn()) {
      removeRedo();
      return current.lsn(); // It cannot advance, and each attempt would use up scarce redo.
    }
    participant.writeState(mtrs.get());
    long stateEnd = log.newestLsn();
    log.waitDurable(stateEnd);
    if (!log.remote().await(stateEnd, INTERVAL_NANOS)) {
      // A replica that started from this checkpoint would wait for the unannounced state record.
      return current.lsn();
    }
    long lsn = Math.min(before, log.durableLsn());
    lsn = Math.min(lsn, pool.oldestDirtyLsn());
    lsn = Math.min(lsn, pendingLsn);
    try {
      Checkpoint next =
          current.next(Math.max(lsn, current.lsn()), log.epoch(), participant.payload());
      CheckpointFile.write(fileSystem, next);
      current = next;
      // Only if it advanced fully. Otherwise it must run again once the pages are clean, even if
      // nothing more is logged.
      stateEndLsn = next.lsn() >= before ? stateEnd : 0;
    } catch (IOException e) {
      throw new EngineException.StorageFailure(CheckpointFile.PATH + " cannot be written", e);
    }
    removeRedo();
    return current.lsn();
  }

  private long fileOf(long lsn) {
    return lsn / current.redoFileBytes();
  }

  /** The oldest LSN from which recovery, a replica, a standby or the archive may read redo. */
  public long retainedLsn() {
    long needed = current.lsn();
    for (RedoRetention hold : holds) {
      needed = Math.min(needed, hold.lsn());
    }
    return needed;
  }

  private void removeRedo() {

    try {
      appender.release(retainedLsn(), current.lsn());
    } catch (IOException e) {
      throw new EngineException.StorageFailure("old redo files cannot be removed", e);
    }
  }

  @Override
  public void close() {
    thread.close();
  }
}
