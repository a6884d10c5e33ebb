package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.BinlogSettings;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.Xid;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.fault.SmallVolume;
import io.polarj.engine.replay.ForkMarker;
import io.polarj.engine.schema.Collation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The binary log has exactly the committed work, whatever happens to the engine. */
@Tag("slow")
class BinlogTest {
  private static final BinlogSettings SMALL_FILES = new BinlogSettings(0, Long.MAX_VALUE, 40_000);
  private static final int SEEDS = Integer.getInteger("polarj.seeds", 6);
  private static final Xid XID = new Xid(1, "aa", "");

  private FaultyFileSystem files = new FaultyFileSystem();
  private PrimaryEngine primary;
  private volatile BinlogSettings settings = SMALL_FILES;

  @BeforeEach
  void start() {
    primary = StoredDatabase.create(files, EngineConfig.small());
    Fixture.createTable(primary);
    primary.binlog().turnOn(() -> settings);
  }

  @AfterEach
  void stop() {
    primary.abandon();
  }

  private void restart(Random random) {
    FaultyFileSystem survived = files.afterPowerLoss(random);
    primary.abandon();
    files = survived;
    primary = StoredDatabase.open(files, EngineConfig.small());
    primary.binlog().turnOn(() -> settings);
  }

  private long flushLog() {
    primary.kernel().redo().flush();
    return primary.redo().durableLsn();
  }

  private ReplicaEngine startReplica() {
    primary.bounds().flushBound(() -> 0);
    ReplicaEngine replica = ReplicaEngine.open(files.readOnlyMount(), EngineConfig.small());
    replica.applyTo(flushLog());
    replica.serve();
    primary.bounds().purgeHorizon(replica::oldestSnapshot);
    return replica;
  }

  @Test
  void savepointsAndRollbacksLeaveOnlyWhatCommits() {
    List<Object> expected = new ArrayList<>();
    long id = 0;
    for (int seed = 0; seed < 10 * SEEDS; seed++) {
      Random random = new Random(seed);
      Transaction transaction = Fixture.begin(primary);
      List<Long> ids = new ArrayList<>();
      List<Map.Entry<Savepoint, Integer>> savepoints = new ArrayList<>();
      for (int step = 0; step < 40; step++) {
        int choice = random.nextInt(10);
        if (choice < 2) {
          savepoints.add(Map.entry(transaction.savepoint(), ids.size()));
        } else if (choice < 4 && !savepoints.isEmpty()) {
          savepoints.subList(random.nextInt(savepoints.size()) + 1, savepoints.size()).clear();
          transaction.rollbackTo(savepoints.getLast().getKey());
          ids.subList(savepoints.getLast().getValue(), ids.size()).clear();
        } else {
          LoggedRows.insert(
              primary, transaction, ++id, random.nextInt(choice == 9 ? 20_000 : 1500));
          ids.add(id);
        }
      }
      if (seed % 5 == 0) {
        transaction.rollback();
      } else {
        transaction.commit();
        expected.addAll(ids.isEmpty() ? List.of() : List.of(ids));
      }
    }
    assertThat(LoggedRows.published(primary)).isEqualTo(expected);
    assertThat(primary.diagnostics().check()).isEmpty();
  }

  @Test
  void concurrentTransactionsAppearInCommitOrder() {
    Map<Long, Object> byLsn = new ConcurrentHashMap<>();
    List<CompletableFuture<Void>> writers =
        LongStream.range(0, 4)
            .mapToObj(writer ->
                Fixture.later(() -> {
                  for (long id = writer * 1000; id < writer * 1000 + 100; id++) {
                    Transaction transaction = Fixture.begin(primary);
                    LoggedRows.insert(primary, transaction, id, 200);
                    transaction.commit();
                    byLsn.put(transaction.commitLsn(), List.of(id));
                  }
                }))
            .toList();
    writers.forEach(CompletableFuture::join);
    assertThat(LoggedRows.published(primary))
        .containsExactlyElementsOf(new TreeMap<>(byLsn).values());
  }

  @Test
  void aPowerFailureKeepsWhatWasReadAndMatchesTheData() {
    long id = 0;
    for (int seed = 0; seed < 3 * SEEDS; seed++) {
      Random random = new Random(seed);
      String read = "";
      files.failAt(files.changes() + 1 + random.nextInt(60));
      try {
        while (true) {
          String table = "t" + ++id;
          if (random.nextInt(4) == 0) {
            LoggedRows.ddl(primary, table, () -> primary.createTable(Fixture.table(table)));
          } else {
            LoggedRows.commit(primary, id, random.nextInt(random.nextInt(9) == 0 ? 200_000 : 5000));
          }
          read = LoggedRows.bytes(primary);
        }
      } catch (EngineException.StorageFailure e) {
        restart(random);
      }
      primary.diagnostics().awaitRollbackOfLosers();
      List<Object> stored = new ArrayList<>();
      Fixture.run(
          primary,
          transaction ->
              Fixture.ids(primary, transaction, 0, KeyRange.ALL)
                  .forEach(row -> stored.add(List.of(row))));
      primary.catalog().tables(Fixture.SCHEMA).forEach(table -> stored.add(table.name()));
      stored.remove(Fixture.TABLE);
      assertThat(LoggedRows.published(primary))
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(stored);
      assertThat(LoggedRows.bytes(primary).startsWith(read)).as("seed %d", seed).isTrue();
    }
    assertThat(primary.diagnostics().check()).isEmpty();
  }

  @Test
  void ddlThatChangedTheDictionaryIsLoggedEvenIfItsTransactionDidNotEnd() {
    FaultyFileSystem[] crashed = new FaultyFileSystem[2];
    LoggedRows.ddl(
        primary,
        "create",
        () ->
            primary
                .binlog()
                .withDdlEvent(() -> {
                  flushLog();
                  crashed[0] = files.afterPowerLoss(new Random(1));
                  primary.dictionary().putSchema("fresh", Collation.DEFAULT);
                  flushLog();
                  crashed[1] = files.afterPowerLoss(new Random(1));
                  return null;
                }));
    for (int changed = 0; changed < 2; changed++) {
      try (PrimaryEngine recovered = StoredDatabase.open(crashed[changed], EngineConfig.small())) {
        assertThat(recovered.catalog().schemaExists("fresh")).isEqualTo(changed == 1);
        assertThat(LoggedRows.published(recovered)).hasSize(changed);
      }
    }
  }

  @Test
  void ddlThatFailsOrChangesNothingIsNotLogged() {
    assertThatThrownBy(
            () -> LoggedRows.ddl(primary, "again", () -> primary.createSchema(Fixture.SCHEMA)))
        .isInstanceOf(EngineException.AlreadyExists.class);
    LoggedRows.ddl(primary, "nothing", () -> primary.changeObjects(objects -> objects, 1));
    LoggedRows.ddl(
        primary, "truncate", () -> primary.truncateTable(Fixture.SCHEMA, Fixture.TABLE, 1));
    assertThat(LoggedRows.published(primary)).containsExactly("truncate");
  }

  @Test
  void purgeKeepsTheUndoOfUnpublishedCommits() {
    primary.binlog().close();
    LongStream.range(0, 20).forEach(id -> LoggedRows.commit(primary, id, 30_000));
    primary.diagnostics().purgeNow();
    flushLog();
    restart(new Random(1));
    assertThat(LoggedRows.published(primary)).hasSize(20);
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> primary.purgeStatus().orElseThrow().backlog() == 0);
  }

  @Test
  void aPreparedTransactionAppearsWhenItCommitsAfterARestart() {
    Transaction branch = Fixture.begin(primary);
    LoggedRows.insert(primary, branch, 1, 10);
    primary.xaBranches().prepare(XID, branch);
    LoggedRows.commit(primary, 2, 10);
    restart(new Random(1));
    assertThat(LoggedRows.published(primary)).containsExactly(List.of(2L));
    primary.xaBranches().commit(XID);
    assertThat(LoggedRows.published(primary)).containsExactly(List.of(2L), List.of(1L));
  }

  @Test
  void turningTheLogOffLeavesAGapThatConsumersNotice() {
    LoggedRows.commit(primary, 1, 10);
    BinlogFile before = LoggedRows.end(primary);
    primary.binlog().turnOff();
    assertThat(primary.binlog().files()).isEmpty();
    Transaction unlogged = Fixture.begin(primary);
    Fixture.insert(primary, unlogged, 2, 2L, null);
    primary.xaBranches().prepare(XID, unlogged);
    restart(new Random(1));
    primary.xaBranches().commit(XID);
    BinlogFile after = LoggedRows.end(primary);
    assertThat(after.number()).isEqualTo(before.number() + 1);
    assertThat(after.previous()).isEqualTo(Map.of(before.source(), 2L));
    assertThat(LoggedRows.transactions(primary)).containsExactly("incident");
  }

  @Test
  void aCopyKeepsTheSharedCommitsAndThenTakesANewSource() throws IOException {
    LoggedRows.commit(primary, 1, 10);
    BinlogFile shared = LoggedRows.end(primary);
    primary.binlog().close();
    LoggedRows.commit(primary, 2, 10);
    ForkMarker.write(files);
    restart(new Random(1));
    LoggedRows.commit(primary, 3, 10);
    restart(new Random(2));
    BinlogFile own = LoggedRows.end(primary);
    // A crash just after the first file was created leaves it empty, and the fork is repeated.
    assertThat(own.name()).isIn("binlog.100001", "binlog.200001");
    assertThat(own.executed()).isEqualTo(Map.of(shared.source(), 2L, own.source(), 1L));
    assertThat(primary.diagnostics().check()).isEmpty();
  }

  @Test
  void aReplicaReadsTheSameBytesAndKnowsThePositionOfEachSnapshot() {
    try (ReplicaEngine replica = startReplica()) {
      List<Transaction> snapshots = new ArrayList<>();
      for (long id = 0; id < 30; id++) {
        replica.applyTo(flushLog());
        snapshots.add(replica.begin(IsolationLevel.REPEATABLE_READ, true));
        snapshots.getLast().openSnapshot();
        LoggedRows.commit(primary, id, 9000);
      }
      BinlogFile end = LoggedRows.end(primary);
      primary.binlog().rotate(); // Leaves the publisher nothing to write during the comparison.
      replica.applyTo(flushLog());
      assertThat(LoggedRows.bytes(replica)).isEqualTo(LoggedRows.bytes(primary));
      assertThat(end.number()).isGreaterThan(3);
      for (int seen = 0; seen < snapshots.size(); seen++) {
        BinlogFile position =
            replica.binlog().awaitPosition(snapshots.get(seen), Duration.ZERO, () -> {});
        assertThat(position.lastTransaction()).isEqualTo(seen);
        assertThat(
                position.closed()
                    || replica.binlog().offsetOf(position, seen + 1L) == position.sizeBytes())
            .isTrue();
      }
    }
  }

  @Test
  void aReplicaThatStartsLateWaitsForUnpublishedCommits() {
    primary.binlog().close();
    LoggedRows.commit(primary, 1, 10);
    primary.kernel().flushAndCheckpoint();
    try (ReplicaEngine replica = startReplica()) {
      assertThatThrownBy(() -> replica.binlog().awaitPosition(null, Duration.ZERO, () -> {}))
          .isInstanceOf(EngineException.BinlogUnavailable.class);
    }
  }

  @Test
  void filesExpireBySizeAndByAgeAndFreeTheirSpace() {
    int dataFiles = files.readdir("/data").size();
    BinlogFile first = LoggedRows.end(primary);
    settings = new BinlogSettings(0, 200_000, 1 << 20);
    LongStream.range(0, 60).forEach(id -> LoggedRows.commit(primary, id, 10_000));
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            primary.binlog().files().stream().mapToLong(BinlogFile::sizeBytes).sum() <= 200_000
                && LoggedRows.end(primary).lastTransaction() == 60);
    assertThat(primary.binlog().read(first, BinlogFile.FIRST_EVENT)).isNull();
    settings = new BinlogSettings(1, 200_000, 1 << 20);
    await().atMost(Duration.ofMinutes(1)).until(() -> files.readdir("/data").size() == dataFiles);
    assertThat(LoggedRows.published(primary)).isEmpty();
    assertThat(LoggedRows.end(primary).lastTransaction()).isEqualTo(60);
  }

  @Test
  void commitsWaitInUndoWhileTheVolumeIsFullAndDropTableEndsThat() throws IOException {
    try (SmallVolume volume = new SmallVolume(48 << 20);
        PrimaryEngine engine =
            StoredDatabase.create(
                volume.mounted(), new EngineConfig(2L << 20, 1 << 20, 4 << 20, 1 << 20, 50, 2))) {
      Fixture.createTable(engine);
      engine.createTable(Fixture.table("large"));
      Fixture.run(
          engine,
          transaction ->
              LongStream.range(0, 2000)
                  .forEach(id ->
                      engine
                          .openTable(transaction, Fixture.SCHEMA, "large")
                          .insert(transaction, Fixture.row(id, id, id + "-".repeat(2500)))));
      engine.binlog().turnOn(() -> BinlogSettings.UNLIMITED);
      Transaction large = Fixture.begin(engine);
      LongStream.range(0, 30).forEach(id -> LoggedRows.insert(engine, large, id, 100_000));
      volume.fill();
      large.commit();
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> engine.status().backgroundErrors().containsKey("binlog"));
      assertThatThrownBy(() -> engine.binlog().awaitPosition(null, Duration.ZERO, () -> {}))
          .hasMessageContaining("full");
      LoggedRows.ddl(engine, "drop", () -> engine.dropTable(Fixture.SCHEMA, "large", 2));
      assertThat(LoggedRows.published(engine))
          .containsExactly(LongStream.range(0, 30).boxed().toList(), "drop");
      assertThat(engine.diagnostics().check()).isEmpty();
    }
  }
}
