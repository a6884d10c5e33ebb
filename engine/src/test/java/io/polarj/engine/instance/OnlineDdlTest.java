package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.instance.Ledger.Change;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.spill.SpillException;
import io.polarj.platform.spill.SpillSpace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Index builds and rebuilds with concurrent writers, which act at exact points of the build. */
@Tag("slow")
class OnlineDdlTest {
  private static final String START = "altering table: reading rows (0%)";
  private static final List<String> PHASES =
      List.of(
          "reading rows",
          "building indexes",
          "reading the row log",
          "comparing changed rows",
          "applying changes");

  private final FaultyFileSystem files = new FaultyFileSystem();
  private PrimaryEngine engine = StoredDatabase.create(files, EngineConfig.small());

  @AfterEach
  void stop() {
    engine.abandon();
  }

  private void alter(Change change, Consumer<String> observer) {
    ObservedDdl.alter(engine, change.apply(engine), observer);
  }

  private void alterAndAtStart(Change change, Runnable action) {
    alter(
        change,
        state -> {
          if (state.equals(START)) {
            action.run();
          }
        });
  }

  private TableDef definition() {
    return engine.catalog().table(SCHEMA, TABLE);
  }

  private void assertConsistent(Ledger ledger) {
    assertThat(Ledger.read(engine)).isEqualTo(ledger.committed);
    assertThat(engine.diagnostics().check()).isEmpty();
    engine.diagnostics().purgeNow();
    assertThat(engine.purgeStatus().orElseThrow().backlog()).isZero();
    assertThat(engine.diagnostics().check()).isEmpty();
    assertThat(engine.diagnostics().unreachablePages()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "ADD_INDEXES, true",
    "ADD_COLUMN_AND_INDEXES, true",
    "REBUILD, true",
    "NEW_PRIMARY_KEY, true",
    "ADD_INDEXES, false",
    "REBUILD, false",
    "NEW_PRIMARY_KEY, false"
  })
  void writesInEveryPhaseReachTheNewTrees(Change change, boolean primaryKey) {
    Ledger ledger = new Ledger(engine, primaryKey, 1500, change.ordinal());
    List<String> writable = new ArrayList<>();
    alter(
        change,
        state -> {
          if (ledger.tryWrites(state.equals(START) ? 1300 : 20)) {
            writable.add(state);
          }
          engine.diagnostics().purgeNow();
        });
    PHASES.forEach(phase -> assertThat(writable).anyMatch(state -> state.contains(phase)));
    assertThat(writable).anyMatch(state -> state.matches(".*reading rows \\([1-9]\\d%\\)"));
    assertThat(definition().indexes().size()).isGreaterThanOrEqualTo(5);
    assertConsistent(ledger);
    Fixture.run(
        engine,
        t ->
            assertThat(Fixture.open(engine, t).rowCountEstimate())
                .isEqualTo(ledger.committed.size()));
    ledger.tryWrites(100);
    assertConsistent(ledger);
  }

  @ParameterizedTest
  @CsvSource({"ADD_INDEXES, true", "ADD_INDEXES, false", "REBUILD, true", "REBUILD, false"})
  void transactionThatPredatesTheBuildCountsOnlyIfItCommits(Change change, boolean commits) {
    Ledger ledger = new Ledger(engine, true, 100, 1);
    Transaction early = ledger.begin();
    Map<Long, Long> changes = new TreeMap<>();
    ledger.changeRandomly(early, changes, 60);
    alter(
        change,
        state -> {
          if (state.equals(ObservedDdl.WAITING) && commits) {
            ledger.commit(early, changes);
          } else if (state.equals(ObservedDdl.WAITING)) {
            early.rollback();
          }
        });
    assertThat(early.active()).isFalse();
    assertConsistent(ledger);
  }

  @ParameterizedTest
  @EnumSource
  void movedAndRolledBackKeysAreNoDuplicates(Change change) {
    Ledger ledger = new Ledger(engine, true, 100, 1);
    alterAndAtStart(
        change,
        () -> {
          ledger.write(1L, 90L, 90L, 1L);
          Transaction undone = ledger.begin();
          ledger.put(undone, new TreeMap<>(), 5, 6L);
          undone.rollback();
        });
    assertConsistent(ledger);
  }

  @ParameterizedTest
  @EnumSource
  void committedDuplicateFailsTheStatementAndNotTheWriter(Change change) throws IOException {
    Ledger ledger = new Ledger(engine, true, 100, 1);
    TableDef before = definition();
    int filesBefore = files.readdir("/data").size();
    assertThatThrownBy(() -> alterAndAtStart(change, () -> ledger.write(5L, 77L)))
        .isInstanceOf(EngineException.DuplicateKey.class)
        .hasMessageContaining("77");
    // Now the duplicate is in the first snapshot.
    assertThatThrownBy(() -> alter(change, _ -> {}))
        .isInstanceOf(EngineException.DuplicateKey.class)
        .hasMessageContaining("77");
    assertThat(definition()).isEqualTo(before);
    assertThat(files.readdir("/data")).hasSize(filesBefore);
    assertConsistent(ledger);
  }

  @Test
  void uniqueIndexAcceptsRepeatedNulls() {
    Ledger ledger = new Ledger(engine, true, 100, 1);
    List<IndexDef> indexes = new ArrayList<>(definition().indexes());
    indexes.add(new IndexDef(0, "by_text", false, true, List.of(new IndexColumn(2, 0, true))));
    ObservedDdl.alter(
        engine,
        new TableChange(Ledger.NAME, definition().withIndexes(indexes), null),
        state -> {
          if (state.equals(START)) {
            ledger.write(200L, 220L);
          }
        });
    assertConsistent(ledger);
  }

  @ParameterizedTest
  @EnumSource(names = {"ADD_INDEXES", "REBUILD"})
  void killInAnyPhaseLeavesNothingBehind(Change change) throws IOException {
    Ledger ledger = new Ledger(engine, true, 600, 1);
    TableDef before = definition();
    int filesBefore = files.readdir("/data").size();
    Thread statement = Thread.currentThread();
    for (String phase : PHASES) {
      Consumer<String> observer =
          state -> {
            ledger.tryWrites(10);
            if (state.contains(phase)) {
              engine.interruptDefinition(statement);
            }
          };
      assertThatThrownBy(() -> alter(change, observer))
          .as(phase)
          .isInstanceOf(EngineException.Interrupted.class);
      assertThat(definition()).isEqualTo(before);
      assertThat(files.readdir("/data")).hasSize(filesBefore);
      assertConsistent(ledger);
    }
  }

  @Test
  void largeCommitDuringTheLockWaitIsAppliedWithoutTheLock() {
    Ledger ledger = new Ledger(engine, true, 100, 1);
    Transaction large = ledger.begin();
    Map<Long, Long> changes = new TreeMap<>();
    for (long n = 1000; n < 12_000; n++) {
      ledger.put(large, changes, n % 100, n);
    }
    List<Boolean> blocked = new ArrayList<>();
    alter(
        Change.ADD_INDEXES,
        state -> {
          if (state.equals(ObservedDdl.WAITING)) {
            ledger.commit(large, changes);
          } else if (state.contains("applying changes")) {
            blocked.add(ledger.writersBlocked());
          }
        });
    assertThat(blocked).containsOnly(false);
    assertConsistent(ledger);
  }

  @Test
  void writersThatOutpaceTheBuildWaitForItsLastRound() {
    Ledger ledger = new Ledger(engine, true, 100, 1);
    AtomicInteger rounds = new AtomicInteger();
    alter(
        Change.ADD_INDEXES,
        state -> {
          if (state.equals(START) || state.contains("applying changes")) {
            assertThat(rounds.incrementAndGet()).isLessThan(10);
            ledger.tryWrites(1500);
          }
        });
    assertConsistent(ledger);
  }

  @Test
  void copyThatNumbersTheRowsBlocksWriters() {
    Ledger ledger = new Ledger(engine, true, 100, 1);
    List<IndexDef> indexes = new ArrayList<>(definition().indexes());
    indexes.set(0, new IndexDef(0, "PRIMARY", true, true, List.of()));
    ObservedDdl.alter(
        engine,
        new TableChange(Ledger.NAME, definition().withIndexes(indexes), row -> row),
        _ -> assertThat(ledger.writersBlocked()).isTrue());
    ledger.tryWrites(50);
    assertConsistent(ledger);
  }

  @Test
  void ddlOnOtherTablesRunsDuringABuild() {
    Ledger ledger = new Ledger(engine, true, 100, 1);
    AtomicBoolean ran = new AtomicBoolean();
    alterAndAtStart(
        Change.REBUILD,
        () -> {
          engine.createTable(Fixture.table("other"), 0);
          engine.dropIndex(SCHEMA, "other", "by_n", 0);
          engine.createIndex(SCHEMA, "other", Fixture.table("other").indexes().get(1), 0);
          engine.rebuildTable(SCHEMA, "other", Fixture.table("other"), row -> row, 0);
          engine.renameTable(SCHEMA, "other", SCHEMA, "moved", 0);
          engine.dropTable(SCHEMA, "moved", 0);
          assertThatThrownBy(() -> engine.truncateTable(SCHEMA, TABLE, 0))
              .isInstanceOf(EngineException.LockWaitTimeout.class);
          ran.set(true);
        });
    assertThat(ran).isTrue();
    assertConsistent(ledger);
  }

  @Test
  void sortSpillsAndFailsCleanlyAtItsSpaceLimit(@TempDir Path directory) {
    Ledger ledger = new Ledger(engine, true, 6000, 1);
    SpillSpace tiny = new SpillSpace(directory, 1000);
    engine.ddl().spillSpace(tiny);
    assertThatThrownBy(() -> alter(Change.ADD_INDEXES, _ -> {})).isInstanceOf(SpillException.class);
    assertThat(tiny.openFiles()).isZero();
    SpillSpace enough = new SpillSpace(directory, Long.MAX_VALUE);
    engine.ddl().spillSpace(enough);
    alter(Change.ADD_INDEXES, _ -> {});
    assertThat(enough.writtenBytes()).isPositive();
    assertThat(enough.openFiles()).isZero();
    assertConsistent(ledger);
  }

  @ParameterizedTest
  @EnumSource
  void replicaReadsTheOldTableUntilTheCommitAndThenTheNewOne(Change change) {
    Ledger ledger = new Ledger(engine, true, 500, 1);
    engine.bounds().flushBound(() -> 0);
    engine.redo().hold(() -> 0);
    try (ReplicaEngine replica = ReplicaEngine.open(files.readOnlyMount(), EngineConfig.small())) {
      follow(replica);
      replica.serve();
      engine.bounds().flushBound(replica::appliedLsn);
      alter(
          change,
          state -> {
            if (state.endsWith("on replicas")) {
              return;
            }
            ledger.tryWrites(20);
            follow(replica);
            assertThat(replica.catalog().table(SCHEMA, TABLE).indexes()).hasSize(2);
            assertThat(Ledger.read(replica)).isEqualTo(ledger.committed);
          });
      ledger.tryWrites(20);
      follow(replica);
      assertThat(replica.catalog().table(SCHEMA, TABLE)).isEqualTo(definition());
      assertThat(Ledger.read(replica)).isEqualTo(ledger.committed);
    }
  }

  private void follow(ReplicaEngine replica) {
    engine.kernel().redo().flush();
    replica.applyTo(engine.redo().durableLsn());
  }

  @Test
  void purgeAcceptsADeletedRowWhoseKeyIsTooLongForANewIndex() {
    engine.abandon();
    engine = StoredDatabase.create(new FaultyFileSystem(), EngineConfig.small(), FormatLevel.V0_2);
    Fixture.createTable(engine);
    IndexDef index = definition().indexes().get(2);
    engine.dropIndex(SCHEMA, TABLE, index.name(), 5);
    Fixture.run(engine, t -> Fixture.insert(engine, t, 1, 1L, "x".repeat(4000)));
    assertThatThrownBy(() -> engine.createIndex(SCHEMA, TABLE, index, 5))
        .isInstanceOf(EngineException.TooLarge.class);
    Transaction delaysPurge = Fixture.begin(engine);
    delaysPurge.openSnapshot();
    Fixture.run(engine, t -> Fixture.delete(engine, t, 1));
    engine.createIndex(SCHEMA, TABLE, index, 5);
    Fixture.run(engine, t -> assertThat(Fixture.n(engine, t, 1)).isNull());
    assertThat(engine.diagnostics().check()).isEmpty();
    delaysPurge.commit();
    engine.diagnostics().purgeNow();
    assertThat(engine.purgeStatus().orElseThrow().backlog()).isZero();
  }

  @Test
  void snapshotThatMissesChangesOfTheBuildCannotUseTheIndex() {
    Ledger ledger = new Ledger(engine, true, 100, 1);
    Transaction old = ledger.begin();
    alterAndAtStart(
        Change.ADD_INDEXES,
        () -> {
          old.openSnapshot();
          ledger.write(5L, 500L);
        });
    assertThat(Fixture.n(engine, old, 5)).isEqualTo(5);
    assertThatThrownBy(() -> Fixture.ids(Fixture.open(engine, old), old, 2))
        .isInstanceOf(EngineException.TableChanged.class);
  }
}
