package io.polarj.engine.trx;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.LongReads;
import io.polarj.engine.api.Receipts.Receipt;
import io.polarj.engine.clock.DatabaseClock;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.RedoLog;
import io.polarj.engine.kernel.WriteThrottle;
import io.polarj.engine.lock.LockOwner;
import io.polarj.engine.lock.MetadataLocks;
import io.polarj.engine.lock.RowLockHolder;
import io.polarj.engine.lock.RowLocks;
import io.polarj.engine.lock.WaitForGraph;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.trx.EndListener.TimedEnd;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.Invariant;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The state that the transactions of an engine share, and the core of its multiversion concurrency
 * control. Thread-safe.
 *
 * <p>A clustered record is the latest version of its row. It carries the writer's transaction id
 * and a roll pointer to the undo record that yields the previous version. A snapshot is a single
 * LSN. It sees a version if the reader wrote it or if the writer's end LSN in the {@link
 * TransactionTable} is at or below the snapshot. Otherwise the reader follows the roll pointer.
 *
 * <p>The states of a transaction that writes:
 *
 * <pre>
 * From          To            When
 * READING       ACTIVE        its first write assigns an id and a rollback segment
 * ACTIVE        PREPARED      XA PREPARE logs its locks; it now survives a crash
 * ACTIVE        ROLLING BACK  rollback, deadlock, or recovery finds it unfinished
 * PREPARED      ROLLING BACK  XA ROLLBACK
 * ACTIVE        ENDED         commit; likewise from PREPARED
 * ROLLING BACK  ENDED         its last change is undone
 * ENDED         PURGED        the purge horizon has reached its end LSN and its undo is freed
 * </pre>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>An undo record is logged before the change that it undoes.
 *   <li>A transaction ends with one mini-transaction that holds its END undo record and TRX_COMMIT
 *       or TRX_ROLLBACK. Reserving that LSN and entering it in the table form one short critical
 *       section, so commits become visible in LSN order. Undo pages are latched before that
 *       section, and the redo is copied after it.
 *   <li>A snapshot never exceeds the durable LSN, so a crash cannot take back a commit that a
 *       consistent read has seen. READ UNCOMMITTED is exempt.
 *   <li>Locks are released before the commit is durable. A dependent transaction commits at a
 *       higher LSN, or waits for the newest published one, so it cannot be acknowledged first (E2).
 *   <li>Purge never passes an open snapshot on the primary. If it passes one on a replica, the
 *       reader gets {@code SnapshotTooOld} instead of wrong rows (R5).
 * </ul>
 */
public final class Transactions {
  private static final long SPACE_PAUSE_NANOS = 200_000_000L;

  /** A rollback always waits this long for space, because a checkpoint usually frees some. */
  private static final long MIN_SPACE_WAIT_NANOS = 5_000_000_000L;

  private final TransactionTable table;
  private final Snapshots snapshots;
  private final WaitForGraph waitForGraph = new WaitForGraph();
  private final RowLocks rowLocks;
  private final MetadataLocks metadataLocks = new MetadataLocks(waitForGraph);
  private final EntryGates entryGates = new EntryGates();
  private final UndoLog undoLog;
  private final UndoSegments segments;
  private final DatabaseClock clock;
  private final RedoLog log;
  private final ReceiptTable receipts;
  private final WriteThrottle throttle;
  private final SpaceReserve reserve;
  private final DurableEnds durableEnds;
  private final BackgroundRollbacks backgroundRollbacks;
  private final RollbackTurn rollbackTurn = new RollbackTurn();
  private final Object endOrder = new Object();
  private final UnpublishedCommits unpublished = new UnpublishedCommits(this, endOrder);
  private final LongAdder commits = new LongAdder();
  private final LongAdder rollbacks = new LongAdder();
  private volatile RowChanges rowChanges;
  private volatile EndListener endListener;
  private volatile RowChangeListener changeListener;
  private volatile Runnable ended = () -> {};
  private volatile long lockWaitMillis = 50_000;

  /** The transactions of a primary. */
  public Transactions(
      TransactionTable table,
      UndoLog undoLog,
      UndoSegments segments,
      Kernel kernel,
      DatabaseClock clock,
      ReceiptTable receipts) {
    this.receipts = receipts;
    this.clock = clock;
    this.table = table;
    this.rowLocks = new RowLocks(waitForGraph, table::running);
    this.undoLog = undoLog;
    this.segments = segments;
    this.log = kernel.redo();
    this.throttle = kernel.throttle();
    this.reserve = kernel.spaceMaintenance().reserve();
    this.backgroundRollbacks = new BackgroundRollbacks(kernel.threads());
    this.durableEnds = new DurableEnds(table.newestEnd());
    this.snapshots = new Snapshots(() -> Math.min(table.newestEnd(), log.durableLsn()));
    for (long loser : table.state().activeIds()) {
      rowLocks.register(
          new RowLockHolder(new LockOwner(), IsolationLevel.READ_COMMITTED, false), loser);
    }
  }

  /** The transactions of a replica, which only read, from snapshots at its applied LSN. */
  public Transactions(
      TransactionTable table, UndoLog undoLog, java.util.function.LongSupplier appliedLsn) {
    this.table = table;
    this.rowLocks = new RowLocks(waitForGraph, table::running);
    this.undoLog = undoLog;
    this.segments = null;
    this.clock = null;
    this.log = null;
    this.receipts = null;
    this.throttle = null;
    this.reserve = null;
    this.backgroundRollbacks = null;
    this.durableEnds = null;
    this.snapshots = new Snapshots(appliedLsn);
  }

  /** Must be set before the first write or rollback. */
  public void rowChanges(RowChanges changes) {
    rowChanges = changes;
  }

  /** Sets an action that runs after each writing transaction has ended. It must not block. */
  public void onEnd(Runnable action) {
    ended = action;
  }

  /** Sets the listener, or removes it with null. */
  public void endListener(EndListener listener) {
    endListener = listener;
  }

  /** On the primary: sets the listener for the row changes from now on. */
  public void changeListener(RowChangeListener listener) {
    changeListener = listener;
  }

  void beforeChange(UndoRecord undo) {
    RowChangeListener listener = changeListener;
    if (listener != null) {
      listener.changes(undo.tableId(), undo.key(), undo.trxId());
    }
  }

  /** Passes the newest view to a short action, during which no transaction ends. */
  public <T> T betweenEnds(Function<ReadView, T> action) {
    synchronized (endOrder) {
      return action.apply(table.newestView());
    }
  }

  public void lockWaitMillis(long millis) {
    lockWaitMillis = millis;
  }

  public EngineTransaction begin(IsolationLevel isolation, boolean readOnly) {
    EngineTransaction transaction = new EngineTransaction(this, isolation, readOnly);
    transaction.lockOwner().timeoutMillis(lockWaitMillis);
    return transaction;
  }

  /**
   * On a replica: records the primary's new purge horizon, before the changes of that purge are
   * applied.
   */
  public void purgeFloor(long lsn) {
    snapshots.expireBelow(lsn);
  }

  /**
   * Throws {@code SnapshotTooOld} if versions that the snapshot needs may have been purged (R5).
   * Call it after a read and before using the result. It never throws on a primary.
   */
  public void requireReadable(long snapshot) {
    if (snapshots.expired(snapshot)) {
      throw new EngineException.SnapshotTooOld(
          "the primary has purged row versions that the snapshot at LSN " + snapshot + " needs");
    }
  }

  public TransactionTable table() {
    return table;
  }

  public Snapshots snapshots() {
    return snapshots;
  }

  public RowLocks rowLocks() {
    return rowLocks;
  }

  WaitForGraph waitForGraph() {
    return waitForGraph;
  }

  public MetadataLocks metadataLocks() {
    return metadataLocks;
  }

  public EntryGates entryGates() {
    return entryGates;
  }

  /** Whether the engine has failed or is shutting down. */
  public boolean closing() {
    return log.closing();
  }

  /** Waits until new work may write. Throws {@code NoSpace} after a timeout. */
  public void awaitSpace() {
    throttle.awaitSpaceToBegin();
  }

  void awaitPurge() {
    throttle.awaitPurge();
  }

  /** A reader of a snapshot that is open, or that {@link #learnSnapshot} is about to restore. */
  public EngineTransaction readerAt(long snapshot) {
    EngineTransaction reader = begin(IsolationLevel.REPEATABLE_READ, true);
    reader.snapshots().restore(snapshot);
    return reader;
  }

  /** What a later primary needs to know of an open snapshot. */
  public ReadView viewOf(long snapshot) {
    return table.viewOf(snapshot);
  }

  /**
   * Before purge starts: makes a snapshot of an earlier primary readable. It must have a reader.
   */
  public void learnSnapshot(ReadView view) {
    table.learnSnapshot(view, snapshots);
  }

  public UndoLog undoLog() {
    return undoLog;
  }

  public UndoSegments segments() {
    return segments;
  }

  public BackgroundRollbacks backgroundRollbacks() {
    return backgroundRollbacks;
  }

  public UnpublishedCommits unpublished() {
    return unpublished;
  }

  public boolean writable() {
    return segments != null;
  }

  public long commits() {
    return commits.sum();
  }

  public long rollbacks() {
    return rollbacks.sum();
  }

  boolean outOfSpace() {
    return throttle.refusesNewWork();
  }

  SpaceReserve reserve() {
    return reserve;
  }

  RedoLog log() {
    return log;
  }

  /** Leases a segment for a transaction's first write, with space reserved for its END record. */
  UndoSegment leaseSegment() {
    UndoSegment segment = segments.lease();
    segment.leaseBytes = 0;
    segment.bytesByTable = endListener == null ? null : new HashMap<>(4);
    try {
      undoLog.reserveEndRecord(segment);
      return segment;
    } catch (RuntimeException e) {
      segments.release(segment);
      throw e;
    }
  }

  /** Logs and publishes a commit or rollback. Returns its LSN, which is not durable yet. */
  long end(long trxId, UndoLease lease, boolean rolledBack) {
    return end(trxId, lease, rolledBack, null);
  }

  /** {@code receipt} may be null. */
  long end(long trxId, UndoLease lease, boolean rolledBack, Receipt receipt) {
    Invariant.check(table.running(trxId), "Transactions", "a transaction ended twice");
    UndoSegment segment = lease.segment();
    boolean undone = rolledBack || lease.undone();
    long lsn;
    try (Mtr mtr = undoLog.begin()) {
      long micros = endMicros();
      undoLog.appendEnd(mtr, segment, trxId, rolledBack, undone, micros);
      mtr.logical(
          rolledBack ? LogicalType.TRX_ROLLBACK : LogicalType.TRX_COMMIT,
          LogicalPayload.of(trxId, clock.wallMillis()));
      if (receipt != null) {
        mtr.logical(LogicalType.RECEIPT, ReceiptTable.encode(receipt));
      }
      // A snapshot that sees this commit must find it in the segment (RowLog).
      synchronized (segment) {
        lsn =
            mtr.commit(
                endOrder,
                endLsn -> {
                  if (receipt != null) {
                    receipts.add(receipt, endLsn);
                  }
                  publishEnd(trxId, endLsn, rolledBack ? 0 : lease.firstEvent());
                  reportEnd(trxId, endLsn, micros, segment);
                });
        segment.ended(new UndoEnds.End(trxId, lsn, micros, undone, segment.end()), lease.records());
      }
    }
    segments.release(segment);
    (rolledBack ? rollbacks : commits).increment();
    return lsn;
  }

  private void publishEnd(long trxId, long lsn, long firstEvent) {
    if (firstEvent != 0) {
      unpublished.add(trxId, lsn, firstEvent);
    }
    durableEnds.add(lsn, log.durableLsn());
    table.end(trxId, lsn);
  }

  private long endMicros() {
    EndListener listener = endListener;
    return listener == null ? 0 : listener.nowMicros();
  }

  /** {@code segment} is null for DDL. */
  private void reportEnd(long trxId, long lsn, long micros, UndoSegment segment) {
    EndListener listener = endListener;
    if (listener != null) {
      listener.ended(
          new TimedEnd(trxId, lsn, micros), segment == null ? Map.of() : segment.charges());
    }
  }

  void signalEnd() {
    ended.run();
  }

  /**
   * Undoes the newest changes of the lease down to a position. Throws {@code NoSpace} if even the
   * reserve is used up and {@code mayAbort} is true, and {@code StorageFailure} once the engine is
   * closing. After any exception the transaction can only be rolled back completely.
   */
  void undoTo(UndoLease lease, long limit, RowChanges.Inserts inserts, BooleanSupplier mayAbort) {
    SpaceReserve.use(() ->
        LongReads.uncounted(() -> {
          OptionalLong next = OptionalLong.of(lease.rollbackPosition());
          while (next.isPresent()) {
            long position = next.getAsLong();
            try {
              next = awaitingSpace(mayAbort, () -> undoStep(lease, position, limit, inserts));
            } catch (RuntimeException e) {
              lease.suspendRollback(position);
              throw e;
            }
          }
        }));
  }

  /**
   * Undoes a batch of the records before a position. Returns the position for the next step, if
   * records remain. Undoing a record twice is harmless.
   */
  private OptionalLong undoStep(
      UndoLease lease, long position, long limit, RowChanges.Inserts inserts) {
    return rollbackTurn.step(
        lease.longestRow(),
        batch -> {
          UndoLog.Entry entry = undoLog.backward(position, limit);
          while (entry != null && !entry.isEnd() && batch.add(entry)) {
            entry = undoLog.backward(entry.position(), limit);
          }
          batch
              .tables()
              .forEach(changes -> rowChanges.undo(changes, inserts, this::beforeUndoStep));
          if (lease.rollbackProgress() != null) {
            lease.rollbackProgress().undone(batch);
          }
          return entry == null || entry.isEnd()
              ? OptionalLong.empty()
              : OptionalLong.of(entry.next());
        });
  }

  private void beforeUndoStep() {
    if (log.closing()) {
      throw BackgroundRollbacks.stopped();
    }
    undoLog.awaitSpaceToContinue();
  }

  private static OptionalLong awaitingSpace(BooleanSupplier mayAbort, Supplier<OptionalLong> step) {
    long begin = System.nanoTime();
    while (true) {
      try {
        return step.get();
      } catch (EngineException.NoSpace e) {
        if (System.nanoTime() - begin >= MIN_SPACE_WAIT_NANOS && mayAbort.getAsBoolean()) {
          throw e;
        }
        LockSupport.parkNanos(SPACE_PAUSE_NANOS);
      }
    }
  }

  /**
   * Undoes all changes of the lease and ends its transaction. It can be repeated after an error.
   */
  void rollBack(long trxId, UndoLease lease, RowChanges.Inserts inserts) {
    undoTo(lease, lease.start(), inserts, () -> true);
    end(trxId, lease, true);
  }

  /** Ends a transaction that recovery has found, and that needs no undoing. */
  void endRecovered(UndoSegments.Loser found, boolean rolledBack) {
    end(found.trxId(), new UndoLease(found), rolledBack);
    rowLocks.releaseAll(rowLocks.writer(found.trxId()));
  }

  /**
   * Queues loser transactions for rollback in the background. The smallest come first, because
   * their clients retry at once and wait for the same rows.
   */
  public void rollBackLater(List<UndoSegments.Loser> losers) {
    losers.stream()
        .sorted(Comparator.comparingInt(UndoSegments.Loser::records))
        .forEach(this::rollBackLater);
  }

  private void rollBackLater(UndoSegments.Loser loser) {
    UndoLease lease = new UndoLease(loser);
    backgroundRollbacks.add(loser.trxId(), () -> rollBackLoser(loser.trxId(), lease));
  }

  /** Rolls back a loser transaction and releases its locks. */
  public void rollBackLoser(UndoSegments.Loser loser) {
    rollBackLoser(loser.trxId(), new UndoLease(loser));
  }

  private void rollBackLoser(long trxId, UndoLease lease) {
    rollBack(trxId, lease, RowChanges.Inserts.MARK);
    rowLocks.releaseAll(rowLocks.writer(trxId));
    signalEnd();
  }

  /**
   * Logs the TRX_STATE record {u64 next id, u32 count, u64 active ids} and the receipts, and
   * commits the mini-transaction.
   */
  public void logState(Mtr mtr) {
    synchronized (endOrder) {
      TransactionTable.State state = table.state();
      List<Long> active = state.activeIds();
      ByteBuffer out = ByteBuffer.allocate(12 + 8 * active.size()).order(ByteOrder.LITTLE_ENDIAN);
      out.putLong(state.nextId()).putInt(active.size());
      active.forEach(out::putLong);
      mtr.logical(LogicalType.TRX_STATE, out.array());
      if (log.formatLevel().atLeast(FormatLevel.V0_6)) {
        mtr.logical(LogicalType.RECEIPT_STATE, receipts.checkpoint());
      }
      mtr.commit();
    }
  }

  /** Logs a new purge horizon. */
  void logPurge(long bound) {
    Mtr mtr = undoLog.begin();
    try {
      mtr.logical(
          LogicalType.PURGE,
          ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putLong(bound).array());
    } finally {
      mtr.commit();
    }
  }

  /** Lets snapshots advance to the LSN of a DDL change, at which no transaction ends. */
  public void advance(long lsn) {
    synchronized (endOrder) {
      durableEnds.add(lsn, log.durableLsn());
      if (lsn > table.newestEnd()) {
        table.advance(lsn);
        reportEnd(0, lsn, endMicros(), null);
      }
    }
  }

  /** The LSN of the newest durable commit, rollback or DDL change. */
  public long newestDurableEnd() {
    return durableEnds.newest(log.durableLsn());
  }

  /** Returns when every commit that is already in the log has been published. */
  public void awaitPublishedEnds() {
    advance(newestDurableEnd());
  }
}
