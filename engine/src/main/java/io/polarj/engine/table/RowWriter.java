package io.polarj.engine.table;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.UndoRecord;
import io.polarj.engine.trx.UndoRecord.IndexEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Inserts, updates and deletes rows. For each change: undo record, clustered tree, secondary trees,
 * each in an mtr of its own; rollback copes with whatever part of it happened. The clustered tree's
 * change is conditional on the version that the undo record describes. Written records are locked
 * implicitly; see {@link RecordWrite}. Thread-safe.
 */
final class RowWriter {
  private final TableData table;
  private final UniqueCheck unique;

  RowWriter(TableData table) {
    this.table = table;
    this.unique = new UniqueCheck();
  }

  void insert(EngineTransaction transaction, Object[] row, LockMode onDuplicate) {
    transaction.writeId();
    long rowId = table.hiddenKey() ? table.nextRowId() : 0;
    byte[] key = table.clustered().codec().encode(row, rowId);
    byte[] version = table.rows().encode(row, Version.HEADER);
    // A key that is too long is refused before there is anything to undo.
    List<EntryChange> changes = new ArrayList<>(table.secondaries().size());
    for (IndexTree index : table.secondaries()) {
      changes.add(
          new EntryChange(index, List.of(), index.codec().entries(column -> row[column], rowId)));
    }
    Savepoint before = transaction.savepoint();
    try {
      insertClustered(transaction, row, changes, key, version, onDuplicate);
      transaction.countModifiedRow();
      table.counters().rows.increment();
      writeEntries(transaction, changes, row, onDuplicate);
    } catch (EngineException e) {
      undoRow(transaction, before, e);
      throw e;
    }
  }

  private void writeEntries(
      EngineTransaction transaction,
      List<EntryChange> changes,
      Object[] row,
      LockMode onDuplicate) {
    for (EntryChange change : changes) {
      markDeleted(transaction, change.index(), change.removed());
      for (byte[] key : change.added()) {
        unique.addEntry(transaction, change.index(), row, key, onDuplicate);
      }
    }
  }

  private static void markDeleted(
      EngineTransaction transaction, IndexTree index, List<byte[]> keys) {
    for (byte[] key : keys) {
      RecordWrite.entry(transaction, index, key, Version.DELETED).run();
    }
  }

  /** A row is changed in all its trees or in none, whatever the statement does about the error. */
  private static void undoRow(EngineTransaction transaction, Savepoint before, EngineException e) {
    if (transaction.active()) {
      try {
        transaction.rollbackTo(before);
      } catch (RuntimeException second) {
        e.addSuppressed(second);
      }
    }
  }

  private void insertClustered(
      EngineTransaction transaction,
      Object[] row,
      List<EntryChange> changes,
      byte[] key,
      byte[] version,
      LockMode onDuplicate) {
    long id = transaction.id();
    long pointer = transaction.writeUndo(UndoRecord.insert(id, table.id(), key));
    Version.stamp(version, id, pointer, 0);
    byte[] marked = null;
    while (true) {
      byte[] expected = marked;
      RecordWrite write =
          new RecordWrite(
              transaction,
              table.clustered(),
              key,
              version,
              stored -> stored == null || sameVersion(stored, expected),
              onDuplicate);
      if (write.run()) {
        return;
      }
      byte[] found = Version.checked(write.found());
      if (!Version.deleted(found)) {
        throw table.clustered().codec().duplicate(row);
      }
      // The key's last row is only marked: what is added is a new version of it.
      marked = found;
      Version.stamp(version, id, transaction.writeUndo(undoOf(id, key, found, true, changes)), 0);
    }
  }

  private UndoRecord undoOf(
      long id, byte[] key, byte[] version, boolean indexesChanged, List<EntryChange> changes) {
    List<IndexEntry> added = new ArrayList<>(changes.size());
    for (EntryChange change : changes) {
      for (byte[] entry : change.added()) {
        added.add(new IndexEntry(change.index().id(), entry));
      }
    }
    return new UndoRecord(
        UndoRecord.Kind.UPDATE,
        id,
        table.id(),
        key,
        Version.trx(version),
        Version.pointer(version),
        Version.flags(version),
        indexesChanged,
        added,
        Version.columns(version));
  }

  void update(EngineTransaction transaction, VersionedRow current, Object[] row) {
    transaction.writeId();
    byte[] key = current.key();
    long rowId = table.rowId(key);
    Savepoint before = transaction.savepoint();
    try {
      if (!table.hiddenKey() && table.clustered().changes(current, row)) {
        byte[] moved = table.clustered().codec().encode(row, rowId);
        if (!Arrays.equals(moved, key)) {
          delete(transaction, current);
          insert(transaction, row, LockMode.SHARED);
          return;
        }
      }
      updateInPlace(transaction, current, row, rowId);
    } catch (EngineException e) {
      undoRow(transaction, before, e);
      throw e;
    }
  }

  private void updateInPlace(
      EngineTransaction transaction, VersionedRow current, Object[] row, long rowId) {
    long id = transaction.id();
    byte[] version = table.rows().encode(row, Version.HEADER);
    VersionedRow base = current;
    while (true) {
      List<EntryChange> changes = entryChanges(base, row, rowId);
      UndoRecord undo = undoOf(id, base.key(), base.version(), !changes.isEmpty(), changes);
      Version.stamp(version, id, transaction.writeUndo(undo), 0);
      byte[] met = replace(transaction, base, version);
      if (met == null) {
        writeEntries(transaction, changes, row, LockMode.SHARED);
        return;
      }
      // This transaction has changed the row since it was read.
      base = new VersionedRow(table, base.key(), met);
    }
  }

  private List<EntryChange> entryChanges(VersionedRow base, Object[] row, long rowId) {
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

  /** Puts the version in the place of the base's; returns null, or what is there instead. */
  private byte[] replace(EngineTransaction transaction, VersionedRow base, byte[] version) {
    RecordWrite write =
        new RecordWrite(
            transaction,
            table.clustered(),
            base.key(),
            version,
            stored -> sameVersion(stored, base.version()),
            LockMode.EXCLUSIVE);
    if (write.run()) {
      transaction.countModifiedRow();
      return null;
    }
    byte[] found = Version.checked(write.found());
    if (found == null || Version.deleted(found)) {
      throw new IllegalStateException("the row was deleted after it was read for a change");
    }
    return found;
  }

  private static boolean sameVersion(byte[] a, byte[] b) {
    return a != null
        && b != null
        && Version.pointer(a) == Version.pointer(b)
        && Version.trx(a) == Version.trx(b);
  }

  void delete(EngineTransaction transaction, VersionedRow current) {
    transaction.writeId();
    Savepoint before = transaction.savepoint();
    try {
      deleteMark(transaction, current);
    } catch (EngineException e) {
      undoRow(transaction, before, e);
      throw e;
    }
  }

  private void deleteMark(EngineTransaction transaction, VersionedRow current) {
    long id = transaction.id();
    byte[] key = current.key();
    long rowId = table.rowId(key);
    VersionedRow base = current;
    while (true) {
      byte[] old = base.version();
      long pointer =
          transaction.writeUndo(
              UndoRecord.delete(
                  id, table.id(), key, Version.trx(old), Version.pointer(old), Version.flags(old)));
      byte[] met =
          replace(transaction, base, Version.withHeader(old, id, pointer, Version.DELETED));
      if (met == null) {
        break;
      }
      base = new VersionedRow(table, key, met);
    }
    table.counters().rows.decrement();
    for (IndexTree index : table.secondaries()) {
      markDeleted(transaction, index, index.codec().entries(base::get, rowId));
    }
  }
}
