package io.polarj.engine.table;

import io.polarj.engine.api.Row;
import io.polarj.engine.trx.RowChanges;
import io.polarj.engine.trx.TransactionTable;
import io.polarj.engine.trx.UndoRecord;
import io.polarj.engine.trx.UndoRecord.IndexEntry;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Undoes and purges row changes. Rollback never removes anything: an inserted row, or an added
 * index entry, becomes delete-marked by the transaction, and purge removes it later by the one rule
 * for all: marked, by a transaction that ended at or below the purge bound. From the undo records
 * of whoever marked an entry its key can always be found: from the row itself, from the columns
 * before an update, or from the entries that the record says were added. Index entries go before
 * their row, so a crash in between leaves the way to them. Any thread.
 */
public final class RowHistory implements RowChanges {
  private final LongFunction<TableData> tables;
  private final TransactionTable transactions;

  /** {@code tables}: finds a table by id, null when it was dropped. */
  public RowHistory(LongFunction<TableData> tables, TransactionTable transactions) {
    this.tables = tables;
    this.transactions = transactions;
  }

  @Override
  public void undo(UndoRecord record, long rollPointer) {
    TableData table = entered(record.tableId());
    if (table == null) {
      return;
    }
    try {
      byte[] version = Version.checked(table.clustered().tree().get(record.key()));
      if (version != null
          && Version.pointer(version) == rollPointer
          && Version.trx(version) == record.trxId()) {
        undoEntries(table, record, version);
        undoRow(table, record, version);
      }
    } finally {
      table.exit();
    }
  }

  /**
   * The table as it is defined now, entered; null when it is gone. A definition that was replaced
   * before it was entered may have an index whose pages are free.
   */
  private TableData entered(long tableId) {
    TableData table = tables.apply(tableId);
    while (table != null && table.enter()) {
      TableData now = tables.apply(tableId);
      if (now == table) {
        return table;
      }
      table.exit();
      table = now;
    }
    return null;
  }

  private static void undoEntries(TableData table, UndoRecord record, byte[] version) {
    if (record.kind() == UndoRecord.Kind.UPDATE && !record.indexesChanged()) {
      return;
    }
    long id = record.trxId();
    long rowId = table.rowId(record.key());
    Row undone = table.rows().row(version, Version.HEADER);
    boolean wasThere =
        record.kind() != UndoRecord.Kind.INSERT && (record.previousFlags() & Version.DELETED) == 0;
    Row before =
        record.kind() == UndoRecord.Kind.UPDATE
            ? table.rows().row(record.previousColumns(), 0)
            : undone;
    for (IndexTree index : table.secondaries()) {
      EntryChange change =
          EntryChange.between(
              index,
              wasThere ? index.codec().entries(before::get, rowId) : List.of(),
              record.kind() == UndoRecord.Kind.DELETE
                  ? List.of()
                  : index.codec().entries(undone::get, rowId));
      change.added().forEach(key -> markEntry(index, key, id));
      change.removed().forEach(key -> unmarkEntry(index, key, id));
    }
  }

  /**
   * A row change can fail before it reaches an entry. Rollback leaves such an entry alone: another
   * transaction may have locked it, and the transaction id would be a conflicting implicit lock.
   */
  private static void markEntry(IndexTree index, byte[] key, long trxId) {
    byte[] marked = Version.entry(trxId, Version.DELETED);
    index.tree().modify(key, entry -> isLive(entry) ? marked : entry);
  }

  private static void unmarkEntry(IndexTree index, byte[] key, long trxId) {
    byte[] live = Version.entry(trxId, 0);
    index.tree().modify(key, entry -> isLive(entry) ? entry : live);
  }

  private static boolean isLive(byte[] entry) {
    return entry != null && !Version.entryDeleted(entry);
  }

  private static void undoRow(TableData table, UndoRecord record, byte[] version) {
    byte[] restored =
        switch (record.kind()) {
          case INSERT ->
              Version.withHeader(
                  version, record.trxId(), Version.pointer(version), Version.DELETED);
          case UPDATE ->
              Version.of(
                  record.previousTrx(),
                  record.previousPointer(),
                  record.previousFlags(),
                  record.previousColumns());
          case DELETE ->
              Version.withHeader(
                  version, record.previousTrx(), record.previousPointer(), record.previousFlags());
        };
    table.clustered().tree().put(record.key(), restored);
    int change = (Version.deleted(version) ? 1 : 0) - (Version.deleted(restored) ? 1 : 0);
    table.counters().rows.add(change);
  }

  @Override
  public void purge(UndoRecord record, boolean undone, long bound) {
    boolean nothing =
        switch (record.kind()) {
          case INSERT -> !undone;
          case UPDATE -> !record.indexesChanged();
          case DELETE -> false;
        };
    TableData table = nothing ? null : entered(record.tableId());
    if (table == null) {
      return;
    }
    try {
      if (record.kind() == UndoRecord.Kind.UPDATE) {
        purgeUpdate(table, record, undone, bound);
      } else {
        purgeRow(table, record.key(), bound);
      }
    } finally {
      table.exit();
    }
  }

  private void purgeUpdate(TableData table, UndoRecord record, boolean undone, long bound) {
    if (undone) {
      for (IndexEntry entry : record.added()) {
        IndexTree index = table.secondary(entry.indexId());
        if (index != null) {
          removeEntry(index, entry.key(), bound);
        }
      }
    }
    Row before = table.rows().row(record.previousColumns(), 0);
    long rowId = table.rowId(record.key());
    for (IndexTree index : table.secondaries()) {
      index.codec().entries(before::get, rowId).forEach(entry -> removeEntry(index, entry, bound));
    }
    if ((record.previousFlags() & Version.DELETED) != 0) {
      purgeRow(table, record.key(), bound);
    }
  }

  private void purgeRow(TableData table, byte[] key, long bound) {
    byte[] version = Version.checked(table.clustered().tree().get(key));
    if (version == null || !Version.deleted(version) || !ended(Version.trx(version), bound)) {
      return;
    }
    Row row = table.rows().row(version, Version.HEADER);
    long rowId = table.rowId(key);
    for (IndexTree index : table.secondaries()) {
      index.codec().entries(row::get, rowId).forEach(entry -> removeEntry(index, entry, bound));
    }
    table
        .clustered()
        .tree()
        .modify(
            key,
            current ->
                current != null
                        && Version.deleted(current)
                        && Version.trx(current) == Version.trx(version)
                        && Version.pointer(current) == Version.pointer(version)
                    ? null
                    : current);
  }

  private void removeEntry(IndexTree index, byte[] key, long bound) {
    index
        .tree()
        .modify(
            key,
            current ->
                current != null
                        && Version.entryDeleted(current)
                        && ended(Version.trx(current), bound)
                    ? null
                    : current);
  }

  private boolean ended(long trxId, long bound) {
    long end = transactions.endLsn(trxId);
    return end != TransactionTable.ACTIVE && end <= bound;
  }
}
