package io.polarj.engine.trx;

import io.polarj.engine.api.PurgeStatus;
import io.polarj.engine.background.BackgroundThread;
import java.util.OptionalInt;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Removes what ended transactions left behind once no snapshot anywhere needs it: delete-marked
 * rows and index entries, undo pages, long undo bodies. A group of undo records is purged when its
 * transaction's end LSN is at most the bound: the oldest snapshot here, and what {@code
 * remoteBound} tells of the replicas'. Order across segments does not matter: a version chain never
 * leads a reader into the undo of a transaction it sees. While there is no room for redo only the
 * files of dropped tables go.
 *
 * <p>Work proceeds in batches, and the undo of each is freed at once. Purge can therefore stop
 * within a large transaction, and resumes there after a restart. Own thread; {@link #runOnce} from
 * any.
 */
public final class Purge implements AutoCloseable {

  private static final long PAUSE_NANOS = 10_000_000L;
  private static final long RETRY_NANOS = 100_000_000L;

  private final Transactions transactions;
  private final RowChanges changes;
  private final BackgroundThread thread;
  private final PurgeHorizon horizon = new PurgeHorizon();

  /** Held for one batch. It is fair, so that {@link #paused} gets its turn. */
  private final ReentrantLock turn = new ReentrantLock(true);

  private volatile LongSupplier remoteBound = () -> Long.MAX_VALUE;
  private volatile Runnable afterRound = () -> {};
  private volatile boolean idle;

  private volatile long bound;
  private long loggedBound;

  public Purge(Transactions transactions, RowChanges changes) {
    this.transactions = transactions;
    this.changes = changes;
    this.thread = transactions.log().threads().retrying("purge", this::step);
  }

  public void start() {
    thread.start();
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

  /** Called after each round, with the bound published: for dropped files. */
  public void afterRound(Runnable action) {
    afterRound = action;
  }

  /** There may be work. Cheap. */
  public void wake() {
    if (idle) {
      idle = false;
      thread.wake();
    }
  }

  /** What ended at or below it may be gone. */
  public long bound() {
    return bound;
  }

  private long step() {
    if (runOnce() > 0) {
      return PAUSE_NANOS;
    }
    idle = true;
    return transactions.segments().historyLength() > 0 ? RETRY_NANOS : RETRY_NANOS * 10;
  }

  /** Does something while nothing is purged. */
  public <T> T paused(Supplier<T> action) {
    turn.lock();
    try {
      return action.get();
    } finally {
      turn.unlock();
    }
  }

  /** Purges what can be; returns how many transactions' undo that was. */
  public int runOnce() {
    long limit = paused(this::advanceBound);
    int purged = 0;
    try {
      for (OptionalInt batch; (batch = paused(() -> purgeBatch(limit))).isPresent(); ) {
        purged += batch.getAsInt();
      }
    } finally {
      endRound(limit); // A batch that keeps failing must not keep dropped files.
    }
    return purged;
  }

  private void endRound(long limit) {
    turn.lock();
    try {
      transactions.table().prune(limit);
      afterRound.run();
    } finally {
      turn.unlock();
    }
  }

  private long advanceBound() {
    // Read first: replication registers its hold with the horizon before it lifts the bound.
    LongSupplier applied = remoteBound;
    long limit = Math.min(advanceHorizon(), applied.getAsLong());
    bound = Math.max(bound, limit);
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
    if (transactions.segments().historyLength() == 0 || yields()) {
      return OptionalInt.empty();
    }
    PurgeBatch batch = new PurgeBatch(transactions.undoLog(), transactions.segments().all(), limit);
    if (batch.records() == 0) {
      return OptionalInt.empty();
    }
    if (limit > loggedBound) {
      transactions.logPurge(limit);
      loggedBound = limit;
    }
    return changes.purge(batch.changes(), limit, this::yields)
        ? OptionalInt.of(batch.release())
        : OptionalInt.empty();
  }

  private boolean yields() {
    return thread.stopping() || transactions.log().closing() || transactions.log().lacksRoom();
  }

  /** Lets the thread stop soon. */
  public void stop() {
    thread.stop();
  }

  @Override
  public void close() {
    thread.close();
  }
}
