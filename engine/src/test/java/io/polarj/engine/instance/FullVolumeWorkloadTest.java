package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.SmallVolume;
import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.schema.TableDef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Many writers with long values run into a full volume while a standby holds all redo files. They
 * must leave enough redo for the DROP that frees the space.
 */
@Tag("heavy")
@Tag("nightly")
final class FullVolumeWorkloadTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(64L << 20, 4 << 20, 4 << 20, 4 << 20, 50, 2);
  private static final int WRITERS = 48;
  private static final int MAX_VALUE_BYTES = 1_000_000;

  private PrimaryEngine engine;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("polarj.seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void dropEndsTheOutOfSpaceState(long seed) throws Exception {
    Random random = new Random(seed);
    try (SmallVolume volume = new SmallVolume(320 << 20)) {
      engine = StoredDatabase.create(volume.mounted(), CONFIG);
      try {
        Blobs.create(engine, "ballast").putAll(64, MAX_VALUE_BYTES, 0);
        List<Blobs> tables = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
          tables.add(tableWithFreePages("t" + i));
        }
        engine.diagnostics().purgeNow();
        engine.kernel().flushAndCheckpoint();
        engine.redo().hold(() -> RedoFormat.FIRST_LSN);
        volume.fill();

        List<CompletableFuture<Void>> writers = new ArrayList<>();
        for (Blobs table : tables) {
          Random own = new Random(random.nextLong());
          writers.add(
              CompletableFuture.runAsync(
                  () -> writeUntilRefused(table, own), Thread.ofPlatform().daemon()::start));
        }
        for (CompletableFuture<Void> writer : writers) {
          writer.get(3, TimeUnit.MINUTES);
        }
        assertThat(engine.kernel().log().outOfSpaceState().isRefused(WriteKind.REDO)).isFalse();

        Fixture.later(() -> engine.dropTable(SCHEMA, "ballast", 2)).get(1, TimeUnit.MINUTES);
        engine.diagnostics().awaitRollbackOfLosers();
        Awaitility.await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> engine.status().writeFailure().isEmpty());
        tables.getFirst().putAll(1, 10, 0);
        assertThat(engine.diagnostics().check()).isEmpty();
      } finally {
        engine.abandon();
      }
    }
  }

  /** Its writer runs out of redo before it runs out of pages. */
  private Blobs tableWithFreePages(String name) {
    Blobs table = Blobs.create(engine, name);
    table.putAll(1, 100, 0);
    Transaction transaction = table.begin();
    table.put(transaction, 1, 3 * MAX_VALUE_BYTES, 0);
    transaction.rollback();
    return table;
  }

  private void writeUntilRefused(Blobs table, Random random) {
    while (engine.transactions().backgroundRollbacks().idle()) {
      Map<Long, Integer> before = table.contents();
      try {
        if (random.nextInt(10) == 0) {
          rebuild(table);
        } else {
          write(table, random);
        }
      } catch (EngineException.NoSpace e) {
        assertThat(table.contents()).isEqualTo(before);
        return;
      }
    }
  }

  private void rebuild(Blobs table) {
    TableDef def = engine.catalog().table(SCHEMA, table.name());
    engine.alterTables(
        List.of(new TableChange(ObjectName.of(def), def, row -> row)),
        TableChange.Verifier.NONE,
        2);
  }

  private static void write(Blobs table, Random random) {
    Transaction transaction = table.begin();
    try {
      table.put(transaction, random.nextInt(3), random.nextInt(MAX_VALUE_BYTES), random.nextLong());
      if (random.nextBoolean()) {
        transaction.commit();
      }
    } finally {
      if (transaction.active()) {
        transaction.rollback();
      }
    }
  }
}
