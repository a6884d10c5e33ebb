package io.polarj.engine.temporary;

import java.util.ArrayList;

/** The uncommitted changes to a session's temporary tables. Used by the session's thread only. */
public final class TemporaryUndo {
  /** {@code before} is null for an insert, and {@code after} for a delete. */
  private record Change(TemporaryTable table, TemporaryRow before, TemporaryRow after) {}

  private final ArrayList<Change> changes = new ArrayList<>();

  void add(TemporaryTable table, TemporaryRow before, TemporaryRow after) {
    changes.add(new Change(table, before, after));
  }

  /** Releases the rows of a dropped table. Savepoints keep their positions. */
  void forget(TemporaryTable table) {
    changes.replaceAll(change -> change != null && change.table() == table ? null : change);
  }

  public int savepoint() {
    return changes.size();
  }

  public void rollbackTo(int savepoint) {
    while (changes.size() > savepoint) {
      Change change = changes.removeLast();
      if (change != null) {
        change.table().replace(change.after(), change.before());
        change.table().release(change.after());
      }
    }
  }

  public void commit() {
    if (changes.isEmpty()) {
      return;
    }
    for (Change change : changes) {
      if (change != null) {
        change.table().release(change.before());
      }
    }
    changes.clear();
    changes.trimToSize();
  }
}
