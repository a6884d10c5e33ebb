package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.open;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.instance.Fixture.setN;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.LockWait;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.IndexLeaf;
import io.polarj.engine.btree.LatchedLeaf;
import io.polarj.engine.buffer.Eviction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.table.TableData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The table has rows with {@code n = 1000 * id}, and a non-unique index on n of several leaves. */
@Tag("slow")
final class ChangeBufferTest {
  private static final EngineConfig OFF = EngineConfig.small();
  private static final EngineConfig ON = OFF.withChangeBufferBytes(1 << 20);
  private static final int ROWS = 3000;
  private static final int BY_N = 2;
  private static final IndexDef INDEX =
      new IndexDef(0, "by_n", false, false, List.of(new IndexColumn(1, 0)));

  private FaultyFileSystem fileSystem = new FaultyFileSystem();
  private PrimaryEngine engine;

  /** The committed rows: id by n. */
  private final TreeMap<Long, Long> expected = new TreeMap<>();

  @BeforeEach
  void load() {
    engine = StoredDatabase.create(fileSystem, ON);
    Fixture.createTable(engine);
    engine.dropIndex(SCHEMA, TABLE, "by_n", 2);
    run(
        engine,
        t -> {
          for (long id = 0; id < ROWS; id++) {
            insert(engine, t, id, 1000 * id, "u" + id);
            expected.put(1000 * id, id);
          }
        });
    engine.createIndex(SCHEMA, TABLE, INDEX, 2); // A built index has free space in its leaves.
    engine.diagnostics().purgeNow();
  }

  @AfterEach
  void stop() {
    engine.abandon();
  }

  /** Runs the test with every leaf evicted, and without background merges. */
  private void cold(Runnable test) {
    engine
        .diagnostics()
        .changeBuffer()
        .paused(() -> {
          evict();
          test.run();
          return null;
        });
  }

  private void evict() {
    await()
        .atMost(1, MINUTES)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .until(() -> {
          Eviction.evictAll(engine.kernel().pool());
          return expected.keySet().stream().allMatch(n -> !leafIsCached(n));
        });
  }

  private boolean leafIsCached(long n) {
    byte[] key = data().index(indexId()).codec().encode(new Object[] {0L, n, null}, 0);
    return tree().withLeafId(key, engine.kernel().pool()::isCached);
  }

  private TableData data() {
    return engine.tables().of(engine.catalogCache().stored(SCHEMA, TABLE)).data();
  }

  private long indexId() {
    return engine.catalog().table(SCHEMA, TABLE).indexes().get(BY_N).id();
  }

  private BTree tree() {
    return (BTree) data().index(indexId()).tree();
  }

  private static long counter(Engine node, String name) {
    return node.status().counters().get("Polarj_change_buffer_" + name);
  }

  private long counter(String name) {
    return counter(engine, name);
  }

  /** Commits an insert, an update and a delete in different leaves: four changes. */
  private void changeRows(long round) {
    run(
        engine,
        t -> {
          insert(engine, t, ROWS + round, 500 + round, "new" + round);
          setN(engine, t, 1000 + round, 2_000_500 + round);
          Fixture.delete(engine, t, 2900 + round);
        });
    expected.put(500 + round, ROWS + round);
    expected.put(2_000_500 + round, expected.remove(1000 * (1000 + round)));
    expected.remove(1000 * (2900 + round));
  }

  /** Keeps purge, whose removals count as changes too, from running until the transaction ends. */
  private Transaction holdPurge() {
    Transaction reader = begin(engine);
    Fixture.n(engine, reader, 0);
    return reader;
  }

  private void assertIndex(Engine node) {
    Transaction transaction = node.begin(IsolationLevel.REPEATABLE_READ, true);
    assertThat(Fixture.ids(node, transaction, BY_N, KeyRange.ALL, false, true))
        .isEqualTo(List.copyOf(expected.values()));
    assertThat(Fixture.ids(node, transaction, BY_N, KeyRange.ALL, true, true))
        .isEqualTo(List.copyOf(expected.descendingMap().values()));
    transaction.rollback();
  }

  private void assertConsistent() {
    assertIndex(engine);
    assertThat(engine.diagnostics().check()).isEmpty();
    engine.diagnostics().purgeNow();
    engine.diagnostics().changeBuffer().mergeAll();
    assertThat(counter("bytes") + counter("leaves")).isZero();
    assertThat(tree().check().records()).isEqualTo(expected.size());
    assertIndex(engine);
    assertThat(engine.diagnostics().check()).isEmpty();
    assertThat(engine.diagnostics().unreachablePages()).isEmpty();
  }

  @Test
  void changesAndTheirPurgeDoNotReadTheLeaves() {
    cold(() -> {
      changeRows(0);
      engine.diagnostics().purgeNow();
      assertThat(counter("changes")).as("four writes and two removals").isEqualTo(6);
      assertThat(expected.keySet()).noneMatch(this::leafIsCached);
      assertIndex(engine);
      assertThat(engine.diagnostics().check()).isEmpty();
      assertThat(counter("shadow_pages")).isPositive();
      assertThat(counter("merges")).isZero();
    });
    assertConsistent();
    assertThat(counter("merged_changes")).isEqualTo(6);
  }

  @Test
  void anOlderSnapshotDoesNotSeeBufferedChanges() {
    Transaction reader = begin(engine);
    List<Long> before = Fixture.ids(engine, reader, BY_N, KeyRange.ALL, false, true);
    cold(() -> {
      changeRows(0);
      engine.diagnostics().purgeNow();
      assertThat(counter("changes")).isEqualTo(4);
      assertThat(Fixture.ids(engine, reader, BY_N, KeyRange.ALL, false, true)).isEqualTo(before);
    });
    reader.rollback();
    assertConsistent();
  }

  @Test
  void aRollbackUndoesBufferedChanges() {
    cold(() -> {
      Transaction transaction = begin(engine);
      insert(engine, transaction, ROWS, 500L, "new");
      setN(engine, transaction, 1000, 2_000_500L);
      assertThat(counter("changes")).isEqualTo(3);
      transaction.rollback();
    });
    assertConsistent();
  }

  @Test
  void aBufferedRemovalSparesAnEntryThatIsLiveAgain() {
    Transaction holdsPurge = holdPurge();
    cold(() -> {
      run(engine, t -> setN(engine, t, 1000, 500L));
      run(engine, t -> setN(engine, t, 1000, 1_000_000L));
      holdsPurge.rollback();
      engine.diagnostics().purgeNow();
      assertThat(counter("changes")).isEqualTo(6);
    });
    assertConsistent();
  }

  @Test
  void aUniqueIndexReadsItsLeaf() {
    cold(() ->
        assertThatThrownBy(() -> run(engine, t -> insert(engine, t, ROWS, 500L, "u7")))
            .isInstanceOf(EngineException.DuplicateKey.class));
    assertConsistent();
  }

  @Test
  void aLeafThatMightOverflowOrUnderflowIsChangedDirectly() {
    cold(() -> {
      run(
          engine,
          t -> {
            for (long i = 1; i < 900; i++) {
              insert(engine, t, ROWS + i, i, null);
              expected.put(i, ROWS + i);
            }
          });
      assertThat(counter("changes")).isBetween(10L, 200L);
      assertThat(counter("merges")).isEqualTo(1);
    });
    assertConsistent();
    Transaction holdsPurge = holdPurge();
    long leaves = tree().check().leaves();
    run(
        engine,
        t -> {
          for (long id = 1000; id < 2500; id++) {
            Fixture.delete(engine, t, id);
            expected.remove(1000 * id);
          }
        });
    cold(() -> {
      holdsPurge.rollback();
      engine.diagnostics().purgeNow();
    });
    assertConsistent();
    assertThat(tree().check().leaves()).isLessThan(leaves - 1);
  }

  private List<Long> lock(Transaction transaction, long fromN, long toN, ReadMode mode) {
    Table table = open(engine, transaction);
    KeyRange range = new KeyRange(new Object[] {fromN}, true, new Object[] {toN}, true);
    List<Long> ids = new ArrayList<>();
    try (RowCursor rows =
        table.scan(transaction, table.def().indexes().get(BY_N), range, false, true, mode)) {
      for (Row row = rows.next(); row != null; row = rows.next()) {
        ids.add(row.getLong(0));
      }
    }
    return ids;
  }

  private void assertInsertWaitsFor(Transaction holder, long n) {
    CompletableFuture<Void> inserting =
        Fixture.later(() -> run(engine, t -> insert(engine, t, ROWS + n, n, null)));
    await()
        .atMost(1, MINUTES)
        .until(() -> engine.transactions().rowLocks().waiting() == 1 || inserting.isDone());
    assertThat(inserting).isNotDone();
    holder.commit();
    inserting.join();
    expected.put(n, ROWS + n);
  }

  @Test
  void aGapLockOnAnEvictedLeafBlocksAnInsert() {
    Transaction holder = begin(engine);
    assertThat(lock(holder, 5100, 5900, ReadMode.FOR_UPDATE)).isEmpty();
    cold(() -> assertInsertWaitsFor(holder, 5500));
    assertThat(counter("changes")).isZero();
    assertConsistent();
  }

  @Test
  void aLockTakenOnAShadowPageCoversTheSameGapAfterTheMerge() {
    cold(() -> {
      for (int round = 0; round < 5; round++) {
        changeRows(round);
      }
      Transaction holder = begin(engine);
      assertThat(lock(holder, 5100, 5900, ReadMode.FOR_UPDATE)).isEmpty();
      assertThat(counter("merges")).isZero();
      run(engine, t -> insert(engine, t, ROWS + 4500, 4500L, null));
      expected.put(4500L, ROWS + 4500L);
      assertInsertWaitsFor(holder, 5500);
    });
    assertConsistent();
  }

  @Test
  void aBufferedEntryIsLockedImplicitly() {
    cold(() -> {
      Transaction writer = begin(engine);
      insert(engine, writer, ROWS, 500L, null);
      assertThat(counter("changes")).isEqualTo(1);
      Transaction reader = begin(engine);
      ReadMode noWait = new ReadMode(LockMode.SHARED, LockWait.NOWAIT);
      assertThatThrownBy(() -> lock(reader, 400, 600, noWait))
          .isInstanceOf(EngineException.LockNotAvailable.class);
      writer.commit();
      expected.put(500L, (long) ROWS);
      assertThat(lock(reader, 400, 600, noWait)).containsExactly((long) ROWS);
      reader.commit();
    });
    assertConsistent();
  }

  @Test
  void aBufferedChangeInvalidatesABookmarkOnItsLeaf() {
    IndexLeaf.Bookmark bookmark;
    try (LatchedLeaf first = tree().latchLeafFrom(null, null)) {
      bookmark = first.bookmark();
    }
    holdPurge();
    cold(() -> {
      changeRows(0);
      engine.diagnostics().purgeNow();
      assertThat(counter("changes")).isEqualTo(4);
      try (IndexLeaf again = bookmark.latchIfUnchanged()) {
        assertThat(again).isNull();
      }
    });
  }

  @Test
  void aCrashKeepsCommittedChangesAndTheNextStartMergesThemEvenWhenOff() {
    cold(() -> {
      changeRows(0);
      insert(engine, begin(engine), ROWS + 1, 1_500_500L, "loser");
      engine.kernel().redo().flush();
      engine.kernel().log().fail(new IllegalStateException("power loss"));
    });
    engine.abandon();
    fileSystem = fileSystem.afterPowerLoss(new Random(1));
    engine = StoredDatabase.open(fileSystem, OFF);
    assertIndex(engine);
    engine.diagnostics().awaitRollbackOfLosers();
    await()
        .atMost(1, MINUTES)
        .until(() ->
            engine
                    .diagnostics()
                    .changeBuffer()
                    .paused(engine.diagnostics().changeBuffer()::checkTree)
                    .orElseThrow()
                    .records()
                == 0);
    assertThat(counter("merged_changes")).isGreaterThanOrEqualTo(5);
    assertConsistent();
  }

  private void follow(ReplicaEngine replica) {
    engine.kernel().redo().flush();
    replica.applyTo(engine.redo().durableLsn());
  }

  private ReplicaEngine attach() {
    ReplicaEngine replica = ReplicaEngine.open(fileSystem.readOnlyMount(), OFF);
    follow(replica);
    replica.serve();
    return replica;
  }

  @Test
  void aReplicaReadsShadowPagesAndStillAppliesTheMerge() {
    engine.redo().hold(() -> 0);
    engine.kernel().flushAndCheckpoint();
    try (ReplicaEngine replica = attach()) {
      assertIndex(replica); // It now caches the leaves that the primary evicts.
      for (int round = 0; round < 3; round++) {
        int current = round;
        cold(() -> {
          changeRows(current);
          engine.diagnostics().purgeNow();
          follow(replica);
          long shadows = counter(replica, "shadow_pages");
          assertIndex(replica);
          assertThat(counter(replica, "shadow_pages")).isGreaterThan(shadows);
          try (ReplicaEngine late = attach()) {
            assertIndex(late);
          }
        });
        engine.diagnostics().changeBuffer().mergeAll();
        follow(replica);
        long shadows = counter(replica, "shadow_pages");
        assertIndex(replica);
        assertThat(counter(replica, "shadow_pages")).isEqualTo(shadows);
      }
    }
  }

  @Test
  void aPromotedReplicaMergesIntoItsCachedLeaves() {
    engine.redo().hold(() -> 0);
    engine.kernel().flushAndCheckpoint();
    try (ReplicaEngine replica = attach()) {
      cold(() -> {
        changeRows(0);
        follow(replica);
        assertIndex(replica);
        engine.kernel().log().fail(new IllegalStateException("fenced"));
      });
      engine.abandon();
      engine =
          StoredDatabase.openHeld(DatabaseStorage.onVolume(fileSystem), ON, replica.lend(() -> {}));
      engine.bounds().flushBound(() -> Long.MAX_VALUE);
      engine.bounds().purgeHorizon(() -> Long.MAX_VALUE);
      assertConsistent();
      assertThat(engine.kernel().pool().inheritedCount()).isPositive();
      cold(() -> changeRows(1));
      assertThat(counter("changes")).isGreaterThanOrEqualTo(4);
      assertConsistent();
      engine.abandon();
    }
  }

  @Test
  void aReplicaLearnsOfABufferThatANewPrimaryCreates() {
    engine.abandon();
    fileSystem = new FaultyFileSystem();
    engine = StoredDatabase.create(fileSystem, OFF);
    engine.redo().hold(() -> 0);
    Fixture.createTable(engine);
    engine.dropIndex(SCHEMA, TABLE, "by_n", 2);
    run(engine, t -> expected.forEach((n, id) -> insert(engine, t, id, n, null)));
    engine.createIndex(SCHEMA, TABLE, INDEX, 2);
    engine.kernel().flushAndCheckpoint();
    try (ReplicaEngine replica = attach()) {
      engine.abandon();
      engine = StoredDatabase.open(fileSystem, ON);
      engine.redo().hold(() -> 0);
      assertIndex(engine);
      cold(() -> {
        changeRows(0);
        follow(replica);
        assertIndex(replica);
        assertThat(counter(replica, "shadow_pages")).isPositive();
      });
    }
  }

  @Test
  void changesOfADroppedIndexDoNotReachTheNextUserOfItsPages() {
    cold(() -> {
      changeRows(0);
      engine.diagnostics().purgeNow();
      engine.dropIndex(SCHEMA, TABLE, "by_n", 2);
      run(engine, t -> setN(engine, t, ROWS, 700L));
      expected.put(700L, expected.remove(500L));
      engine.createIndex(SCHEMA, TABLE, INDEX, 2);
      evict();
      assertIndex(engine);
    });
    assertConsistent();
  }

  @Test
  void changesOfADroppedTableAreDiscarded() {
    int space = tree().spaceId();
    cold(() -> {
      changeRows(0);
      engine.dropTable(SCHEMA, TABLE, 2);
      engine.createSchema("advances_the_purge_horizon");
      engine.diagnostics().purgeNow();
      assertThat(engine.kernel().spaces().exists(space)).isFalse();
      assertThat(engine.diagnostics().check()).isEmpty();
    });
    engine.diagnostics().changeBuffer().mergeAll();
    assertThat(counter("bytes") + counter("leaves")).isZero();
    assertThat(engine.diagnostics().check()).isEmpty();
  }
}
