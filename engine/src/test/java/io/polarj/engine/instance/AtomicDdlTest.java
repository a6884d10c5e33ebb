package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableRename;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.TableDef;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What readers, replicas and recovery see in the middle of a DDL statement. */
class AtomicDdlTest {
  private static final ObjectName T = new ObjectName(SCHEMA, TABLE);
  private static final ObjectName U = new ObjectName(SCHEMA, "u");
  private static final ObjectName Z = new ObjectName(SCHEMA, "z");
  private static final List<TableRename> SWAP =
      List.of(new TableRename(T, Z), new TableRename(U, T), new TableRename(Z, U));

  private final FaultyFileSystem files = new FaultyFileSystem();
  private PrimaryEngine primary = StoredDatabase.create(files, EngineConfig.small());

  @BeforeEach
  void createTables() {
    Fixture.createTable(primary);
    primary.createTable(Fixture.table(U.table()));
    run(primary, t -> Fixture.insert(primary, t, 1, 10L, "x"));
  }

  @AfterEach
  void stop() {
    primary.abandon();
  }

  private long flushLog() {
    primary.kernel().redo().flush();
    return primary.redo().durableLsn();
  }

  private ReplicaEngine startReplica() {
    primary.bounds().flushBound(() -> 0);
    primary.bounds().purgeHorizon(() -> 0);
    ReplicaEngine replica = ReplicaEngine.open(files.readOnlyMount(), EngineConfig.small());
    replica.applyTo(flushLog());
    replica.serve();
    return replica;
  }

  private static List<Long> tableIds(Engine engine) {
    return engine.catalog().tables(SCHEMA).stream().map(TableDef::id).toList();
  }

  @Test
  void swapIsAtomicAtEveryLsn() {
    List<Long> before = tableIds(primary);
    Set<List<Long>> seen = new LinkedHashSet<>();
    try (ReplicaEngine replica = startReplica()) {
      primary.renameTables(SWAP, 1);
      for (long lsn = replica.appliedLsn(), end = flushLog(); lsn <= end; lsn++) {
        replica.applyTo(lsn);
        seen.add(tableIds(replica));
      }
    }
    assertThat(seen).containsExactly(before, before.reversed());
  }

  @Test
  void recoveryCompletesAHalfWrittenSwap() {
    List<Long> before = tableIds(primary);
    BTree dictionary = primary.dictionary().tree();
    byte[] key = ByteBuffer.allocate(9).put((byte) 'T').putLong(before.getLast()).array();
    byte[] oldRow = dictionary.get(key);
    primary.renameTables(SWAP, 1);
    // Recreate the state in which one of the two rows is still only in the batch.
    byte[] newRow = dictionary.get(key);
    byte[] batch = {'R'};
    dictionary.put(
        batch, ByteBuffer.allocate(4 + newRow.length).putInt(newRow.length).put(newRow).array());
    dictionary.put(key, oldRow);
    flushLog();
    primary.abandon();
    primary = StoredDatabase.open(files.afterPowerLoss(new Random(1)), EngineConfig.small());
    assertThat(tableIds(primary)).isEqualTo(before.reversed());
    assertThat(primary.dictionary().tree().get(batch)).isNull();
    assertThat(primary.diagnostics().check()).isEmpty();
  }

  @Test
  void lateReplicaLearnsTheLockAndTheNextPrimaryReleasesIt() {
    DdlRequest request =
        new DdlRequest(List.of(T), true, null, null, 1, DdlRequest.ReplicaWait.DEFAULT);
    FaultyFileSystem crashed =
        primary.runDdl(
            request,
            () -> {
              primary.kernel().flushAndCheckpoint();
              return files.afterPowerLoss(new Random(1));
            });
    primary.abandon();
    try (ReplicaEngine replica =
        ReplicaEngine.open(crashed.readOnlyMount(), EngineConfig.small())) {
      primary = StoredDatabase.openHeld(crashed, EngineConfig.small());
      replica.applyTo(primary.redo().timelines().current().forkLsn());
      assertThat(replica.metadataLocks())
          .containsExactly(new MetadataLockInfo(T, "EXCLUSIVE", true, 0));
      replica.applyTo(flushLog());
      assertThat(replica.metadataLocks()).isEmpty();
    }
  }

  @Test
  void tableIsReadableButNotWritableWhileItIsCopied() {
    AtomicLong read = new AtomicLong();
    Runnable otherSession =
        () ->
            run(
                primary,
                t -> {
                  t.lockWaitTimeout(0);
                  read.set(Fixture.n(primary, t, 1));
                  assertThatThrownBy(() -> primary.openTableToWrite(t, SCHEMA, TABLE))
                      .isInstanceOf(EngineException.LockWaitTimeout.class);
                });
    primary.rebuildTable(
        SCHEMA,
        TABLE,
        Fixture.table(TABLE),
        row -> {
          CompletableFuture.runAsync(otherSession, Thread::startVirtualThread).join();
          return row;
        },
        1);
    assertThat(read).hasValue(10);
  }

  @Test
  void snapshotOlderThanARebuildOrTruncateIsRefusedOnEveryNode() {
    List<Runnable> changes =
        List.of(
            () -> primary.rebuildTable(SCHEMA, TABLE, Fixture.table(TABLE), row -> row, 1),
            () -> primary.truncateTable(SCHEMA, TABLE, 1));
    try (ReplicaEngine replica = startReplica()) {
      for (Runnable change : changes) {
        for (Engine node : List.of(primary, replica)) {
          Transaction reader = begin(node);
          reader.openSnapshot();
          change.run();
          replica.applyTo(flushLog());
          assertThatThrownBy(() -> Fixture.n(node, reader, 1))
              .isInstanceOf(EngineException.TableChanged.class);
          reader.rollback();
          run(node, t -> assertThat(Fixture.n(node, t, 2)).isNull());
        }
      }
    }
  }

  @Test
  void catalogObjectsChangeAtomicallyAndSurviveACrash() {
    ObjectKey view = new ObjectKey(ObjectKey.Kind.VIEW, SCHEMA, "v");
    ObjectKey renamed = new ObjectKey(ObjectKey.Kind.VIEW, SCHEMA, "w");
    ObjectKey account = new ObjectKey(ObjectKey.Kind.ACCOUNT, "", "a");
    primary.changeObjects(objects -> objects.with(view, "1"), 1);
    Map<ObjectKey, String> after = Map.of(renamed, "1", account, "2");
    Set<Map<ObjectKey, String>> seen = new LinkedHashSet<>();
    try (ReplicaEngine replica = startReplica()) {
      primary.changeObjects(_ -> new CatalogObjects(after), 1);
      for (long lsn = replica.appliedLsn(), end = flushLog(); lsn <= end; lsn++) {
        replica.applyTo(lsn);
        seen.add(replica.catalog().objects().definitions());
      }
    }
    assertThat(seen).containsExactly(Map.of(view, "1"), after);
    primary.abandon();
    primary = StoredDatabase.open(files.afterPowerLoss(new Random(1)), EngineConfig.small());
    assertThat(primary.catalog().objects().definitions()).isEqualTo(after);
    primary.dropSchema(SCHEMA, 1);
    assertThat(primary.catalog().objects().definitions()).containsOnlyKeys(account);
  }
}
