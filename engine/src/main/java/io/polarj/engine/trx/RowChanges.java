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

  /**
   * Undoes the change if the row still has the version with that roll pointer. Otherwise the change
   * never happened or is already undone, and this does nothing.
   */
  void undo(UndoRecord record, long rollPointer, Inserts inserts);

  /**
   * Removes the records that the changes made obsolete, if they are delete-marked by a transaction
   * that ended at or below the bound. Returns false if it stopped early because {@code yields} was
   * true; the call must then be repeated.
   */
  boolean purge(List<Ended> changes, long bound, BooleanSupplier yields);
}
