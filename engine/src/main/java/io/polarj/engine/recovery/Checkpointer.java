package io.polarj.engine.recovery;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.PendingRedo;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.RedoFiles;
import io.polarj.engine.redo.Shortage;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Takes fuzzy checkpoints: the lowest LSN that could still be needed is the least of the durable
 * LSN (read first: a group below it has its pages listed), the oldest dirty page, recovery's start
 * while redo is pending, and the place of the transaction state written for this checkpoint. Then
 * removes redo that neither recovery nor anybody else needs.
 */
public final class Checkpointer implements AutoCloseable {

  private static final long INTERVAL_NANOS = 1_000_000_000L;

  private final FileSystem fileSystem;
  private final LogWriter log;
  private final RedoFiles files;
  private final BufferPool pool;
  private final PendingRedo pending;
  private final Supplier<Mtr> mtrs;
  private final CheckpointParticipant participant;

  private final List<LongConsumer> listeners = new CopyOnWriteArrayList<>();
  private final List<RedoRetention> holds = new CopyOnWriteArrayList<>();
  private volatile Checkpoint current;

  /**
   * Where the log ended when the last checkpoint had got as far as it could. Others may have logged
   * much between the two, so that more than one redo file is left: another checkpoint is then due,
   * though nobody may write before an old file is free.
   */
  private long stateEndLsn;

  private final BackgroundThread thread;
  private boolean due;

  public Checkpointer(
      FileSystem fileSystem,
      LogWriter log,
      RedoFiles files,
      BufferPool pool,
      PendingRedo pending,
      Supplier<Mtr> mtrs,
      CheckpointParticipant participant,
      RedoRetention initialHold,
      Checkpoint current) {
    this.fileSystem = fileSystem;
    this.log = log;
    this.files = files;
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

  /** Called with the checkpoint LSN after each checkpoint. */
  public void addListener(LongConsumer listener) {
    listeners.add(listener);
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
        log.shortage().ended(Shortage.Of.CHECKPOINT);
      }
    } catch (RuntimeException e) {
      if (!log.shortage().bears(Shortage.Of.CHECKPOINT, e)) {
        throw e;
      }
    }
    due = true;
    return INTERVAL_NANOS;
  }

  /** Take one soon. */
  public void hurry() {
    thread.wake();
  }

  /** Takes a checkpoint now and returns its LSN. */
  public synchronized long take() {
    // Looked at in this order: what pends leaves for the flush list, never the other way.
    boolean recovering = !pending.isEmpty();
    long before = log.newestLsn();
    if (before == stateEndLsn
        && pool.oldestDirtyLsn() == Long.MAX_VALUE
        && fileOf(current.lsn()) == fileOf(before)) {
      removeRedo();
      return current.lsn(); // nothing has happened since
    }
    if (log.shortage().message() != null
        && (recovering || pool.oldestDirtyLsn() <= current.lsn())) {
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
    if (recovering) {
      lsn = Math.min(lsn, current.lsn());
    }
    try {
      Checkpoint next =
          current.next(Math.max(lsn, current.lsn()), log.epoch(), participant.payload());
      CheckpointFile.write(fileSystem, next);
      current = next;
      // Only when it has got there: pages may be clean later, and nobody write any more.
      stateEndLsn = next.lsn() >= before ? stateEnd : 0;
    } catch (IOException e) {
      throw new EngineException.StorageFailure(CheckpointFile.PATH + " cannot be written", e);
    }
    removeRedo();
    for (LongConsumer listener : listeners) {
      listener.accept(current.lsn());
    }
    return current.lsn();
  }

  private long fileOf(long lsn) {
    return lsn / files.fileBytes();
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
      files.removeBelow(retainedLsn());
    } catch (IOException e) {
      throw new EngineException.StorageFailure("old redo files cannot be removed", e);
    }
  }

  @Override
  public void close() {
    thread.close();
  }
}
