package io.polarj.engine.trx;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.Client;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.QueuePlace;
import io.polarj.engine.api.Receipts.Receipt;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.KeyRangeLocks;
import io.polarj.engine.lock.LockOwner;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.engine.lock.RowLockHolder;
import io.polarj.platform.Invariant;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A transaction. It gets an id and a rollback segment with its first write, and a snapshot with its
 * first consistent read. Used by one thread at a time; {@link #interrupt} is thread-safe.
 */
public final class EngineTransaction implements Transaction {
  /** A metadata lock, or the row locks on a leaf with about 150 records. */
  private static final long LOCK_BYTES = 384;

  private final Transactions shared;
  private final IsolationLevel isolation;
  private final boolean readOnly;
  private final LockOwner owner = new LockOwner();
  private final AtomicBoolean open = new AtomicBoolean(true);
  private final RowLockHolder lockHolder;
  private final Deferral deferral;
  private final TransactionSnapshots snapshots;
  private final boolean readsUncommitted;
  private TransactionLocks locks;
  private int modifiedRows;

  /** Replaces the snapshot in a {@linkplain #readerOf reader of the past}; otherwise null. */
  private ReadView pastView;

  private long id;
  private TransactionUndo undo;
  private boolean victim;

  /** Why the rollback was left to the background thread or the next start, or null. */
  private RuntimeException abandoned;

  private boolean readNewest;
  private long commitLsn;
  private Receipt receipt;
  private int statements;

  /** Written by the owner only, and positive for as long as another thread reads it. */
  private int parallelReads;

  EngineTransaction(Transactions shared, IsolationLevel isolation, boolean readOnly) {
    this.shared = shared;
    this.isolation = isolation;
    this.snapshots = new TransactionSnapshots(shared.snapshots(), owner);
    this.deferral = new Deferral(shared.entryGates());
    this.readOnly = readOnly || !shared.writable();
    this.readsUncommitted = isolation == IsolationLevel.READ_UNCOMMITTED && shared.writable();
    this.lockHolder = new RowLockHolder(owner, isolation, this.readOnly);
  }

  private record Point(EngineTransaction of, TransactionImage.Point state) implements Savepoint {
    @Override
    public long retainedBytes() {
      ByteBuffer buffer = state.events().buffer();
      return buffer == null ? 0 : buffer.capacity();
    }
  }

  @Override
  public long id() {
    return id;
  }

  @Override
  public IsolationLevel isolation() {
    return isolation;
  }

  @Override
  public boolean readOnly() {
    return readOnly;
  }

  @Override
  public void beginStatement() {
    requireActive();
    owner.clearInterrupt();
    statements++;
    snapshots.beginStatement(isolation);
  }

  /** The number of statements begun. Under READ COMMITTED, a cursor is valid only in its own. */
  public int statements() {
    return statements;
  }

  @Override
  public void openSnapshot() {
    requireActive();
    snapshots.open();
  }

  @Override
  public boolean hasSnapshot() {
    return snapshots.exists();
  }

  /**
   * Reads from the snapshot of another transaction of the same session, which outlives this one.
   */
  public void shareSnapshotOf(EngineTransaction source) {
    snapshots.borrow(source, 0);
  }

  /** Opens a snapshot that the next {@link #beginStatement} discards unless a read has used it. */
  public void openProvisionalSnapshot() {
    if (snapshots.lsn() == 0) {
      openSnapshot();
      snapshots.markProvisional();
    }
  }

  /** The LSN that this statement's consistent reads see. Opens a snapshot if there is none. */
  public long snapshot() {
    if (!snapshots.inUse()) {
      openSnapshot();
    }
    return snapshots.lsn();
  }

  public TransactionSnapshots snapshots() {
    return snapshots;
  }

  /** A transaction for consistent reads of a held snapshot. It is valid until this one ends. */
  public EngineTransaction readerOf(PastSnapshot past) {
    EngineTransaction reader = new EngineTransaction(shared, IsolationLevel.REPEATABLE_READ, true);
    reader.snapshots.borrow(this, past.view().lsn());
    reader.pastView = past.view();
    return reader;
  }

  public boolean visible(long trxId, long snapshotLsn) {
    if (pastView != null) {
      return pastView.sees(trxId);
    }
    return readsUncommitted || ownOrEndedBy(trxId, snapshotLsn);
  }

  /** Whether that transaction is this one, or had committed or rolled back at the LSN. */
  public boolean ownOrEndedBy(long trxId, long snapshotLsn) {
    if (trxId == id && id != 0) {
      return true;
    }
    return shared.table().endedBy(trxId, snapshotLsn);
  }

  @Override
  public Savepoint savepoint() {
    requireActive();
    deferral.write();
    return new Point(this, currentPoint());
  }

  private TransactionImage.Point currentPoint() {
    int metadataLocks = owner.metadata().count();
    return undo == null
        ? new TransactionImage.Point(0, metadataLocks, EventBuffer.Mark.START)
        : undo.point(metadataLocks);
  }

  private TransactionImage.Point pointOf(Savepoint savepoint) {
    if (!(savepoint instanceof Point point) || point.of != this) {
      throw new IllegalArgumentException("the savepoint belongs to another transaction");
    }
    return point.state;
  }

  @Override
  public void rollbackTo(Savepoint savepoint) {
    requireActive();
    TransactionImage.Point point = pointOf(savepoint);
    if (deferral.pending()) {
      deferral.discard();
    }
    if (undo == null) {
      // mysqldump relies on this to let DDL run on the tables that it has finished.
      if (!readNewest) {
        shared.metadataLocks().releaseSince(owner, point.metadataLocks());
      }
      return;
    }
    try {
      undo.rollBackTo(point, undoneInserts(), owner);
    } catch (RuntimeException e) {
      throw abandon(e); // A statement that is half undone must never commit.
    }
  }

  /** An undone insert has seen that its key was free. Where gaps are locked, it must stay free. */
  private RowChanges.Inserts undoneInserts() {
    return isolation().locksGaps() ? RowChanges.Inserts.MARK : RowChanges.Inserts.REMOVE;
  }

  /**
   * Records that this transaction reads commits that may not be durable yet. Its own commit then
   * waits for them, even if it found no row to lock.
   */
  public void readNewest() {
    readNewest = true;
  }

  void receipt(Receipt ofCommit) {
    receipt = ofCommit;
  }

  @Override
  public void commit() {
    requireOpen();
    if (deferral.pending()) {
      rollBackAll();
      throw new IllegalStateException("a statement did not finish its row changes");
    }
    try {
      if (undo != null) {
        undo.writeEvents();
      }
    } catch (RuntimeException e) {
      rollBackAll();
      throw e;
    }
    long newest = shared.table().newestEnd();
    try {
      if (undo != null) {
        commitLsn = shared.end(id, undo.lease(), false, receipt);
      }
    } finally {
      close();
    }
    if (commitLsn != 0) {
      shared.signalEnd();
      shared.log().waitDurable(commitLsn, owner::killed);
    } else if (readNewest) {
      shared.log().waitDurable(newest, owner::killed);
    }
  }

  @Override
  public void logRow(BinlogEvent tableMap, BinlogEvent rows, ByteBuffer images) {
    if (undo == null || !undo.hasEvents()) {
      writeId();
    }
    undo.events().addRow(tableMap, rows, images);
  }

  @Override
  public void rollback() {
    if ((victim || abandoned != null) && !open.get()) {
      return;
    }
    requireOpen();
    rollBackAll();
  }

  /** Rolls back after a lock wait has ended with {@code Deadlock}. */
  public void rollBackAsVictim() {
    victim = true;
    rollBackAll();
  }

  private void rollBackAll() {
    deferral.discard();
    if (undo == null) {
      close();
      return;
    }
    try {
      shared.rollBack(id, undo.lease(), RowChanges.Inserts.REMOVE);
    } catch (RuntimeException e) {
      RuntimeException error = abandon(e);
      if (e instanceof EngineException.NoSpace) {
        return; // The outcome is certain, and no other transaction can see the changes.
      }
      throw error;
    }
    close();
    shared.signalEnd();
  }

  /** Ends the transaction for its session after a failed rollback, and returns the error. */
  private RuntimeException abandon(RuntimeException cause) {
    if (shared.closing()) {
      abandoned = cause;
      close();
      return cause;
    }
    abandoned =
        cause instanceof EngineException.NoSpace
            ? new EngineException.NoSpace(
                "the whole transaction is being rolled back in the background: "
                    + cause.getMessage(),
                cause)
            : cause;

    open.set(false);
    snapshots.close();
    owner.client(null);
    // First, so that DDL which obtains the metadata locks finds the rollback.
    shared
        .backgroundRollbacks()
        .add(
            id,
            () -> {
              shared.rollBack(id, undo.lease(), RowChanges.Inserts.MARK);
              releaseRows();
              shared.signalEnd();
            });
    shared.metadataLocks().releaseAll(owner);
    return abandoned;
  }

  private void close() {
    open.set(false);
    snapshots.close();
    releaseRows();
    shared.metadataLocks().releaseAll(owner);
  }

  private void releaseRows() {
    shared.rowLocks().releaseAll(lockHolder);
    deferral.end();
    if (undo != null) {
      undo.claim().release(shared.reserve());
    }
  }

  /** For XA PREPARE: releases the session and the snapshot, and returns the undo segment. */
  UndoSegment detach() {
    requireActive();
    assignId();
    undo.writeEvents();
    snapshots.close();
    owner.client(null);
    return undo.lease().segment();
  }

  /** Continues a prepared transaction that recovery found. */
  void resume(UndoSegments.Loser found) {
    id = found.trxId();
    undo = new TransactionUndo(shared, id, new UndoLease(found));
    undo.lease().markUndone(); // It may have rolled back to a savepoint.
    shared.rowLocks().register(lockHolder, id);
  }

  /** Whether a {@link TransactionImage} and the row locks describe this transaction completely. */
  boolean hasImage() {
    return open.get()
        && snapshots.heldPast() == null
        && snapshots.source() == null
        && !owner.metadata().inherits()
        && !deferral.pending()
        && (undo == null || undo.hasImage());
  }

  /** Recovery cannot find a transaction without undo, so that gets a new id when it writes. */
  TransactionImage image(List<Savepoint> savepoints) {
    boolean keepsSnapshot = snapshots.inUse() && !isolation.snapshotPerStatement();
    return new TransactionImage(
        isolation,
        readOnly,
        readNewest || undo != null,
        keepsSnapshot ? shared.table().viewOf(snapshots.lsn()) : null,
        undo == null ? null : undo.image(modifiedRows),
        owner.metadata().list(),
        List.copyOf(deferral.observedTables()),
        currentPoint(),
        savepoints.stream().map(this::pointOf).toList());
  }

  /** Before purge starts: continues from an image. {@code found} is null if it has no writes. */
  void restore(TransactionImage image, UndoSegments.Loser found) {
    if (found != null) {
      resume(found);
      undo = new TransactionUndo(shared, id, new UndoLease(found, image.writes().lease()));
      modifiedRows = image.writes().modifiedRows();
      owner.weight(modifiedRows);
      undo.events().continueAt(image.current().events());
    }
    if (image.view() != null) {
      snapshots.restore(image.view().lsn());
      shared.table().learnSnapshot(image.view(), shared.snapshots());
    }
    readNewest = image.readNewest();
    image.metadataLocks().forEach(held -> lockMetadata(held.name(), held.mode()));
    image.observedTables().forEach(deferral::observeEntries);
    Invariant.check(
        currentPoint().equals(image.current()), "EngineTransaction", "it differs from its image");
  }

  /** Readies a restored transaction for its session. Throws {@code NoSpace}. */
  List<Savepoint> reattach(TransactionImage image) {
    if (image.writes() != null) {
      undo.claim().renew(shared.reserve(), image.writes().rollback());
    }
    locks(); // From now on, lockBytes counts the restored locks.
    return image.savepoints().stream().<Savepoint>map(point -> new Point(this, point)).toList();
  }

  int lockedPages() {
    return lockHolder.lockedPages();
  }

  KeyRangeLocks keyRangeLocks() {
    return new KeyRangeLocks(shared.rowLocks(), lockHolder);
  }

  @Override
  public boolean active() {
    return open.get();
  }

  @Override
  public boolean rolledBack() {
    return victim;
  }

  @Override
  public void lockWaitTimeout(int seconds) {
    owner.timeoutMillis(seconds * 1000L);
  }

  @Override
  public void metadataLockWaitTimeout(int seconds) {
    owner.metadata().timeoutMillis(seconds * 1000L);
  }

  @Override
  public void interrupt() {
    owner.interrupt();
  }

  @Override
  public long commitLsn() {
    return commitLsn;
  }

  public LockOwner lockOwner() {
    return owner;
  }

  /** Acquires a metadata lock. A deadlock's victim is rolled back before this throws. */
  public void lockMetadata(ObjectName name, MetadataMode mode) {
    requireActive();
    try {
      shared.metadataLocks().acquire(owner, name, mode);
    } catch (EngineException.Deadlock e) {
      rollBackAsVictim();
      throw e;
    }
  }

  @Override
  public void await(QueuePlace place) {
    requireActive();
    owner.clearInterrupt(); // It belongs to an earlier statement, or else the place reports it.
    shared.waitForGraph().await(owner, place);
  }

  @Override
  public void requireActive() {
    if (pastView != null) {
      snapshots.source().requireActive();
    }
    requireOpen();
    String revocation = owner.metadata().revocation();
    if (revocation != null) {
      if (parallelReads == 0) {
        rollBackAsVictim();
      }
      throw new EngineException.Preempted(revocation);
    }
  }

  @Override
  public void beginParallelReads() {
    deferral.write(); // Otherwise a worker that reads their table would write deferred rows.
    parallelReads++;
  }

  @Override
  public void endParallelReads() {
    if (--parallelReads == 0 && open.get()) {
      requireActive();
    }
  }

  private void requireOpen() {
    if (abandoned != null) {
      throw new EngineException.StorageFailure(abandoned.getMessage(), abandoned);
    }
    if (!open.get()) {
      throw victim
          ? new EngineException.Deadlock()
          : new IllegalStateException("the transaction has ended");
    }
  }

  /** Whether this transaction wrote the row version with that header after the savepoint. */
  public boolean wroteSince(Savepoint savepoint, long trxId, long rollPointer) {
    return undo != null && trxId == id && undo.follows(rollPointer, ((Point) savepoint).state);
  }

  public TransactionLocks locks() {
    if (locks == null) {
      locks = new TransactionLocks(this, shared.rowLocks(), lockHolder);
    }
    return locks;
  }

  @Override
  public int rowLocks() {
    return locks().count();
  }

  @Override
  public void passOver(int rowLocks) {
    releaseUnmatchedRowLocks(rowLocks, rowLocks());
  }

  @Override
  public void releaseUnmatchedRowLocks(int countBefore, int countAfter) {
    locks().release(countBefore, countAfter);
  }

  @Override
  public void client(Client client) {
    owner.client(client);
  }

  @Override
  public long lockBytes() {
    return LOCK_BYTES * (owner.metadata().count() + (locks == null ? 0 : lockHolder.lockedPages()));
  }

  @Override
  public TransactionStatus status() {
    return lockHolder.status();
  }

  /** Adds to the transaction's weight in a deadlock. */
  public void countModifiedRow() {
    owner.weight(++modifiedRows);
  }

  /** Whether that transaction is active and is not this one. */
  public boolean isOtherActive(long trxId) {
    return trxId != id && shared.table().running(trxId);
  }

  /** The LSN of the newest published commit or rollback, which may not be durable yet. */
  public long newestEnd() {
    return shared.table().newestEnd();
  }

  /**
   * Returns the transaction id, assigning it on the first write. Call it before each row change: it
   * throws {@code NoSpace} while storage is out of space.
   */
  public long writeId() {
    requireActive();
    if (readOnly) {
      throw new EngineException.ReadOnly("the transaction is read only");
    }
    return assignId();
  }

  private long assignId() {
    shared.awaitSpace();
    shared.awaitPurge();
    if (undo == null) {
      UndoSegment segment = shared.leaseSegment();
      id = shared.table().begin();
      shared.rowLocks().register(lockHolder, id);
      undo = new TransactionUndo(shared, id, new UndoLease(segment, segment.end(), 0));
    }
    return id;
  }

  /** Null before {@link #writeId}. */
  public TransactionUndo undo() {
    return undo;
  }

  public Deferral deferral() {
    return deferral;
  }

  public boolean readsUncommitted() {
    return readsUncommitted;
  }
}
