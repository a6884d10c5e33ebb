package io.polarj.engine.table;

import io.polarj.engine.trx.RowChanges;
import io.polarj.engine.trx.TransactionTable;
import io.polarj.engine.trx.UndoRecord;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Undoes and purges row changes. Thread-safe.
 *
 * <p>Rollback can remove a row whose key was new, because no snapshot sees a version of it. It only
 * delete-marks the other rows and index entries that the transaction added. Purge later removes
 * them by its one rule: a record is removed if it was delete-marked by a transaction that ended at
 * or below the purge horizon.
 *
 * <p>The undo record of a change identifies every entry that the change marked. It lists the entry
 * itself, or its row, or the row's previous columns.
 */
public final class RowHistory implements RowChanges {
  private final LongFunction<TableData> tables;
  private final TransactionTable transactions;

  /** {@code tables} finds a table by id, and returns null if it was dropped. */
  public RowHistory(LongFunction<TableData> tables, TransactionTable transactions) {
    this.tables = tables;
    this.transactions = transactions;
  }

  @Override
  public void undo(List<Change> changes, Inserts inserts, Runnable beforeStep) {
    UndoRecord first = changes.getFirst().record();
    TableData table = pinned(first.tableId());
    if (table == null) {
      return;
    }
    try {
      new TableUndo(table, first.trxId(), inserts, beforeStep).run(changes);
    } finally {
      table.unpin();
    }
  }

  /**
   * Pins the table's current definition, or returns null if it was dropped. A definition that was
   * replaced before it was pinned may have an index whose pages have been freed.
   */
  private TableData pinned(long tableId) {
    TableData table = tables.apply(tableId);
    while (table != null && table.pin()) {
      TableData now = tables.apply(tableId);
      if (now == table) {
        return table;
      }
      table.unpin();
      table = now;
    }
    return null;
  }

  @Override
  public boolean purge(List<Ended> changes, long horizon, BooleanSupplier yields) {
    Map<Long, List<Ended>> byTable =
        changes.stream().collect(Collectors.groupingBy(change -> change.record().tableId()));
    for (Map.Entry<Long, List<Ended>> ofTable : byTable.entrySet()) {
      TableData table = pinned(ofTable.getKey());
      if (table == null) {
        continue;
      }
      try {
        if (!new TablePurge(table, id -> transactions.endedBy(id, horizon), yields)
            .run(ofTable.getValue())) {
          return false;
        }
      } finally {
        table.unpin();
      }
    }
    return true;
  }
}
