package io.polarj.engine.table;

import io.polarj.engine.api.Row;
import io.polarj.engine.btree.IndexStore;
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
  public void undo(UndoRecord record, long rollPointer, Inserts inserts) {
    TableData table = pinned(record.tableId());
    if (table == null) {
      return;
    }
    try {
      IndexStore rows = table.clustered().tree();
      byte[] version =
          rows.isSettled(record.key()) ? null : Version.checked(rows.get(record.key()));
      if (version != null
          && Version.pointer(version) == rollPointer
          && Version.trx(version) == record.trxId()) {
        // A removal moves the slots of a locked range, whose other records may be cold.
        if (record.kind() == UndoRecord.Kind.INSERT
            && inserts == Inserts.REMOVE
            && !table.isCold()) {
          remove(table, record.key(), version);
          return;
        }
        byte[] previous = Version.before(version, record);
        if (record.kind() == UndoRecord.Kind.INSERT || record.indexesChanged()) {
          undoEntries(table, record, version, previous);
        }
        undoRow(table, record, version, previous);
      }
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

  /** The entries go first, so after a crash the row still leads to the remaining ones. */
  private static void remove(TableData table, byte[] key, byte[] version) {
    Row row = table.rows().row(version, Version.HEADER);
    for (IndexTree index : table.secondaries()) {
      index.codec().obsoleteEntries(row::get, table.rowId(key)).forEach(index.tree()::remove);
    }
    table.clustered().tree().remove(key);
    table.counters().rows.add(Version.deleted(version) ? 0 : -1);
  }

  private static void undoEntries(
      TableData table, UndoRecord record, byte[] version, byte[] previous) {
    long id = record.trxId();
    long rowId = table.rowId(record.key());
    for (IndexTree index : table.secondaries()) {
      EntryChange change =
          EntryChange.between(
              index,
              liveEntries(table, index, previous, rowId),
              liveEntries(table, index, version, rowId));
      change.added().forEach(key -> markEntry(index, key, id));
      change.removed().forEach(key -> unmarkEntry(index, key, id));
    }
  }

  private static List<byte[]> liveEntries(
      TableData table, IndexTree index, byte[] version, long rowId) {
    return version == null || Version.deleted(version)
        ? List.of()
        : index.codec().entries(table.rows().row(version, Version.HEADER)::get, rowId);
  }

  /**
   * A row change can fail before it reaches an entry. Rollback leaves such an entry alone: another
   * transaction may have locked it, and the transaction id would be a conflicting implicit lock.
   */
  private static void markEntry(IndexTree index, byte[] key, long trxId) {
    byte[] marked = Version.entry(trxId, Version.DELETED);
    index.tree().revise(key, entry -> isLive(entry) ? marked : entry);
  }

  private static void unmarkEntry(IndexTree index, byte[] key, long trxId) {
    byte[] live = Version.entry(trxId, 0);
    index.tree().revise(key, entry -> isLive(entry) ? entry : live);
  }

  private static boolean isLive(byte[] entry) {
    return entry != null && !Version.entryDeleted(entry);
  }

  private static void undoRow(TableData table, UndoRecord record, byte[] version, byte[] previous) {
    byte[] restored =
        previous != null
            ? previous
            : Version.withHeader(
                version, record.trxId(), Version.pointer(version), Version.DELETED);
    table.clustered().tree().revise(record.key(), _ -> restored);
    int change = (Version.deleted(version) ? 1 : 0) - (Version.deleted(restored) ? 1 : 0);
    table.counters().rows.add(change);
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
        if (!new TablePurge(table, id -> ended(id, horizon), yields).run(ofTable.getValue())) {
          return false;
        }
      } finally {
        table.unpin();
      }
    }
    return true;
  }

  private boolean ended(long trxId, long horizon) {
    long end = transactions.endLsn(trxId);
    return end != TransactionTable.ACTIVE && end <= horizon;
  }
}
