package io.polarj.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Receipts;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.replay.StandbyRedo;
import io.polarj.engine.schema.Archiving;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.pfs.file.FileStat;
import io.polarj.platform.net.Address;
import io.polarj.replication.shipping.DatabasePosition;
import io.polarj.replication.shipping.ReceiverStatus;
import io.polarj.replication.shipping.ShippingCodec;
import io.polarj.replication.shipping.ShippingMessage.CommitMode;
import io.polarj.replication.shipping.ShippingMessage.CopyPlan;
import io.polarj.replication.shipping.ShippingMessage.Redo;
import io.polarj.replication.shipping.ShippingMessage.SourceInfo;
import io.polarj.replication.shipping.ShippingSettings;
import io.polarj.replication.standby.SourceConnection;
import io.polarj.replication.standby.StandbyRoles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real engines, threads and files on both sides of redo shipping. */
@Tag("heavy")
class StandbyTest {
  private static final int ACCOUNTS = 200;
  private static final long BALANCE = 100;

  private final AtomicLong nextId = new AtomicLong(ACCOUNTS);
  private Site source;
  private Site standby;

  @BeforeEach
  void startSource(@TempDir Path directory) throws IOException {
    source = new Site(directory.resolve("source"), 1);
    standby = new Site(directory.resolve("standby"), 2);
    source.startPrimary();
    Accounts.create(source.primary, ACCOUNTS, BALANCE);
  }

  @AfterEach
  void stop() throws IOException {
    standby.close();
    source.close();
  }

  @Test
  void everyPageIsEqualAfterACopyUnderLoadAndCrashesOfBothSides() throws Exception {
    for (int round = 0; round < 3; round++) {
      AtomicBoolean stop = new AtomicBoolean();
      CompletableFuture<Void> load =
          CompletableFuture.runAsync(
              () -> {
                while (!stop.get()) {
                  write(source, 20);
                }
              },
              Thread::startVirtualThread);
      try {
        standby.follow(source);
        long until = nextId.get() + 200;
        while (nextId.get() < until && !load.isDone()) {
          assertBalanced(standby.readerAt(source.primary.bounds().durableCommitLsn()));
        }
      } finally {
        stop.set(true);
        load.join();
      }
      source.startPrimary();
    }
    assertSamePages(source, standby);
  }

  @Test
  void catchingUpOutlastsAFailureToConnect() throws Exception {
    Duration limit = Duration.ofNanos(Cluster.LONG_NANOS);
    standby.follow(source);
    source.crash();
    standby.await(status -> !status.error().isEmpty());
    assertThat(standby.standby.catchUpIfConnected(limit)).isFalse();

    FutureTask<Boolean> caughtUp = new FutureTask<>(() -> standby.standby.catchUp(limit));
    Thread waiter = Thread.ofPlatform().start(caughtUp);
    Awaitility.await()
        .atMost(limit)
        .until(() -> caughtUp.isDone() || waiter.getState() == Thread.State.TIMED_WAITING);
    source.startPrimary();
    assertThat(caughtUp.get()).isTrue();
  }

  @Test
  void filesThatAreCreatedAndDroppedDuringTheCopyFollow() throws Exception {
    long dropped = source.primary.createTable(Accounts.definition("dropped")).id();
    source.primary.kernel().flushAndCheckpoint();
    standby.replies =
        reply -> {
          if (reply instanceof CopyPlan) {
            Accounts.run(
                source.primary,
                t ->
                    source
                        .primary
                        .openTable(t, Accounts.SCHEMA, "dropped")
                        .insert(t, new Object[] {1L, 1L, null}));
            source.primary.dropTable(Accounts.SCHEMA, "dropped", 60);
            source.primary.createTable(Accounts.definition("created"));
            write(source, 300);
            source.primary.diagnostics().purgeNow();
            source.primary.kernel().flushAndCheckpoint();
          }
          return reply;
        };
    standby.follow(source);
    assertThat(source.primary.kernel().spaces().exists((int) dropped)).isFalse();
    assertSamePages(source, standby);
  }

  @Test
  void undoThatShrinksDuringTheCopyShrinksOnBothVolumes() throws Exception {
    source.primary.bounds().purgeHorizon(() -> 0);
    for (int i = 0; i < 100; i++) {
      String value = String.valueOf(i % 10).repeat(60_000);
      Accounts.run(source.primary, t -> Accounts.setText(source.primary, t, 1, value));
    }
    source.primary.kernel().flushAndCheckpoint();
    long large = undoBytes(source);
    standby.replies =
        reply -> {
          if (reply instanceof CopyPlan) {
            source.primary.bounds().purgeHorizon(() -> Long.MAX_VALUE);
            shrinkUndo();
          }
          return reply;
        };
    standby.follow(source);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          write(source, 20);
          shrinkUndo();
          standby.standby.redo().orElseThrow().replayAll();
          return Math.max(undoBytes(source), undoBytes(standby)) < large / 2;
        });
    assertBalanced(standby.readerAt(source.primary.bounds().durableCommitLsn()));
    standby.promote();
    assertBalanced(standby.primary);
    assertThat(standby.primary.diagnostics().check()).isEmpty();
  }

  private void shrinkUndo() {
    source.primary.diagnostics().purgeNow();
    source.primary.kernel().flushAndCheckpoint();
    source.primary.kernel().spaceMaintenance().run();
  }

  private static long undoBytes(Site site) throws IOException {
    return site.files.stat(Tablespaces.path(Tablespaces.UNDO)).size();
  }

  @Test
  void aSynchronousCommitIsInvisibleUntilConfirmedAndSurvivesTheSource() throws Exception {
    standby.settings = new ShippingSettings(2, standby.settings.address(), true, 1L << 30);
    standby.follow(source);
    standby.await(status -> status.mode() == CommitMode.SYNCHRONOUS);
    standby.crash();
    source.startPrimary();
    PrimaryEngine engine = source.primary;
    long startMillis = System.currentTimeMillis();
    CompletableFuture<Void> commit =
        CompletableFuture.runAsync(
            () -> Accounts.run(engine, t -> Accounts.add(engine, t, 1, 5)),
            Thread::startVirtualThread);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> engine.status().counters().get("Handler_commit") > 0);
    engine.kernel().log().waitDurable(engine.kernel().redo().newestLsn());
    Accounts.run(engine, t -> assertThat(Accounts.n(engine, t, 1)).isEqualTo(BALANCE));
    assertThat(commit).isNotDone();
    standby.follow(source);
    commit.join();
    assertThat(standby.standby.redo().orElseThrow().received().commitMillis())
        .isBetween(startMillis, System.currentTimeMillis());
    source.crash();
    standby.promote();
    Accounts.run(
        standby.primary, t -> assertThat(Accounts.n(standby.primary, t, 1)).isEqualTo(BALANCE + 5));
  }

  @Test
  void aReceiptCountsOnceASynchronousStandbyHasIt() throws Exception {
    standby.settings = new ShippingSettings(2, standby.settings.address(), true, 1L << 30);
    standby.follow(source);
    standby.await(status -> status.mode() == CommitMode.SYNCHRONOUS);
    standby.crash();
    LogPosition before = receipts(source).position();
    CompletableFuture<Void> commit =
        CompletableFuture.runAsync(() -> commitWithReceipt(1), Thread::startVirtualThread);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThatThrownBy(() -> receipts(source).find(1, 1, before, () -> true))
                .hasMessageContaining("synchronous standby"));

    standby.follow(source);
    commit.join();
    assertThat(lookUp(source, 1, before)).isInstanceOf(Receipts.Receipt.class);
    source.crash();
    standby.promote();
    assertThat(lookUp(standby, 1, before)).isInstanceOf(Receipts.Receipt.class);
    assertThat(lookUp(standby, 2, before)).isEqualTo(Receipts.Missing.NOT_COMMITTED);
  }

  @Test
  void aSuccessorWaitsForTheStandbyBeforeItTrustsARecoveredReceipt() throws Exception {
    standby.settings = new ShippingSettings(2, standby.settings.address(), true, 1L << 30);
    standby.follow(source);
    standby.await(status -> status.mode() == CommitMode.SYNCHRONOUS);
    standby.crash();
    LogPosition before = receipts(source).position();
    source.primary.redo().remote().abort();
    assertThatThrownBy(() -> commitWithReceipt(1)).hasMessageContaining("synchronous standby");
    source.startPrimary();
    assertThatThrownBy(() -> receipts(source).find(1, 1, before, () -> true))
        .hasMessageContaining("synchronous standby");
    standby.follow(source);
    assertThat(lookUp(source, 1, before)).isInstanceOf(Receipts.Receipt.class);
  }

  @Test
  void aPromotedStandbyAnswersOnlyForItsOwnHistory() throws Exception {
    LogPosition shared = receipts(source).position();
    commitWithReceipt(1);
    source.primary.kernel().flushAndCheckpoint(); // The copy has only the checkpoint's receipts.
    standby.follow(source);
    standby.readerAt(source.primary.bounds().durableCommitLsn());
    standby.promote();
    commitWithReceipt(2);
    LogPosition cutOff = receipts(source).position();
    while (receipts(standby).position().lsn() <= cutOff.lsn()) {
      write(standby, 20);
    }
    assertThat(lookUp(standby, 1, shared)).isInstanceOf(Receipts.Receipt.class);
    assertThat(lookUp(standby, 2, shared)).isEqualTo(Receipts.Missing.NOT_COMMITTED);
    assertThat(lookUp(standby, 3, cutOff)).isEqualTo(Receipts.Missing.UNKNOWN);
  }

  private void commitWithReceipt(long session) {
    Accounts.run(
        source.primary,
        t -> {
          Accounts.add(source.primary, t, 1, 5);
          receipts(source).attach(t, new Receipts.Receipt(session, 1, new byte[0]));
        });
  }

  private static Receipts receipts(Site site) {
    return site.primary.receipts().orElseThrow();
  }

  private static Receipts.Lookup lookUp(Site site, long session, LogPosition after) {
    return receipts(site).find(session, 1, after, () -> false);
  }

  @Test
  void onlineRebuildAndInstantColumnReachTheStandbyAndSurvivePromotion() throws Exception {
    standby.follow(source);
    TableDef table = source.primary.catalog().table(Accounts.SCHEMA, Accounts.TABLE);
    AtomicBoolean copying = new AtomicBoolean();
    UnaryOperator<Object[]> writeDuringCopy =
        row -> {
          if (!copying.getAndSet(true)) {
            CompletableFuture.runAsync(() -> write(source, 20), Thread::startVirtualThread).join();
            assertBalanced(
                assertDoesNotThrow(
                    () -> standby.readerAt(source.primary.bounds().durableCommitLsn())));
          }
          return row;
        };
    alter(new TableChange(ObjectName.of(table), table, writeDuringCopy));
    TableDef rebuilt = source.primary.catalog().table(Accounts.SCHEMA, Accounts.TABLE);
    List<ColumnDef> columns = new ArrayList<>(rebuilt.columns());
    columns.set(2, ColumnDef.of("added", ColumnType.of(TypeKind.INT), false));
    TableChange.Columns replaced = new TableChange.Columns(List.of(0, 1, -1), Map.of(2, 7L));
    alter(new TableChange(ObjectName.of(table), rebuilt.withColumns(columns), null, replaced));
    assertAltered(standby.readerAt(source.primary.bounds().durableCommitLsn()));
    source.crash();
    standby.promote();
    assertAltered(standby.primary);
    assertThat(standby.primary.diagnostics().check()).isEmpty();
  }

  /** The query is in the archived partition, or has yet to open it. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void runningQueryOutlastsTheArchivingOfAPartition(int firstLeaf) throws Exception {
    source.primary.createTable(archived("sales"));
    Accounts.run(
        source.primary,
        t -> {
          Table table =
              source
                  .primary
                  .openTableToWrite(t, Accounts.SCHEMA, "sales")
                  .placedBy(row -> (int) ((Long) row[0] / 1000), _ -> new byte[0]);
          LongStream.range(0, 2000).forEach(id -> table.insert(t, new Object[] {id, id, null}));
        });
    standby.follow(source);
    Engine reader = standby.readerAt(source.primary.bounds().durableCommitLsn());
    standby.awaitPurgeHold();
    long replaced =
        Partitioning.tableIds(reader.catalog().table(Accounts.SCHEMA, "sales")).getFirst();
    Transaction query = reader.begin(IsolationLevel.READ_COMMITTED, true);
    Table table =
        reader
            .openTable(query, Accounts.SCHEMA, "sales")
            .partitions(new int[] {firstLeaf, 1 - firstLeaf}, false);
    try (RowCursor rows =
        table.scan(query, table.def().primary(), KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
      assertThat(rows.next().getLong(0)).isEqualTo(1000L * firstLeaf);
      assertThat(source.primary.jobs().archiver().runOnce()).isTrue();
      source.primary.diagnostics().purgeNow();
      assertThat(standby.readerAt(source.primary.redo().durableLsn()).lsmIndexes()).hasSize(2);

      LongStream.range(1, 2000)
          .forEach(
              i -> assertThat(rows.next().getLong(0)).isEqualTo((1000L * firstLeaf + i) % 2000));
    }
    // A newer snapshot could miss the rows that were written to the copy.
    Transaction later = Cluster.begin(reader);
    assertThatThrownBy(
            () -> table.get(later, table.def().primary(), new Object[] {1L}, ReadMode.SNAPSHOT))
        .isInstanceOf(EngineException.TableChanged.class);
    later.commit();
    query.commit();
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !source.primary.kernel().spaces().exists((int) replaced));
    assertThat(standby.readerAt(source.primary.redo().durableLsn()).status().counters())
        .as("the table and its hot partition")
        .containsEntry("Open_tables", 2L);
  }

  /** Three partitions, of which the first is due for archiving. */
  private static TableDef archived(String name) {
    Partitioning.Method method =
        new Partitioning.Method(
            Partitioning.Kind.RANGE, false, "id", List.of(), false, Partitioning.Listing.NAMED);
    List<Partition> leaves =
        Stream.of("a", "b", "c")
            .map(leaf -> new Partition(leaf, List.of(), Map.of(), List.of(), 0))
            .toList();
    return Accounts.definition(name)
        .withExtension(Partitioning.class, new Partitioning(method, leaves, null, List.of()))
        .withExtension(Archiving.class, new Archiving(2));
  }

  private void alter(TableChange change) {
    source.primary.alterTables(List.of(change), TableChange.Verifier.NONE, 60);
  }

  private void assertAltered(Engine engine) {
    assertBalanced(engine);
    Accounts.run(
        engine,
        t -> {
          Table table = Accounts.open(engine, t);
          Object[] last = {nextId.get()};
          assertThat(table.get(t, table.def().primary(), last, ReadMode.SNAPSHOT).toArray())
              .containsExactly(nextId.get(), 1L, 7L);
        });
  }

  @Test
  void shutdownFailsACommitThatWaitsForADeadStandby() throws Exception {
    standby.settings = new ShippingSettings(2, standby.settings.address(), true, 1L << 30);
    standby.follow(source);
    standby.await(status -> status.mode() == CommitMode.SYNCHRONOUS);
    standby.crash();
    PrimaryEngine engine = source.primary;
    Transaction transaction = Cluster.begin(engine);
    Accounts.add(engine, transaction, 1, 5);
    CompletableFuture<Void> commit =
        CompletableFuture.runAsync(transaction::commit, Thread::startVirtualThread);
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !transaction.active());
    engine.close();
    assertThatThrownBy(commit::join).hasMessageContaining("outcome of the transaction is unknown");
  }

  @Test
  void aTableStaysReadableIfTheSourceNeverReleasesItsDdlLock() throws Exception {
    ObjectName table = ObjectName.of(source.primary.catalog().tables(Accounts.SCHEMA).getFirst());
    standby.follow(source);
    source.primary.runDdl(
        new DdlRequest(List.of(table), true, null, null, 60, DdlRequest.ReplicaWait.DEFAULT),
        () -> {
          Engine reader =
              assertDoesNotThrow(
                  () -> standby.readerAt(source.primary.kernel().redo().newestLsn()));
          Accounts.run(
              reader,
              t -> {
                t.metadataLockWaitTimeout(0);
                assertThat(Accounts.n(reader, t, 1)).isEqualTo(BALANCE);
              });
          return null;
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"/redo", "/data"})
  void aFullStandbyReportsItServesReadsAndResumes(String directory) throws Exception {
    standby.follow(source);
    Engine reader = standby.readerAt(source.primary.bounds().durableCommitLsn());
    standby.full = path -> path.startsWith(directory);
    write(source, 100);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> standby.standby.error().contains("the volume is full"));
    assertThat(standby.standby.healthy()).isTrue();
    assertBalanced(reader);
    standby.full = _ -> false;
    assertSamePages(source, standby);
  }

  @Test
  void aSourceThatStopsShipsItsLastRedoAndClosesItsFiles() throws Exception {
    standby.follow(source);
    write(source, 20);
    standby.readerAt(source.primary.bounds().durableCommitLsn());
    write(source, 20);
    long lsn = source.primary.redo().durableLsn();
    source.shipper().awaitShipped(lsn, Duration.ofDays(1));
    assertThat(source.shipper().standbys().getFirst().receivedLsn()).isGreaterThanOrEqualTo(lsn);
    source.crash();
    assertThat(OpenFiles.below(source.directory)).isEmpty();
  }

  @Test
  void rolesSwapWithoutACopyAndOpenTransactionsRollBack() throws Exception {
    standby.follow(source);
    Accounts.add(source.primary, Cluster.begin(source.primary), ACCOUNTS, 1);
    write(source, 20);
    source.follow(standby);
    source.await(status -> status.state() == ReceiverStatus.State.STREAMING);
    standby.promote();
    standby.primary.diagnostics().awaitRollbackOfLosers();
    write(standby, 20);
    assertBalanced(source.readerAt(standby.primary.bounds().durableCommitLsn()));
    assertThat(CheckpointFile.read(source.files).copyEpoch()).isZero();
    Awaitility.await("the former source to release the redo that it held for its successor")
        .atMost(Duration.ofNanos(Cluster.LONG_NANOS))
        .until(() -> source.shipper().standbys().isEmpty());
    assertThat(standby.primary.diagnostics().check()).isEmpty();
    assertSamePages(standby, source);
  }

  @Test
  void aFormerPrimaryThatWrotePastTheForkIsRefusedUntilReseeded() throws Exception {
    standby.follow(source);
    standby.promote();
    write(source, 1);
    write(standby, 50);
    source.follow(standby);
    source.await(status -> status.state() == ReceiverStatus.State.NEEDS_RESEED);
    assertThat(source.standby.error()).contains("diverged");
    source.reseed(standby);
    assertSamePages(standby, source);
  }

  @Test
  void redoIsKeptAcrossARestartOfTheSourceButOnlyUpToTheLimit() throws Exception {
    standby.follow(source);
    standby.crash();
    source.startPrimary();
    write(source, 400);
    source.primary.kernel().flushAndCheckpoint();
    standby.follow(source);
    assertBalanced(standby.readerAt(source.primary.bounds().durableCommitLsn()));

    standby.crash();
    write(source, 400);
    source.primary.kernel().flushAndCheckpoint();
    source.settings = new ShippingSettings(1, source.settings.address(), false, 1 << 20);
    source.startPrimary();
    source.primary.kernel().flushAndCheckpoint();
    standby.follow(source);
    standby.await(status -> status.state() == ReceiverStatus.State.NEEDS_RESEED);
    assertThat(standby.standby.error()).contains("standby.redo.max");
  }

  @Test
  void aStandbyReaderHoldsBackPurgeOnTheSource() throws Exception {
    standby.follow(source);
    Engine reader = standby.readerAt(source.primary.bounds().durableCommitLsn());
    standby.awaitPurgeHold();
    Transaction old = Cluster.begin(reader);
    assertThat(Accounts.n(reader, old, 1)).isEqualTo(BALANCE);
    Accounts.run(source.primary, t -> Accounts.add(source.primary, t, 1, 5));
    long commitLsn = source.primary.bounds().durableCommitLsn();
    standby.readerAt(commitLsn);
    source.primary.diagnostics().purgeNow();
    assertThat(source.primary.diagnostics().purgedLsn()).isLessThan(commitLsn);
    assertThat(Accounts.n(reader, old, 1)).isEqualTo(BALANCE);
    old.commit();
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> source.primary.diagnostics().purgedLsn() >= commitLsn);
  }

  @Test
  void damagedRedoIsRefusedAndFetchedAgain() throws Exception {
    standby.follow(source);
    standby.replies =
        reply -> {
          if (reply instanceof Redo redo && redo.groups().length > 0) {
            redo.groups()[redo.groups().length - 1] ^= 1;
          }
          return reply;
        };
    write(source, 1);
    standby.await(status -> status.error().contains("checksum"));
    standby.replies = UnaryOperator.identity();
    assertSamePages(source, standby);
  }

  @Test
  void aSourceWithANewerRedoFormatIsRefused() {
    byte[] reply = ShippingCodec.toBytes(new SourceInfo(0, 1, 1, true));
    reply[5]++;
    SourceConnection connection = _ -> reply;
    assertThatThrownBy(() -> connection.inquire(DatabasePosition.NONE))
        .hasMessageContaining("upgrade the standby");
  }

  @Test
  void aStandbyVolumeOpensAsPrimaryOnlyAfterACompleteCopyAndAPromotion() throws Exception {
    standby.follow(source);
    assertThatThrownBy(standby::startPrimary).hasMessageContaining("polarj standby promote");
    StandbyRoles.reseed(standby.files, new Address("source", 1));
    assertThatThrownBy(standby::promote).hasMessageContaining("base copy is not complete");
  }

  /** Transfers that each add about 8 KiB, then DDL that creates one file and drops another. */
  private void write(Site site, int transactions) {
    PrimaryEngine engine = site.primary;
    for (int i = 0; i < transactions; i++) {
      long id = nextId.incrementAndGet();
      Accounts.run(
          engine,
          t -> {
            Accounts.add(engine, t, 1 + id % (ACCOUNTS - 1), -1);
            Accounts.insert(engine, t, id, 1L, "x".repeat(8000));
          });
    }
    if (engine.catalog().table(Accounts.SCHEMA, "scratch") != null) {
      engine.dropTable(Accounts.SCHEMA, "scratch", 60);
    }
    engine.createTable(Accounts.definition("scratch"));
  }

  private static void assertBalanced(Engine engine) {
    try {
      Accounts.run(
          engine,
          t ->
              assertThat(Accounts.sum(engine, t, 0))
                  .startsWith(ACCOUNTS * BALANCE)
                  .isEqualTo(Accounts.sum(engine, t, 1)));
    } catch (EngineException.SnapshotTooOld e) {
      // Redo that was written during the base copy purges without regard to this standby.
      assertBalanced(engine);
    }
  }

  /** Shuts the primary down, replays its whole log on the standby and compares the files. */
  static void assertSamePages(Site primary, Site follower) throws Exception {
    primary.primary.close();
    long lsn = primary.primary.kernel().redo().newestLsn();
    follower.readerAt(lsn);
    StandbyRedo redo = follower.standby.redo().orElseThrow();
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> redo.replayAll() == lsn);
    List<String> names = dataFiles(primary);
    assertThat(dataFiles(follower)).isEqualTo(names).hasSizeGreaterThan(2);
    for (String name : names) {
      byte[] expected = Files.readAllBytes(primary.directory.resolve("data").resolve(name));
      byte[] actual = Files.readAllBytes(follower.directory.resolve("data").resolve(name));
      int length = Math.max(expected.length, actual.length); // Files grow in different steps.
      assertThat(Arrays.mismatch(Arrays.copyOf(expected, length), Arrays.copyOf(actual, length)))
          .as("first difference in %s", name)
          .isEqualTo(-1);
    }
  }

  private static List<String> dataFiles(Site site) throws IOException {
    return site.files.readdir("/data").stream().map(FileStat::name).toList();
  }
}
