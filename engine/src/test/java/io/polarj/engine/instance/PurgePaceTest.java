package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.WriteDelay;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.table.RowHistory;
import io.polarj.engine.table.TableData;
import io.polarj.engine.trx.Purge;
import io.polarj.engine.trx.RowChanges;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Purge uses all cores, and writers wait for it only if it cannot keep up (R10). */
@NullMarked
class PurgePaceTest {
  private static final int VALUE_BYTES = 50_000;

  /** The lag at which the writers of a small engine stop. */
  private static final int LIMIT_BYTES = 32 << 20;

  private final PrimaryEngine engine =
      StoredDatabase.create(
          new FaultyFileSystem(), EngineConfig.small().withBufferPoolBytes(128 << 20));
  private final Random random = new Random(1);

  PurgePaceTest() {
    engine.createSchema(SCHEMA);
    TableDef table = Fixture.table(TABLE);
    engine.createTable(table.withIndexes(table.indexes().subList(0, 2)));
    run(engine, t -> Fixture.insert(engine, t, 0, 0L, ""));
  }

  @AfterEach
  void stop() {
    engine.abandon();
  }

  /** Leaves the whole previous value in undo. */
  private void rewrite() {
    byte[] value = new byte[VALUE_BYTES];
    random.nextBytes(value);
    run(
        engine,
        t -> {
          Row row = Fixture.locked(engine, t, 0);
          Fixture.open(engine, t).update(t, row, new Object[] {0L, 0L, value});
        });
  }

  private boolean delayed() {
    return engine.status().counters().getOrDefault(WriteDelay.PURGE.counter(), 0L) == 1;
  }

  private long undoBytes() {
    return engine.transactions().segments().pages().size() * PageLayout.PAGE_BYTES;
  }

  @Test
  void writersSlowDownWhilePurgeGetsNoCpuTime() {
    CompletableFuture<Long> resumed = new CompletableFuture<>();
    engine.bounds().purgeHorizon(resumed::join);
    try {
      for (int i = 0; i < 2 * LIMIT_BYTES / VALUE_BYTES && !delayed(); i++) {
        rewrite();
      }
      assertThat(delayed()).isTrue();
      assertThat(undoBytes()).isBetween(LIMIT_BYTES / 2L, LIMIT_BYTES * 3L / 2);
    } finally {
      resumed.complete(Long.MAX_VALUE);
    }
    engine.diagnostics().purgeNow();
    assertThat(delayed()).isFalse();
  }

  @Test
  void aCheckpointThatReplicasHoldIsReportedAsTheirDelay() {
    engine.bounds().flushBound(() -> 0);
    while (!engine.bounds().writersAwaitCheckpoint()) {
      rewrite();
    }

    assertThat(engine.status().counters())
        .containsEntry(WriteDelay.REPLICAS.counter(), 1L)
        .containsEntry(WriteDelay.FLUSHING.counter(), 0L);
  }

  @Test
  void neitherAnOldSnapshotNorItsEndSlowsWritersDown() {
    Transaction reader = Fixture.begin(engine);
    Table table = Fixture.open(engine, reader);
    table.get(reader, table.def().primary(), new Object[] {0L}, ReadMode.SNAPSHOT);
    while (undoBytes() < 2L * LIMIT_BYTES) {
      LongStream.range(0, 100).forEach(_ -> rewrite());
      assertThat(delayed()).isFalse();
      engine.diagnostics().purgeNow();
    }
    reader.commit();
    rewrite();
    assertThat(delayed()).isFalse();
  }

  @Test
  void allCoresPurgeOneTableAtOnce() {
    int cores = Math.min(Runtime.getRuntime().availableProcessors(), 4);
    engine.bounds().purgeHorizon(() -> 0);
    long rows = 512L * cores;
    run(
        engine,
        t -> LongStream.rangeClosed(1, rows).forEach(id -> Fixture.insert(engine, t, id, id, "")));
    run(engine, t -> LongStream.rangeClosed(1, rows).forEach(id -> Fixture.delete(engine, t, id)));
    RowHistory history =
        new RowHistory(id -> engine.tables().opened(id).data(), engine.transactions().table());
    Phaser together = new Phaser(cores);
    RowChanges waitingForEachOther =
        new RowChanges() {
          @Override
          public void undo(List<Change> changes, Inserts inserts, Runnable beforeStep) {
            throw new AssertionError("purge undoes nothing");
          }

          @Override
          public boolean purge(List<Ended> changes, long bound, BooleanSupplier yields) {
            together.arriveAndAwaitAdvance();
            return history.purge(changes, bound, yields);
          }
        };

    try (Purge purge =
        new Purge(engine.transactions(), waitingForEachOther, engine.kernel().threads())) {
      assertThat(purge.runOnce()).isGreaterThanOrEqualTo(2);
    }

    assertThat(together.getPhase()).isOne();
    TableData data = engine.tables().of(engine.catalogCache().stored(SCHEMA, TABLE)).data();
    assertThat(data.clustered().tree().check().records()).isOne();
    assertThat(data.secondaries().getFirst().tree().check().records()).isOne();
  }
}
