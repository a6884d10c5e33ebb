package io.polarj.engine.table;

import io.polarj.engine.trx.BytePatch;
import io.polarj.engine.trx.UndoRecord;
import io.polarj.engine.trx.UndoRecord.IndexEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Computes the new version, the undo record and the index entries of a row change. A key that is
 * too long is refused here, before there is anything to undo. Thread-safe.
 */
final class RowEdits {
  private final TableData table;

  RowEdits(TableData table) {
    this.table = table;
  }

  RowEdit insert(long trxId, Object[] row) {
    long rowId = table.hiddenKey() ? table.nextRowId() : 0;
    byte[] key = table.clustered().codec().encode(row, rowId);
    byte[] version = table.rows().encode(row, Version.HEADER);
    List<EntryChange> entries = new ArrayList<>(table.secondaries().size());
    for (IndexTree index : table.secondaries()) {
      entries.add(
          new EntryChange(index, List.of(), index.codec().entries(column -> row[column], rowId)));
    }
    return new RowEdit(null, version, row, UndoRecord.insert(trxId, table.id(), key), entries);
  }

  /**
   * The undo of an insert that replaces a delete-marked row. It keeps all columns, from which purge
   * finds that row's index entries.
   */
  UndoRecord reinsertUndo(RowEdit insert, byte[] marked) {
    return new UndoRecord(
        UndoRecord.Kind.UPDATE,
        insert.undo().trxId(),
        table.id(),
        insert.key(),
        Version.trx(marked),
        Version.pointer(marked),
        Version.flags(marked),
        true,
        keys(insert.entries(), EntryChange::added),
        List.of(),
        Version.columns(marked));
  }

  /** Whether the update changes the clustered key. */
  boolean moves(VersionedRow base, Object[] row) {
    return !table.hiddenKey()
        && table.clustered().changes(base, row)
        && !Arrays.equals(table.clustered().codec().encode(row, 0), base.key());
  }

  /** The update must not move the row. */
  RowEdit update(long trxId, VersionedRow base, Object[] row) {
    byte[] old = base.version();
    byte[] version = table.rows().encodeUpdate(row, old, Version.HEADER);
    // With equal headers, the patch covers only the columns.
    System.arraycopy(old, 0, version, 0, Version.HEADER);
    return patch(trxId, base, version, row, changedEntries(base, row));
  }

  /** Null if a column is indexed, or if its new value does not fit the place of the old one. */
  RowEdit overwrite(long trxId, VersionedRow base, int[] columns, Object[] values) {
    byte[] version =
        indexesAny(columns)
            ? null
            : table.rows().overwritten(base.version(), Version.HEADER, columns, values);
    return version == null ? null : patch(trxId, base, version, values, List.of());
  }

  private boolean indexesAny(int[] columns) {
    boolean indexed = table.clustered().hasAny(columns);
    for (IndexTree index : table.secondaries()) {
      indexed |= index.hasAny(columns);
    }
    return indexed;
  }

  private RowEdit patch(
      long trxId, VersionedRow base, byte[] version, Object[] row, List<EntryChange> entries) {
    byte[] old = base.version();
    UndoRecord undo =
        new UndoRecord(
            UndoRecord.Kind.PATCH,
            trxId,
            table.id(),
            base.key(),
            Version.trx(old),
            Version.pointer(old),
            Version.flags(old),
            !entries.isEmpty(),
            keys(entries, EntryChange::added),
            keys(entries, EntryChange::removed),
            BytePatch.between(version, old));
    return new RowEdit(base, version, row, undo, entries);
  }

  private List<EntryChange> changedEntries(VersionedRow base, Object[] row) {
    long rowId = table.rowId(base.key());
    List<EntryChange> changes = List.of();
    for (IndexTree index : table.secondaries()) {
      if (!index.changes(base, row)) {
        continue;
      }
      EntryChange change =
          EntryChange.between(
              index,
              index.codec().entries(base::get, rowId),
              index.codec().entries(column -> row[column], rowId));
      if (!change.isEmpty()) {
        changes = changes.isEmpty() ? new ArrayList<>(2) : changes;
        changes.add(change);
      }
    }
    return changes;
  }

  RowEdit delete(long trxId, VersionedRow base) {
    byte[] old = base.version();
    long rowId = table.rowId(base.key());
    List<EntryChange> entries = new ArrayList<>(table.secondaries().size());
    for (IndexTree index : table.secondaries()) {
      entries.add(new EntryChange(index, index.codec().entries(base::get, rowId), List.of()));
    }
    UndoRecord undo =
        UndoRecord.delete(
            trxId,
            table.id(),
            base.key(),
            Version.trx(old),
            Version.pointer(old),
            Version.flags(old));
    return new RowEdit(base, old.clone(), null, undo, entries);
  }

  private static List<IndexEntry> keys(
      List<EntryChange> changes, Function<EntryChange, List<byte[]>> side) {
    if (changes.isEmpty()) {
      return List.of();
    }
    List<IndexEntry> keys = new ArrayList<>(changes.size());
    for (EntryChange change : changes) {
      for (byte[] key : side.apply(change)) {
        keys.add(new IndexEntry(change.index().id(), key));
      }
    }
    return keys;
  }
}
