// The engine continues after a full volume, or full disks under it, have space again.
package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.later;
import static io.polarj.engine.instance.Fixture.n;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.instance.Fixture.setN;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.fault.SmallVolume;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("heavy")
final class FullVolumeTest {
  private static final int REDO_FILE = 1 << 20;
  private static final EngineConfig CONFIG =
      new EngineConfig(2L << 20, REDO_FILE, 4 << 20, 1 << 20, 50, 2);
  private static final int LONG = 2_500;

  private record Write(String path, long offset, byte[] bytes) {}

  @Test
  void fullVolumeRefusesGrowthUntilSpaceIsFreed() throws Exception {
    try (SmallVolume volume = new SmallVolume(32 << 20)) {
      PrimaryEngine engine = StoredDatabase.create(volume.mounted(), CONFIG);
      Fixture.createTable(engine);
      run(engine, transaction -> insert(engine, transaction, 0, 0L, null));
      engine.createTable(Fixture.table("more"));
      volume.fill();
      long rows = insertUntilRefused(engine);
      changeAndDelete(engine, rows);
      assertThatThrownBy(() -> engine.createTable(Fixture.table("another")))
          .isInstanceOf(EngineException.NoSpace.class)
          .hasMessageContaining("a reserve of 1 MiB");
      engine.dropTable(Fixture.SCHEMA, "more", 2);
      Awaitility.await().atMost(1, MINUTES).until(() -> canCreateTable(engine));
      insertUntilRefused(engine);
      volume.removeFiller();
      run(engine, transaction -> insertLong(engine, transaction, -1));
      assertThat(engine.diagnostics().check()).isEmpty();
      engine.close();
      PrimaryEngine again = StoredDatabase.open(volume.mounted(), CONFIG);
      assertThat(value(again, -1)).isEqualTo(-1);
      assertThat(value(again, 0)).isPositive();
      again.close();
    }
  }

  @Test
  void buildThatFillsTheVolumeReleasesItsPagesAndCanBeRepeated() throws Exception {
    try (SmallVolume volume = new SmallVolume(48 << 20)) {
      PrimaryEngine engine = StoredDatabase.create(volume.mounted(), CONFIG);
      Fixture.createTable(engine);
      for (long id = 0; id < 1200; id += 100) {
        LongStream ids = LongStream.range(id, id + 100);
        run(engine, transaction -> ids.forEach(next -> insertLong(engine, transaction, next)));
      }
      TableDef table = engine.catalog().table(Fixture.SCHEMA, Fixture.TABLE);
      IndexDef index = new IndexDef(0, "again", false, false, table.indexes().get(2).columns());
      volume.fill();
      assertThatThrownBy(() -> engine.createIndex(Fixture.SCHEMA, Fixture.TABLE, index, 2))
          .isInstanceOf(EngineException.NoSpace.class);
      assertThatThrownBy(
              () -> engine.rebuildTable(Fixture.SCHEMA, Fixture.TABLE, table, row -> row, 2))
          .isInstanceOf(EngineException.NoSpace.class);
      assertThat(engine.catalog().tables(Fixture.SCHEMA)).containsExactly(table);
      assertThat(engine.diagnostics().unreachablePages()).isEmpty();
      volume.removeFiller();
      engine.createIndex(Fixture.SCHEMA, Fixture.TABLE, index, 2);
      assertThat(engine.diagnostics().check()).isEmpty();
      engine.close();
    }
  }

  /** Whether a new table fits, as it does once the file of a dropped table is removed. */
  private static boolean canCreateTable(PrimaryEngine engine) {
    try {
      engine.createTable(Fixture.table("another"));
      return true;
    } catch (EngineException.NoSpace e) {
      return false;
    }
  }

  /** The row's n as a new transaction sees it. */
  private static Long value(PrimaryEngine engine, long id) {
    Transaction transaction = begin(engine);
    Long value = n(engine, transaction, id);
    transaction.commit();
    return value;
  }

  private static void insertLong(PrimaryEngine engine, Transaction transaction, long id) {
    insert(engine, transaction, id, id, id + "-".repeat(LONG));
  }

  private static long insertUntilRefused(PrimaryEngine engine) {
    for (long id = 1 + engine.kernel().redo().newestLsn(); ; id++) {
      long next = id;
      try {
        run(engine, transaction -> insertLong(engine, transaction, next));
      } catch (EngineException.NoSpace e) {
        assertThat(value(engine, next)).isNull();
        return id - 1;
      }
    }
  }

  /** Writes several files of redo, which is possible only by recycling old ones. */
  private static void changeAndDelete(PrimaryEngine engine, long rows) {
    long begin = engine.kernel().redo().newestLsn();
    for (long i = 1; engine.kernel().redo().newestLsn() < begin + 3 * REDO_FILE; i++) {
      long value = i;
      run(engine, transaction -> setN(engine, transaction, 0, value));
      if (i % 50 == 0) {
        engine.diagnostics().purgeNow(); // Otherwise the undo would need more space.
      }
      assertThat(value(engine, 0)).isEqualTo(value);
    }
    run(engine, transaction -> Fixture.delete(engine, transaction, rows));
  }

  @Test
  void commitWaitsForFullDisksAndWritesTheSameBytesAgain() throws Exception {
    FaultyFileSystem disks = new FaultyFileSystem();
    PrimaryEngine engine = StoredDatabase.create(disks, CONFIG);
    Fixture.createTable(engine);
    run(engine, transaction -> insert(engine, transaction, 1, 1L, "a"));
    run(engine, transaction -> insert(engine, transaction, 2, 1L, "b"));
    Transaction first = begin(engine);
    setN(engine, first, 1, 2L);
    Transaction second = begin(engine);
    setN(engine, second, 2, 2L);
    engine.kernel().redo().flush();
    List<Write> refused = new CopyOnWriteArrayList<>();
    disks.observe((path, offset, bytes) -> {
      if (path.startsWith("/redo/")) {
        refused.add(new Write(path, offset, bytes));
      }
    });
    disks.full(true);
    CompletableFuture<Void> one = later(first::commit);
    Awaitility.await().atMost(1, MINUTES).until(() -> !refused.isEmpty());
    CompletableFuture<Void> other = later(second::commit);
    Awaitility.await().atMost(1, MINUTES).until(() -> refused.size() >= 4);
    assertThat(refused)
        .allSatisfy(
            write -> assertThat(write).usingRecursiveComparison().isEqualTo(refused.get(0)));
    assertThat(one).isNotDone();
    assertThat(other).isNotDone();
    assertThat(value(engine, 1)).isOne(); // A commit that is not durable is invisible.
    assertThatThrownBy(() -> run(engine, next -> insert(engine, next, 3, 3L, "c")))
        .isInstanceOf(EngineException.NoSpace.class)
        .hasMessageContaining("no space for redo");
    acknowledgedRowsSurvive(disks.afterPowerLoss(new Random(1)));

    disks.full(false);
    one.get(60, TimeUnit.SECONDS);
    other.get(60, TimeUnit.SECONDS);
    run(engine, transaction -> insert(engine, transaction, 3, 3L, "c"));
    engine.abandon();
    PrimaryEngine again = StoredDatabase.open(disks.afterPowerLoss(new Random(2)), CONFIG);
    assertThat(value(again, 1)).isEqualTo(2);
    assertThat(value(again, 2)).isEqualTo(2);
    assertThat(value(again, 3)).isEqualTo(3);
    again.close();
  }

  private static void acknowledgedRowsSurvive(FaultyFileSystem found) {
    PrimaryEngine engine = StoredDatabase.open(found, CONFIG);
    engine.diagnostics().awaitRollbackOfLosers();
    assertThat(value(engine, 1)).isBetween(1L, 2L);
    assertThat(value(engine, 2)).isBetween(1L, 2L);
    assertThat(engine.diagnostics().check()).isEmpty();
    engine.close();
  }

  /** Otherwise, if the volume turned out to be full, the checkpoint could not free space. */
  @Test
  void writersLeaveRedoForTheCheckpointWhileTheNextFileIsBeingCreated() throws Exception {
    FaultyFileSystem disks = new FaultyFileSystem();
    PrimaryEngine engine = StoredDatabase.create(disks, CONFIG);
    Fixture.createTable(engine);
    CompletableFuture<Void> creating = new CompletableFuture<>();
    CompletableFuture<Void> resume = new CompletableFuture<>();
    disks.observe((path, offset, bytes) -> {
      if (path.startsWith("/redo/spare")) {
        creating.complete(null);
        resume.join();
      }
    });
    Transaction reader = begin(engine);
    assertThat(n(engine, reader, 1)).isNull(); // Keeps purge from running.
    CompletableFuture<Void> writer =
        later(() -> {
          for (long id = 1; id <= 3 * REDO_FILE / LONG; id++) {
            long next = id;
            run(engine, transaction -> insertLong(engine, transaction, next));
          }
        });
    creating.get(60, TimeUnit.SECONDS);
    long[] seen = new long[1];
    Awaitility.await()
        .atMost(1, MINUTES)
        .pollInterval(Duration.ofMillis(200))
        .until(() -> {
          long before = seen[0];
          seen[0] = engine.kernel().redo().newestLsn();
          return seen[0] == before;
        });
    reader.commit();
    CompletableFuture<Void> purge = later(engine.diagnostics()::purgeNow);
    later(() -> engine.kernel().flushAndCheckpoint()).get(60, TimeUnit.SECONDS);
    assertThat(writer).isNotDone();
    assertThat(purge).isNotDone();
    resume.complete(null);
    writer.get(60, TimeUnit.SECONDS);
    purge.get(60, TimeUnit.SECONDS);
    engine.close();
  }

  @Test
  void engineClosesOnFullDisksAndLosesNothingThatWasAcknowledged() {
    FaultyFileSystem disks = new FaultyFileSystem();
    PrimaryEngine engine = StoredDatabase.create(disks, CONFIG);
    Fixture.createTable(engine);
    run(engine, transaction -> insert(engine, transaction, 1, 1L, "a"));
    disks.full(true);
    try {
      engine.close();
    } catch (EngineException.StorageFailure e) {
      assertThat(e).hasStackTraceContaining("the disks are full");
    }
    disks.full(false);
    PrimaryEngine again = StoredDatabase.open(disks, CONFIG);
    assertThat(value(again, 1)).isOne();
    again.close();
  }
}
