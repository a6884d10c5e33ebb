package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.ids;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.n;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.instance.Fixture.setN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Flashback;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Suspensions;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.Xid;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.lsm.cold.ColdSettings;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.space.SpaceMap;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table whose last level is in an object store. */
@Tag("slow")
class ColdTableTest {
  private static final long ROWS = 2000;
  private static final long CACHE_BYTES = 4 << 20;

  private final MemoryColdStore store = new MemoryColdStore();
  private FaultyFileSystem files = new FaultyFileSystem();
  private EngineConfig config;
  private PrimaryEngine engine;

  @BeforeEach
  void createColdTable(@TempDir Path spill) {
    config =
        EngineConfig.small()
            .withPendingRedo(4 << 20, spill)
            .withCold(new ColdSettings(() -> store, CACHE_BYTES));
    engine = StoredDatabase.create(files, config);
    Fixture.createTable(engine);
    engine.createTable(
        TableStorage.DEFAULT.withStructure(IndexStructure.LSM).applyTo(Fixture.table("warm")));
    Random random = new Random(1);
    run(
        engine,
        t ->
            LongStream.range(0, ROWS)
                .forEach(
                    id -> insert(engine, t, id, id, new BigInteger(800, random).toString(36))));
    Fixture.convert(engine, new TableStorage(IndexStructure.LSM, true));
    restart();
  }

  /** Empties the caches. */
  private void restart() {
    engine.close();
    engine = StoredDatabase.open(files, config);
  }

  @AfterEach
  void checkAndClose() {
    store.down = false;
    try {
      assertThat(engine.diagnostics().check()).isEmpty();
      assertThat(engine.diagnostics().unreachablePages()).isEmpty();
    } finally {
      engine.close();
    }
  }

  private long counter(String name) {
    return engine.status().counters().get("Xengine_" + name);
  }

  @Test
  void blocksLeaveTheVolumeAndTheCacheStaysBounded() {
    long stored = store.objects.values().stream().mapToLong(object -> object.length).sum();
    assertThat(engine.lsmIndexes().stream().mapToLong(LsmIndexStatus::coldBytes).sum())
        .isEqualTo(stored - 16L * store.objects.size());
    long pages =
        SpaceMap.read(engine.kernel(), (int) engine.tableFiles().getFirst().tableId()).highWater();
    assertThat(pages * PageLayout.PAGE_BYTES).isLessThan(stored * 3 / 4);

    run(engine, t -> assertThat(ids(engine, t, 2, KeyRange.ALL)).hasSize((int) ROWS));
    assertThat(counter("cold_reads")).isGreaterThan(2);
    int largest =
        store.objects.values().stream().mapToInt(object -> object.length).max().orElseThrow();
    assertThat(counter("cold_cache_bytes")).as("two slots").isBetween(1L, 2L * largest);
  }

  @Test
  void changesReachTheStoreAndKeepTheOldObjects() {
    Set<String> before = Set.copyOf(store.objects.keySet());
    run(
        engine,
        t -> {
          setN(engine, t, 7, -7L);
          Fixture.delete(engine, t, 8);
        });
    engine.diagnostics().purgeNow();
    engine.diagnostics().compactLsmTrees();
    restart();
    run(engine, t -> assertThat(n(engine, t, 7)).isEqualTo(-7L));
    run(engine, t -> assertThat(n(engine, t, 8)).isNull());
    assertThat(store.objects.keySet()).containsAll(before).hasSizeGreaterThan(before.size());

    Fixture.convert(engine, TableStorage.DEFAULT);
    store.down = true;
    run(engine, t -> assertThat(ids(engine, t, 1, KeyRange.ALL)).hasSize((int) ROWS - 1));
  }

  @Test
  void outageFailsOnlyTheStatementsThatNeedTheStore() {
    store.down = true;
    restart();
    Transaction transaction = begin(engine);
    engine
        .openTableToWrite(transaction, Fixture.SCHEMA, "warm")
        .insert(transaction, Fixture.row(1, 1L, "warm"));
    insert(engine, transaction, ROWS, ROWS, null);
    assertThatThrownBy(() -> setN(engine, transaction, 7, 0L))
        .isInstanceOf(EngineException.ColdStoreFailure.class)
        .hasMessageContaining("the store is down");
    transaction.commit();
    engine.diagnostics().purgeNow();
    assertThatThrownBy(engine.diagnostics()::compactLsmTrees)
        .isInstanceOf(EngineException.ColdStoreFailure.class);
    run(engine, t -> assertThat(n(engine, t, ROWS)).isEqualTo(ROWS));
    assertThat(engine.redo().healthy()).isTrue();

    store.down = false;
    engine.diagnostics().compactLsmTrees();
    run(engine, t -> assertThat(ids(engine, t, 1, KeyRange.ALL)).hasSize((int) ROWS + 1));
  }

  /** Compactions run while changes are uncommitted or unpurged, just before the store fails. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rollbackAndPurgeNeedNoStore(boolean crash) {
    Transaction oldSnapshot = begin(engine);
    oldSnapshot.openSnapshot();
    run(engine, t -> changeRows(t, 0));
    Transaction undone = begin(engine);
    changeRows(undone, 50);
    // The locks make leaves of many records, which the garbage collector then takes out of memory.
    Fixture.lockedIds(engine, undone, 0);
    Fixture.lockedIds(engine, undone, 1);
    engine.diagnostics().compactLsmTrees();
    store.down = true;
    if (crash) {
      crash();
      engine.diagnostics().awaitRollbackOfLosers();
    } else {
      engine.diagnostics().withoutLsmMaintenance(System::gc);
      undone.rollback();
      oldSnapshot.commit();
    }
    engine.diagnostics().purgeNow();
    assertThat(engine.purgeStatus().orElseThrow().backlog()).isZero();

    store.down = false;
    engine.diagnostics().compactLsmTrees();
    assertThat(engine.lsmIndexes())
        .filteredOn(index -> index.coldBytes() > 0)
        .hasSize(3)
        .allMatch(
            index -> index.total(LsmIndexStatus.Level::records) == ROWS,
            "only the live records, once");
    run(engine, t -> assertThat(n(engine, t, 101)).isEqualTo(-101L));
    run(engine, t -> assertThat(n(engine, t, 151)).isEqualTo(151L));
  }

  @Test
  void changesMoveToTheStoreOnlyAfterTheFlashbackWindow() {
    engine.flashback().configure(new Flashback.Limits(Duration.ofHours(1), 0));
    List<List<Long>> idsByIndex = new ArrayList<>();
    run(
        engine,
        t ->
            List.of(0, 1, 2)
                .forEach(index -> idsByIndex.add(ids(Fixture.open(engine, t), t, index))));
    Instant time = Instant.now();
    run(engine, t -> changeRows(t, 0));
    crash();
    engine.diagnostics().purgeNow();
    engine.diagnostics().compactLsmTrees();
    run(
        engine,
        t -> {
          Table past = Fixture.open(engine, t).asOf(t, time);
          assertThat(List.of(0, 1, 2)).map(index -> ids(past, t, index)).isEqualTo(idsByIndex);
        });

    int objects = store.objects.size();
    engine.flashback().shorten();
    engine.diagnostics().purgeNow();
    engine.diagnostics().compactLsmTrees();
    assertThat(store.objects).hasSizeGreaterThan(objects);
  }

  /** In every hundred rows, replaces one, and changes the indexed columns of two. */
  private void changeRows(Transaction transaction, long first) {
    for (long id = first; id < ROWS; id += 100) {
      Fixture.delete(engine, transaction, id);
      insert(engine, transaction, ROWS + id, id, "new" + id);
      setN(engine, transaction, id + 1, -id - 1);
      Fixture.delete(engine, transaction, id + 2);
      insert(engine, transaction, id + 2, id + 2, "again" + id);
    }
  }

  private void crash() {
    engine.kernel().redo().flush();
    engine.abandon();
    files = files.afterPowerLoss(new Random(1));
    engine = StoredDatabase.open(files, config);
  }

  @Test
  void statementThatFailsHalfwayIsUndoneAndItsTransactionContinues() {
    Transaction transaction = begin(engine);
    Table table = Fixture.open(engine, transaction);
    Row row = Fixture.locked(engine, transaction, 7);
    store.down = true;
    Savepoint statement = transaction.savepoint();
    assertThatThrownBy(() -> table.update(transaction, row, Fixture.row(7, 70L, "m")))
        .isInstanceOf(EngineException.ColdStoreFailure.class);
    transaction.rollbackTo(statement);
    insert(engine, transaction, ROWS, ROWS, null);
    transaction.commit();
    engine.diagnostics().purgeNow();

    assertThat(engine.purgeStatus().orElseThrow().backlog()).isZero();
    run(engine, t -> assertThat(n(engine, t, 7)).isEqualTo(7L));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void primaryStartsWithAPreparedTransactionThatLocksColdRows(boolean endsDuringOutage) {
    Xid xid = Xid.of(1, new byte[] {1}, new byte[0]);
    Transaction prepared = begin(engine);
    engine.xaBranches().reserve(xid);
    engine.openTableToWrite(prepared, Fixture.SCHEMA, Fixture.TABLE);
    setN(engine, prepared, 7, -7L);
    Fixture.locked(engine, prepared, 1000);
    Fixture.locked(engine, prepared, ROWS + 5);
    engine.xaBranches().prepare(xid, prepared);
    store.down = true;
    crash();

    run(
        engine,
        t -> engine.openTableToWrite(t, Fixture.SCHEMA, "warm").insert(t, Fixture.row(1, 1L, "w")));
    Consumer<Transaction> append = t -> insert(engine, t, ROWS, ROWS, null);
    assertThatThrownBy(() -> run(engine, append))
        .isInstanceOf(EngineException.ColdStoreFailure.class);
    if (!endsDuringOutage) {
      store.down = false;
      assertLocked(append);
      assertLocked(t -> Fixture.locked(engine, t, 1000));
      run(engine, t -> Fixture.locked(engine, t, 1001));
    }
    assertThat(engine.xaBranches().rollback(xid)).isTrue();
    run(engine, append);
    run(engine, t -> assertThat(n(engine, t, 7)).isEqualTo(7L));
  }

  @Test
  void locksOnColdRowsSurviveTwoSwitchoversWithoutBeingRead() {
    Transaction holder = begin(engine);
    Fixture.locked(engine, holder, 1000);
    Suspensions.Carried carried = new Suspensions.Carried(holder, List.of(), new byte[0]);
    for (int round = 0; round < 2; round++) {
      long token = engine.suspensions().orElseThrow().suspend(1, carried);
      store.down = true;
      crash();
      carried = engine.suspensions().orElseThrow().claim(1, token).orElseThrow();
    }
    store.down = false;
    assertLocked(t -> Fixture.locked(engine, t, 1000));

    long token = engine.suspensions().orElseThrow().suspend(1, carried);
    crash();
    assertThat(engine.suspensions().orElseThrow().claim(1, token + 1)).isEmpty();
    run(engine, t -> Fixture.locked(engine, t, 1000));
  }

  private void assertLocked(Consumer<Transaction> work) {
    Transaction probe = begin(engine);
    probe.lockWaitTimeout(0);
    assertThatThrownBy(() -> work.accept(probe))
        .isInstanceOf(EngineException.LockWaitTimeout.class);
    probe.rollback();
  }

  @Test
  void objectsInUseIncludeThoseOfUnfinishedWorkAndNeverReturn() {
    Set<String> first = Set.copyOf(store.objects.keySet());
    assertThat(engine.diagnostics().coldUse().objects()).isEqualTo(first);
    List<Set<String>> missed = new ArrayList<>();
    store.afterPut =
        () -> {
          Set<String> unused = new HashSet<>(store.objects.keySet());
          unused.removeAll(engine.diagnostics().coldUse().objects());
          missed.add(unused);
        };
    Fixture.convert(engine, new TableStorage(IndexStructure.LSM, true));

    assertThat(missed).hasSameSizeAs(first).allMatch(Set::isEmpty);
    assertThat(engine.diagnostics().coldUse().objects())
        .hasSameSizeAs(first)
        .doesNotContainAnyElementsOf(first);
  }

  @Test
  void checkReportsADamagedObject() {
    byte[] object = store.objects.values().iterator().next();
    object[100] ^= 1;
    assertThat(engine.diagnostics().check()).anyMatch(finding -> finding.contains("is damaged"));
    object[100] ^= 1;
  }
}
