package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** A table {id BIGINT primary key, value VARBINARY} whose values are random bytes. */
public record Blobs(Engine engine, String name) {
  public static Blobs create(Engine engine, String name) {
    if (!engine.catalog().schemaExists(SCHEMA)) {
      engine.createSchema(SCHEMA);
    }
    ColumnType bytes =
        new ColumnType(TypeKind.VARBINARY, false, 16 << 20, 0, Collation.BINARY, List.of());
    engine.createTable(
        new TableDef(
            0,
            0,
            SCHEMA,
            name,
            List.of(
                ColumnDef.of("id", ColumnType.of(TypeKind.BIGINT), false),
                ColumnDef.of("value", bytes, true)),
            List.of(new IndexDef(0, "PRIMARY", true, true, List.of(new IndexColumn(0, 0)))),
            Map.of()));
    return new Blobs(engine, name);
  }

  Blobs on(Engine other) {
    return new Blobs(other, name);
  }

  /** Inserts or updates a row. */
  void put(Transaction transaction, long id, int length, long seed) {
    byte[] value = new byte[length];
    new Random(seed * 31 + id).nextBytes(value);
    Table table = engine.openTableToWrite(transaction, SCHEMA, name);
    Row row = locked(table, transaction, id);
    if (row == null) {
      table.insert(transaction, new Object[] {id, value});
    } else {
      table.update(transaction, row, new Object[] {id, value});
    }
  }

  /** Commits the rows 0 to {@code count - 1}. */
  void putAll(int count, int length, long seed) {
    Transaction transaction = begin();
    putAll(transaction, count, length, seed);
    transaction.commit();
  }

  void putAll(Transaction transaction, int count, int length, long seed) {
    for (long id = 0; id < count; id++) {
      put(transaction, id, length, seed);
    }
  }

  /** Rewrites row 0 until there are 6 MiB of undo, and stops purge until {@link #shrinkUndo}. */
  public void fillUndo() {
    PrimaryEngine primary = (PrimaryEngine) engine;
    primary.bounds().purgeHorizon(() -> 0);
    for (int i = 0; i <= 32; i++) {
      putAll(1, 200_000, primary.kernel().redo().newestLsn());
    }
  }

  /** Synchronously does the background threads' work of shrinking undo. */
  public static void shrinkUndo(PrimaryEngine primary) {
    primary.bounds().purgeHorizon(() -> Long.MAX_VALUE);
    primary.diagnostics().purgeNow();
    primary.kernel().flushAndCheckpoint();
    primary.kernel().spaceMaintenance().run();
  }

  void delete(Transaction transaction, long id) {
    Table table = engine.openTableToWrite(transaction, SCHEMA, name);
    table.delete(transaction, locked(table, transaction, id));
  }

  /** Without gap locks, transactions with different keys never conflict. */
  Transaction begin() {
    return engine.begin(IsolationLevel.READ_COMMITTED, false);
  }

  private static Row locked(Table table, Transaction transaction, long id) {
    return table.get(transaction, table.def().primary(), new Object[] {id}, ReadMode.FOR_UPDATE);
  }

  /** The hash of each committed value. */
  Map<Long, Integer> contents() {
    Transaction transaction = engine.begin(IsolationLevel.REPEATABLE_READ, true);
    try {
      return contents(transaction);
    } finally {
      transaction.rollback();
    }
  }

  Map<Long, Integer> contents(Transaction transaction) {
    Table table = engine.openTable(transaction, SCHEMA, name);
    Map<Long, Integer> hashes = new TreeMap<>();
    try (RowCursor rows =
        table.scan(
            transaction, table.def().primary(), KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
      for (Row row = rows.next(); row != null; row = rows.next()) {
        hashes.put(row.getLong(0), Arrays.hashCode((byte[]) row.get(1)));
      }
    }
    return hashes;
  }
}
