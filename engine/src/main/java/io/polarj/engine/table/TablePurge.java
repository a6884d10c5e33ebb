package io.polarj.engine.table;

import io.polarj.engine.api.Row;
import io.polarj.engine.btree.LeafChange;
import io.polarj.engine.trx.RowChanges;
import io.polarj.engine.trx.UndoRecord;
import io.polarj.engine.trx.UndoRecord.IndexEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/**
 * Purges one batch of changes from one table. Keys are collected and sorted per index, so each leaf
 * is read ahead, latched and logged once. Entries are removed before their row, so after a crash
 * the row still leads to them. Used once, by one thread.
 */
final class TablePurge {
  /** Purge can yield after this many keys. */
  private static final int STEP_KEYS = 1024;

  private static final long MAX_ENTRY_BYTES = 8 << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 48;
  private static final long UNKNOWN_TRX = 0;

  /** A delete-marked version, identified by its header. */
  private record MarkedRow(byte[] key, long trxId, long rollPointer) {
    boolean is(byte[] version) {
      return Version.deleted(version)
          && Version.trx(version) == trxId
          && Version.pointer(version) == rollPointer;
    }
  }

  /** An entry that may be removable, and the transaction that marked it. */
  private record MarkedEntry(byte[] key, long trxId) {}

  /** Works on the positions from {@code from} up to, not including, {@code to}. */
  private interface Step {
    void run(int from, int to);
  }

  private final TableData table;
  private final LongPredicate purgeable;
  private final BooleanSupplier yields;
  private final IdentityHashMap<IndexTree, List<MarkedEntry>> entries = new IdentityHashMap<>(4);
  private final List<byte[]> rowKeys = new ArrayList<>();
  private long entryBytes;
  private boolean yielded;

  /** {@code purgeable} tests whether the delete marks of a transaction id may be removed. */
  TablePurge(TableData table, LongPredicate purgeable, BooleanSupplier yields) {
    this.table = table;
    this.purgeable = purgeable;
    this.yields = yields;
  }

  /** Returns false if it yielded before the end. */
  boolean run(List<RowChanges.Ended> changes) {
    inSteps(
        changes.size(),
        (from, to) -> {
          changes.subList(from, to).forEach(change -> collect(change.record(), change.undone()));
          limitEntries();
        });
    List<MarkedRow> rows = markedRows();
    removeEntries();
    List<byte[]> keys = rows.stream().map(MarkedRow::key).toList();
    inSteps(
        keys.size(),
        (from, to) ->
            table
                .clustered()
                .tree()
                .removeAll(keys.subList(from, to), (i, version) -> rows.get(from + i).is(version)));
    return !yielded;
  }

  private void inSteps(int count, Step step) {
    for (int from = 0; from < count; from += STEP_KEYS) {
      yielded = yielded || yields.getAsBoolean();
      if (yielded) {
        return;
      }
      step.run(from, Math.min(count, from + STEP_KEYS));
    }
  }

  private void collect(UndoRecord record, boolean undone) {
    if (undone) {
      record.added().forEach(entry -> addEntry(entry, record.trxId()));
    }
    switch (record.kind()) {
      case INSERT, DELETE -> rowKeys.add(record.key());
      case PATCH -> record.removed().forEach(entry -> addEntry(entry, record.trxId()));
      case UPDATE -> {
        boolean reinserted = (record.previousFlags() & Version.DELETED) != 0;
        addEntries(
            table.rows().row(record.before(), 0),
            record.key(),
            reinserted ? UNKNOWN_TRX : record.trxId());
        if (reinserted) {
          rowKeys.add(record.key());
        }
      }
    }
  }

  private void addEntry(IndexEntry entry, long trxId) {
    IndexTree index = table.secondary(entry.indexId());
    if (index != null) {
      addEntry(index, entry.key(), trxId);
    }
  }

  private void addEntry(IndexTree index, byte[] key, long trxId) {
    entries.computeIfAbsent(index, _ -> new ArrayList<>()).add(new MarkedEntry(key, trxId));
    entryBytes += ENTRY_OVERHEAD_BYTES + key.length;
  }

  private void addEntries(Row row, byte[] rowKey, long trxId) {
    long rowId = table.rowId(rowKey);
    for (IndexTree index : table.secondaries()) {
      index.codec().obsoleteEntries(row::get, rowId).forEach(key -> addEntry(index, key, trxId));
    }
  }

  /** Finds the rows that can be removed, and collects their entries. */
  private List<MarkedRow> markedRows() {
    rowKeys.removeIf(table.clustered().tree()::isSettled);
    rowKeys.sort(Arrays::compareUnsigned);
    List<MarkedRow> rows = new ArrayList<>();
    inSteps(
        rowKeys.size(),
        (from, to) -> {
          List<byte[]> keys = rowKeys.subList(from, to);
          table.clustered().tree().getAll(keys, (version, i) -> addRow(keys.get(i), version, rows));
          limitEntries();
        });
    return rows;
  }

  private void addRow(byte[] key, byte[] version, List<MarkedRow> rows) {
    if (Version.deleted(Version.checked(version)) && purgeable.test(Version.trx(version))) {
      rows.add(new MarkedRow(key, Version.trx(version), Version.pointer(version)));
      addEntries(table.rows().row(version, Version.HEADER), key, Version.trx(version));
    }
  }

  private void limitEntries() {
    if (entryBytes > MAX_ENTRY_BYTES) {
      removeEntries();
    }
  }

  private void removeEntries() {
    entries.forEach((index, marked) -> {
      marked.sort((a, b) -> Arrays.compareUnsigned(a.key, b.key));
      inSteps(marked.size(), (from, to) -> remove(index, marked.subList(from, to)));
    });
    entries.clear();
    entryBytes = 0;
  }

  /** A buffered removal skips a mark by another transaction, whose own undo leads to that entry. */
  private void remove(IndexTree index, List<MarkedEntry> marked) {
    List<byte[]> keys = new ArrayList<>(marked.size());
    for (MarkedEntry entry : marked) {
      if (entry.trxId == UNKNOWN_TRX
          || !index.buffersChanges()
          || !index.offer(
              LeafChange.Kind.REMOVE_IF_EQUAL,
              entry.key,
              Version.entry(entry.trxId, Version.DELETED))) {
        keys.add(entry.key);
      }
    }
    index.tree().removeAll(keys, (_, entry) -> removable(entry));
  }

  private boolean removable(byte[] entry) {
    return Version.entryDeleted(entry) && purgeable.test(Version.trx(entry));
  }
}
