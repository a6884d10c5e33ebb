package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.Eviction;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The undo file shrinks after purge, and small tables have small files. */
@Tag("heavy")
final class UndoShrinkTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(16L << 20, 2 << 20, 64 << 20, 4 << 20, 50, 2);
  private static final long SMALL = 2 << 20;
  private static final long LARGE = 5 << 20;

  private FaultyFileSystem files = new FaultyFileSystem();
  private PrimaryEngine engine;
  private Blobs table;

  private void create(FormatLevel level) {
    engine = StoredDatabase.create(files, CONFIG, level);
    table = Blobs.create(engine, "t");
  }

  @AfterEach
  void stop() {
    engine.abandon();
  }

  private long undoBytes() throws IOException {
    return files.stat(Tablespaces.path(Tablespaces.UNDO)).size();
  }

  private void assertConsistent() {
    assertThat(engine.diagnostics().check()).isEmpty();
    assertThat(engine.diagnostics().unreachablePages()).isEmpty();
  }

  @Test
  void undoShrinksOnceItsLastPagesAreNoLongerInUse() throws IOException {
    create(FormatLevel.NEWEST);
    table.fillUndo();
    List<Transaction> writers = new ArrayList<>();
    for (int id = 1; id <= 5; id++) {
      writers.add(table.begin());
      table.put(writers.getLast(), id, 100, 1); // Their segments lie at the end of the file.
    }
    Blobs.shrinkUndo(engine);
    assertThat(undoBytes()).isGreaterThan(LARGE);
    assertConsistent();

    writers.removeFirst().rollback();
    writers.forEach(Transaction::commit);
    Blobs.shrinkUndo(engine);
    assertThat(undoBytes()).isLessThanOrEqualTo(SMALL);
    assertThat(table.contents()).containsOnlyKeys(0L, 2L, 3L, 4L, 5L);
    assertConsistent();

    table.fillUndo();
    Blobs.shrinkUndo(engine);
    assertThat(undoBytes()).isLessThanOrEqualTo(SMALL);
    assertConsistent();
  }

  @Test
  void undoKeepsItsSizeUntilTheFormatLevelIsRaised() throws IOException {
    create(FormatLevel.V0_2);
    table.fillUndo();
    Blobs.shrinkUndo(engine);
    assertThat(undoBytes()).isGreaterThan(LARGE);
    engine.raiseFormatLevel(FormatLevel.V0_3);
    Blobs.shrinkUndo(engine);
    assertThat(undoBytes()).isLessThanOrEqualTo(SMALL);
  }

  @Test
  void fileIsNotTruncatedWhileOlderRedoIsRetained() throws IOException {
    create(FormatLevel.NEWEST);
    table.fillUndo();
    long held = engine.kernel().flushAndCheckpoint();
    RedoRetention hold = () -> held;
    engine.redo().hold(hold);
    Blobs.shrinkUndo(engine);
    assertThat(undoBytes()).isGreaterThan(LARGE);
    engine.kernel().checkpointer().release(hold);
    engine.kernel().spaceMaintenance().run();
    assertThat(undoBytes()).isLessThanOrEqualTo(SMALL);
  }

  @Test
  void powerLossAtAnyWriteOfAShrinkLosesNeitherRowsNorSpace() throws IOException {
    create(FormatLevel.NEWEST);
    table.fillUndo();
    Map<Long, Integer> rows = table.contents();
    engine.close();
    FaultyFileSystem bloated = files;
    boolean completed = false;
    for (int write = 1; !completed; write += 1 + write / 4) {
      Random random = new Random(write);
      files = bloated.afterPowerLoss(random);
      completed = shrinksBeforePowerLoss(write);
      files = files.afterPowerLoss(random);
      engine = StoredDatabase.open(files, CONFIG);
      engine.diagnostics().awaitRollbackOfLosers();
      assertThat(table.on(engine).contents()).as("write %d", write).isEqualTo(rows);
      assertConsistent();
      await("background recovery, which holds the checkpoint back")
          .atMost(1, MINUTES)
          .until(() -> engine.kernel().flushAndCheckpoint() >= engine.redo().recoveredLsn());
      Blobs.shrinkUndo(engine);
      assertThat(undoBytes()).as("write %d", write).isLessThanOrEqualTo(SMALL);
      engine.abandon();
    }
  }

  private boolean shrinksBeforePowerLoss(int write) {
    engine = StoredDatabase.open(files, CONFIG);
    files.failAt(files.changes() + write);
    try {
      engine.diagnostics().purgeNow();
      engine.kernel().spaceMaintenance().run();
      Blobs loser = table.on(engine);
      loser.put(loser.begin(), 0, 10, 1);
      Blobs.shrinkUndo(engine);
      return engine.redo().healthy();
    } catch (EngineException.StorageFailure e) {
      return false;
    } finally {
      engine.abandon();
    }
  }

  @Test
  void replicaReadsUndoThatGrewAgainAndRefusesASnapshotWhoseUndoWasCutOff() throws IOException {
    create(FormatLevel.NEWEST);
    table.fillUndo();
    engine.kernel().flushAndCheckpoint();
    try (ReplicaEngine replica = ReplicaEngine.open(files.readOnlyMount(), CONFIG)) {
      catchUp(replica);
      replica.serve();
      engine.redo().hold(replica::appliedLsn);
      Blobs copy = table.on(replica);
      Transaction old = replica.begin(IsolationLevel.REPEATABLE_READ, true);
      copy.contents(old);
      table.putAll(1, 100, 1);
      Blobs.shrinkUndo(engine);
      catchUp(replica);
      engine.kernel().spaceMaintenance().run();
      assertThat(undoBytes()).isLessThanOrEqualTo(SMALL);
      assertThatThrownBy(() -> copy.contents(old))
          .isInstanceOf(EngineException.SnapshotTooOld.class);
      old.rollback();

      Transaction recent = replica.begin(IsolationLevel.REPEATABLE_READ, true);
      Map<Long, Integer> rows = copy.contents(recent);
      table.fillUndo();
      engine.kernel().flushAndCheckpoint();
      catchUp(replica);
      assertThat(copy.contents(recent)).isEqualTo(rows);
      assertThat(copy.contents()).isEqualTo(table.contents()).isNotEqualTo(rows);
    }
  }

  private void catchUp(ReplicaEngine replica) {
    replica.applyTo(engine.redo().durableLsn());
    replica.releaseTo(engine.redo().checkpoint().lsn());
    Eviction.evictAll(replica.kernel().pool());
  }

  @Test
  void tableWithOneRowTakesOneSmallBlock() throws IOException {
    create(FormatLevel.NEWEST);
    table.putAll(1, 100, 1);
    String path = Tablespaces.path((int) engine.catalog().table(SCHEMA, "t").id());
    assertThat(files.stat(path).size()).isEqualTo(64 << 10);
  }
}
