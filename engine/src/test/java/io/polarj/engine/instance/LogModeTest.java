package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.CrashCampaign;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.Eviction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.logservice.LogExport;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.storage.LogCluster;
import io.polarj.engine.trx.UndoSegments;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The engine on log nodes and page servers. The contract tests in {@code storage} cover the seams.
 */
@Tag("heavy")
class LogModeTest {
  private static final EngineConfig CONFIG = EngineConfig.small();

  private LogCluster cluster = new LogCluster();
  private PrimaryEngine engine;
  private long rows;

  @AfterEach
  void close() {
    if (engine != null) {
      engine.abandon();
    }
    cluster.close();
  }

  private void create() {
    engine = StoredDatabase.create(cluster.writer(), CONFIG, FormatLevel.NEWEST);
    Fixture.createTable(engine);
  }

  private void createWithLossTimeout(Duration loss) {
    cluster.close();
    cluster = new LogCluster(loss);
    create();
  }

  private void insert(int transactions) {
    for (int i = 0; i < transactions; i++) {
      Fixture.run(
          engine,
          transaction -> {
            for (long id = rows; id < rows + 20; id++) {
              Fixture.insert(engine, transaction, id, id * 7919 % 1000, id + "u".repeat(300));
            }
          });
      rows += 20;
    }
  }

  private void restart() {
    engine.abandon();
    engine = StoredDatabase.open(cluster.writer(), CONFIG);
  }

  private static long verifiedRows(PrimaryEngine engine) {
    engine.diagnostics().awaitRollbackOfLosers();
    assertThat(engine.diagnostics().check()).isEmpty();
    Transaction transaction = Fixture.begin(engine);
    List<Long> ids = Fixture.ids(Fixture.open(engine, transaction), transaction, 0);
    transaction.commit();
    assertThat(ids).isEqualTo(LongStream.range(0, ids.size()).boxed().toList());
    return ids.size();
  }

  /** Seed 1 has a replica, and seed 4 LSM tables. */
  @ParameterizedTest
  @ValueSource(longs = {1, 4})
  void theCrashCampaignFindsNothing(long seed) throws Exception {
    CrashCampaign.run(seed, cluster);
  }

  @Test
  void recoveryReadsTheUndoOfALargeTransactionWithFewRequests() {
    create();
    insert(1);
    Transaction open = Fixture.begin(engine);
    for (long n = 0; n < 40_000; n++) {
      Fixture.setN(engine, open, n % rows, n);
    }
    insert(1);
    BufferPool pool = engine.kernel().pool();
    Eviction.evictAll(pool);
    long before = pool.readRequests();
    List<UndoSegments.Recovered> found = new ArrayList<>();
    UndoSegments segments =
        UndoSegments.open(engine.transactions().undoLog(), SystemPages.UNDO_DIRECTORY, found);
    long requests = pool.readRequests() - before;
    assertThat(found.getFirst().losers()).hasSize(1);
    assertThat(requests).isLessThan(segments.pages().size() / 3);
    restart();
    assertThat(verifiedRows(engine)).isEqualTo(rows);
  }

  @Test
  void thePrimaryWritesNoPageAndReplaysNothing() {
    Set<String> written = ConcurrentHashMap.newKeySet();
    cluster.volume().observe((path, _, _) -> written.add(path));
    create();
    insert(100);
    Eviction.evictAll(engine.kernel().pool());
    insert(5);
    restart();
    assertThat(engine.kernel().pagesToRecover()).isZero();
    assertThat(verifiedRows(engine)).isEqualTo(rows);
    assertThat(engine.kernel().pool().readRequests()).isPositive();
    assertThat(written).containsOnly("/checkpoint", "/log-mode.new");
  }

  @Test
  void aNewPrimaryFencesTheOldOne() {
    create();
    insert(5);
    PrimaryEngine old = engine;
    engine =
        StoredDatabase.open(cluster.on(cluster.volume().afterPowerLoss(new Random(1))), CONFIG);
    assertThatThrownBy(
            () -> Fixture.run(old, transaction -> Fixture.insert(old, transaction, -1, 1L, "late")))
        .isInstanceOf(EngineException.class);
    old.abandon();
    assertThat(verifiedRows(engine)).isEqualTo(rows);
  }

  @Test
  void writesContinueWithoutAZoneAndNothingIsLostWithoutOneMoreNode() {
    createWithLossTimeout(Duration.ofSeconds(1));
    insert(20);
    cluster.zone("a").forEach(LogCluster.Host::stop);
    insert(20);
    cluster.logNodes().get(2).stop();
    cluster.addLogNode("b");
    restart();
    insert(20);
    assertThat(verifiedRows(engine)).isEqualTo(rows);
  }

  @Test
  void everyMemberCanBeReplacedUnderLoad() {
    createWithLossTimeout(Duration.ofSeconds(1));
    insert(100);
    for (String zone : List.of("a", "b", "c")) {
      cluster.zone(zone).forEach(LogCluster.Host::stop);
      List<Member> spares =
          Stream.of(cluster.addLogNode(zone), cluster.addLogNode(zone), cluster.addPageServer(zone))
              .map(LogCluster.Host::member)
              .toList();
      await()
          .pollInSameThread()
          .atMost(Duration.ofMinutes(1))
          .until(() -> {
            insert(1);
            Grant grant = cluster.grant().orElseThrow();
            return grant.formerNodes().isEmpty()
                && grant.allNodes().containsAll(spares.subList(0, 2))
                && grant.layout().pageServers().contains(spares.getLast())
                && cluster.storedLsn() > 0;
          });
    }
    restart();
    assertThat(verifiedRows(engine)).isEqualTo(rows);
  }

  @Test
  void aFullLogRefusesNewWorkUntilThePageServerReturns() {
    create();
    LogCluster.Host server = cluster.pageServers().getLast();
    server.stop();
    while (!engine.kernel().throttle().refusesNewWork()) {
      Mtr mtr = engine.kernel().begin();
      mtr.logical(LogicalType.FOREIGN, new byte[20_000]);
      engine.kernel().redo().waitDurable(mtr.commit());
    }
    assertThatThrownBy(() -> insert(1))
        .isInstanceOf(EngineException.NoSpace.class)
        .hasMessageContaining("log nodes");
    server.start();
    await().atMost(Duration.ofMinutes(1)).until(() -> !engine.kernel().throttle().refusesNewWork());
    insert(5);
    assertThat(engine.diagnostics().check()).isEmpty();
  }

  @Test
  void aCommitWithoutAQuorumWaitsAndNamesTheCause() {
    create();
    cluster.logNodes().subList(0, 3).forEach(LogCluster.Host::stop);
    CompletableFuture<Void> commit = Fixture.later(() -> insert(1));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> engine.kernel().writeFailure().orElse("").contains("fewer than four"));
    assertThat(commit).isNotDone();
    cluster.logNodes().getFirst().start();
    commit.join();
    assertThat(engine.kernel().writeFailure()).isEmpty();
  }

  @Test
  void aLostGrantIsRebuiltFromTheLogNodes() {
    createWithLossTimeout(Duration.ofSeconds(1));
    insert(5);
    cluster.logNodes().getFirst().stop();
    Member spare = cluster.addLogNode("a").member();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          Grant grant = cluster.grant().orElseThrow();
          return grant.formerNodes().isEmpty() && grant.allNodes().contains(spare);
        });
    insert(5);
    engine.abandon();
    Grant lost = cluster.grant().orElseThrow();
    cluster.forgetGrant();
    restart();
    assertThat(cluster.grant().orElseThrow().layout()).isEqualTo(lost.layout());
    assertThat(cluster.grant().orElseThrow().epoch()).isGreaterThan(lost.epoch());
    assertThat(verifiedRows(engine)).isEqualTo(rows);
  }

  @Test
  void aLostGrantIsRebuiltFromThreeLogNodes() {
    createWithLossTimeout(Duration.ofSeconds(1));
    insert(5);
    engine.abandon();
    cluster.zone("a").forEach(LogCluster.Host::stop);
    cluster.zone("b").getFirst().stop();
    Member spare = cluster.addLogNode("b").member();
    cluster.forgetGrant();

    restart();

    assertThat(cluster.grant().orElseThrow().layout().logNodes()).contains(spare);
    assertThat(verifiedRows(engine)).isEqualTo(rows);
  }

  @Test
  void theVolumeAloneIsRefused() {
    create();
    engine.close();
    assertThatThrownBy(() -> StoredDatabase.open(cluster.volume(), CONFIG))
        .hasMessageContaining("storage.mode = log");
    assertThatThrownBy(() ->
            StoredDatabase.create(cluster.on(new FaultyFileSystem()), CONFIG, FormatLevel.NEWEST))
        .rootCause()
        .hasMessageContaining("the log nodes hold a database");
  }

  @Test
  void anInterruptedCreationIsRepeated() {
    cluster.failAfter(4);
    assertThatThrownBy(this::create).isInstanceOf(EngineException.class);
    cluster.restart(new Random(1));
    assertThat(StoredDatabase.exists(cluster.volume())).isFalse();
    create();
    insert(5);
    restart();
    assertThat(verifiedRows(engine)).isEqualTo(rows);
  }

  @Test
  void aCloneIsFilledWhileTablesChangeAndAreDropped() throws IOException {
    create();
    insert(100);
    engine.createTable(Fixture.table("dropped"));
    Fixture.run(
        engine,
        transaction ->
            engine
                .openTable(transaction, Fixture.SCHEMA, "dropped")
                .insert(transaction, Fixture.row(1, 1L, "u")));
    FaultyFileSystem clone = cluster.volume().afterPowerLoss(new Random(1));
    engine.dropTable(Fixture.SCHEMA, "dropped", 5);
    await().atMost(Duration.ofMinutes(1)).until(() -> BaseCopy.list(cluster.volume()).size() == 3);
    long droppedLsn = engine.redo().durableLsn();
    await().atMost(Duration.ofMinutes(1)).until(() -> cluster.storedLsn() >= droppedLsn);
    long before = rows;
    CompletableFuture<Void> load = Fixture.later(() -> insert(50));
    LogExport.fillClone(cluster.on(clone));
    load.join();
    try (PrimaryEngine copy = StoredDatabase.open(clone, CONFIG)) {
      assertThat(verifiedRows(copy)).isBetween(before, rows);
      assertThat(copy.catalog().tables(Fixture.SCHEMA)).hasSize(1);
    }
  }

  @Test
  void anImportFailsIfItsLogIsLostWhileTheLastPagesAreBuffered() throws IOException {
    FaultyFileSystem files = new FaultyFileSystem();
    try (PrimaryEngine source = StoredDatabase.create(files, CONFIG)) {
      Fixture.createTable(source);
    }
    AtomicLong stepsLeft = new AtomicLong();
    DatabaseImport.run(files, cluster.writer(), CONFIG, _ -> stepsLeft.incrementAndGet());
    cluster.close();
    cluster = new LogCluster();
    LongConsumer progress =
        _ -> {
          if (stepsLeft.decrementAndGet() == 0) {
            cluster.fenceWriter();
          }
        };
    assertThatThrownBy(() -> DatabaseImport.run(files, cluster.writer(), CONFIG, progress))
        .isInstanceOf(EngineException.StorageFailure.class);
  }

  @Test
  void aCrashedDatabaseWithBufferedChangesIsImportedEvenAfterAnInterruption() throws IOException {
    FaultyFileSystem files = new FaultyFileSystem();
    engine = StoredDatabase.create(files, CONFIG.withChangeBufferBytes(1 << 20));
    Fixture.createTable(engine);
    insert(150);
    Eviction.evictAll(engine.kernel().pool());
    Fixture.insert(engine, Fixture.begin(engine), -1, 1L, "loser");
    engine
        .diagnostics()
        .changeBuffer()
        .paused(() -> {
          insert(2);
          engine.kernel().log().fail(new IllegalStateException("crashed"));
          return null;
        });
    assertThat(engine.diagnostics().changeBuffer().counters().get("Polarj_change_buffer_changes"))
        .isPositive();
    engine.abandon();
    assertThatThrownBy(
            () -> DatabaseImport.run(files, cluster.writer(), CONFIG, _ -> cluster.failAfter(0)))
        .isInstanceOf(EngineException.class);
    cluster.restart(new Random(1));
    DatabaseImport.run(files, cluster.writer(), CONFIG, _ -> {});
    engine = StoredDatabase.open(cluster.writer(), CONFIG);
    insert(5);
    assertThat(verifiedRows(engine)).isEqualTo(rows);
  }
}
