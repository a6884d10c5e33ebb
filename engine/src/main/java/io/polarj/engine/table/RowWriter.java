package io.polarj.engine.table;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.trx.EngineTransaction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Inserts, updates and deletes one row at a time. A change writes its undo record, the clustered
 * record and the secondary entries in that order, each in an mtr of its own. Rollback copes with
 * any prefix of these. The clustered record is replaced only if it is the version that the undo
 * record describes. Written records are locked implicitly; see {@link RecordWrite}. Thread-safe.
 */
final class RowWriter {
  private final TableData table;
  private final RowEdits edits;
  private final UniqueCheck unique = new UniqueCheck();

  RowWriter(TableData table) {
    this.table = table;
    this.edits = new RowEdits(table);
  }

  RowEdits edits() {
    return edits;
  }

  void insert(
      EngineTransaction transaction,
      Object[] row,
      LockMode onDuplicate,
      Consumer<IndexDef> beforeIndex) {
    insert(transaction, edits.insert(transaction.writeId(), row), onDuplicate, beforeIndex);
  }

  void insert(
      EngineTransaction transaction,
      RowEdit edit,
      LockMode onDuplicate,
      Consumer<IndexDef> beforeIndex) {
    atomically(
        transaction,
        () -> {
          beforeIndex.accept(table.clustered().def());
          insertClustered(transaction, edit, onDuplicate);
          count(transaction, edit);
          for (EntryChange change : edit.entries()) {
            beforeIndex.accept(change.index().def());
            writeEntries(transaction, change, edit.values(), onDuplicate);
          }
        });
  }

  void update(EngineTransaction transaction, VersionedRow current, Object[] row) {
    long id = transaction.writeId();
    atomically(
        transaction,
        () -> {
          if (edits.moves(current, row)) {
            delete(transaction, current);
            insert(transaction, row, LockMode.SHARED, _ -> {});
          } else {
            replace(transaction, current, base -> edits.update(id, base, row));
          }
        });
  }

  void delete(EngineTransaction transaction, VersionedRow current) {
    long id = transaction.writeId();
    atomically(transaction, () -> replace(transaction, current, base -> edits.delete(id, base)));
  }

  /**
   * Changes a row in all its trees or in none, regardless of how the statement handles an error.
   */
  private static void atomically(EngineTransaction transaction, Runnable change) {
    Savepoint before = transaction.savepoint();
    try {
      change.run();
    } catch (EngineException e) {
      if (transaction.active()) {
        try {
          transaction.rollbackTo(before);
        } catch (RuntimeException second) {
          e.addSuppressed(second);
        }
      }
      throw e;
    }
  }

  private void insertClustered(EngineTransaction transaction, RowEdit edit, LockMode onDuplicate) {
    edit.reserveForRollback(transaction);
    long pointer = transaction.undo().write(edit.undo());
    byte[] marked = null;
    while (true) {
      byte[] expected = marked;
      RecordWrite write =
          new RecordWrite(
              transaction,
              table.clustered(),
              edit.key(),
              edit.stamped(pointer),
              stored -> stored == null || Version.same(stored, expected),
              onDuplicate);
      if (write.run()) {
        return;
      }
      marked = Version.checked(write.found());
      if (!Version.deleted(marked)) {
        throw table.clustered().codec().duplicate(edit.values());
      }
      // The key has a delete-marked row, so the insert becomes a new version of it.
      transaction.undo().reserveForRollback(marked.length, edit.version().length);
      pointer = transaction.undo().write(edits.reinsertUndo(edit, marked));
    }
  }

  private void replace(
      EngineTransaction transaction, VersionedRow current, Function<VersionedRow, RowEdit> change) {
    VersionedRow base = current;
    while (true) {
      RowEdit edit = change.apply(base);
      edit.reserveForRollback(transaction);
      RecordWrite write =
          new RecordWrite(
              transaction,
              table.clustered(),
              edit.key(),
              edit.stamped(transaction.undo().write(edit.undo())),
              edit::expects,
              LockMode.EXCLUSIVE);
      if (write.run()) {
        count(transaction, edit);
        for (EntryChange entries : edit.entries()) {
          writeEntries(transaction, entries, edit.values(), LockMode.SHARED);
        }
        return;
      }
      byte[] found = Version.checked(write.found());
      if (found == null || Version.deleted(found)) {
        throw new IllegalStateException(
            "the row was deleted between its locking read and its update");
      }
      // This transaction has changed the row since it was read.
      base = new VersionedRow(table, base.key(), found);
    }
  }

  /** Accounts for a clustered record that has been written. */
  void count(EngineTransaction transaction, RowEdit edit) {
    transaction.countModifiedRow();
    if (edit.addedRows() != 0) {
      table.counters().rows.add(edit.addedRows());
    }
  }

  void writeEntries(
      EngineTransaction transaction, EntryChange change, Object[] row, LockMode onDuplicate) {
    IndexTree index = change.index();
    for (byte[] key : change.removed()) {
      if (!putBlindly(transaction, index, key, Version.DELETED)) {
        RecordWrite.entry(transaction, index, key, Version.DELETED).run();
      }
    }
    for (byte[] key : change.added()) {
      if (!putBlindly(transaction, index, key, 0)) {
        unique.addEntry(transaction, index, row, key, onDuplicate);
      }
    }
  }

  /** The transaction has locked the row, so no other one can still be changing its entries. */
  private static boolean putBlindly(
      EngineTransaction transaction, IndexTree index, byte[] key, int flags) {
    return index.putBlindly(key, Version.entry(transaction.id(), flags));
  }
}
