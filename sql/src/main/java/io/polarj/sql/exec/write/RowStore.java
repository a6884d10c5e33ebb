package io.polarj.sql.exec.write;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Reference;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowBatch;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException.DuplicateKey;
import io.polarj.engine.schema.AutoIncrementSequence;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.ForeignKey.Action;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.text.ForeignKeyText;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.context.TableActivity;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.binlog.ChangeCapture;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Writes rows to the engine and enforces foreign keys, for one table and one statement.
 *
 * <p>Two rules prevent orphans at every isolation level. A child is written under a shared lock on
 * its parent's index record. A parent is written first, which waits for those locks and blocks new
 * ones, and its children are then read with a locking scan.
 *
 * <p>Foreign keys are read from the catalog when the statement runs, not when it is planned. DDL
 * that changes a key locks writers out of both tables, so the keys of an open table are stable.
 */
final class RowStore {
  /** InnoDB's limit. The row that the statement itself changes is the first level. */
  private static final int MAX_CASCADE_DEPTH = 15;

  private final Engine engine;
  private final Table table;
  private final Execution execution;
  private final Transaction transaction;
  private final TableActivity.Counts activity;
  private final boolean enforced;
  private final List<ParentCheck> parents = new ArrayList<>();

  /** The store whose referential action writes to this one, or null for the statement's table. */
  private final RowStore cause;

  private final int depth;

  /** Null if the changes are not for the binary log. */
  private final ChangeCapture.Rows logged;

  private List<Children> children;

  /** Takes the changes after which no foreign key is checked. */
  private RowBatch batch;

  private boolean referencesItself;
  private boolean updating;
  private boolean changedByCascade;

  RowStore(Engine engine, Table table, Execution execution) {
    this(engine, table, Placement.of(table.def(), null, execution));
  }

  RowStore(Engine engine, Table table, Placement placement) {
    this(engine, placement.writable(table), placement.execution(), null, true);
  }

  /** A store that neither checks foreign keys nor applies their actions. */
  static RowStore withoutForeignKeys(Engine engine, Table table, Execution execution) {
    Table writable = Placement.of(table.def(), null, execution).writable(table);
    return new RowStore(engine, writable, execution, null, false);
  }

  private RowStore(
      Engine engine, Table table, Execution execution, RowStore cause, boolean foreignKeys) {
    this.engine = engine;
    this.table = table;
    this.execution = execution;
    this.cause = cause;
    depth = cause == null ? 1 : cause.depth + 1;
    transaction = execution.transaction();
    activity = execution.activity(table.def());
    batch = RowBatch.immediate(table, transaction);
    logged = Session.of(execution).binlog().capture().rows(table.def(), transaction);
    enforced =
        foreignKeys
            && Store.of(table.def()).has(Capability.FOREIGN_KEYS)
            && execution.session().variable(Variables.FOREIGN_KEY_CHECKS);
    if (enforced) {
      for (ForeignKey key : table.def().foreignKeys()) {
        parents.add(new ParentCheck(engine, transaction, new Reference(table.def(), key)));
        referencesItself |= key.references(table.def());
      }
    }
  }

  /** Lets the engine defer changes until {@link #finish}: see {@link Table#batch}. */
  void beginBatch(Consumer<DuplicateKey> onLateDuplicate) {
    batch = table.batch(transaction, onLateDuplicate);
  }

  void finish() {
    batch.finish();
  }

  boolean logsRows() {
    return logged != null;
  }

  boolean hasForeignKeys() {
    return !parents.isEmpty() || !children().isEmpty();
  }

  boolean isReferenced() {
    return !children().isEmpty();
  }

  /** Whether a cascade has led back to this table. */
  boolean changedByCascade() {
    return changedByCascade;
  }

  void insert(Object[] row, LockMode onDuplicate) {
    activity.inserted.increment();
    if (onDuplicate == LockMode.SHARED) {
      batch.insert(row, index -> lockParents(index, row));
    } else {
      table.insert(transaction, row, onDuplicate, index -> lockParents(index, row));
    }
    if (logged != null) {
      logged.inserted(row);
    }
  }

  /** Raises the AUTO_INCREMENT counter above the value of a row that is written as given. */
  void observeId(Object[] row) {
    int column = table.def().autoIncrementColumn();
    if (column >= 0 && row[column] != null) {
      long following = AutoIncrementSequence.of(table.def()).after(row[column]);
      table.advanceAutoIncrement(_ -> following);
    }
  }

  /** See {@link RowBatch#insertOrLock}. */
  RowBatch.Attempt insertOrLock(Object[] row) {
    RowBatch.Attempt attempt = batch.insertOrLock(row, index -> lockParents(index, row));
    if (attempt instanceof RowBatch.Attempt.Inserted) {
      activity.inserted.increment();
      if (logged != null) {
        logged.inserted(row);
      }
    }
    return attempt;
  }

  /**
   * As in InnoDB, a foreign key is checked just before its index gets the new entry. A row that is
   * a duplicate in an earlier index therefore locks no parent.
   */
  private void lockParents(IndexDef index, Object[] row) {
    for (ParentCheck check : parents) {
      if (check.uses(index) && !check.isOwnParent(row) && !check.lockParent(row)) {
        throw check.violation(Session.of(execution));
      }
    }
  }

  void update(Row before, Object[] after) {
    activity.updated.increment();
    updating = true;
    boolean parentsLocked = missingParent(before, after) == null;
    try {
      if (parentsLocked && children().isEmpty()) {
        batch.update(before, after);
      } else {
        table.update(transaction, before, after);
      }
    } catch (DuplicateKey e) {
      // InnoDB reports a referenced row in preference to a duplicate key.
      children().stream()
          .filter(c -> !c.key.onUpdate().changesChildren())
          .forEach(c -> c.parentChanged(before, after));
      throw e;
    }
    if (logged != null) {
      logged.updated(before, after);
    }
    children().forEach(rows -> rows.parentChanged(before, after));
    // In a table that references itself, the update may have removed the parent that was found.
    if (!parentsLocked || referencesItself) {
      requireParents(before, after);
    }
  }

  /** See {@link RowBatch#assign}. */
  void assign(Row before, int[] columns, Object[] values) {
    if (logsRows() || hasForeignKeys()) {
      update(before, before.with(columns, values));
    } else {
      activity.updated.increment();
      batch.assign(before, columns, values);
    }
  }

  void delete(Row row) {
    activity.deleted.increment();
    updating = false;
    if (children().isEmpty()) {
      batch.delete(row);
    } else {
      table.delete(transaction, row);
    }
    if (logged != null) {
      logged.deleted(row);
    }
    children().forEach(rows -> rows.parentChanged(row, null));
  }

  /** Checks again after the write, because a row may be its own parent. */
  private void requireParents(Row before, Object[] after) {
    ParentCheck failed = missingParent(before, after);
    if (failed != null) {
      throw failed.violation(Session.of(execution));
    }
  }

  /** Locks the parents of the row's new keys. Returns the first check that fails, or null. */
  private ParentCheck missingParent(Row before, Object[] after) {
    for (ParentCheck check : parents) {
      boolean newKey = before == null || check.keyChanges(before, after);
      boolean missing = (newKey || moves(before, after)) && !check.lockParent(after);
      // During a cascade, an unchanged key may still await its own referential action.
      if (missing && (newKey || cause == null)) {
        return check;
      }
    }
    return null;
  }

  /** Whether the primary key changes. InnoDB then checks the row like a new one. */
  private boolean moves(Row before, Object[] after) {
    TableDef def = table.def();
    return def.hasPrimaryKey() && KeyColumns.differ(def.rowKeyColumns(), before, after);
  }

  private List<Children> children() {
    if (children == null) {
      children = new ArrayList<>();
      if (enforced) {
        for (Reference reference : engine.catalog().referencesTo(ObjectName.of(table.def()))) {
          children.add(new Children(reference));
        }
      }
    }
    return children;
  }

  /** The parent's side of one foreign key: applies its referential actions. */
  private final class Children {
    private final Reference reference;
    private final ForeignKey key;
    private final KeyColumns parentColumns;
    private GeneratedColumns generated;

    Children(Reference reference) {
      this.reference = reference;
      key = reference.key();
      parentColumns = new KeyColumns(table.def(), key.parentColumns());
    }

    /** {@code after} is null if the parent was deleted. */
    void parentChanged(Row before, Object[] after) {
      if (after != null && !parentColumns.differ(before, after)) {
        return;
      }
      Object[] oldKey = parentColumns.of(before::get);
      if (oldKey == null) {
        return;
      }
      Action action = after == null ? key.onDelete() : key.onUpdate();
      if (action.changesChildren()) {
        cascade(action, oldKey, before, after);
      } else {
        restrict(oldKey, before);
      }
    }

    private void restrict(Object[] oldKey, Row before) {
      Table child =
          engine.openTable(transaction, reference.child().schema(), reference.child().name());
      KeyColumns columns = new KeyColumns(child.def(), key.columns());
      boolean referencedItself =
          key.references(child.def()) && Arrays.deepEquals(oldKey, columns.of(before::get));
      if (referencedItself || columns.lockIfPresent(child, transaction, oldKey)) {
        throw violation();
      }
    }

    private void cascade(Action action, Object[] oldKey, Row before, Object[] after) {
      Table child =
          engine.openTableToWrite(
              transaction, reference.child().schema(), reference.child().name());
      KeyColumns columns = new KeyColumns(child.def(), key.columns());
      if (!columns.canMatch(oldKey)) {
        return;
      }
      RowStore store = new RowStore(engine, child, execution, RowStore.this, true);
      try (RowCursor rows =
          child.scan(
              transaction,
              columns.index(),
              KeyRange.prefix(oldKey),
              false,
              false,
              ReadMode.FOR_UPDATE)) {
        rows.lockRowsWithoutGaps();
        for (Row row = rows.next(); row != null; row = rows.next()) {
          beginChildChange(child.def());
          if (action == Action.CASCADE && after == null) {
            store.delete(row);
            continue;
          }
          Object[] values = row.toArray();
          if (action == Action.SET_NULL) {
            columns.setNull(values);
          } else if (!columns.copyChanges(parentColumns, before, after, values)) {
            throw violation();
          }
          // Only virtual columns can change, and MySQL does not validate them in a cascade.
          generated(child.def()).update(row, values, _ -> false, execution, 1, true);
          store.update(row, values);
        }
      } catch (DuplicateKey e) {
        throw SqlError.FOREIGN_DUPLICATE_KEY.with(
            table.def().name(), keyText(after), child.def().name(), e.index());
      }
    }

    private GeneratedColumns generated(TableDef child) {
      if (generated == null) {
        generated = new GeneratedColumns(child, Session.of(execution));
      }
      return generated;
    }

    /** Applies InnoDB's limits: the depth, and no update of a table that is being updated. */
    private void beginChildChange(TableDef child) {
      execution.session().checkInterrupted();
      for (RowStore level = RowStore.this; level != null; level = level.cause) {
        if (level.table.def().id() == child.id()) {
          if (level.updating) {
            throw violation();
          }
          level.changedByCascade = true;
        }
      }
      if (depth >= MAX_CASCADE_DEPTH) {
        throw SqlError.FK_DEPTH_EXCEEDED.with(MAX_CASCADE_DEPTH);
      }
    }

    private String keyText(Object[] parent) {
      return Arrays.stream(table.def().ordinals(key.parentColumns()))
          .mapToObj(column ->
              parent[column] == null
                  ? "NULL"
                  : ValueText.of(parent[column], table.def().columns().get(column).type()))
          .collect(Collectors.joining("-"));
    }

    private ConstraintViolation violation() {
      return new ConstraintViolation(
          SqlError.ROW_IS_REFERENCED, ForeignKeyText.describe(reference, Session.of(execution)));
    }
  }
}
