package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowBatch;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.storage.TestStorage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares reads of the past with snapshots that were opened at those times (T5). Each snapshot is
 * read and closed after a while, so that only the window holds back purge. The seed's low bits
 * select the kind of tree, partitioning and the storage mode.
 */
@NullMarked
@Tag("heavy")
@Tag("nightly")
final class FlashbackModelTest {
  private static final Duration WINDOW = Duration.ofMinutes(12);
  private static final ObjectName NAME = new ObjectName(SCHEMA, TABLE);
  private static final int ROUNDS = 40;
  private static final int WRITERS = 3;
  private static final int KEYS = 36;
  private static final int COLUMNS = 4;
  private static final long ADDED_VALUE = 7;

  static LongStream seeds() {
    long first = Long.getLong("polarj.seed", 0);
    return LongStream.range(first, first + Long.getLong("polarj.seeds", 8));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyIndexShowsWhatASnapshotSawAtThatTime(long seed) {
    try (TimedDatabase database =
        new TimedDatabase((seed & 4) == 0 ? TestStorage.Mode.VOLUME : TestStorage.Mode.LOG)) {
      IndexStructure structure = (seed & 1) == 0 ? IndexStructure.BTREE : IndexStructure.LSM;
      TableDef table = TableStorage.DEFAULT.withStructure(structure).applyTo(table());
      database.keep(WINDOW, 0);
      database.primary.createSchema(SCHEMA);
      database.primary.createTable(
          (seed & 2) == 0 ? table : PartitionDdlTest.partitioned(table, 0, 0, 0));
      new Run(database, new Random(seed)).run();
    }
  }

  /** The fixture's table with a column for long values. */
  private static TableDef table() {
    TableDef table = Fixture.table(TABLE);
    List<ColumnDef> columns = new ArrayList<>(table.columns());
    columns.add(ColumnDef.of("payload", columns.getLast().type(), false));
    return table.withColumns(columns);
  }

  private static final class Run {
    private final TimedDatabase database;
    private final Random random;
    private final Map<Instant, Transaction> snapshots = new TreeMap<>();
    private final TreeMap<Instant, Map<Long, String>> expected = new TreeMap<>();
    private final Map<Long, Transaction> writers = new TreeMap<>();
    private final Map<String, Instant> addedIndexes = new TreeMap<>();

    /** No later time within the window may be refused. */
    private Instant promisedFrom;

    private int answers;

    Run(TimedDatabase database, Random random) {
      this.database = database;
      this.random = random;
      database.settle();
      promisedFrom = database.now();
    }

    void run() {
      for (int round = 0; round < ROUNDS; round++) {
        for (int i = 0; i < 30; i++) {
          write();
          if (random.nextInt(8) == 0) {
            Transaction snapshot = Fixture.begin(database.primary);
            snapshot.openSnapshot();
            snapshots.put(database.now(), snapshot);
          }
        }
        closeSnapshots();
        disturb();
        database.moveClock(Duration.ofSeconds(random.nextInt(180)));
        database.settle();
        expected.headMap(database.now().minus(WINDOW.multipliedBy(2))).clear();
        for (Instant time : expected.keySet()) {
          if (random.nextInt(3) == 0) {
            verify(random.nextBoolean() ? database.primary : database.replica, time);
          }
        }
      }
      assertThat(answers).isGreaterThan(ROUNDS);
      commitWriters();
      database.settle();
      database.moveClock(WINDOW.multipliedBy(2));
      database.settle();
      assertThat(database.primary.purgeStatus().orElseThrow().backlog()).isZero();
      assertThat(database.primary.diagnostics().check()).isEmpty();
    }

    private void closeSnapshots() {
      snapshots.forEach((time, snapshot) -> {
        Table table = Fixture.open(database.primary, snapshot);
        expected.put(time, rows(table, snapshot, table.def().primary(), false));
        snapshot.commit();
      });
      snapshots.clear();
    }

    /** Each writer has its own keys, so none waits for a lock. */
    private void write() {
      long id = random.nextLong(KEYS);
      Transaction writer =
          writers.computeIfAbsent(
              id % WRITERS, _ -> database.primary.begin(IsolationLevel.READ_COMMITTED, false));
      writer.beginStatement();
      Table table = database.primary.openTableToWrite(writer, SCHEMA, TABLE);
      int leaves = Partitioning.tableIds(table.def()).size();
      if (leaves > 0) {
        table = table.placedBy(row -> (int) ((Long) row[1] % leaves), _ -> new byte[0]);
      }
      Row old = table.get(writer, table.def().primary(), new Object[] {id}, ReadMode.FOR_UPDATE);
      RowBatch batch =
          random.nextBoolean()
              ? RowBatch.immediate(table, writer)
              : table.batch(writer, duplicate -> assertThat(duplicate).isNull());
      if (old == null) {
        batch.insert(randomRow(table.def(), id));
      } else if (random.nextInt(4) == 0) {
        batch.delete(old);
      } else {
        batch.update(old, randomRow(table.def(), id));
      }
      batch.finish();
      int ending = random.nextInt(10);
      if (ending == 0) {
        writer.rollback();
      } else if (ending < 4) {
        writer.commit();
      }
      writers.values().removeIf(each -> !each.active());
    }

    private Object[] randomRow(TableDef table, long id) {
      byte[] payload = new byte[random.nextInt(20) == 0 ? 20_000 : 20];
      random.nextBytes(payload);
      Object[] row = {id, random.nextLong(6), Arrays.copyOf(payload, 12), payload, ADDED_VALUE};
      return Arrays.copyOf(row, table.columns().size());
    }

    private void commitWriters() {
      writers.values().forEach(Transaction::commit);
      writers.clear();
    }

    private void disturb() {
      switch (random.nextInt(20)) {
        case 0, 1 -> {
          writers.clear();
          database.failOver(Duration.ofSeconds(random.nextInt(5)));
        }
        case 2 -> {
          writers.clear();
          database.losePower(random);
        }
        case 3 -> {
          database.primary.flashback().shorten();
          promisedFrom = database.now();
        }
        case 4, 5 -> alter(this::toggleIndex);
        case 6, 7 -> alter(this::toggleColumn);
        case 8, 9 -> {
          alter(this::replaceRows);
          promisedFrom = database.now();
        }
        case 10, 11, 12 -> database.primary.diagnostics().flushMemtables();
        default -> database.primary.diagnostics().compactLsmTrees();
      }
    }

    private void alter(Consumer<TableDef> change) {
      commitWriters();
      change.accept(database.primary.catalog().table(SCHEMA, TABLE));
    }

    private void apply(TableChange change) {
      database.primary.alterTables(List.of(change), TableChange.Verifier.NONE, 5);
    }

    private void toggleIndex(TableDef table) {
      List<IndexDef> indexes = new ArrayList<>(table.indexes());
      if (!indexes.removeIf(index -> index.name().equals("added"))) {
        indexes.add(new IndexDef(0, "added", false, false, List.of(new IndexColumn(1, 0, true))));
      }
      apply(new TableChange(NAME, table.withIndexes(indexes), null));
      addedIndexes.put("added", database.now());
    }

    private void toggleColumn(TableDef table) {
      List<ColumnDef> columns = new ArrayList<>(table.columns().subList(0, COLUMNS));
      TableChange.Columns change = new TableChange.Columns(List.of(0, 1, 2, 3), Map.of());
      if (table.columns().size() == COLUMNS) {
        columns.add(ColumnDef.of("added", ColumnType.of(TypeKind.BIGINT), false));
        change = new TableChange.Columns(List.of(0, 1, 2, 3, -1), Map.of(COLUMNS, ADDED_VALUE));
      }
      apply(new TableChange(NAME, table.withColumns(columns), null, change));
    }

    /** Truncates or rebuilds the table, or drops, truncates or adds a partition. */
    private void replaceRows(TableDef table) {
      List<Long> ids = Partitioning.tableIds(table);
      switch (random.nextInt(ids.isEmpty() ? 2 : 4)) {
        case 0 -> database.primary.truncateTable(SCHEMA, TABLE, 5);
        case 1 -> apply(new TableChange(NAME, table, row -> row));
        default -> {
          long[] leaves = Arrays.copyOf(new long[] {ids.get(0), ids.get(1)}, random.nextInt(2, 4));
          apply(new TableChange(NAME, PartitionDdlTest.partitioned(table, leaves), null));
        }
      }
    }

    private void verify(Engine engine, Instant time) {
      Transaction reader = engine.begin(IsolationLevel.values()[random.nextInt(4)], true);
      Table current = Fixture.open(engine, reader);
      try {
        verifyIndexes(current.asOf(reader, time), reader, time);
        answers++;
      } catch (EngineException.HistoryUnavailable e) {
        assertThat(time.isBefore(promisedFrom) || time.isBefore(database.now().minus(WINDOW)))
            .as("%s: %s", time, e.getMessage())
            .isTrue();
        assertThat(e.oldest().orElseThrow()).isAfter(time);
        rows(
            current.asOf(reader, e.oldest().orElseThrow()), reader, current.def().primary(), false);
      }
      reader.commit();
    }

    private void verifyIndexes(Table past, Transaction reader, Instant time) {
      Map<Long, String> rows = Objects.requireNonNull(expected.get(time));
      for (IndexDef index : past.def().indexes()) {
        if (past.canRead(index)) {
          assertThat(rows(past, reader, index, false)).as(index.name()).isEqualTo(rows);
          assertThat(rows(past, reader, index, true).keySet()).isEqualTo(rows.keySet());
        } else {
          assertThat(addedIndexes.get(index.name())).isAfter(time);
        }
      }
      long id = random.nextLong(KEYS);
      Row row = past.get(reader, past.def().primary(), new Object[] {id}, ReadMode.SNAPSHOT);
      assertThat(row == null ? null : describe(row)).isEqualTo(rows.get(id));
    }

    private Map<Long, String> rows(
        Table table, Transaction reader, IndexDef index, boolean indexOnly) {
      Map<Long, String> rows = new TreeMap<>();
      try (RowCursor cursor =
          table.scan(
              reader, index, KeyRange.ALL, random.nextBoolean(), indexOnly, ReadMode.SNAPSHOT)) {
        for (Row row = cursor.next(); row != null; row = cursor.next()) {
          assertThat(rows.put(row.getLong(0), indexOnly ? "" : describe(row))).isNull();
        }
      }
      return rows;
    }

    private static String describe(Row row) {
      long added = row.columns() > COLUMNS ? row.getLong(COLUMNS) : ADDED_VALUE;
      return row.get(1)
          + " "
          + added
          + " "
          + Arrays.deepHashCode(new Object[] {row.get(2), row.get(3)});
    }
  }
}
