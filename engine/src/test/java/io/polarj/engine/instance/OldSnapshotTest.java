package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.trx.TransactionTable.WINDOW_STEP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.buffer.Eviction;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.table.IndexTree;
import io.polarj.engine.table.TableData;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.PurgeHold;
import io.polarj.engine.trx.RetainedSlots;
import io.polarj.engine.trx.UndoSegments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Snapshots that the transaction table's window has passed, on a primary and a replica (T4). */
@Tag("heavy")
final class OldSnapshotTest {
  private static final int WRITERS = 4;
  private static final int KEYS_PER_WRITER = 12;

  /** A transaction and the value of n by id that it must see. */
  private record Session(Engine engine, Transaction transaction, TreeMap<Long, Long> rows) {}

  private final FaultyFileSystem files = new FaultyFileSystem();
  private final TreeMap<Long, Long> committed = new TreeMap<>();
  private final List<Session> readers = new ArrayList<>();

  /** Each has its own range of keys, so none waits for a lock. */
  private final Map<Long, Session> writers = new TreeMap<>();

  private PrimaryEngine primary;
  private ReplicaEngine replica;

  private void create(IndexStructure structure) {
    primary = StoredDatabase.create(files, EngineConfig.small());
    Fixture.createTable(primary, structure);
    primary.redo().hold(() -> 0);
    replica = ReplicaEngine.open(files.readOnlyMount(), EngineConfig.small());
    primary.kernel().checkpointer().take();
    attach();
    replica.serve();
  }

  private void attach() {
    primary.bounds().flushBound(replica::appliedLsn);
    primary
        .bounds()
        .purgeHorizon()
        .addRemoteHold(() -> new PurgeHold("replica", 0, replica.oldestSnapshot()));
    primary.bounds().purgeHorizon(replica::appliedLsn);
    catchUp();
  }

  private void catchUp() {
    primary.kernel().redo().flush();
    replica.applyTo(primary.redo().durableLsn());
  }

  private void failOver() {
    catchUp();
    primary.abandon();
    readers.removeIf(reader -> reader.engine == primary);
    writers.clear();
    primary = StoredDatabase.openHeld(files, EngineConfig.small());
    attach();
    await().atMost(Duration.ofMinutes(1)).until(primary.transactions().backgroundRollbacks()::idle);
  }

  @AfterEach
  void close() {
    primary.abandon();
    replica.close();
  }

  /** Ends transactions that change nothing. Rollbacks do not wait for the log. */
  private void age(int transactions) {
    for (int i = 1; i <= transactions; i++) {
      EngineTransaction transaction = (EngineTransaction) begin(primary);
      transaction.writeId();
      transaction.rollback();
      if (i % 1000 == 0) {
        catchUp();
      }
    }
    catchUp();
    primary.diagnostics().purgeNow();
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"BTREE, 1", "BTREE, 2", "LSM, 3", "LSM, 4"})
  void snapshotsKeepTheirRowsAndPurgeLeavesNothingBehind(IndexStructure structure, long seed) {
    Random random = new Random(seed);
    create(structure);
    for (int round = 1; round <= 36; round++) {
      for (int i = 0; i < 25; i++) {
        write(random);
      }
      catchUp();
      Engine engine = random.nextBoolean() ? primary : replica;
      readers.add(new Session(engine, begin(engine), new TreeMap<>(committed)));
      readers.getLast().transaction.openSnapshot();
      if (readers.size() > 7) {
        readers.remove(random.nextInt(3)).transaction.commit();
      }
      age(random.nextInt(WINDOW_STEP));
      if (round == 18) {
        failOver();
      } else if (random.nextBoolean()) {
        primary.diagnostics().compactLsmTrees();
      }
      catchUp();
      readers.forEach(OldSnapshotTest::verify);
    }
    writers.values().forEach(writer -> writer.transaction.rollback());
    readers.forEach(reader -> reader.transaction.commit());
    age(0);
    assertThat(backlog()).isZero();
    assertThat(primary.diagnostics().check()).isEmpty();
    TableData table =
        primary.tables().opened(primary.catalog().table(Fixture.SCHEMA, Fixture.TABLE).id()).data();
    assertThat(records(table.clustered())).isEqualTo(committed.size());
    for (IndexTree index : table.secondaries()) {
      assertThat(records(index)).isEqualTo(committed.size());
    }
  }

  private void write(Random random) {
    long first = random.nextLong(WRITERS) * KEYS_PER_WRITER;
    Map<Long, Long> range = committed.subMap(first, first + KEYS_PER_WRITER);
    Session writer =
        writers.computeIfAbsent(
            first,
            _ ->
                new Session(
                    primary,
                    primary.begin(IsolationLevel.READ_COMMITTED, false),
                    new TreeMap<>(range)));
    long id = first + random.nextInt(KEYS_PER_WRITER);
    long n = random.nextLong(1000);
    if (writer.rows.put(id, n) == null) {
      Fixture.insert(primary, writer.transaction, id, n, null);
    } else if (random.nextBoolean()) {
      Fixture.setN(primary, writer.transaction, id, n);
    } else {
      Fixture.delete(primary, writer.transaction, id);
      writer.rows.remove(id);
    }
    if (random.nextInt(first == 0 ? 30 : 3) > 0) {
      return;
    }
    writers.remove(first);
    if (random.nextInt(4) == 0) {
      writer.transaction.rollback();
    } else {
      writer.transaction.commit();
      range.clear();
      range.putAll(writer.rows);
    }
  }

  private static void verify(Session reader) {
    List<Long> byId = List.copyOf(reader.rows.keySet());
    List<Long> byN = byId.stream().sorted(Comparator.comparing(reader.rows::get)).toList();
    for (int index = 0; index < 3; index++) {
      for (boolean indexOnly : List.of(false, true)) {
        assertThat(
                Fixture.ids(
                    reader.engine, reader.transaction, index, KeyRange.ALL, false, indexOnly))
            .isEqualTo(index == 1 ? byN : byId);
      }
    }
    reader.rows.forEach(
        (id, n) -> assertThat(Fixture.n(reader.engine, reader.transaction, id)).isEqualTo(n));
  }

  /** Includes the delete-marked ones. */
  private static int records(IndexTree index) {
    int count = 0;
    IndexCursor cursor = index.tree().ascending(null, null);
    while (cursor.next()) {
      count++;
    }
    return count;
  }

  private long backlog() {
    return primary.purgeStatus().orElseThrow().backlog();
  }

  @Test
  void neitherHeapNorRecoveryGrowsWithTheBacklog() {
    create(IndexStructure.BTREE);
    Transaction reader = begin(replica);
    reader.openSnapshot();
    run(primary, t -> Fixture.insert(primary, t, 1, 1L, null));
    age(10 * WINDOW_STEP);
    assertThat(RetainedSlots.of(primary.transactions().table(), primary.transactions().segments()))
        .isLessThan(3 * WINDOW_STEP);

    catchUp();
    Eviction.evictAll(primary.kernel().pool());
    long before = primary.kernel().pool().readRequests();
    UndoSegments.open(
        primary.transactions().undoLog(), SystemPages.UNDO_DIRECTORY, new ArrayList<>());
    assertThat(primary.kernel().pool().readRequests() - before).isLessThan(6);

    failOver();
    await().atMost(Duration.ofMinutes(1)).until(() -> backlog() == 10 * WINDOW_STEP + 1);
    assertThat(Fixture.n(replica, reader, 1)).isNull();

    failOver();
    reader.commit(); // Purge may now meet pages that are not counted yet.
    age(1);
    assertThat(backlog()).isZero();
    assertThat(primary.diagnostics().check()).isEmpty();
  }
}
