package io.polarj.sql.exec.write;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowBatch.Attempt;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException.DuplicateKey;
import io.polarj.engine.schema.ArrayValues;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.session.Session;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/**
 * Changes the rows of one table for one statement. Values must already have their columns' types,
 * and existing rows must be locked exclusively. Each method returns whether it wrote the row. After
 * an exception, the caller rolls back the statement. Used by one thread.
 */
public final class TableWriter {
  /** Handles an existing row that has a unique key of the new row. */
  public interface ConflictHandler {
    Resolution resolve(Row existing, Object[] row);
  }

  /** What becomes of a new row after a conflict. */
  public enum Resolution {
    RETRIED,
    DISCARDED,
    /** The handler has stored it in place of the existing row. */
    STORED
  }

  private final WriteTarget target;
  private final Execution execution;
  private final Transaction transaction;
  private final Table table;
  private final Placement placement;
  private final RowStore store;
  private final GeneratedIds ids;
  private final RowTriggers triggers;
  private int rowNumber;

  /** Whether IGNORE may have to undo more of a row's change than the engine does by itself. */
  private boolean needsSavepoints;

  private int lateDuplicates;

  TableWriter(WriteTarget target, Execution execution, int expectedInserts) {
    this.target = target;
    this.execution = execution;
    needsSavepoints = target.ignore();
    transaction = execution.transaction();
    placement = Placement.of(target.table(), target.namedLeaves(), execution);
    table = execution.table(target.ordinal());
    triggers = new RowTriggers(table.def(), execution);
    store = new RowStore(target.engine(), table, placement);
    ids =
        new GeneratedIds(
            table.def(), table::advanceAutoIncrement, Session.of(execution), expectedInserts);
  }

  /**
   * Lets the engine write many rows together, unless each row needs a savepoint or fires triggers.
   * The caller must call {@link #finish} before it reports success.
   */
  public TableWriter batched() {
    if (!triggers.any() && !(target.ignore() && store.hasForeignKeys())) {
      needsSavepoints = false;
      // IGNORE could discard a deferred row that is already in the binary log.
      if (!(target.ignore() && store.logsRows())) {
        store.beginBatch(duplicate -> {
          reject(violation(duplicate));
          lateDuplicates++;
        });
      }
    }
    return this;
  }

  /**
   * Writes the remaining rows. Returns how many of the rows that {@link #insert} accepted were then
   * ignored, because another transaction inserted their key first.
   */
  public int finish() {
    store.finish();
    return lateDuplicates;
  }

  /**
   * Inserts a row whose generated columns are computed, and fills in its AUTO_INCREMENT value. If
   * {@code onConflict} is null, a duplicate key is a violation.
   */
  public boolean insert(Object[] row, ConflictHandler onConflict) {
    boolean inserted =
        write(() -> {
          rowNumber++;
          target.checks().require(row, execution);
          ids.assign(row);
          if (onConflict != null) {
            return insertOrResolve(row, onConflict);
          }
          execution.session().statistics().increment(StatusCounter.HANDLER_WRITE);
          insertRow(row, LockMode.SHARED);
          return true;
        });
    if (inserted) {
      ids.inserted(row);
      triggers.fire(Trigger.Point.AFTER_INSERT, null, row);
    }
    return inserted;
  }

  /** Whether a foreign key could carry a change of this table to the other one. */
  public boolean mayCascadeTo(TableDef other) {
    return store.isReferenced() && !other.foreignKeys().isEmpty();
  }

  public boolean hasGeneratedColumns() {
    return !target.generated().isEmpty();
  }

  /** Recomputes the generated columns whose inputs are {@code assigned} or have changed. */
  public void updateGeneratedColumns(
      Row current, Object[] row, IntPredicate assigned, boolean adjusts) {
    target.generated().update(current, row, assigned, execution, ++rowNumber, adjusts);
  }

  /** Writes the new version of a row, whose generated columns are computed. */
  public boolean update(Row current, Object[] row) {
    return write(() -> {
      target.checks().require(row, execution);
      execution.session().statistics().increment(StatusCounter.HANDLER_UPDATE);
      store.update(current, row);
      ids.updated(current, row);
      triggers.fire(Trigger.Point.AFTER_UPDATE, current, row);
      return true;
    });
  }

  /**
   * Like {@link #update}, but {@code values} may lack the columns that keep their value. The table
   * must have no triggers, checks or generated columns.
   */
  public boolean assign(Row current, int[] columns, Object[] values) {
    return write(() -> {
      execution.session().statistics().increment(StatusCounter.HANDLER_UPDATE);
      store.assign(current, columns, values);
      ids.updated(current, values);
      return true;
    });
  }

  /** For REPLACE: overwrites a row with a checked new one, and fires no trigger. */
  public void overwrite(Row existing, Object[] row) {
    execution.session().statistics().increment(StatusCounter.HANDLER_UPDATE);
    store.update(existing, row);
  }

  public boolean delete(Row row) {
    // An earlier row's cascade may have changed or deleted this row since the statement read it.
    Row current = store.changedByCascade() || triggers.any() ? find(keyOf(row)) : row;
    if (current == null) {
      return false;
    }
    // If IGNORE skips the row, the trigger's changes remain.
    fireBefore(Trigger.Point.BEFORE_DELETE, current, null);
    return write(() -> {
      execution.session().statistics().increment(StatusCounter.HANDLER_DELETE);
      store.delete(current);
      triggers.fire(Trigger.Point.AFTER_DELETE, current, null);
      return true;
    });
  }

  /** Moves the AUTO_INCREMENT counter past the id of a row that is about to replace another. */
  public void reserveId(Object[] row) {
    ids.reserveGiven(row);
  }

  /**
   * The caller fires BEFORE INSERT and BEFORE UPDATE while it completes the new row. This class
   * fires the others.
   */
  public RowTriggers triggers() {
    return triggers;
  }

  /** Fires BEFORE triggers. They must not reach the existing row through a foreign key cascade. */
  public void fireBefore(Trigger.Point point, Row current, Object[] row) {
    if (row != null && triggers.readsGeneratedColumn(point)) {
      target.generated().compute(row, execution, rowNumber + 1, target.ignore());
    }
    triggers.fire(point, current, row);
    if (current != null && triggers.any() && !table.def().foreignKeys().isEmpty()) {
      Row stored = find(keyOf(current));
      if (stored == null || !Arrays.deepEquals(stored.toArray(), current.toArray())) {
        throw SqlError.CANT_UPDATE_USED_TABLE.with(table.def().name());
      }
    }
  }

  /** Locks and returns the row with these values in its row key columns, or returns null. */
  public Row find(Object[] key) {
    return find(table.def().primary(), key);
  }

  private Row find(IndexDef unique, Object[] key) {
    return placement.holding(table, unique, key).get(transaction, unique, key, ReadMode.FOR_UPDATE);
  }

  /** The first AUTO_INCREMENT value that was generated for an inserted row, or 0. */
  public long firstGeneratedId() {
    return ids.firstGenerated();
  }

  private Object[] keyOf(Row row) {
    return Arrays.stream(table.def().rowKeyColumns()).mapToObj(row::get).toArray();
  }

  private void insertRow(Object[] row, LockMode onDuplicate) {
    try {
      store.insert(row, onDuplicate);
    } catch (DuplicateKey e) {
      ids.rejectedAsDuplicate(row);
      throw e;
    }
  }

  private boolean insertOrResolve(Object[] row, ConflictHandler onConflict) {
    while (true) {
      Resolution resolution =
          switch (insertOrLock(row)) {
            case Attempt.Inserted _ -> Resolution.STORED;
            case Attempt.Exists(Row existing) -> onConflict.resolve(existing, row);
            case Attempt.Declined _ -> Resolution.RETRIED;
          };
      if (resolution != Resolution.RETRIED) {
        return resolution == Resolution.STORED;
      }
      execution.session().checkInterrupted();
    }
  }

  /** Declines only if the conflicting row has disappeared. */
  private Attempt insertOrLock(Object[] row) {
    execution.session().statistics().increment(StatusCounter.HANDLER_WRITE);
    try {
      Attempt attempt = store.insertOrLock(row);
      if (attempt instanceof Attempt.Exists) {
        ids.rejectedAsDuplicate(row);
      }
      return attempt instanceof Attempt.Declined ? insertOrLockWaiting(row) : attempt;
    } catch (ConstraintViolation e) {
      ids.discard();
      throw e;
    }
  }

  private Attempt insertOrLockWaiting(Object[] row) {
    Savepoint before = transaction.savepoint();
    try {
      insertRow(row, LockMode.EXCLUSIVE);
      return Attempt.INSERTED;
    } catch (DuplicateKey duplicate) {
      transaction.rollbackTo(before);
      Row existing = conflictingRow(duplicate, row);
      return existing == null ? Attempt.DECLINED : new Attempt.Exists(existing);
    }
  }

  private Row conflictingRow(DuplicateKey duplicate, Object[] row) {
    IndexDef index =
        table.def().indexes().stream()
            .filter(i -> i.name().equals(duplicate.index()))
            .findFirst()
            .orElseThrow();
    Object[] key =
        ArrayValues.storedParts(table.def(), index).stream()
            .map(part -> row[part.column()])
            .toArray();
    if (index.kind() != IndexKind.MULTI_VALUED) {
      return find(index, key);
    }
    for (byte[] element : ArrayValues.keys((byte[]) key[0])) {
      key[0] = element;
      Row existing = table.get(transaction, index, key, ReadMode.FOR_UPDATE);
      if (existing != null) {
        return existing;
      }
    }
    return null;
  }

  /** Runs one row's change. With IGNORE, a violation undoes the change and its cascades. */
  private boolean write(BooleanSupplier change) {
    execution.stopMonitor();
    Savepoint before = needsSavepoints ? transaction.savepoint() : null;
    ConstraintViolation violation;
    try {
      return change.getAsBoolean();
    } catch (DuplicateKey e) {
      violation = violation(e);
    } catch (ConstraintViolation e) {
      violation = e;
    }
    if (before != null) {
      transaction.rollbackTo(before);
    }
    reject(violation);
    return false;
  }

  private ConstraintViolation violation(DuplicateKey e) {
    return new ConstraintViolation(
        SqlError.DUP_ENTRY, e.key(), table.def().name() + "." + e.index());
  }

  private void reject(ConstraintViolation violation) {
    if (!target.ignore()) {
      throw violation.toError();
    }
    violation.warn(Session.of(execution));
  }
}
