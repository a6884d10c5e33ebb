package io.polarj.engine.table;

import io.polarj.engine.api.Row;
import io.polarj.engine.trx.RowChanges;
import io.polarj.engine.trx.UndoRecord;
import io.polarj.engine.trx.UndoRecord.IndexEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/**
 * Purges one batch of changes from one table. Keys are collected and sorted per index, so each leaf
 * is read ahead, latched and logged once. Entries are removed before their row, so after a crash
 * the row still leads to them. One thread, one use.
 */
final class TablePurge {
  /** Purge can yield after this many keys. */
  private static final int STEP_KEYS = 1024;

  private static final long MAX_ENTRY_BYTES = 8 << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 24;

  /** A delete-marked version, identified by its header. */
  private record MarkedRow(byte[] key, long trxId, long rollPointer) {
    boolean is(byte[] version) {
      return Version.deleted(version)
          && Version.trx(version) == trxId
          && Version.pointer(version) == rollPointer;
    }
  }

  /** Works on the positions from {@code from} up to, not including, {@code to}. */
  private interface Step {
    void run(int from, int to);
  }

  private final TableData table;
  private final LongPredicate purgeable;
  private final BooleanSupplier yields;
  private final Map<IndexTree, List<byte[]>> entries = new IdentityHashMap<>(4);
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
      record.added().forEach(this::addEntry);
    }
    switch (record.kind()) {
      case INSERT, DELETE -> rowKeys.add(record.key());
      case PATCH -> record.removed().forEach(this::addEntry);
      case UPDATE -> {
        addEntries(table.rows().row(record.before(), 0), record.key());
        if ((record.previousFlags() & Version.DELETED) != 0) {
          rowKeys.add(record.key());
        }
      }
    }
  }

  private void addEntry(IndexEntry entry) {
    IndexTree index = table.secondary(entry.indexId());
    if (index != null) {
      addEntry(index, entry.key());
    }
  }

  private void addEntry(IndexTree index, byte[] key) {
    entries.computeIfAbsent(index, _ -> new ArrayList<>()).add(key);
    entryBytes += ENTRY_OVERHEAD_BYTES + key.length;
  }

  private void addEntries(Row row, byte[] rowKey) {
    long rowId = table.rowId(rowKey);
    for (IndexTree index : table.secondaries()) {
      index.codec().entries(row::get, rowId).forEach(key -> addEntry(index, key));
    }
  }

  /** Finds the rows that can be removed, and collects their entries. */
  private List<MarkedRow> markedRows() {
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
      addEntries(table.rows().row(version, Version.HEADER), key);
    }
  }

  private void limitEntries() {
    if (entryBytes > MAX_ENTRY_BYTES) {
      removeEntries();
    }
  }

  private void removeEntries() {
    entries.forEach((index, keys) -> {
      keys.sort(Arrays::compareUnsigned);
      inSteps(
          keys.size(),
          (from, to) ->
              index.tree().removeAll(keys.subList(from, to), (_, entry) -> removable(entry)));
    });
    entries.clear();
    entryBytes = 0;
  }

  private boolean removable(byte[] entry) {
    return Version.entryDeleted(entry) && purgeable.test(Version.trx(entry));
  }
}
