package io.polarj.engine.trx;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.lock.MetadataTickets;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The state of a transaction between two statements, apart from its undo and its row locks.
 *
 * @param readNewest whether it may depend on recent commits, and hold row locks
 * @param view null unless the next statement reads from the same snapshot
 * @param observedTables see {@link Deferral}
 */
@NullMarked
record TransactionImage(
    IsolationLevel isolation,
    boolean readOnly,
    boolean readNewest,
    @Nullable ReadView view,
    @Nullable Writes writes,
    List<MetadataTickets.Held> metadataLocks,
    List<Long> observedTables,
    Point current,
    List<Point> savepoints) {
  /** {@code binlog}: whether the binary log was on during the writes. */
  record Writes(
      long trxId,
      int modifiedRows,
      boolean binlog,
      UndoLease.State lease,
      RollbackClaim.Needs rollback) {}

  /** A point to roll back to. {@code position} is the end of the undo, or 0 while there is none. */
  record Point(long position, int metadataLocks, EventBuffer.Mark events) {}
}
