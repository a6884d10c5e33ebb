package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.ids;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.later;
import static io.polarj.engine.instance.Fixture.n;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.instance.Fixture.setN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.Xid;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.lsm.cold.ColdSettings;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What must continue while the cold store is dead or stalled. Requests have no practical deadline
 * here, so work that waits for a stalled store never ends.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("heavy")
class ColdOutageTest {
  private static final long ROWS = 2000;
  private static final TableStorage COLD = new TableStorage(IndexStructure.LSM, true);
  private static final Xid XID = Xid.of(1, new byte[] {1}, new byte[0]);

  private enum Outcome {
    DONE,
    LOCKED,
    NEEDS_STORE
  }

  private final MemoryColdStore store = new MemoryColdStore();
  private FaultyFileSystem files = new FaultyFileSystem();
  private Duration timeout = Duration.ofDays(1);
  private PrimaryEngine engine;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("polarj.seeds", 2));
  }

  private EngineConfig config() {
    return EngineConfig.small().withCold(new ColdSettings(() -> store, 0, timeout));
  }

  @BeforeEach
  void createColdTable() {
    engine = StoredDatabase.create(files, config());
    Fixture.createTable(engine);
    Random random = new Random(1);
    run(
        engine,
        t ->
            LongStream.range(0, ROWS)
                .forEach(
                    id -> insert(engine, t, id, id, new BigInteger(800, random).toString(36))));
    Fixture.convert(engine, COLD);
    crash();
  }

  @AfterEach
  void checkAndClose() {
    store.resume();
    try {
      assertThat(engine.diagnostics().check()).isEmpty();
    } finally {
      engine.close();
    }
  }

  private void crash() {
    engine.kernel().redo().flush();
    engine.abandon();
    files = files.afterPowerLoss(new Random(1));
    engine = StoredDatabase.open(files, config());
  }

  /** The same locks are taken twice. Only the second purge has no records in memory. */
  @ParameterizedTest
  @MethodSource("seeds")
  void purgeAmongUncachedLockedRowsMovesTheirLocks(long seed) {
    List<Outcome> expected = purgeAmongLocks(new Random(seed), 100, () -> {});
    List<Outcome> actual =
        purgeAmongLocks(
            new Random(seed),
            1100,
            () -> {
              emptyCaches();
              store.down = true;
            });
    assertThat(actual).isEqualTo(expected).containsOnly(Outcome.DONE, Outcome.LOCKED);
  }

  private List<Outcome> purgeAmongLocks(Random random, long first, Runnable beforePurge) {
    List<Long> deleted = random.longs(120, first, first + 400).distinct().boxed().toList();
    Transaction oldSnapshot = deleteWithoutPurge(deleted);
    Transaction holder = begin(engine);
    random.longs(8, first, first + 380).forEach(id -> lock(holder, id, id + random.nextInt(20)));
    beforePurge.run();
    oldSnapshot.commit();
    purgeCompletely();
    store.resume();
    List<Outcome> outcomes = probe(first, first + 400, deleted);
    holder.commit();
    return outcomes;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void recoveredLocksAffectOnlyTheKeysNearThem(long seed) {
    Random random = new Random(seed);
    List<Long> deleted = new ArrayList<>(LongStream.range(300, 600).boxed().toList());
    deleted.addAll(random.longs(100, 600, 900).distinct().boxed().toList());
    deleted.addAll(List.of(0L, 1500L));
    deleteWithoutPurge(deleted).commit();
    purgeCompletely();
    run(engine, t -> setN(engine, t, 1800, 0L));
    Transaction prepared = begin(engine);
    engine.xaBranches().reserve(XID);
    engine.openTableToWrite(prepared, SCHEMA, TABLE);
    Fixture.locked(engine, prepared, 450);
    Fixture.locked(engine, prepared, 1499);
    random.longs(5, 600, 880).forEach(id -> lock(prepared, id, id + random.nextInt(20)));
    engine.xaBranches().prepare(XID, prepared);
    List<Outcome> expected = probe(250, 950, deleted);
    purgeCompletely();

    store.down = true;
    crash();
    List<Outcome> duringOutage = probe(250, 950, deleted);
    for (int i = 0; i < expected.size(); i++) {
      assertThat(duringOutage.get(i))
          .as("id %d", 250 + i)
          .isIn(expected.get(i), Outcome.NEEDS_STORE);
    }
    for (long id : List.of(0L, 1500L, ROWS, ROWS + 1)) {
      run(engine, t -> insert(engine, t, id, id, null));
    }
    run(engine, t -> setN(engine, t, 1800, 1L));
    run(engine, t -> lock(t, ROWS + 1, ROWS + 9));

    store.resume();
    assertThat(attempt(t -> lock(t, 1499, 1499))).isEqualTo(Outcome.LOCKED);
    assertThat(probe(250, 950, deleted)).isEqualTo(expected);
    assertThat(engine.xaBranches().rollback(XID)).isTrue();
  }

  @Test
  void statementsThatWaitForTheStoreHoldUpNoOtherWork() {
    Transaction oldSnapshot = deleteWithoutPurge(List.of(105L));
    Transaction holder = begin(engine);
    lock(holder, 100, 110);
    emptyCaches();
    store.stall();
    CompletableFuture<Void> neighbour = stalled(() -> run(engine, t -> lock(t, 106, 106)));
    CompletableFuture<Void> unique =
        stalled(() -> run(engine, t -> insert(engine, t, ROWS, ROWS, "5")));

    oldSnapshot.commit();
    engine.diagnostics().purgeNow();
    assertThat(engine.lockMonitor().grantedRowLocks(100))
        .hasSizeGreaterThan(10)
        .anyMatch(lock -> lock.lock().data() == null);
    holder.commit();
    run(
        engine,
        t -> LongStream.range(1, 500).forEach(i -> insert(engine, t, ROWS + i, i, "~" + i)));
    engine.diagnostics().flushMemtables();
    engine.kernel().flushAndCheckpoint();
    assertThat(List.of(neighbour, unique)).noneMatch(CompletableFuture::isDone);

    store.resume();
    CompletableFuture.allOf(neighbour, unique).join();
  }

  @Test
  void stalledCompactionHoldsUpNeitherWritersNorTruncate() {
    run(engine, t -> setN(engine, t, 7, 0L));
    purgeCompletely();
    store.stall();
    CompletableFuture<Void> compaction = stalled(engine.diagnostics()::compactLsmTrees);
    for (long id = ROWS; id < ROWS + 40; id++) {
      long added = id;
      run(engine, t -> insert(engine, t, added, added, null));
      engine.diagnostics().flushMemtables();
    }
    assertThat(engine.status().counters().get("Xengine_throttled_time")).isLessThan(10_000);

    engine.truncateTable(SCHEMA, TABLE, 5);
    run(engine, t -> insert(engine, t, 1, 1L, null));
    purgeCompletely();
    assertThat(engine.dictionary().dropped()).isEmpty();
    store.resume();
    compaction.join();
  }

  @Test
  void stalledStatisticsAndCreateTableHoldUpNoDdl() {
    store.stall();
    CompletableFuture<Void> create =
        stalled(() -> engine.createTable(COLD.applyTo(Fixture.table("new"))));
    CompletableFuture<Void> refresh =
        stalled(() -> engine.jobs().statisticsRefresher().refresh(true, 0));
    engine.createTable(Fixture.table("other"));
    engine.dropTable(SCHEMA, TABLE, 30);
    refresh.join();
    assertThat(create).isNotDone();
    store.resume();
    create.join();
    assertThat(engine.catalog().table(SCHEMA, "new")).isNotNull();
  }

  @Test
  void switchoverEndsTheWaitsAndTheNextPrimaryStarts() {
    store.stall();
    CompletableFuture<Void> read = stalled(() -> run(engine, t -> n(engine, t, 7)));
    engine.halt(false);
    assertThatThrownBy(read::join).hasMessageContaining("this node is stopping");
    engine.abandon();
    engine = StoredDatabase.open(files, config());
    run(engine, t -> insert(engine, t, ROWS, ROWS, null));
    purgeCompletely();
  }

  @Test
  void requestToAHungStoreFailsAtItsDeadline() {
    timeout = Duration.ofSeconds(1);
    crash();
    store.stall();
    assertThatThrownBy(() -> run(engine, t -> n(engine, t, 7)))
        .isInstanceOf(EngineException.ColdStoreFailure.class)
        .hasMessageContaining("did not respond within 1 s");
    timeout = Duration.ofDays(1);
    crash();
  }

  /** Starts the work, and returns once it waits for the store. */
  private CompletableFuture<Void> stalled(Runnable work) {
    CompletableFuture<Void> running = later(work);
    store.awaitStalledRequest();
    return running;
  }

  /** Returns the transaction whose snapshot holds back purge. */
  private Transaction deleteWithoutPurge(List<Long> ids) {
    Transaction oldSnapshot = begin(engine);
    oldSnapshot.openSnapshot();
    run(engine, t -> ids.forEach(id -> Fixture.delete(engine, t, id)));
    return oldSnapshot;
  }

  private void purgeCompletely() {
    engine.diagnostics().purgeNow();
    assertThat(engine.purgeStatus().orElseThrow().backlog()).isZero();
  }

  private void lock(Transaction transaction, long firstId, long lastId) {
    Table table = Fixture.open(engine, transaction);
    KeyRange range = new KeyRange(new Object[] {firstId}, true, new Object[] {lastId}, true);
    try (RowCursor rows =
        table.scan(transaction, table.def().primary(), range, false, false, ReadMode.FOR_UPDATE)) {
      while (rows.next() != null) {
        // Reading a row locks it.
      }
    }
  }

  /** Tries to insert each deleted row, and to lock each of the others. */
  private List<Outcome> probe(long from, long to, List<Long> deleted) {
    return LongStream.range(from, to)
        .mapToObj(id ->
            attempt(
                deleted.contains(id)
                    ? t -> insert(engine, t, id, id, null)
                    : t -> Fixture.locked(engine, t, id)))
        .toList();
  }

  private Outcome attempt(Consumer<Transaction> work) {
    Transaction transaction = begin(engine);
    transaction.lockWaitTimeout(0);
    try {
      work.accept(transaction);
      return Outcome.DONE;
    } catch (EngineException.LockWaitTimeout e) {
      return Outcome.LOCKED;
    } catch (EngineException.ColdStoreFailure e) {
      return Outcome.NEEDS_STORE;
    } finally {
      transaction.rollback();
    }
  }

  /** Floods the block cache, and lets the garbage collector take the records of locked leaves. */
  private void emptyCaches() {
    TableDef def = Fixture.table("flood");
    engine.createTable(
        TableStorage.DEFAULT
            .withStructure(IndexStructure.LSM)
            .applyTo(TableDefinitions.with(def, 0, 0, def.indexes().subList(0, 1))));
    Transaction transaction = begin(engine);
    Table flood = engine.openTableToWrite(transaction, SCHEMA, "flood");
    for (long id = 0; id < 300; id++) {
      flood.insert(transaction, Fixture.row(id, id, "x".repeat(9000)));
    }
    engine.diagnostics().flushMemtables();
    assertThat(ids(flood, transaction, 0)).hasSize(300);
    transaction.commit();
    engine.diagnostics().withoutLsmMaintenance(System::gc);
  }
}
