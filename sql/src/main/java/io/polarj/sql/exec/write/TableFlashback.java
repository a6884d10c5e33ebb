package io.polarj.sql.exec.write;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.error.EngineException.DuplicateKey;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.spill.SpillList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes a table's rows equal to its past rows: merges the two in primary key order and writes the
 * differences, without triggers or cascades. Single-use.
 *
 * <p>Rows may have exchanged unique values. A row whose unique values differ is therefore deleted,
 * and all inserts follow the merge. Each change is valid on its own, so a binlog replica can repeat
 * them in order.
 */
@NullMarked
public final class TableFlashback {
  private final Engine engine;
  private final Table table;
  private final Table past;
  private final TableDef def;
  private final RowChecks checks;
  private final Execution execution;
  private final KeyCodec primaryKey;
  private final int[] uniqueColumns;
  private final List<DeferredKeyCheck> foreignKeys;
  private final SpillList<Row> inserts;
  private long changedRows;

  public TableFlashback(
      Engine engine, Table table, Table past, RowChecks checks, Execution execution) {
    this.engine = engine;
    this.table = table;
    this.past = past;
    this.checks = checks;
    this.execution = execution;
    def = table.def();
    primaryKey = new KeyCodec(def, def.primary()).whole();
    uniqueColumns =
        def.indexes().stream()
            .filter(index -> index.primary() || index.unique())
            .flatMap(index -> index.columns().stream())
            .mapToInt(IndexColumn::column)
            .toArray();
    foreignKeys =
        execution.session().variable(Variables.FOREIGN_KEY_CHECKS)
            ? DeferredKeyCheck.of(def, engine, execution)
            : List.of();
    inserts = new SpillList<>(execution.memory(), Row.class);
  }

  /**
   * Returns the number of rows that differed. The caller has blocked other writers.
   *
   * @param reader sees the table's current rows when it scans in that mode
   */
  public long restoreRows(Transaction reader, ReadMode mode) {
    try (inserts) {
      Partitioning partitioning = Partitioning.of(def);
      if (partitioning == null) {
        merge(reader, mode, UnaryOperator.identity());
      } else {
        for (int i = 0; i < partitioning.leaves().size(); i++) {
          int[] leaf = {i};
          merge(reader, mode, whole -> whole.partitions(leaf, false));
        }
      }
      insertRows();
    } catch (DuplicateKey e) {
      throw EngineErrors.translated(e, def.name(), "");
    } catch (ConstraintViolation e) {
      throw e.toError();
    }
    return changedRows;
  }

  /** Called after the rows of all the statement's tables are restored. */
  public void verifyForeignKeys() {
    foreignKeys.forEach(key -> key.verify(engine, execution));
  }

  private void insertRows() {
    RowStore store = beginBatch();
    for (int i = 0; i < inserts.size(); i++) {
      execution.tick();
      store.insert(inserts.get(i).toArray(), LockMode.SHARED);
    }
    store.finish();
  }

  private RowStore beginBatch() {
    RowStore store = RowStore.withoutForeignKeys(engine, table, execution);
    store.beginBatch(duplicate -> {
      throw duplicate;
    });
    return store;
  }

  private void merge(Transaction reader, ReadMode mode, UnaryOperator<Table> part) {
    RowStore store = beginBatch();
    try (RowCursor currentRows = scan(part.apply(table), reader, mode);
        RowCursor pastRows = scan(part.apply(past), execution.transaction(), ReadMode.SNAPSHOT)) {
      Row current = currentRows.next();
      Row old = pastRows.next();
      while (current != null || old != null) {
        execution.tick();
        if (current == null || (old != null && precedes(old, current))) {
          restore(store, null, old);
          old = pastRows.next();
        } else if (old == null || precedes(current, old)) {
          restore(store, lock(part.apply(table), current), null);
          current = currentRows.next();
        } else {
          if (!Arrays.deepEquals(current.toArray(), old.toArray())) {
            restore(store, lock(part.apply(table), current), old);
          }
          current = currentRows.next();
          old = pastRows.next();
        }
      }
    }
    store.finish();
  }

  private Row lock(Table part, Row row) {
    Object[] key = Arrays.stream(def.rowKeyColumns()).mapToObj(row::get).toArray();
    return part.get(execution.transaction(), def.primary(), key, ReadMode.FOR_UPDATE);
  }

  private boolean precedes(Row first, Row second) {
    return Arrays.compareUnsigned(key(first), key(second)) < 0;
  }

  private RowCursor scan(Table rows, Transaction reader, ReadMode mode) {
    return rows.scan(reader, def.primary(), KeyRange.ALL, false, false, mode);
  }

  private byte[] key(Row row) {
    return primaryKey.encode(row, def.hasPrimaryKey() ? 0 : (Long) row.get(row.columns()));
  }

  private void restore(RowStore store, @Nullable Row current, @Nullable Row old) {
    changedRows++;
    foreignKeys.forEach(key -> key.changed(current, old));
    if (old != null) {
      Object[] values = old.toArray();
      // ALTER TABLE may have added a constraint or lowered the AUTO_INCREMENT counter since.
      checks.require(values, execution);
      store.observeId(values);
      if (current != null && !KeyColumns.differ(uniqueColumns, current, values)) {
        store.update(current, values);
        return;
      }
      inserts.add(old);
    }
    if (current != null) {
      store.delete(current);
    }
  }
}
