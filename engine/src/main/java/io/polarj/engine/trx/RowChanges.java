package io.polarj.engine.trx;

import java.util.List;
import java.util.function.BooleanSupplier;

/** The table operations that rollback and purge need. Thread-safe. */
public interface RowChanges {
  /**
   * A change of a transaction that has ended. If {@code undone}, the transaction was rolled back at
   * least in part, so its inserted rows may be delete-marked too.
   */
  record Ended(UndoRecord record, boolean undone) {}

  /** What a rollback does with the records of an insert whose key was new. */
  enum Inserts {
    /** Removes them, so that no later statement can lock them. */
    REMOVE,
    /** Leaves them to purge. Their keys stay locked until the transaction ends. */
    MARK
  }

  /** A change that is to be undone, and the position of its undo record. */
  record Change(UndoRecord record, long rollPointer) {
    public byte[] key() {
      return record.key();
    }
  }

  /**
   * Undoes one transaction's changes of different rows of one table. It skips a change if the row
   * has another version: the change then never happened or is already undone.
   *
   * @param beforeStep runs before each bounded amount of work, while no page is latched
   */
  void undo(List<Change> changes, Inserts inserts, Runnable beforeStep);

  /**
   * Removes the records that the changes made obsolete, if they are delete-marked by a transaction
   * that ended at or below the bound. Returns false if it stopped early because {@code yields} was
   * true; the call must then be repeated.
   */
  boolean purge(List<Ended> changes, long bound, BooleanSupplier yields);
}
