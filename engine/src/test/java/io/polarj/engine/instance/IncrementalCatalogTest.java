package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableIndex;
import io.polarj.engine.api.TableRename;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.TreeCursor;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.OpenMode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The catalog follows DDL by reading only the changed rows, on the primary, on a replica and in a
 * promotion.
 */
class IncrementalCatalogTest {
  private static final List<String> SCHEMAS = List.of("a", "b");
  private static final TableIndex BY_NAME = table -> Stream.of(table.name());

  private final FaultyFileSystem files = new FaultyFileSystem();
  private final PrimaryEngine primary = StoredDatabase.create(files, EngineConfig.small());
  private ReplicaEngine replica;

  @BeforeEach
  void start() {
    SCHEMAS.forEach(primary::createSchema);
    primary.bounds().flushBound(() -> 0);
    primary.bounds().purgeHorizon(() -> 0);
    replica = ReplicaEngine.open(files.readOnlyMount(), EngineConfig.small());
    replica.applyTo(flushLog());
    replica.serve();
    primary.bounds().flushBound(replica::appliedLsn);
  }

  @AfterEach
  void stop() {
    replica.close();
    primary.abandon();
  }

  private long flushLog() {
    primary.kernel().redo().flush();
    return primary.redo().durableLsn();
  }

  private void create(String schema, String name) {
    primary.createTable(Fixture.table(name).withName(schema, name));
  }

  private static List<TableDef> tables(Catalog catalog) {
    return catalog.schemas().stream().flatMap(schema -> catalog.tables(schema).stream()).toList();
  }

  @Test
  void ddlNeitherReadsNorIndexesOtherTables() {
    IntStream.range(0, 20).forEach(i -> create("a", "other" + i));
    replica.applyTo(flushLog());
    List<TableDef> onPrimary = tables(primary.catalog());
    List<TableDef> onReplica = tables(replica.catalog());
    List<String> indexed = new ArrayList<>();
    TableIndex recording = table -> Stream.of(table.name()).peek(indexed::add);
    primary.catalog().find(recording, "");
    replica.catalog().find(recording, "");
    indexed.clear();

    create("a", "t");
    create("a", "u");
    primary.truncateTable("a", "t", 1);
    primary.renameTables(List.of(rename("a", "t", "b", "t"), rename("a", "u", "a", "t")), 1);
    replica.applyTo(flushLog());
    primary.dropSchema("b", 1);
    primary.dropTable("a", "t", 1);
    replica.applyTo(flushLog());

    assertThat(indexed).containsOnly("t", "u");
    assertThat(tables(primary.catalog()))
        .zipSatisfy(onPrimary, (a, b) -> assertThat(a).isSameAs(b));
    assertThat(tables(replica.catalog()))
        .zipSatisfy(onReplica, (a, b) -> assertThat(a).isSameAs(b));
  }

  @Test
  void objectDdlRereadsNoOtherObject() {
    ObjectKey other = new ObjectKey(ObjectKey.Kind.VIEW, "a", "other");
    ObjectKey changed = new ObjectKey(ObjectKey.Kind.VIEW, "b", "changed");
    primary.changeObjects(objects -> objects.with(other, "published"), 1);
    replica.applyTo(flushLog());
    // Only a statement that reads the other object's row can notice this change.
    BTree tree = primary.dictionary().tree();
    TreeCursor rows = tree.scan(KeyBounds.prefix(new byte[] {'O'}), false);
    assertThat(rows.next()).isTrue();
    tree.put(rows.key(), new byte[] {'?'});

    primary.changeObjects(objects -> objects.with(changed, "new"), 1);
    replica.applyTo(flushLog());
    assertThat(replica.catalog().objects().definition(changed)).isEqualTo("new");
    primary.dropSchema("b", 1);
    primary.createSchema("b");
    replica.applyTo(flushLog());

    for (Catalog catalog : List.of(primary.catalog(), replica.catalog())) {
      assertThat(catalog.objects().definitions()).isEqualTo(Map.of(other, "published"));
    }
  }

  @Test
  void changeWithTooManyKeysForItsRecordReachesTheReplica() {
    Map<ObjectKey, String> views = new HashMap<>();
    IntStream.range(0, 400)
        .forEach(i -> views.put(new ObjectKey(ObjectKey.Kind.VIEW, "a", "v".repeat(40) + i), "v"));
    primary.changeObjects(_ -> new CatalogObjects(views), 1);
    replica.applyTo(flushLog());
    assertThat(replica.catalog().objects().definitions()).isEqualTo(views);
    primary.dropSchema("a", 1);
    replica.applyTo(flushLog());
    assertThat(replica.catalog().objects().definitions()).isEmpty();
  }

  private static TableRename rename(String schema, String table, String toSchema, String to) {
    return new TableRename(new ObjectName(schema, table), new ObjectName(toSchema, to));
  }

  @Test
  void catalogsEqualACompleteLoadAfterRandomDdl() {
    Random random = new Random(29);
    for (int step = 0; step < 120; step++) {
      randomDdl(random);
      long end = flushLog();
      // Stops within the statement's redo first, as a replica may.
      replica.applyTo(random.nextLong(replica.appliedLsn(), end + 1));
      replica.applyTo(end);
      CatalogCache loaded =
          new CatalogCache(new Dictionary(primary.dictionary().tree(), 0), CatalogView.EMPTY);
      loaded.reload(0);
      for (Catalog catalog : List.of(primary.catalog(), replica.catalog())) {
        assertThat(catalog.schemas()).as("step %d", step).isEqualTo(loaded.schemas());
        assertThat(tables(catalog)).as("step %d", step).isEqualTo(tables(loaded));
        assertThat(catalog.objects().definitions()).isEqualTo(loaded.objects().definitions());
        assertThat(catalog.find(BY_NAME, "t1"))
            .isEqualTo(tables(loaded).stream().filter(t -> t.name().startsWith("t1")).toList());
      }
    }
  }

  /** The caller abandons the result. The old primary can continue, because the volume is a copy. */
  private PrimaryEngine restart(ReplicaMemory lent) {
    return StoredDatabase.openHeld(
        DatabaseStorage.onVolume(files.afterPowerLoss(new Random(1))), EngineConfig.small(), lent);
  }

  private void analyze(TableDef table) {
    Transaction transaction = primary.begin(IsolationLevel.REPEATABLE_READ, true);
    primary.statistics().analyze(primary.openTable(transaction, table.schema(), table.name()));
    transaction.rollback();
  }

  private static List<Object> contents(PrimaryEngine engine) {
    Catalog catalog = engine.catalog();
    return List.of(
        catalog.schemas(),
        tables(catalog),
        List.copyOf(engine.catalogCache().complete().byId().keySet()),
        catalog.objects().definitions(),
        catalog.heapBytes(),
        tables(catalog).stream()
            .map(table -> String.valueOf(engine.statistics().of(table)))
            .toList());
  }

  private void assertPromotionEqualsColdStart(String where) {
    PrimaryEngine cold = restart(ReplicaMemory.none());
    PrimaryEngine promoted = restart(replica.lend(() -> {}));
    try {
      assertThat(contents(promoted)).as(where).isEqualTo(contents(cold));
    } finally {
      cold.abandon();
      promoted.abandon();
    }
  }

  @Test
  void promotedCatalogEqualsACompleteLoadWhereverTheReplicaHasStopped() {
    Random random = new Random(31);
    for (int round = 0; round < 25; round++) {
      for (int step = 0; step < 4; step++) {
        randomDdl(random);
        tables(primary.catalog()).stream()
            .filter(_ -> random.nextInt(6) == 0)
            .forEach(this::analyze);
      }
      long end = flushLog();
      replica.applyTo(random.nextLong(replica.appliedLsn(), end + 1));
      // A suspended replica applies redo, and leaves its catalog as it is.
      if (random.nextBoolean()) {
        replica.suspend();
        replica.applyTo(random.nextLong(replica.appliedLsn(), end + 1));
      }

      assertPromotionEqualsColdStart("round " + round);

      replica.applyTo(end);
      replica.serve();
    }
  }

  @Test
  void promotionLoadsTheCatalogIfTheReplicasIsBehindTheCheckpoint() {
    create("a", "t");
    primary.bounds().flushBound(FlushBound.NONE);
    primary.kernel().flushAndCheckpoint();

    assertPromotionEqualsColdStart("behind the checkpoint");
  }

  @Test
  void promotionReadsOnlyTheTablesThatTheReplicaLacks() {
    IntStream.range(0, 20).forEach(i -> create("a", "other" + i));
    tables(primary.catalog()).forEach(this::analyze);
    replica.applyTo(flushLog());
    create("b", "late");
    flushLog();

    PrimaryEngine promoted = restart(replica.lend(() -> {}));
    try {
      assertThat(promoted.catalog().table("b", "late")).isNotNull();
      assertThat(promoted.catalog().tables("a"))
          .zipSatisfy(
              replica.catalog().tables("a"),
              (own, replicas) -> {
                assertThat(own).isSameAs(replicas);
                assertThat(promoted.statistics().of(own))
                    .isNotNull()
                    .isSameAs(replica.statistics().of(own));
              });
    } finally {
      promoted.abandon();
    }
  }

  /** The redo that reserved the file's id is lost, and the promotion has not listed the files. */
  @Test
  void firstCreationAfterAPromotionSkipsTheIdOfAnOrphanedFile() throws IOException {
    create("a", "t");
    replica.applyTo(flushLog());
    int orphan = Math.toIntExact(primary.dictionary().reserveIds(0));
    FaultyFileSystem copy = files.afterPowerLoss(new Random(1));
    copy.open(Tablespaces.path(orphan), EnumSet.of(OpenMode.WRITE, OpenMode.CREATE)).close();

    PrimaryEngine promoted =
        StoredDatabase.openHeld(
            DatabaseStorage.onVolume(copy), EngineConfig.small(), replica.lend(() -> {}));
    try {
      promoted.createTable(Fixture.table("u").withName("a", "u"));

      assertThat(promoted.catalog().table("a", "u").id()).isGreaterThan(orphan);
      assertThat(copy.exists(Tablespaces.path(orphan))).isFalse();
    } finally {
      promoted.abandon();
    }
  }

  private void randomDdl(Random random) {
    String schema = SCHEMAS.get(random.nextInt(2));
    String name = "t" + random.nextInt(3) + random.nextInt(2);
    List<TableDef> existing = tables(primary.catalog());
    if (!primary.catalog().schemaExists(schema)) {
      primary.createSchema(schema);
    } else if (primary.catalog().table(schema, name) == null) {
      create(schema, name);
    } else {
      TableDef other = existing.get(random.nextInt(existing.size()));
      switch (random.nextInt(8)) {
        case 0 -> primary.dropSchema(schema, 1);
        case 1, 2 -> primary.dropTable(schema, name, 1);
        case 3 -> primary.truncateTable(schema, name, 1);
        case 4 -> primary.rebuildTable(schema, name, Fixture.table(name), row -> row, 1);
        case 5 ->
            primary.changeObjects(
                objects -> objects.with(new ObjectKey(ObjectKey.Kind.PROCEDURE, schema, name), "p"),
                1);
        default -> swap(ObjectName.of(other), new ObjectName(schema, name));
      }
    }
  }

  private void swap(ObjectName a, ObjectName b) {
    if (!a.equals(b)) {
      ObjectName spare = new ObjectName(a.schema(), "spare");
      primary.renameTables(
          List.of(new TableRename(a, spare), new TableRename(b, a), new TableRename(spare, b)), 1);
    }
  }
}
