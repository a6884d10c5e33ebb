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
      UndoEnds.forEachAbove(
          transactions.undoLog(),
          segment,
          olderSnapshot,
          (end, start) -> {
            if (end.lsn() <= newerSnapshot) {
              forEachRecord(start, action);
            }
          });
    }
  }

  /** A counter of the undo records of ended transactions. Only its differences have a meaning. */
  public long endedRecords() {
    return transactions.segments().all().stream().mapToLong(UndoSegment::endedRecords).sum();
  }

  private void forEachRecord(long start, Consumer<UndoRecord> action) {
    UndoLog log = transactions.undoLog();
    for (UndoLog.Entry entry = log.forward(start, true);
        !entry.isEnd();
        entry = log.forward(entry.next(), true)) {
      if (entry.isRowChange()) {
        action.accept(entry.record());
      }
    }
  }
}
