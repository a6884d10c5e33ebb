package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.codec.RowLayout;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows and undo of every row version, read through the newest definition. */
class InstantColumnsTest {
  private static final List<ColumnType> TYPES =
      List.of(
          ColumnType.of(TypeKind.TINYINT),
          ColumnType.of(TypeKind.BIGINT),
          ColumnType.varchar(9000));

  /** The committed rows by id, each with the values of the columns that it was written with. */
  private final Map<Long, Map<String, Object>> rows = new TreeMap<>();

  private final Map<String, Object> addedValues = new HashMap<>();
  private FaultyFileSystem files = new FaultyFileSystem();
  private PrimaryEngine engine = StoredDatabase.create(files, EngineConfig.small());
  private Random random = new Random(1);

  @BeforeEach
  void createTable() {
    TableDef base = Fixture.table(TABLE);
    engine.createSchema(SCHEMA);
    engine.createTable(
        base.withColumns(base.columns().subList(0, 2)).withIndexes(base.indexes().subList(0, 2)));
  }

  @AfterEach
  void stop() {
    engine.abandon();
  }

  private TableDef definition() {
    return engine.catalog().table(SCHEMA, TABLE);
  }

  private void alter(Consumer<List<ColumnDef>> edit) {
    TableDef old = definition();
    List<ColumnDef> columns = new ArrayList<>(old.columns());
    edit.accept(columns);
    List<Integer> sources = columns.stream().map(column -> old.column(column.name())).toList();
    Map<Integer, Object> values = new HashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      if (sources.get(i) < 0) {
        values.put(i, addedValues.get(columns.get(i).name()));
      }
    }
    List<IndexDef> indexes = new ArrayList<>();
    for (IndexDef index : old.indexes()) {
      IndexColumn part = new IndexColumn(sources.indexOf(index.columns().getFirst().column()), 0);
      indexes.add(
          new IndexDef(index.id(), index.name(), index.primary(), index.unique(), List.of(part)));
    }
    TableChange change =
        new TableChange(
            ObjectName.of(old),
            old.withColumns(columns).withIndexes(indexes),
            null,
            new TableChange.Columns(sources, values));
    engine.alterTables(List.of(change), TableChange.Verifier.NONE, 5);
  }

  private void addColumn(List<ColumnDef> columns) {
    ColumnDef column =
        ColumnDef.of("c" + addedValues.size(), TYPES.get(random.nextInt(TYPES.size())), true);
    addedValues.put(column.name(), value(column));
    columns.add(random.nextInt(columns.size() + 1), column);
  }

  private void editRandomly(List<ColumnDef> columns) {
    if (random.nextInt(4) == 0) {
      Collections.shuffle(columns, random);
    }
    columns.removeIf(column -> column.name().startsWith("c") && random.nextInt(12) == 0);
    for (int i = random.nextInt(3); i > 0; i--) {
      addColumn(columns);
    }
  }

  private Object value(ColumnDef column) {
    if (random.nextInt(4) == 0) {
      return null;
    }
    return column.type().kind() == TypeKind.VARCHAR
        ? "é".repeat(random.nextInt(random.nextInt(30) == 0 ? 5000 : 9))
        : (Object) random.nextLong(-100, 100);
  }

  private void write(Transaction transaction, Map<Long, Map<String, Object>> model, long id) {
    Table table = engine.openTableToWrite(transaction, SCHEMA, TABLE);
    Row current = Fixture.locked(engine, transaction, id);
    if (current != null && random.nextInt(3) == 0) {
      table.delete(transaction, current);
      model.remove(id);
      return;
    }
    Map<String, Object> row = new HashMap<>();
    table.def().columns().forEach(column -> row.put(column.name(), value(column)));
    row.put("id", id);
    Object[] values = table.def().columns().stream().map(c -> row.get(c.name())).toArray();
    if (current == null) {
      table.insert(transaction, values);
    } else {
      table.update(transaction, current, values);
    }
    model.put(id, row);
  }

  private void writeSome(Transaction transaction, Map<Long, Map<String, Object>> model) {
    for (int i = 0; i < 8; i++) {
      write(transaction, model, random.nextLong(60));
    }
  }

  private void assertRows(Engine node, Transaction reader, Map<Long, Map<String, Object>> model) {
    Table table = Fixture.open(node, reader);
    List<String> names = table.def().columns().stream().map(ColumnDef::name).toList();
    for (IndexDef index : table.def().indexes()) {
      List<Long> ids = new ArrayList<>();
      try (RowCursor cursor =
          table.scan(reader, index, KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
        for (Row row = cursor.next(); row != null; row = cursor.next()) {
          ids.add(row.getLong(names.indexOf("id")));
          Map<String, Object> written = model.get(ids.getLast());
          assertThat(row.toArray())
              .isEqualTo(
                  names.stream().map(n -> written.getOrDefault(n, addedValues.get(n))).toArray());
        }
      }
      assertThat(ids).containsExactlyInAnyOrderElementsOf(model.keySet());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void snapshotsRollbacksAndReplicasSeeEveryVersion(long seed) {
    random = new Random(seed);
    engine.bounds().flushBound(() -> 0);
    engine.redo().hold(() -> 0);
    try (ReplicaEngine replica = ReplicaEngine.open(files.readOnlyMount(), EngineConfig.small())) {
      replica.applyTo(engine.redo().durableLsn());
      replica.serve();
      engine.bounds().flushBound(replica::appliedLsn);
      Map<Transaction, Map<Long, Map<String, Object>>> snapshots = new HashMap<>();
      for (int step = 0; step < 25; step++) {
        Fixture.run(engine, t -> writeSome(t, rows));
        Transaction reader = Fixture.begin(engine);
        reader.openSnapshot();
        snapshots.put(reader, new TreeMap<>(rows));
        alter(this::editRandomly);
        Transaction undone = Fixture.begin(engine);
        writeSome(undone, new TreeMap<>(rows));
        undone.rollback();
        engine.kernel().redo().flush();
        replica.applyTo(engine.redo().durableLsn());
        Fixture.run(replica, t -> assertRows(replica, t, rows));
      }
      snapshots.forEach((reader, model) -> {
        assertRows(engine, reader, model);
        reader.commit();
      });
      engine.bounds().flushBound(() -> Long.MAX_VALUE);
    }
    engine.diagnostics().purgeNow();
    assertThat(engine.diagnostics().check()).isEmpty();
  }

  @Test
  void recoveryRollsBackChangesOfOlderRowVersions() {
    for (int run = 0; run < 8; run++) {
      Fixture.run(engine, t -> writeSome(t, rows));
      alter(this::editRandomly);
      writeSome(Fixture.begin(engine), new TreeMap<>(rows));
      engine.kernel().redo().flush();
      engine.abandon();
      files = files.afterPowerLoss(random);
      engine = StoredDatabase.open(files, EngineConfig.small());
      alter(this::editRandomly);
      Fixture.run(engine, t -> assertRows(engine, t, rows));
      engine.diagnostics().awaitRollbackOfLosers();
      engine.diagnostics().purgeNow();
      assertThat(engine.diagnostics().check()).isEmpty();
    }
  }

  @Test
  void addingAColumnReadsAndLogsNoRows() {
    Fixture.run(
        engine,
        t -> {
          for (long id = 0; id < 5000; id++) {
            write(t, rows, id);
          }
        });
    engine.diagnostics().purgeNow();
    long lsn = engine.kernel().redo().newestLsn();
    long rowsRead = engine.status().counters().get("Innodb_rows_read");
    alter(columns -> columns.addFirst(ColumnDef.of("first", TYPES.getFirst(), true)));
    assertThat(engine.kernel().redo().newestLsn() - lsn).isLessThan(4096);
    assertThat(engine.status().counters()).containsEntry("Innodb_rows_read", rowsRead);
  }

  @Test
  void rebuildFreesTheRowVersions() {
    for (int version = 0; version < RowLayout.MAX_VERSION; version++) {
      assertThat(engine.hasFreeRowVersion(definition())).isTrue();
      alter(columns -> {
        columns.removeIf(column -> column.name().startsWith("c"));
        addColumn(columns);
      });
      long id = version;
      Fixture.run(engine, t -> write(t, rows, id));
    }
    assertThat(engine.hasFreeRowVersion(definition())).isFalse();
    Fixture.run(engine, t -> assertRows(engine, t, rows));
    engine.rebuildTable(SCHEMA, TABLE, definition(), row -> row, 5);
    assertThat(engine.hasFreeRowVersion(definition())).isTrue();
    Fixture.run(engine, t -> assertRows(engine, t, rows));
  }
}
