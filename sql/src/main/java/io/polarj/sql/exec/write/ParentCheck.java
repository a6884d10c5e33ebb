package io.polarj.sql.exec.write;

import io.polarj.engine.api.Reference;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionEngine;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.catalog.text.ForeignKeyText;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.session.Session;
import java.util.Arrays;

/** The child's side of one foreign key during a statement: finds and locks parent rows. */
final class ParentCheck {
  private final TransactionEngine engine;
  private final Transaction transaction;
  private final Reference reference;
  private final KeyColumns childColumns;
  private final String childIndex;
  private Table parent;
  private KeyColumns parentColumns;

  ParentCheck(TransactionEngine engine, Transaction transaction, Reference reference) {
    this.engine = engine;
    this.transaction = transaction;
    this.reference = reference;
    childColumns = new KeyColumns(reference.child(), reference.key().columns());
    childIndex = childColumns.index().name();
  }

  boolean keyChanges(Row before, Object[] after) {
    return childColumns.differ(before, after);
  }

  /** Locks the row's parent. Returns false if the row needs a parent and has none. */
  boolean lockParent(Object[] row) {
    Object[] key = childColumns.of(column -> row[column]);
    return key == null || lockKey(key);
  }

  /** Locks a parent with this key. Returns false if there is none. */
  boolean lockKey(Object[] key) {
    return openParent() && parentColumns.lockIfPresent(parent, transaction, key);
  }

  /** Whether a parent finds its children through this index. */
  boolean uses(IndexDef index) {
    return index.name().equals(childIndex);
  }

  /** Such a row needs no lookup, which could precede its own entry in the parent index. */
  boolean isOwnParent(Object[] row) {
    ForeignKey key = reference.key();
    return key.references(reference.child())
        && Arrays.deepEquals(
            childColumns.of(column -> row[column]),
            new KeyColumns(reference.child(), key.parentColumns()).of(column -> row[column]));
  }

  ConstraintViolation violation(Session session) {
    return new ConstraintViolation(
        SqlError.NO_REFERENCED_ROW, ForeignKeyText.describe(reference, session));
  }

  private boolean openParent() {
    if (parent == null) {
      ForeignKey key = reference.key();
      try {
        parent = engine.openTable(transaction, key.parentSchema(), key.parentTable());
      } catch (EngineException.NoSuchTable _) {
        // The parent was dropped, or never created, while foreign_key_checks was off.
        return false;
      }
      parentColumns = new KeyColumns(parent.def(), key.parentColumns());
    }
    return true;
  }
}
