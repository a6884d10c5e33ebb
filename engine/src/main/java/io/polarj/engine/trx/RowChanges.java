package io.polarj.engine.trx;

import java.util.List;
import java.util.function.BooleanSupplier;

/** Undoes and purges row changes: what transactions know of tables. Any thread. */
public interface RowChanges {
  /**
   * A change of a transaction that has ended. {@code undone}: something in that transaction was
   * rolled back, so inserted rows may be delete-marked too.
   */
  record Ended(UndoRecord record, boolean undone) {}

  /**
   * Undoes the change if the row still has the version with that roll pointer; does nothing if it
   * has another one, because the change never happened or was undone already.
   */
  void undo(UndoRecord record, long rollPointer);

  /**
   * Removes the records that the changes left behind, if they are delete-marked by a transaction
   * that ended at or below the bound. Returns false if it stopped early because {@code yields} was
   * true; the call must then be repeated.
   */
  boolean purge(List<Ended> changes, long bound, BooleanSupplier yields);
}
