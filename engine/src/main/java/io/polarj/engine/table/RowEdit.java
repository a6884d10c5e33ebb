package io.polarj.engine.table;

import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.UndoRecord;
import java.util.List;

/**
 * A change of one clustered record, computed but not yet written.
 *
 * @param base the version that is replaced; null for an insert
 * @param version the new version, which still lacks its transaction id and roll pointer
 * @param values the new column values; null for a delete. An update without entries may lack the
 *     unchanged ones.
 */
record RowEdit(
    VersionedRow base,
    byte[] version,
    Object[] values,
    UndoRecord undo,
    List<EntryChange> entries) {
  byte[] key() {
    return undo.key();
  }

  /** The effect on the number of rows. */
  int addedRows() {
    return (values == null ? 0 : 1) - (base == null ? 0 : 1);
  }

  /** Whether the stored value, which is null for an absent key, is the one to be replaced. */
  boolean expects(byte[] stored) {
    return base == null ? stored == null : Version.same(stored, base.version());
  }

  /** Completes the new version with the position of its undo record. */
  byte[] stamped(long rollPointer) {
    return Version.stamp(version, undo.trxId(), rollPointer, values == null ? Version.DELETED : 0);
  }

  /** Undoing an insert or a delete changes only the row's header, so it needs no claim. */
  void reserveForRollback(EngineTransaction transaction) {
    if (base != null && values != null) {
      transaction.undo().reserveForRollback(base.version().length, version.length);
    } else {
      transaction.undo().changesRow(version.length);
    }
  }

  /** Whether writing the entries can find a duplicate key. */
  boolean addsUniqueEntry() {
    for (EntryChange change : entries) {
      if (change.index().def().unique() && !change.added().isEmpty()) {
        return true;
      }
    }
    return false;
  }
}
