package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.open;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.Eviction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Writers, locking readers, purge, the merger and a replica share an index that is larger than the
 * buffer pool. Its long keys make leaves split and merge often.
 */
final class ChangeBufferStressTest {
  private static final EngineConfig CONFIG =
      EngineConfig.small().withBufferPoolBytes(1 << 20).withChangeBufferBytes(64 << 10);
  private static final int ROWS = 3000;
  private static final int VALUES = 1_000_000;
  private static final int WRITERS = 3;
  private static final int TRANSACTIONS = Boolean.getBoolean("polarj.campaign") ? 6000 : 600;
  private static final byte[] PADDING = "x".repeat(400).getBytes(UTF_8);

  private final AtomicBoolean done = new AtomicBoolean();
  private PrimaryEngine primary;

  @Test
  void everyReaderFindsTheIndexEqualToItsTable() {
    FaultyFileSystem fileSystem = new FaultyFileSystem();
    primary = StoredDatabase.create(fileSystem, CONFIG);
    load();
    primary.redo().hold(() -> 0);
    primary.kernel().flushAndCheckpoint();
    primary.bounds().flushBound(() -> 0);
    try (ReplicaEngine replica = ReplicaEngine.open(fileSystem.readOnlyMount(), CONFIG)) {
      replica.applyTo(primary.redo().durableLsn());
      replica.serve();
      primary.bounds().flushBound(replica::appliedLsn);
      primary.bounds().purgeHorizon(replica::oldestSnapshot);
      Random random = new Random(0);
      CompletableFuture<Void> replicaReader = repeat(() -> compare(replica));
      List<CompletableFuture<Void>> others =
          List.of(
              replicaReader,
              repeat(() -> follow(replica)),
              repeat(() -> compare(primary)),
              repeat(() -> lockRange(random.nextInt(VALUES))));
      try {
        IntStream.rangeClosed(1, WRITERS)
            .mapToObj(seed -> start(() -> write(new Random(seed))))
            .toList()
            .forEach(CompletableFuture::join);
      } finally {
        done.set(true);
        // Without the bound, a reader on the replica could load a page that is ahead of it.
        replicaReader
            .whenComplete((_, _) -> primary.bounds().flushBound(() -> Long.MAX_VALUE))
            .join();
        others.forEach(CompletableFuture::join);
      }
      primary.bounds().purgeHorizon(() -> Long.MAX_VALUE);
      assertThat(primary.diagnostics().check()).isEmpty();
      assertNothingIsLeftMarked();
      assertThat(primary.status().counters().get("Polarj_change_buffer_changes")).isPositive();
    } finally {
      primary.abandon();
    }
  }

  private void load() {
    TableDef def = Fixture.table(TABLE);
    IndexDef wide =
        new IndexDef(
            0, "wide", false, false, List.of(new IndexColumn(1, 0), new IndexColumn(2, 0)));
    primary.createSchema(SCHEMA);
    primary.createTable(def.withIndexes(List.of(def.primary(), wide)));
    Random random = new Random(-1);
    Fixture.run(
        primary,
        t -> {
          for (long id = 0; id < ROWS; id++) {
            open(primary, t).insert(t, new Object[] {id, random.nextLong(VALUES), PADDING});
          }
        });
  }

  private static CompletableFuture<Void> start(Runnable work) {
    return CompletableFuture.runAsync(work, task -> Thread.ofPlatform().daemon().start(task));
  }

  private CompletableFuture<Void> repeat(Runnable step) {
    return start(() -> {
      while (!done.get()) {
        step.run();
        Thread.yield();
      }
    });
  }

  private void follow(ReplicaEngine replica) {
    primary.kernel().redo().flush();
    replica.applyTo(primary.redo().durableLsn());
    replica.releaseTo(primary.redo().checkpoint().lsn());
  }

  private void write(Random random) {
    for (int i = 0; i < TRANSACTIONS; i++) {
      Transaction transaction = primary.begin(IsolationLevel.READ_COMMITTED, false);
      try {
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
          change(transaction, random);
        }
        if (random.nextInt(8) > 0) {
          transaction.commit();
        }
      } catch (EngineException.Deadlock | EngineException.DuplicateKey conflict) {
        Thread.yield();
      } finally {
        end(transaction);
      }
    }
  }

  private static void end(Transaction transaction) {
    if (transaction.active()) {
      transaction.rollback();
    }
  }

  private void change(Transaction transaction, Random random) {
    long id = random.nextLong(ROWS);
    Object[] row = {id, random.nextLong(VALUES), PADDING};
    Table table = open(primary, transaction);
    Row current = Fixture.locked(primary, transaction, id);
    if (current == null) {
      table.insert(transaction, row);
    } else if (random.nextBoolean()) {
      table.update(transaction, current, row);
    } else {
      table.delete(transaction, current);
    }
  }

  /** The locks must keep the range unchanged even after its leaves have left the pool. */
  private void lockRange(long from) {
    KeyRange range =
        new KeyRange(new Object[] {from}, true, new Object[] {from + VALUES / 50}, true);
    Transaction transaction = Fixture.begin(primary);
    try {
      List<String> first = scan(primary, transaction, 1, range, ReadMode.FOR_SHARE);
      Eviction.evictAll(primary.kernel().pool());
      assertThat(scan(primary, transaction, 1, range, ReadMode.FOR_SHARE)).isEqualTo(first);
    } catch (EngineException.Deadlock conflict) {
      Thread.yield();
    } finally {
      end(transaction);
    }
  }

  private static void compare(Engine engine) {
    Transaction transaction = engine.begin(IsolationLevel.REPEATABLE_READ, true);
    try {
      assertThat(scan(engine, transaction, 1, KeyRange.ALL, ReadMode.SNAPSHOT))
          .isEqualTo(scan(engine, transaction, 0, KeyRange.ALL, ReadMode.SNAPSHOT));
    } finally {
      end(transaction);
    }
  }

  /** Index-only, so that a row lookup cannot hide a stale entry. */
  private static List<String> scan(
      Engine engine, Transaction transaction, int index, KeyRange range, ReadMode mode) {
    Table table = open(engine, transaction);
    List<String> found = new ArrayList<>();
    try (RowCursor rows =
        table.scan(transaction, table.def().indexes().get(index), range, false, index > 0, mode)) {
      for (Row row = rows.next(); row != null; row = rows.next()) {
        found.add(row.getLong(0) + "=" + row.getLong(1));
      }
    }
    found.sort(null);
    return found;
  }

  private void assertNothingIsLeftMarked() {
    primary.diagnostics().purgeNow();
    primary.diagnostics().changeBuffer().mergeAll();
    var table = primary.tables().of(primary.catalogCache().stored(SCHEMA, TABLE)).data();
    assertThat(table.secondaries().getFirst().tree().check().records())
        .isEqualTo(table.clustered().tree().check().records());
    assertThat(primary.status().counters())
        .containsEntry("Polarj_change_buffer_bytes", 0L)
        .containsEntry("Polarj_change_buffer_leaves", 0L);
  }
}
