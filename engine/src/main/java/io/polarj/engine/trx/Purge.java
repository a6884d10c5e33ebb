package io.polarj.engine.trx;

import io.polarj.engine.api.PurgeStatus;
import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.background.Workers;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Removes delete-marked rows and index entries, undo pages and long undo bodies once no snapshot on
 * any node needs them. A transaction's undo is purged when its end LSN is at or below the purge
 * horizon, which {@link PurgeHorizon}, {@code remoteBound} and the flashback window determine.
 *
 * <p>Segments can be purged in any order, because a reader never follows the undo of a transaction
 * that it sees. While storage is out of space, only the files of dropped tables are removed.
 *
 * <p>Work proceeds in batches, and the undo of each is freed immediately. Purge can therefore stop
 * within a large transaction and resume there after a restart. Its thread reads each batch and
 * shares a large one with workers. Any thread may call {@link #runOnce}.
 */
public final class Purge implements AutoCloseable {

  private static final long PAUSE_NANOS = 10_000_000L;
  private static final long RETRY_NANOS = 100_000_000L;
  private static final int COUNTED_PAGES_PER_ROUND = 16;

  private final Transactions transactions;
  private final RowChanges changes;
  private final BackgroundThread thread;
  private final Workers workers = Workers.onAllCores("purge");
  private final PurgeLag lag;
  private final PurgeHorizon horizon = new PurgeHorizon();

  /** Held for one batch. It is fair, so that {@link #paused} does not starve. */
  private final ReentrantLock batchLock = new ReentrantLock(true);

  private volatile LongSupplier remoteBound = () -> Long.MAX_VALUE;
  private volatile Runnable afterRound = () -> {};
  private volatile boolean idle;
  private volatile boolean lastBatchWasFull;

  private volatile Supplier<Optional<ReadView>> window = Optional::empty;
  private volatile long readerBound;
  private volatile long bound;
  private final AtomicLong loggedBound = new AtomicLong();

  /** The newest end LSN after the thread's previous round. */
  private long previousEnd;

  public Purge(Transactions transactions, RowChanges changes, BackgroundThreads threads) {
    this.transactions = transactions;
    this.changes = changes;
    this.lag = transactions.undoLog().purgeLag();
    this.thread = threads.retrying("purge", this::step);
  }

  public void startAfter(Duration delay) {
    thread.startAfter(delay);
  }

  public PurgeHorizon horizon() {
    return horizon;
  }

  public PurgeStatus status() {
    return horizon.status(transactions.segments().historyLength(), System.nanoTime());
  }

  /** A bound that applies whatever the horizon's wait limit: the replicas' applied LSN. */
  public void remoteBound(LongSupplier supplier) {
    remoteBound = supplier;
  }

  public long remoteBound() {
    return remoteBound.getAsLong();
  }

  /** Sets the source of the flashback window's oldest view, which purge does not pass. */
  public void window(Supplier<Optional<ReadView>> oldestView) {
    window = oldestView;
  }

  /** Like {@link #bound}, but it disregards the flashback window. */
  public long readerBound() {
    return readerBound;
  }

  /** Sets an action that runs after each round, when the new horizon is published. */
  public void afterRound(Runnable action) {
    afterRound = action;
  }

  /** Signals that there may be work. Cheap enough for every commit. */
  public void wake() {
    if (idle) {
      idle = false;
      thread.wake();
    }
  }

  /** The undo of transactions that ended at or below this LSN may have been purged. */
  public long bound() {
    return bound;
  }

  /** Whether the transaction is known to have ended by the bound. Once true, it stays true. */
  public boolean hasPassed(long trxId) {
    long asked;
    do {
      asked = bound;
      if (transactions.table().endedBy(trxId, asked)) {
        return true;
      }
    } while (asked != bound); // The table keeps only the view of the current bound.
    return false;
  }

  /** Logs the bound if it has risen. That must precede every change that relies on it (R5). */
  public void logBound() {
    synchronized (loggedBound) {
      long current = bound;
      if (current > loggedBound.get()) {
        transactions.logPurge(current);
        loggedBound.set(current);
      }
    }
  }

  /** Like the bound, but it disregards the snapshots on the primary. */
  public long remoteHorizon() {
    LongSupplier applied = remoteBound; // Read first, as in advanceBound.
    return Math.min(horizon.remote(), applied.getAsLong());
  }

  private long step() {
    boolean purged = runOnce() > 0;
    boolean counted =
        exclusively(() -> transactions.segments().countRecovered(COUNTED_PAGES_PER_ROUND));
    long before = previousEnd;
    previousEnd = transactions.table().newestEnd();
    // Polling under load keeps each commit from waking a purge that a snapshot holds back.
    if (purged || counted || previousEnd != before) {
      return PAUSE_NANOS;
    }
    idle = true;
    return transactions.segments().historyLength() > 0 ? RETRY_NANOS : RETRY_NANOS * 10;
  }

  /** Runs an action while purge is paused. */
  public <T> T paused(Supplier<T> action) {
    lag.paused();
    try {
      return exclusively(action);
    } finally {
      lag.resumed();
    }
  }

  private <T> T exclusively(Supplier<T> action) {
    batchLock.lock();
    try {
      return action.get();
    } finally {
      batchLock.unlock();
    }
  }

  /** Purges as much as possible. Returns the number of transactions purged. */
  public int runOnce() {
    long limit = exclusively(this::advanceBound);
    int purged = 0;
    try {
      OptionalInt batch = exclusively(() -> purgeBatch(limit));
      if (batch.isEmpty() || !lastBatchWasFull) {
        lag.reset(); // Only this batch has a recent limit.
      }
      while (batch.isPresent()) {
        purged += batch.getAsInt();
        batch = exclusively(() -> purgeBatch(limit));
      }
    } catch (RuntimeException e) {
      lag.reset();
      throw e;
    } finally {
      endRound(); // Even if a batch keeps failing, dropped files must be removed.
    }
    return purged;
  }

  private void endRound() {
    batchLock.lock();
    try {
      afterRound.run();
    } finally {
      batchLock.unlock();
    }
  }

  private long advanceBound() {
    // Read first: replication registers its hold with the horizon before it lifts the bound.
    LongSupplier applied = remoteBound;
    // In this order: a window that opens later starts at or after the current LSN, and a reader of
    // the past registers its snapshot before it checks the window.
    long current = transactions.snapshots().current();
    Optional<ReadView> oldest = window.get();
    long readers = Math.min(advanceHorizon(), applied.getAsLong());
    long limit = Math.min(readers, oldest.map(ReadView::lsn).orElse(current));
    readerBound = Math.max(readerBound, readers);
    bound = Math.max(bound, limit);
    oldest
        .filter(view -> view.lsn() == bound)
        .ifPresent(view -> transactions.table().learnHorizon(view, transactions.snapshots()));
    return limit;
  }

  private long advanceHorizon() {
    Snapshots snapshots = transactions.snapshots();
    long oldest = snapshots.oldest();
    PurgeHold local = new PurgeHold("the primary", snapshots.connectionAt(oldest), oldest);
    return horizon.advance(local, snapshots.current(), System.nanoTime());
  }

  /**
   * Returns the number of transactions finished, or nothing if there is no work or it must wait.
   */
  private OptionalInt purgeBatch(long limit) {
    transactions.table().prune(transactions.snapshots(), bound);
    if (transactions.segments().historyLength() == 0 || yields()) {
      return OptionalInt.empty();
    }
    // The binary log holds back only undo. It may be waiting for the space of a dropped table.
    long undoLimit = Math.min(limit, transactions.unpublished().publishedLsn());
    // A delete mark is removed only if the table knows that its transaction ended by the bound.
    undoLimit = Math.min(undoLimit, transactions.table().knownLsn(bound));
    PurgeBatch batch =
        new PurgeBatch(
            transactions.undoLog(), transactions.segments().all(), undoLimit, this::yields);
    lastBatchWasFull = batch.full();
    if (batch.records() == 0) {
      return OptionalInt.empty();
    }
    logBound();
    long horizonLsn = bound;
    AtomicBoolean yielded = new AtomicBoolean();
    workers.forEach(
        batch.parts(workers.threads()),
        part -> {
          if (!changes.purge(part, horizonLsn, this::yields)) {
            yielded.set(true);
          }
        });
    if (yielded.get()) {
      return OptionalInt.empty();
    }
    lag.purged(batch.bytes());
    return OptionalInt.of(batch.release());
  }

  private boolean yields() {
    return thread.stopping() || transactions.log().closing() || transactions.outOfSpace();
  }

  /** Asks the thread to stop, without waiting for it. */
  public void stop() {
    thread.stop();
  }

  @Override
  public void close() {
    thread.close();
    workers.close();
  }
}
