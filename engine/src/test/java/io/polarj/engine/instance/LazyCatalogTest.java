package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableRename;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.ForeignKey.Action;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.platform.FormatLevel;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A start skips the tables of a large database, and answers as if it had read them. */
@NullMarked
class LazyCatalogTest {
  private static final EngineConfig CONFIG = EngineConfig.small().withBufferPoolBytes(64 << 20);

  /** A start reads the tables only if there are fewer. */
  private static final int FIRST = 256;

  private static final List<String> NAMES = IntStream.range(0, 8).mapToObj(i -> "t" + i).toList();

  private final FaultyFileSystem files = new FaultyFileSystem();
  private PrimaryEngine primary = StoredDatabase.create(files, CONFIG, FormatLevel.V0_6);

  LazyCatalogTest() {
    primary.createSchema(SCHEMA);
    primary.createSchema("filler");
    fill(0, FIRST);
    NAMES.forEach(name -> primary.createTable(child(name, "t0")));
  }

  @AfterEach
  void stop() {
    primary.abandon();
  }

  private void fill(int from, int to) {
    TableDef table = Fixture.table("").withOptions(Map.of("comment", "x".repeat(500)));
    IntStream.range(from, to).forEach(i -> primary.createTable(table.withName("filler", "f" + i)));
  }

  private static TableDef child(String name, String parent) {
    ForeignKey key =
        new ForeignKey(
            "k", List.of("n"), SCHEMA, parent, List.of("id"), Action.CASCADE, Action.CASCADE);
    return Fixture.table(name).withConstraints(List.of(key));
  }

  private long flushLog() {
    primary.kernel().redo().flush();
    return primary.redo().durableLsn();
  }

  private ReplicaEngine startReplica() {
    primary.bounds().flushBound(() -> Long.MAX_VALUE);
    primary.kernel().flushAndCheckpoint();
    primary.bounds().flushBound(() -> 0);
    primary.bounds().purgeHorizon(() -> 0);
    ReplicaEngine replica = ReplicaEngine.open(files.readOnlyMount(), CONFIG);
    replica.applyTo(flushLog());
    replica.serve();
    return replica;
  }

  private int tablesReadByAStart() {
    try (ReplicaEngine replica = startReplica()) {
      return Objects.requireNonNull(replica.lend(() -> {}).catalog()).view().byId().size();
    }
  }

  @Test
  void startOfALargeDatabaseReadsNoTableFromLevel07On() {
    assertThat(tablesReadByAStart()).isEqualTo(FIRST + NAMES.size());
    primary.raiseFormatLevel(FormatLevel.V0_7);
    assertThat(tablesReadByAStart()).isZero();
  }

  /** Counts requests, because the number of physical reads depends on the pace of read-ahead. */
  private long pagesRequestedByAPrimarysStart() {
    primary.kernel().flushAndCheckpoint();
    PrimaryEngine started = StoredDatabase.open(files.afterPowerLoss(new Random(1)), CONFIG);
    try {
      assertThat(started.catalog().tables(SCHEMA)).hasSameSizeAs(NAMES);
      return started.kernel().pool().requests();
    } finally {
      started.abandon();
    }
  }

  @Test
  void primaryStartsAndListsASchemaWithoutReadingTheOthers() {
    primary.raiseFormatLevel(FormatLevel.V0_7);
    // After a primary that has started at a lower level, a start searches all tables for leaks.
    primary.close();
    primary = StoredDatabase.open(files, CONFIG);
    long few = pagesRequestedByAPrimarysStart();
    fill(FIRST, 4 * FIRST);

    // Background work can only add to a count, so one start below the limit is sufficient.
    await()
        .atMost(1, MINUTES)
        .until(this::pagesRequestedByAPrimarysStart, pages -> pages < few + 20);
  }

  @Test
  void statisticsOfAnUnreadTableAreFound() {
    fill(FIRST, 4 * FIRST + 1);
    List<TableDef> tables = primary.catalog().tables("filler");
    for (TableDef table : tables) {
      Transaction transaction = primary.begin(IsolationLevel.REPEATABLE_READ, true);
      primary.statistics().analyze(primary.openTable(transaction, "filler", table.name()));
      transaction.rollback();
    }
    try (ReplicaEngine replica = startReplica()) {
      assertThat(Objects.requireNonNull(replica.lend(() -> {}).catalog()).statistics().byId())
          .hasSizeLessThan(tables.size());
      assertThat(tables)
          .allSatisfy(table ->
              assertThat(replica.statistics().of(table))
                  .isNotNull()
                  .isEqualTo(primary.statistics().of(table)));
    }
  }

  /** The replica has read some of the names when the DDL arrives, and may stop inside of it. */
  @Test
  void replicaAndItsPromotionAgreeWithThePrimaryAfterRandomDdl() {
    primary.raiseFormatLevel(FormatLevel.V0_7);
    // These keep the replica's view incomplete while it applies redo.
    fill(FIRST, 4 * FIRST);
    Random random = new Random(5);
    for (int round = 0; round < 30; round++) {
      try (ReplicaEngine replica = startReplica()) {
        NAMES.stream()
            .filter(_ -> random.nextBoolean())
            .forEach(name -> replica.catalog().table(SCHEMA, name));
        IntStream.range(0, 3).forEach(_ -> randomDdl(primary, random));
        long end = flushLog();
        replica.applyTo(random.nextLong(replica.appliedLsn(), end + 1));
        replica.catalog().table(SCHEMA, NAMES.get(random.nextInt(NAMES.size())));
        PrimaryEngine promoted =
            StoredDatabase.openHeld(
                DatabaseStorage.onVolume(files.afterPowerLoss(random)),
                CONFIG,
                replica.lend(() -> {}));
        try {
          assertThat(lookups(promoted.catalog())).isEqualTo(lookups(primary.catalog()));
        } finally {
          promoted.abandon();
        }
        replica.applyTo(end);

        assertThat(lookups(replica.catalog())).isEqualTo(lookups(primary.catalog()));
        assertThat(replica.catalog().tables(SCHEMA)).isEqualTo(primary.catalog().tables(SCHEMA));
      }
    }
  }

  @Test
  void powerFailureInDdlLeavesNoHiddenTableAndNoWrongIndex() {
    primary.raiseFormatLevel(FormatLevel.V0_7);
    Random random = new Random(7);
    FaultyFileSystem volume = files.afterPowerLoss(random);
    for (int round = 0; round < 40; round++) {
      PrimaryEngine engine = StoredDatabase.open(volume, CONFIG);
      try {
        List<Object> beforeCompletion = lookups(engine.catalog());
        CatalogCache catalog = engine.catalogCache();
        assertThat(catalog.complete().unreachableIds()).isEmpty();
        assertThat(lookups(catalog)).isEqualTo(beforeCompletion);
        randomDdl(engine, random);
        assertThat(engine.dictionary().hasNameIndex()).isTrue();
        assertThat(engine.dictionary().wronglyIndexed(catalog.complete())).isEmpty();
        volume.failAt(volume.changes() + 1 + random.nextInt(12));
        assertThatThrownBy(() -> IntStream.range(0, 100).forEach(_ -> randomDdl(engine, random)))
            .isInstanceOfAny(
                EngineException.StorageFailure.class, EngineException.NotServing.class);
      } finally {
        engine.abandon();
      }
      volume = volume.afterPowerLoss(random);
    }
  }

  @Test
  void coldTablesAreFoundWithoutReadingTheOthers() {
    Dictionary dictionary = primary.dictionary();
    StoredTable stored = primary.catalogCache().stored(SCHEMA, "t3");
    TableStorage cold = new TableStorage(IndexStructure.LSM, true);
    dictionary.putTable(stored.withDef(stored.def().withExtension(TableStorage.class, cold)));
    primary.catalogCache().publishChanges(dictionary.version());
    primary.raiseFormatLevel(FormatLevel.V0_7);
    CatalogCache started =
        new CatalogCache(new Dictionary(dictionary.tree(), 0), CatalogView.EMPTY);
    started.reload(0);

    assertThat(started.coldTables()).extracting(StoredTable::id).containsExactly(stored.id());
    assertThat(started.loaded().byId()).hasSize(1);
  }

  @Test
  void checkReportsAMissingAndASuperfluousName() {
    primary.raiseFormatLevel(FormatLevel.V0_7);
    assertThat(primary.diagnostics().check()).isEmpty();
    BTree tree = primary.dictionary().tree();
    byte[] row = tree.ceilingKey(new byte[] {'I', 'N'});
    tree.remove(row);
    row[row.length - 3] = 100;
    tree.put(row, new byte[0]);

    assertThat(primary.diagnostics().check())
        .hasSize(2)
        .allMatch(finding -> finding.contains("the index of names is wrong"));
  }

  private static List<Object> lookups(Catalog catalog) {
    return NAMES.stream()
        .<Object>map(name ->
            List.of(
                String.valueOf(catalog.table(SCHEMA, name)),
                catalog.referencesTo(new ObjectName(SCHEMA, name))))
        .toList();
  }

  private static void randomDdl(PrimaryEngine engine, Random random) {
    Catalog catalog = engine.catalog();
    String name = NAMES.get(random.nextInt(NAMES.size()));
    String other = NAMES.get(random.nextInt(NAMES.size()));
    if (!catalog.schemaExists(SCHEMA)) {
      engine.createSchema(SCHEMA);
    } else if (catalog.table(SCHEMA, name) == null) {
      engine.createTable(child(name, other));
    } else if (catalog.table(SCHEMA, other) == null) {
      engine.renameTables(List.of(rename(name, other)), 1);
    } else if (name.equals(other)) {
      engine.dropSchema(SCHEMA, 1);
    } else {
      switch (random.nextInt(4)) {
        case 0 -> engine.dropTable(SCHEMA, name, 1);
        case 1 -> engine.truncateTable(SCHEMA, name, 1);
        case 2 -> engine.rebuildTable(SCHEMA, name, child(name, other), row -> row, 1);
        default ->
            engine.renameTables(
                List.of(rename(name, "spare"), rename(other, name), rename("spare", other)), 1);
      }
    }
  }

  private static TableRename rename(String from, String to) {
    return new TableRename(new ObjectName(SCHEMA, from), new ObjectName(SCHEMA, to));
  }
}
