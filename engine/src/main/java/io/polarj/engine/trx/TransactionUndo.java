package io.polarj.engine.trx;

import io.polarj.engine.lock.LockOwner;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a writing transaction keeps in its rollback segment: undo records and the binary log's
 * events. It also reserves the space that a rollback needs. Used by the transaction's thread.
 */
@NullMarked
public final class TransactionUndo {
  private final Transactions shared;
  private final long trxId;
  private final UndoLease lease;
  private final RollbackClaim claim = new RollbackClaim();
  private @Nullable EventBuffer events;

  TransactionUndo(Transactions shared, long trxId, UndoLease lease) {
    this.shared = shared;
    this.trxId = trxId;
    this.lease = lease;
  }

  UndoLease lease() {
    return lease;
  }

  RollbackClaim claim() {
    return claim;
  }

  /** Reserves the space to restore a row version that is about to be replaced by another. */
  public void reserveForRollback(int oldLength, int newLength) {
    claim.add(shared.reserve(), oldLength, newLength);
    changesRow(Math.max(oldLength, newLength));
  }

  /** Records the length of a row version that a rollback would have to read. */
  public void changesRow(int length) {
    lease.changesRow(length);
  }

  /** Writes an undo record and returns the roll pointer for the new row version. */
  public long write(UndoRecord record) {
    shared.beforeChange(record);
    long position = shared.undoLog().append(lease.segment(), record);
    lease.added(position);
    return position;
  }

  /** Writes undo records page by page, and returns their roll pointers. */
  public long[] write(List<UndoRecord> records) {
    records.forEach(shared::beforeChange);
    long[] positions = new long[records.size()];
    int[] count = {0};
    shared
        .undoLog()
        .appendAll(
            lease.segment(),
            records,
            position -> {
              lease.added(position);
              positions[count[0]++] = position;
            });
    return positions;
  }

  boolean hasEvents() {
    return events != null;
  }

  EventBuffer events() {
    if (events == null) {
      events = new EventBuffer(shared.undoLog(), lease, trxId);
    }
    return events;
  }

  void writeEvents() {
    if (events != null) {
      events.write();
    }
  }

  TransactionImage.Point point(int metadataLocks) {
    return new TransactionImage.Point(
        lease.records() == 0 ? 0 : lease.segment().end(),
        metadataLocks,
        events == null ? EventBuffer.Mark.START : events.mark());
  }

  void rollBackTo(TransactionImage.Point point, RowChanges.Inserts inserts, LockOwner owner) {
    long limit = point.position() == 0 ? lease.start() : point.position();
    if (events != null) {
      events.rollBackTo(point.events(), limit);
    }
    if (limit != lease.segment().end()) {
      lease.markUndone();
      // Aborting discards earlier statements too, so if there are any, only KILL ends the wait.
      shared.undoTo(
          lease,
          limit,
          inserts,
          () -> limit == lease.start() || owner.takeInterrupt() || owner.killed());
    }
  }

  boolean follows(long rollPointer, TransactionImage.Point point) {
    return lease.order(rollPointer) >= lease.order(point.position());
  }

  /** Recovery could not find events without an undo record. */
  boolean hasImage() {
    return events == null || lease.records() > 0;
  }

  TransactionImage.@Nullable Writes image(int modifiedRows) {
    return lease.records() == 0
        ? null
        : new TransactionImage.Writes(
            trxId, modifiedRows, shared.unpublished().following(), lease.state(), claim.needs());
  }
}
