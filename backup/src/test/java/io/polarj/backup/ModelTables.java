package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.schema.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rows that a database must have, by table. Each statement runs on an engine and returns the
 * new model. Immutable.
 */
record ModelTables(Map<String, List<Long>> rows) {
  static final ModelTables EMPTY = new ModelTables(Map.of());
  static final String SCHEMA = "s";
  private static final int WAIT_SECONDS = 60;

  /** Reads every index of every table. */
  static ModelTables read(PrimaryEngine engine) {
    Map<String, List<Long>> rows = new TreeMap<>();
    Transaction transaction = engine.begin(IsolationLevel.REPEATABLE_READ, true);
    try {
      for (TableDef def : engine.catalog().tables(SCHEMA)) {
        Table table = engine.openTable(transaction, SCHEMA, def.name());
        for (IndexDef index : def.indexes()) {
          List<Long> ids = new ArrayList<>();
          try (RowCursor cursor =
              table.scan(transaction, index, KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
            for (Row row; (row = cursor.next()) != null; ) {
              ids.add(row.getLong(1));
            }
          }
          assertThat(ids).isEqualTo(rows.computeIfAbsent(def.name(), _ -> ids));
        }
      }
    } finally {
      transaction.rollback();
    }
    return new ModelTables(rows);
  }

  ModelTables create(PrimaryEngine engine, String table) {
    ColumnType number = ColumnType.of(TypeKind.BIGINT);
    engine.createTable(
        new TableDef(
            0,
            0,
            SCHEMA,
            table,
            List.of(ColumnDef.of("id", number, false), ColumnDef.of("copy", number, false)),
            List.of(new IndexDef(0, "PRIMARY", true, true, List.of(new IndexColumn(0, 0)))),
            Map.of()));
    return with(table, List.of());
  }

  ModelTables insert(PrimaryEngine engine, String table, List<Long> ids) {
    Transaction transaction = engine.begin(IsolationLevel.REPEATABLE_READ, false);
    try {
      Table opened = engine.openTableToWrite(transaction, SCHEMA, table);
      ids.forEach(id -> opened.insert(transaction, new Object[] {id, id}));
    } catch (EngineException e) {
      transaction.rollback();
      throw e;
    }
    transaction.commit();
    return with(table, Stream.concat(rows.get(table).stream(), ids.stream()).sorted().toList());
  }

  /** Rebuilds the table as an LSM tree, in or out of the cold store. */
  ModelTables move(PrimaryEngine engine, String table, boolean cold) {
    TableDef moved =
        new TableStorage(IndexStructure.LSM, cold).applyTo(engine.catalog().table(SCHEMA, table));
    engine.alterTables(
        List.of(new TableChange(ObjectName.of(moved), moved, row -> row)),
        TableChange.Verifier.NONE,
        WAIT_SECONDS);
    return this;
  }

  ModelTables addOrDropIndex(PrimaryEngine engine, String table) {
    if (engine.catalog().table(SCHEMA, table).indexes().size() > 1) {
      engine.dropIndex(SCHEMA, table, "copy", WAIT_SECONDS);
    } else {
      engine.createIndex(
          SCHEMA,
          table,
          new IndexDef(0, "copy", false, false, List.of(new IndexColumn(1, 0))),
          WAIT_SECONDS);
    }
    return this;
  }

  ModelTables compact(PrimaryEngine engine) {
    engine.diagnostics().purgeNow();
    engine.diagnostics().compactLsmTrees();
    return this;
  }

  ModelTables drop(PrimaryEngine engine, String table) {
    engine.dropTable(SCHEMA, table, WAIT_SECONDS);
    return with(table, null);
  }

  private ModelTables with(String table, List<Long> ids) {
    Map<String, List<Long>> changed = new TreeMap<>(rows);
    changed.compute(table, (_, _) -> ids);
    return new ModelTables(changed);
  }
}
