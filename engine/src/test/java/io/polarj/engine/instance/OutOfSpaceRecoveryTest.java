package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.XaBranches;
import io.polarj.engine.api.Xid;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.fault.FullSnapshot;
import io.polarj.engine.fault.SmallVolume;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.schema.TableDef;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rollback, purge, DROP and TRUNCATE when the volume or its disks are full. */
@Tag("heavy")
@Tag("nightly")
final class OutOfSpaceRecoveryTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(8L << 20, 2 << 20, 4 << 20, 4 << 20, 50, 2);

  private static final EngineConfig LARGE_REDO =
      new EngineConfig(32L << 20, 32 << 20, 4 << 20, 32 << 20, 50, 2);

  /** Longer than the fixed part of the reserve. */
  private static final int BLOB = 1_500_000;

  private SmallVolume volume;
  private PrimaryEngine engine;

  private Blobs createOnVolume() throws IOException {
    volume = new SmallVolume(40 << 20);
    engine = StoredDatabase.create(volume.mounted(), CONFIG);
    return Blobs.create(engine, "t");
  }

  @AfterEach
  void close() throws IOException {
    engine.abandon();
    if (volume != null) {
      volume.close();
    }
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(condition);
  }

  /** Takes every free page of the table, and every free block of the volume. */
  private Transaction fill(Blobs table) throws IOException {
    volume.fill();
    Transaction filler = table.begin();
    assertThatThrownBy(
            () -> {
              for (long id = 1000; id < 100_000; id++) {
                table.put(filler, id, 10_000, 0);
              }
            })
        .isInstanceOf(EngineException.NoSpace.class);
    return filler;
  }

  private void assertConsistent() {
    assertThat(engine.diagnostics().check()).isEmpty();
    assertThat(engine.diagnostics().unreachablePages()).isEmpty();
  }

  @Test
  void longRowsAreDeletedAndTheirInsertsAndDeletesUndoneWithoutACopy() throws IOException {
    Blobs table = createOnVolume();
    table.putAll(2, 2 * BLOB, 1);
    Map<Long, Integer> before = table.contents();
    Transaction transaction = table.begin();
    table.put(transaction, 5, 2 * BLOB, 1);
    long lsn = engine.kernel().redo().newestLsn();
    table.delete(transaction, 0);
    table.delete(transaction, 1);
    assertThat(engine.kernel().redo().newestLsn() - lsn).isLessThan(BLOB / 10);
    Transaction filler = fill(table);
    transaction.rollback();
    filler.rollback();
    assertThat(engine.transactions().backgroundRollbacks().idle()).isTrue();
    assertThat(table.contents()).isEqualTo(before);
    assertConsistent();
  }

  @Test
  void rollbackRestoresLongValuesWhosePagesOthersHaveTaken() throws IOException {
    Blobs table = createOnVolume();
    table.putAll(3, BLOB, 1);
    Map<Long, Integer> before = table.contents();
    Transaction transaction = table.begin();
    table.putAll(transaction, 3, 10, 2);
    Transaction filler = fill(table);
    transaction.rollback();
    assertThat(engine.transactions().backgroundRollbacks().idle()).isTrue();
    filler.rollback();
    assertThat(table.contents()).isEqualTo(before);
    assertConsistent();
  }

  @Test
  void recoveredAndPreparedTransactionsAreRolledBackAfterARestartOnAFullVolume()
      throws IOException {
    Blobs table = createOnVolume();
    Blobs other = Blobs.create(engine, "other");
    table.putAll(2, BLOB, 1);
    other.putAll(300, 3000, 1);
    Map<Long, Integer> before = table.contents();
    Map<Long, Integer> otherBefore = other.contents();
    Xid xid = new Xid(1, "01", "");
    Transaction prepared = table.begin();
    table.putAll(prepared, 2, 10, 2);
    engine.xaBranches().reserve(xid);
    engine.xaBranches().prepare(xid, prepared);
    other.putAll(other.begin(), 300, 10, 2);
    fill(table);
    engine.kernel().flushAndCheckpoint();
    engine.abandon();

    engine = StoredDatabase.open(volume.mounted(), CONFIG);
    engine.diagnostics().awaitRollbackOfLosers();
    assertThat(engine.xaBranches().rollback(xid)).isTrue();
    assertThat(engine.transactions().backgroundRollbacks().idle()).isTrue();
    assertThat(table.on(engine).contents()).isEqualTo(before);
    assertThat(other.on(engine).contents()).isEqualTo(otherBefore);
    assertConsistent();
  }

  @Test
  void truncateEndsTheFailureThatTheStatusReports() throws IOException {
    Blobs table = createOnVolume();
    table.putAll(3, BLOB, 1);
    assertThat(engine.status().writeFailure()).isEmpty();
    fill(table).commit();
    engine.kernel().spaceMaintenance().run();
    assertThat(engine.status().writeFailure()).isPresent();
    engine.truncateTable(SCHEMA, "t", 2);
    await(() -> engine.status().writeFailure().isEmpty());
    table.putAll(1, BLOB, 2);
    assertConsistent();
  }

  @Test
  void optimizeReturnsTheSpaceOfAnInsertThatFilledTheVolume() throws IOException {
    Blobs table = createOnVolume();
    table.putAll(3, 100, 1);
    Transaction insert = table.begin();
    table.put(insert, 10, BLOB, 1);
    fill(table).rollback();
    insert.rollback();
    TableDef def = engine.catalog().table(SCHEMA, "t");
    engine.alterTables(
        List.of(new TableChange(ObjectName.of(def), def, row -> row)),
        TableChange.Verifier.NONE,
        2);
    await(() -> engine.status().writeFailure().isEmpty());
    assertThat(table.contents()).hasSize(3);
  }

  @Test
  void valueLongerThanTheRedoFilesIsWrittenOnAFullVolume() throws IOException {
    Blobs table = createOnVolume();
    Transaction transaction = table.begin();
    table.put(transaction, 0, 10 << 20, 1);
    transaction.rollback();
    engine.diagnostics().purgeNow();
    engine.kernel().flushAndCheckpoint();
    volume.fill();
    table.putAll(1, 9 << 20, 2);
    assertThat(table.contents()).hasSize(1);
  }

  /** A standby that is down keeps every redo file, so only a DROP can provide the next one. */
  @Test
  void rollbackWithoutRedoSpaceEndsOnKillAndItsTableCanBeDropped() throws IOException {
    Blobs table = createOnVolume();
    Blobs kept = Blobs.create(engine, "kept");
    table.putAll(4, BLOB, 1);
    Transaction transaction = table.begin();
    kept.put(transaction, 0, 10, 1);
    Savepoint statement = transaction.savepoint();
    table.putAll(transaction, 4, BLOB, 2);
    engine.kernel().flushAndCheckpoint();
    engine.redo().hold(() -> RedoFormat.FIRST_LSN);
    volume.fill();

    transaction.interrupt();
    assertThatThrownBy(() -> transaction.rollbackTo(statement))
        .isInstanceOf(EngineException.NoSpace.class)
        .hasMessageContaining("in the background");
    assertThat(transaction.active()).isFalse();
    assertThatThrownBy(transaction::commit).isInstanceOf(EngineException.class);
    assertThat(engine.status().writeFailure()).isPresent();

    engine.dropTable(SCHEMA, "t", 2);
    engine.diagnostics().awaitRollbackOfLosers();
    assertThat(kept.contents()).isEmpty();
    await(() -> engine.status().writeFailure().isEmpty());
    kept.putAll(1, 10, 3);
    assertConsistent();
  }

  @Test
  void purgeAndFileRemovalContinueAfterFullDisksRefusedARemoval() {
    FaultyFileSystem disks = new FaultyFileSystem();
    engine = StoredDatabase.create(disks, CONFIG);
    Blobs table = Blobs.create(engine, "t");
    Blobs.create(engine, "dropped");
    String path = Tablespaces.path((int) engine.catalog().table(SCHEMA, "dropped").id());
    disks.refuseRemovals(true);
    engine.dropTable(SCHEMA, "dropped", 2);
    await(() -> engine.status().backgroundErrors().containsKey("space"));
    table.putAll(10, 10, 1);
    await(() -> engine.purgeStatus().orElseThrow().backlog() == 0);
    disks.refuseRemovals(false);
    await(() -> !disks.exists(path) && engine.status().backgroundErrors().isEmpty());
  }

  @Test
  void undoThatFillsTheDisksIsPurgedWithoutMoreSpace() {
    FaultyFileSystem disks = new FaultyFileSystem();
    engine = StoredDatabase.create(disks, CONFIG);
    Blobs table = Blobs.create(engine, "t");
    table.putAll(1, 3000, 0);
    engine.kernel().flushAndCheckpoint();
    engine.bounds().purgeHorizon(() -> 0);
    disks.refuseNewDataBlocks();
    Transaction transaction = table.begin();
    assertThatThrownBy(
            () -> {
              for (int seed = 1; seed < 1000; seed++) {
                table.put(transaction, 0, 3000, seed);
              }
            })
        .isInstanceOf(EngineException.NoSpace.class)
        .hasMessageContaining("undo.pju cannot grow");
    transaction.commit();
    Blobs.shrinkUndo(engine);
    table.putAll(1, 3000, -1);
  }

  /** The next redo file is filled in the background, and its refusal would stop new work first. */
  private static void fillUnder(FullSnapshot snapshot, FaultyFileSystem disks) {
    await(() -> disks.exists(RedoFormat.fileName(1)));
    disks.underSnapshot(snapshot);
  }

  /** Small commits would get every emergency block, and large ones none. */
  @ParameterizedTest
  @ValueSource(ints = {1000, 200_000})
  void dropAndTruncateCommitOnFullDisksUnderASnapshot(int rowBytes) {
    FaultyFileSystem disks = new FaultyFileSystem();
    engine = StoredDatabase.create(disks, LARGE_REDO);
    Blobs table = Blobs.create(engine, "t");
    Blobs.create(engine, "dropped");
    Blobs.create(engine, "truncated").putAll(5, 10, 1);
    FullSnapshot snapshot = new FullSnapshot("/redo/", 48);
    fillUnder(snapshot, disks);
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 5000; i++) {
                long seed = i;
                Fixture.run(engine, transaction -> table.put(transaction, 0, rowBytes, seed));
              }
            })
        .isInstanceOf(EngineException.NoSpace.class)
        .hasMessageContaining("emergency blocks");
    assertThat(snapshot.emergencyBlocks()).isGreaterThan(24);
    assertThat(engine.kernel().log().outOfSpaceState().refusesOverwrites()).isTrue();
    Map<Long, Integer> committed = table.contents();
    engine.dropTable(SCHEMA, "dropped", 2);
    engine.truncateTable(SCHEMA, "truncated", 2);
    try (PrimaryEngine again =
        StoredDatabase.open(disks.afterPowerLoss(new Random(1)), LARGE_REDO)) {
      assertThat(again.catalog().table(SCHEMA, "dropped")).isNull();
      assertThat(table.on(again).contents()).isEqualTo(committed);
    }

    disks.underSnapshot(null);
    await(() -> engine.status().writeFailure().isEmpty());
    table.putAll(2, rowBytes, 0);
  }

  @Test
  void workInProgressLeavesEmergencyBlocksForDrop() {
    FaultyFileSystem disks = new FaultyFileSystem();
    engine = StoredDatabase.create(disks, LARGE_REDO);
    Blobs table = Blobs.create(engine, "t");
    table.putAll(8, 1_000_000, 1);
    Transaction transaction = table.begin();
    table.putAll(transaction, 8, 10, 2);
    engine.kernel().flushAndCheckpoint();
    fillUnder(new FullSnapshot("/redo/", 100), disks);
    transaction.rollback();
    assertThat(engine.transactions().backgroundRollbacks().idle()).isFalse();
    engine.dropTable(SCHEMA, "t", 2);
    disks.underSnapshot(null);
    await(() -> engine.transactions().backgroundRollbacks().idle());
    assertConsistent();
  }

  @Test
  void killEndsTheWaitOfACommitForFullDisks() {
    FaultyFileSystem disks = new FaultyFileSystem();
    engine = StoredDatabase.create(disks, CONFIG);
    Blobs table = Blobs.create(engine, "t");
    Transaction transaction = table.begin();
    table.put(transaction, 0, 10, 1);
    transaction.client(new KilledClient());
    disks.full(true);
    CompletableFuture<Void> commit = Fixture.later(transaction::commit);
    assertThatThrownBy(commit::join).hasMessageContaining("the outcome is unknown");
  }

  @Test
  void killEndsTheWaitsOfXaStatementsForFullDisks() {
    FaultyFileSystem disks = new FaultyFileSystem();
    engine = StoredDatabase.create(disks, CONFIG);
    Blobs table = Blobs.create(engine, "t");
    XaBranches branches = engine.xaBranches();
    Xid committed = new Xid(1, "01", "");
    Xid rolledBack = new Xid(1, "02", "");
    Xid late = new Xid(1, "03", "");
    branches.prepare(committed, inserting(table, 1));
    branches.prepare(rolledBack, inserting(table, 2));
    Transaction killed = inserting(table, 3);
    killed.client(new KilledClient());
    // A failed background write would make the engine refuse XA PREPARE before it begins.
    engine.kernel().flushAndCheckpoint();
    disks.full(true);
    assertThatThrownBy(() -> branches.prepare(late, killed)).hasMessageContaining("unknown");
    assertThatThrownBy(() -> branches.commit(committed, new KilledClient()))
        .hasMessageContaining("unknown");
    assertThatThrownBy(() -> branches.rollback(rolledBack, new KilledClient()))
        .hasMessageContaining("unknown");

    disks.full(false);
    assertThat(branches.commit(committed)).isFalse();
    assertThat(branches.rollback(rolledBack)).isFalse();
    assertThat(branches.commit(late)).isTrue();
    assertThat(branches.prepared()).isEmpty();
    assertThat(table.contents()).containsOnlyKeys(1L, 3L);
  }

  private static Transaction inserting(Blobs table, long id) {
    Transaction transaction = table.begin();
    table.put(transaction, id, 10, 1);
    return transaction;
  }

  private record KilledClient() implements Client {
    @Override
    public long connectionId() {
      return 1;
    }

    @Override
    public String currentStatement() {
      return "COMMIT";
    }

    @Override
    public boolean killed() {
      return true;
    }
  }
}
