package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.BinlogSettings;
import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.RowEvents;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.platform.FormatLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas and recovery find each table either in the recycle bin or outside it. */
@NullMarked
@Tag("slow")
final class RecycleAtomicityTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(2L << 20, 256 << 10, 4 << 20, 1 << 20, 50, 2);
  private static final ObjectName T = new ObjectName(SCHEMA, TABLE);
  private static final ObjectName PARTED = new ObjectName(SCHEMA, "parted");

  private final FaultyFileSystem files = new FaultyFileSystem();
  private final PrimaryEngine primary = StoredDatabase.create(files, CONFIG, FormatLevel.NEWEST);

  @BeforeEach
  void createTables() {
    primary.recycleBin().retention(Duration.ofHours(1));
    Fixture.createTable(primary);
    Fixture.run(primary, t -> Fixture.insert(primary, t, 1, 10L, "x"));
    primary.createTable(partitioned(Fixture.table(PARTED.table()), 0, 0));
  }

  @AfterEach
  void stop() {
    primary.abandon();
  }

  private static TableDef partitioned(TableDef table, long first, long second) {
    Partitioning.Method method =
        new Partitioning.Method(
            Partitioning.Kind.HASH, false, "id", List.of(), false, Partitioning.Listing.NAMED);
    List<Partition> leaves =
        List.of(
            new Partition("a", List.of(), Map.of(), List.of(), first),
            new Partition("b", List.of(), Map.of(), List.of(), second));
    return table.withExtension(
        Partitioning.class, new Partitioning(method, leaves, null, List.of()));
  }

  private TableDef table(ObjectName name) {
    return primary.catalog().table(SCHEMA, name.table());
  }

  private BinEntry entry(ObjectName origin) {
    return BinEntry.all(primary.catalog()).stream()
        .filter(each -> each.origin().table().equals(origin.table()))
        .findAny()
        .orElseThrow();
  }

  private void restore(ObjectName name) {
    primary
        .recycleBin()
        .restore(
            entry(name),
            Objects.requireNonNull(entry(name).table()).withName(SCHEMA, name.table()),
            1);
  }

  private void refill(ObjectName name, @Nullable Consumer<RowEvents> log) {
    primary
        .recycleBin()
        .refill(
            entry(name),
            name,
            Map.of(
                Partitioning.withLeafIds(table(name)).getLast(), entry(name).tableIds().getLast()),
            log,
            1);
  }

  private void truncatePartition() {
    TableDef changed =
        partitioned(table(PARTED), Partitioning.tableIds(table(PARTED)).getFirst(), 0);
    primary.alterTables(
        List.of(new TableChange(PARTED, changed, null)), TableChange.Verifier.NONE, 1);
  }

  private List<Runnable> changes() {
    return List.of(
        () -> primary.truncateTable(SCHEMA, TABLE, 1),
        () -> refill(T, null),
        this::truncatePartition,
        () -> refill(PARTED, null),
        () -> primary.dropTable(SCHEMA, PARTED.table(), 1),
        () -> restore(PARTED),
        () -> primary.dropSchema(SCHEMA, 1),
        () -> primary.createSchema(SCHEMA),
        () -> restore(T),
        () -> primary.recycleBin().purge(List.of(entry(PARTED)), 1));
  }

  private static String state(Engine engine) {
    return engine.catalog().schemas()
        + " "
        + Stream.of(SCHEMA, Catalog.INTERNAL_SCHEMA)
            .flatMap(schema -> engine.catalog().tables(schema).stream())
            .map(table -> table.name() + Partitioning.withLeafIds(table))
            .toList();
  }

  private long flushLog() {
    primary.kernel().redo().flush();
    return primary.redo().durableLsn();
  }

  @Test
  void replicaSeesEachChangeAtOneLsn() {
    primary.bounds().flushBound(() -> 0);
    primary.bounds().purgeHorizon(() -> 0);
    try (ReplicaEngine replica = ReplicaEngine.open(files.readOnlyMount(), CONFIG)) {
      replica.applyTo(flushLog());
      replica.serve();
      for (Runnable change : changes()) {
        String before = state(primary);
        change.run();
        Set<String> seen = new LinkedHashSet<>(List.of(state(replica)));
        for (long lsn = replica.appliedLsn(), end = flushLog(); lsn < end + 16; lsn += 16) {
          replica.applyTo(Math.min(lsn, end));
          seen.add(state(replica));
        }
        assertThat(seen).containsExactly(before, state(primary));
      }
      Fixture.run(replica, t -> assertThat(Fixture.n(replica, t, 1)).isEqualTo(10));
    }
  }

  @Test
  void powerFailureAtAnyRedoWriteLeavesTheOldOrTheNewState() {
    Random random = new Random(Long.getLong("polarj.seed", 1));
    for (Runnable change : changes()) {
      String before = state(primary);
      List<FaultyFileSystem> crashed = new CopyOnWriteArrayList<>();
      files.observe((path, _, _) -> {
        if (path.contains("redo")) {
          crashed.add(files.afterPowerLoss(random));
        }
      });
      change.run();
      files.observe((_, _, _) -> {});
      assertThat(crashed).isNotEmpty();
      crashed.forEach(volume ->
          recover(volume, engine -> assertThat(state(engine)).isIn(before, state(primary))));
      recover(
          files.afterPowerLoss(random),
          engine -> assertThat(state(engine)).isEqualTo(state(primary)));
    }
  }

  private static void recover(FaultyFileSystem volume, Consumer<PrimaryEngine> verify) {
    try (PrimaryEngine engine = StoredDatabase.open(volume, CONFIG)) {
      engine.diagnostics().awaitRollbackOfLosers();
      verify.accept(engine);
      assertThat(engine.diagnostics().check()).isEmpty();
    }
  }

  @Test
  void recoveryCompletesTheMoveOfASchema() {
    ObjectKey view = new ObjectKey(ObjectKey.Kind.VIEW, SCHEMA, "v");
    primary.changeObjects(objects -> objects.with(view, "text"), 1);
    primary
        .dictionary()
        .tree()
        .put(("X" + SCHEMA).getBytes(UTF_8), ("1 2 " + SCHEMA).getBytes(UTF_8));
    flushLog();
    recover(
        files.afterPowerLoss(new Random(1)),
        engine -> {
          List<BinEntry> entries = BinEntry.all(engine.catalog());
          assertThat(engine.catalog().schemas()).isEmpty();
          assertThat(entries)
              .map(each -> each.origin().table())
              .containsExactlyInAnyOrder("", TABLE, PARTED.table());
          assertThat(engine.recycleBin().contents(entries.getFirst()).objects().definition(view))
              .isEqualTo("text");
        });
  }

  @Test
  void rowEventsCommitWithTheRestore() {
    primary.binlog().turnOn(() -> BinlogSettings.UNLIMITED);
    primary.truncateTable(SCHEMA, TABLE, 1);
    String before = state(primary);
    List<FaultyFileSystem> crashed = new ArrayList<>();
    assertThatThrownBy(() ->
            refill(
                T,
                events -> {
                  LoggedRows.log(events, 2, 20_000);
                  flushLog();
                  crashed.add(files.afterPowerLoss(new Random(1)));
                  throw new EngineException.Interrupted();
                }))
        .isInstanceOf(EngineException.Interrupted.class);
    recover(
        crashed.getFirst(),
        engine -> {
          assertThat(state(engine)).isEqualTo(before);
          assertThat(LoggedRows.published(engine)).isEmpty();
        });

    refill(T, events -> LoggedRows.log(events, 1, 0));
    recover(
        files.afterPowerLoss(new Random(1)),
        engine -> assertThat(LoggedRows.published(engine)).containsExactly(List.of(1L)));
  }

  @Test
  void snapshotOfTheEmptyTableDoesNotSeeTheRestoredRows() {
    primary.truncateTable(SCHEMA, TABLE, 1);
    Transaction reader = Fixture.begin(primary);
    reader.openSnapshot();
    refill(T, null);
    assertThatThrownBy(() -> Fixture.n(primary, reader, 1))
        .isInstanceOf(EngineException.TableChanged.class);
  }
}
