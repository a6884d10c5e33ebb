package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.open;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowBatch;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.IndexStructure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each writer inserts, rewrites or deletes all rows of its block in one batch, until the power
 * fails. A locking reader of the secondary index, a replica and the recovered engine must find
 * every block complete and of one generation. Generation 0 is an empty block.
 */
class BulkHistoryTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(2L << 20, 1 << 20, 4 << 20, 2 << 20, 50, 50);
  private static final int BLOCKS = 3;
  private static final long BLOCK_ROWS = 600;
  private static final int RUNS = 3;

  private final long[] acknowledged = new long[BLOCKS];
  private final long[] attempted = new long[BLOCKS];

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("polarj.seeds", 2));
  }

  IndexStructure structure() {
    return IndexStructure.BTREE;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void blocksChangeAtomicallyForEveryReaderAndAcrossPowerFailures(long seed) {
    Random random = new Random(seed);
    FaultyFileSystem volume = new FaultyFileSystem();
    try (PrimaryEngine engine = StoredDatabase.create(volume, CONFIG)) {
      Fixture.createTable(engine, structure());
      engine.dropIndex(Fixture.SCHEMA, Fixture.TABLE, "by_u", 1);
    }
    for (int run = 0; run < RUNS; run++) {
      runUntilPowerFails(volume, random);
      volume = volume.afterPowerLoss(random);
      try (PrimaryEngine engine = StoredDatabase.open(volume, CONFIG)) {
        engine.diagnostics().awaitRollbackOfLosers();
        Map<Long, Long> found = generations(engine, 0, ReadMode.SNAPSHOT);
        for (int block = 0; block < BLOCKS; block++) {
          long generation = found.getOrDefault((long) block, 0L);
          assertThat(generation).isIn(acknowledged[block], attempted[block]);
          acknowledged[block] = generation;
          attempted[block] = generation;
        }
        engine.diagnostics().purgeNow();
        assertThat(engine.diagnostics().check()).isEmpty();
      }
    }
  }

  private void runUntilPowerFails(FaultyFileSystem volume, Random random) {
    PrimaryEngine engine = StoredDatabase.open(volume, CONFIG);
    engine.redo().hold(() -> 0);
    engine.bounds().flushBound(() -> 0);
    ReplicaEngine replica = ReplicaEngine.open(volume.readOnlyMount(), CONFIG);
    engine.kernel().checkpointer().take();
    replica.applyTo(engine.redo().durableLsn());
    replica.serve();
    engine.bounds().flushBound(replica::appliedLsn);
    volume.failAt(volume.changes() + 20 + random.nextInt(200));
    AtomicBoolean over = new AtomicBoolean();
    List<CompletableFuture<Void>> threads = new ArrayList<>();
    CompletableFuture<Void> applier =
        repeat(
            () -> !over.get(),
            () -> {
              replica.applyTo(engine.redo().durableLsn());
              LockSupport.parkNanos(200_000);
            });
    BooleanSupplier running = () -> engine.redo().healthy() && !applier.isDone();
    for (int i = 0; i < BLOCKS; i++) {
      int block = i;
      Random own = new Random(random.nextLong());
      threads.add(repeat(running, () -> write(engine, block, own)));
    }
    threads.add(repeat(running, () -> generations(replica, 0, ReadMode.SNAPSHOT)));
    threads.add(repeat(running, () -> generations(replica, 1, ReadMode.SNAPSHOT)));
    try {
      CompletableFuture.allOf(threads.toArray(CompletableFuture[]::new)).join();
    } finally {
      over.set(true);
      applier.join();
      engine.abandon();
      replica.close();
    }
  }

  private static CompletableFuture<Void> repeat(BooleanSupplier running, Runnable step) {
    return CompletableFuture.runAsync(
        () -> {
          while (running.getAsBoolean()) {
            try {
              step.run();
            } catch (EngineException.Deadlock | EngineException.SnapshotTooOld e) {
              Thread.yield(); // The transaction has ended without effect.
            } catch (EngineException.StorageFailure e) {
              assertThat(running.getAsBoolean()).as("running after %s", e).isFalse();
            }
          }
        },
        work -> Thread.ofPlatform().start(work));
  }

  private static Object[] row(long id, long generation) {
    long n = generation * 10_000 + id * 7919 % 10_000;
    return new Object[] {id, n, new byte[(int) (n % 150)]};
  }

  private void write(PrimaryEngine engine, int block, Random random) {
    if (random.nextInt(6) == 0) {
      generations(engine, 1, ReadMode.FOR_UPDATE);
      return;
    }
    long before = acknowledged[block];
    long next = before != 0 && random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(5);
    Transaction transaction = engine.begin(IsolationLevel.READ_COMMITTED, false);
    try {
      rewrite(open(engine, transaction), transaction, block * BLOCK_ROWS, before, next);
      if (random.nextInt(5) > 0) {
        attempted[block] = next;
        transaction.commit();
        acknowledged[block] = next;
      }
    } finally {
      if (transaction.active()) {
        transaction.rollback();
      }
    }
  }

  private static void rewrite(
      Table table, Transaction transaction, long first, long before, long next) {
    RowBatch batch =
        table.batch(
            transaction,
            duplicate -> {
              throw duplicate;
            });
    if (before == 0) {
      LongStream.range(first, first + BLOCK_ROWS).forEach(id -> batch.insert(row(id, next)));
    } else {
      KeyRange range =
          new KeyRange(new Object[] {first}, true, new Object[] {first + BLOCK_ROWS}, false);
      try (RowCursor rows =
          table.scan(
              transaction, table.def().primary(), range, false, false, ReadMode.FOR_UPDATE)) {
        for (Row row = rows.next(); row != null; row = rows.next()) {
          if (next == 0) {
            batch.delete(row);
          } else {
            batch.update(row, row(row.getLong(0), next));
          }
        }
      }
    }
    batch.finish();
  }

  /** Reads the table through that index, and returns the generation of each block that has rows. */
  private static Map<Long, Long> generations(Engine engine, int index, ReadMode mode) {
    Map<Long, Long> generations = new HashMap<>();
    long count = 0;
    Transaction transaction = Fixture.begin(engine);
    try {
      Table table = open(engine, transaction);
      try (RowCursor rows =
          table.scan(
              transaction, table.def().indexes().get(index), KeyRange.ALL, false, false, mode)) {
        for (Row row = rows.next(); row != null; row = rows.next(), count++) {
          long id = row.getLong(0);
          generations.putIfAbsent(id / BLOCK_ROWS, row.getLong(1) / 10_000);
          assertThat(row.toArray()).isEqualTo(row(id, generations.get(id / BLOCK_ROWS)));
        }
      }
    } finally {
      if (transaction.active()) {
        transaction.rollback();
      }
    }
    assertThat(count).isEqualTo(generations.size() * BLOCK_ROWS);
    return generations;
  }
}
