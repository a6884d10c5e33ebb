package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.Flashback;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.PartitionChange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.TableChange.Verifier;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.fault.SmallVolume;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each change of a partitioned table is atomic, for recovery and for a replica. */
@Tag("heavy")
class PartitionDdlTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(2L << 20, 256 << 10, 4 << 20, 1 << 20, 50, 2);
  private static final int CRASH_POINTS = Integer.getInteger("polarj.seeds", 8);
  private static final String SCHEMA = "s";
  private static final ObjectName T = new ObjectName(SCHEMA, "t");
  private static final ObjectName PLAIN = new ObjectName(SCHEMA, "plain");
  private static final IndexDef BY_N =
      new IndexDef(0, "by_n", false, false, List.of(new IndexColumn(1, 0)));

  enum Change {
    CREATE,
    DROP_TABLE,
    DROP_SCHEMA,
    TRUNCATE_TABLE,
    RENAME,
    ADD_INDEX,
    REBUILD_TABLE,
    ADD,
    DROP,
    TRUNCATE,
    REBUILD,
    REORGANIZE,
    EXCHANGE,
    PARTITION_BY,
    REMOVE_PARTITIONING
  }

  private static TableDef table(String name) {
    List<ColumnDef> columns =
        Stream.of("id", "n")
            .map(column -> ColumnDef.of(column, ColumnType.of(TypeKind.BIGINT), false))
            .toList();
    IndexDef primary = new IndexDef(0, "PRIMARY", true, true, List.of(new IndexColumn(0, 0)));
    return new TableDef(0, 0, SCHEMA, name, columns, List.of(primary), Map.of());
  }

  /** The table with a leaf for each table id. */
  static TableDef partitioned(TableDef table, long... tableIds) {
    Partitioning.Method method =
        new Partitioning.Method(
            Partitioning.Kind.HASH, false, "id", List.of(), false, Partitioning.Listing.NAMED);
    List<Partition> leaves =
        IntStream.range(0, tableIds.length)
            .mapToObj(i -> new Partition("p" + i, List.of(), Map.of(), List.of(), tableIds[i]))
            .toList();
    return table.withExtension(
        Partitioning.class, new Partitioning(method, leaves, null, List.of()));
  }

  private static PrimaryEngine filled(FaultyFileSystem files) {
    PrimaryEngine engine = StoredDatabase.create(files, CONFIG);
    engine.createSchema(SCHEMA);
    engine.createTable(partitioned(table(T.table()), 0, 0, 0));
    engine.createTable(table(PLAIN.table()));
    Transaction writer = engine.begin(IsolationLevel.REPEATABLE_READ, false);
    Table table =
        engine
            .openTableToWrite(writer, SCHEMA, T.table())
            .placedBy(row -> idOf(row) % 3, _ -> new byte[0]);
    for (long id = 0; id < 60; id++) {
      table.insert(writer, new Object[] {id, -id});
      engine
          .openTableToWrite(writer, SCHEMA, PLAIN.table())
          .insert(writer, new Object[] {100 + id, id});
    }
    writer.commit();
    return engine;
  }

  @Test
  void tableWithManyLeavesIsTruncatedOnAFullVolume() throws IOException {
    try (SmallVolume volume = new SmallVolume(40 << 20)) {
      PrimaryEngine engine = StoredDatabase.create(volume.mounted(), CONFIG);
      try {
        engine.createSchema(SCHEMA);
        TableDef before = engine.createTable(partitioned(table(T.table()), new long[16]));
        volume.fill();
        engine.truncateTable(SCHEMA, T.table(), 2);
        assertThat(Partitioning.tableIds(engine.catalog().table(SCHEMA, T.table())))
            .hasSize(16)
            .doesNotContainAnyElementsOf(Partitioning.tableIds(before));
      } finally {
        engine.abandon();
      }
    }
  }

  @Test
  void floorAndItsRemovalSurvivePowerFailures() {
    Partitioning.Value five = new Partitioning.Value(List.of("5"), "05");
    Partitioning.Value max = new Partitioning.Value(List.of("MAXVALUE"), null);
    FaultyFileSystem files = new FaultyFileSystem();
    PrimaryEngine engine = StoredDatabase.create(files, CONFIG, FormatLevel.NEWEST);
    engine.createSchema(SCHEMA);
    engine.recycleBin().retention(Duration.ofHours(1));
    Partition low = new Partition("low", List.of(five), Map.of(), List.of(), 0);
    Partition high = new Partition("high", List.of(max), Map.of(), List.of(), 0);
    TableDef def = engine.createTable(ranged(table(T.table()), low, high));
    long leaf = Partitioning.tableIds(def).getLast();
    alter(engine, new TableChange(T, ranged(def, high.withTableId(leaf)), null));
    for (long id : List.of(6L, 5L, 4L)) {
      Transaction writer = engine.begin(IsolationLevel.REPEATABLE_READ, false);
      engine
          .openTableToWrite(writer, SCHEMA, T.table())
          .placedBy(_ -> 0, row -> new byte[] {(byte) idOf(row)})
          .insert(writer, new Object[] {id, id});
      writer.commit();
      engine.abandon();
      files = files.afterPowerLoss(new Random(id));
      engine = StoredDatabase.open(files, CONFIG);
      assertThat(engine.recycleBin().mayHaveRowsBelow(leaf, five))
          .as("after row %d", id)
          .isEqualTo(id < 5);
    }
    engine.close();
  }

  private static TableDef ranged(TableDef table, Partition... partitions) {
    Partitioning.Method method =
        new Partitioning.Method(
            Partitioning.Kind.RANGE, false, "id", List.of(), false, Partitioning.Listing.NAMED);
    return table.withExtension(
        Partitioning.class, new Partitioning(method, List.of(partitions), null, List.of()));
  }

  private static int idOf(Object[] row) {
    return ((Long) row[0]).intValue();
  }

  private static void apply(PrimaryEngine engine, Change change) {
    TableDef t = engine.catalog().table(SCHEMA, T.table());
    long[] ids = Partitioning.tableIds(t).stream().mapToLong(Long::longValue).toArray();
    switch (change) {
      case CREATE -> engine.createTable(partitioned(table("new"), 0, 0));
      case DROP_TABLE -> engine.dropTable(SCHEMA, T.table(), 1);
      case DROP_SCHEMA -> engine.dropSchema(SCHEMA, 1);
      case TRUNCATE_TABLE -> engine.truncateTable(SCHEMA, T.table(), 1);
      case RENAME -> engine.renameTable(SCHEMA, T.table(), SCHEMA, "renamed", 1);
      case ADD_INDEX -> engine.createIndex(SCHEMA, T.table(), BY_N, 1);
      case REBUILD_TABLE -> alter(engine, new TableChange(T, t, row -> new Object[] {row[0], 7L}));
      case ADD ->
          alter(engine, new TableChange(T, partitioned(t, ids[0], ids[1], ids[2], 0), null));
      case DROP -> alter(engine, new TableChange(T, partitioned(t, ids[0]), null));
      case TRUNCATE -> alter(engine, new TableChange(T, partitioned(t, 0, ids[1], 0), null));
      case REBUILD ->
          alter(
              engine,
              new TableChange(T, t, null)
                  .withPartitions(PartitionChange.rebuilding(Set.of(ids[1]))));
      case REORGANIZE ->
          alter(
              engine,
              new TableChange(T, partitioned(t, ids[0], 0, 0, 0), null)
                  .withPartitions(PartitionChange.moving(row -> 1 + idOf(row) / 20)));
      case EXCHANGE -> engine.exchangePartition(T, 1, PLAIN, _ -> {}, 1);
      case PARTITION_BY ->
          alter(
              engine,
              new TableChange(
                      PLAIN,
                      partitioned(engine.catalog().table(SCHEMA, PLAIN.table()), 0, 0),
                      row -> row)
                  .withPartitions(PartitionChange.moving(row -> idOf(row) % 2)));
      case REMOVE_PARTITIONING ->
          alter(
              engine,
              new TableChange(T, t.withExtension(Partitioning.class, null), row -> row)
                  .withPartitions(PartitionChange.moving(_ -> 0)));
    }
  }

  private static void alter(PrimaryEngine engine, TableChange change) {
    engine.alterTables(List.of(change), Verifier.NONE, 1);
  }

  /** The rows of every index of every leaf. */
  private static List<String> contents(Engine engine) {
    List<String> lines = new ArrayList<>();
    Transaction reader = engine.begin(IsolationLevel.REPEATABLE_READ, true);
    for (TableDef def : engine.catalog().tables(SCHEMA)) {
      Table table = engine.openTable(reader, SCHEMA, def.name());
      int leaves = Partitioning.tableIds(def).size();
      for (int leaf = 0; leaf < Math.max(1, leaves); leaf++) {
        for (IndexDef index : def.indexes()) {
          Table part = leaves == 0 ? table : table.partitions(new int[] {leaf}, false);
          lines.add(def.name() + " " + leaf + " " + index.name() + rows(reader, part, index));
        }
      }
    }
    reader.commit();
    return lines;
  }

  private static List<List<Object>> rows(Transaction reader, Table table, IndexDef index) {
    List<List<Object>> rows = new ArrayList<>();
    try (RowCursor cursor =
        table.scan(reader, index, KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
      for (Row row = cursor.next(); row != null; row = cursor.next()) {
        rows.add(List.of(row.toArray()));
      }
    }
    return rows;
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"DROP_TABLE", "DROP_SCHEMA", "RENAME"})
  void thePastIsReadExactlyOrRefused(Change change) {
    try (PrimaryEngine engine = filled(new FaultyFileSystem())) {
      engine.flashback().configure(new Flashback.Limits(Duration.ofHours(1), 0));
      Instant time = Instant.now();
      apply(engine, change);
      Transaction reader = engine.begin(IsolationLevel.REPEATABLE_READ, true);
      Table table = engine.openTable(reader, SCHEMA, T.table());
      if (Set.of(Change.CREATE, Change.ADD, Change.ADD_INDEX, Change.PARTITION_BY)
          .contains(change)) {
        assertThat(rows(reader, table.asOf(reader, time), table.def().primary())).hasSize(60);
      } else {
        assertThatThrownBy(() -> table.asOf(reader, time))
            .isInstanceOf(EngineException.HistoryUnavailable.class);
      }
      reader.commit();
    }
  }

  private static long flushLog(PrimaryEngine engine) {
    engine.kernel().redo().flush();
    return engine.redo().durableLsn();
  }

  @ParameterizedTest
  @EnumSource
  void replicaSeesOnlyTheOldAndTheNewTable(Change change) {
    FaultyFileSystem files = new FaultyFileSystem();
    PrimaryEngine primary = filled(files);
    primary.bounds().flushBound(() -> 0);
    primary.bounds().purgeHorizon(() -> 0);
    try (ReplicaEngine replica = ReplicaEngine.open(files.readOnlyMount(), CONFIG)) {
      replica.applyTo(flushLog(primary));
      replica.serve();
      List<String> before = contents(primary);
      apply(primary, change);
      Set<List<String>> seen = new HashSet<>();
      for (long lsn = replica.appliedLsn(), end = flushLog(primary); lsn <= end; lsn++) {
        if (replica.appliedLsn() < replica.applyTo(lsn) && replica.metadataLocks().isEmpty()) {
          seen.add(contents(replica));
        }
      }
      assertThat(seen).isSubsetOf(List.of(before, contents(primary)));
      assertThat(contents(replica)).isEqualTo(contents(primary));
    } finally {
      primary.abandon();
    }
  }

  @ParameterizedTest
  @EnumSource
  void powerFailureLeavesTheOldOrTheNewTableAndNoStrayFile(Change change) throws IOException {
    FaultyFileSystem files = new FaultyFileSystem();
    PrimaryEngine engine = filled(files);
    List<String> before = contents(engine);
    long first = files.changes();
    apply(engine, change);
    long writes = files.changes() - first;
    List<String> after = contents(engine);
    engine.abandon();
    assertThat(after.equals(before)).isEqualTo(change == Change.REBUILD);
    for (int point = 0; point <= CRASH_POINTS; point++) {
      crash(change, 1 + writes * point / CRASH_POINTS, before, after);
    }
  }

  private static void crash(
      Change change, long failingWrite, List<String> before, List<String> after)
      throws IOException {
    FaultyFileSystem files = new FaultyFileSystem();
    PrimaryEngine engine = filled(files);
    files.failAt(files.changes() + failingWrite);
    List<List<String>> allowed = List.of(after);
    try {
      apply(engine, change);
    } catch (EngineException.StorageFailure | EngineException.NotServing _) {
      allowed = List.of(before, after);
    }
    engine.abandon();
    String where = "power failure at write " + failingWrite;
    FaultyFileSystem restarted = files.afterPowerLoss(new Random(failingWrite));
    try (PrimaryEngine recovered = StoredDatabase.open(restarted, CONFIG)) {
      recovered.diagnostics().awaitRollbackOfLosers();
      assertThat(contents(recovered)).as(where).isIn(allowed);
      assertThat(recovered.diagnostics().check()).as(where).isEmpty();
      assertThat(recovered.catalogCache().complete().unreachableIds()).as(where).isEmpty();
      Set<Long> known = new HashSet<>(recovered.catalogCache().complete().byId().keySet());
      recovered.dictionary().dropped().forEach(dropped -> known.add(dropped.tableId()));
      assertThat(
              restarted.readdir("/data").stream()
                  .map(file -> TableDefinitions.tableIdOf(file.name()))
                  .filter(id -> id > 0))
          .as(where)
          .allMatch(known::contains);
    }
  }
}
