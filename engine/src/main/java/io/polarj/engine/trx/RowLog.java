package io.polarj.engine.trx;

import java.util.function.Consumer;

/**
 * Finds the rows that changed between two snapshots, for online DDL. The undo log already names
 * every changed row, and the older snapshot keeps it from being purged, so writers log nothing
 * extra. Thread-safe.
 */
public final class RowLog {
  private final Transactions transactions;

  public RowLog(Transactions transactions) {
    this.transactions = transactions;
  }

  /**
   * Visits the undo records, of all tables and in no order, of the transactions that only the newer
   * snapshot sees. That includes changes that were rolled back. Both snapshots must be open.
   */
  public void forEachChange(long olderSnapshot, long newerSnapshot, Consumer<UndoRecord> action) {
    for (UndoSegment segment : transactions.segments().all()) {
      for (UndoSegment.Group group : segment.endedBetween(olderSnapshot, newerSnapshot)) {
        forEachRecord(group, action);
      }
    }
  }

  /** The number of undo records that {@link #forEachChange} would read. */
  public long size(long olderSnapshot, long newerSnapshot) {
    return transactions.segments().all().stream()
        .flatMap(segment -> segment.endedBetween(olderSnapshot, newerSnapshot).stream())
        .mapToLong(UndoSegment.Group::records)
        .sum();
  }

  private void forEachRecord(UndoSegment.Group group, Consumer<UndoRecord> action) {
    UndoLog log = transactions.undoLog();
    for (UndoLog.Entry entry = log.forward(group.start(), true);
        !entry.isEnd();
        entry = log.forward(entry.next(), true)) {
      if (entry.isRowChange()) {
        action.accept(entry.record());
      }
    }
  }
}
