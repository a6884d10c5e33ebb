package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.reclaim.FreeQueue;
import io.polarj.engine.reclaim.UnusedPages;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableDef;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Drops an index that is too large to be freed by the statement. */
@Tag("heavy")
final class DropIndexTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(8L << 20, 4 << 20, 4 << 20, 16 << 20, 50, 2);

  private final Random random = new Random(1);
  private FaultyFileSystem fileSystem = new FaultyFileSystem();
  private PrimaryEngine engine = StoredDatabase.create(fileSystem, CONFIG);

  @AfterEach
  void stop() {
    engine.abandon();
  }

  private void load(IndexStructure structure) {
    Fixture.createTable(engine, structure);
    run(
        engine,
        t -> {
          for (long id = 0; id < 10_000; id++) {
            byte[] key = new byte[1000];
            random.nextBytes(key);
            ByteBuffer.wrap(key).putLong(id);
            Fixture.open(engine, t).insert(t, new Object[] {id, id, key});
          }
        });
    engine.diagnostics().flushMemtables();
    assertNoLeaks();
  }

  private void assertNoLeaks() {
    assertThat(engine.diagnostics().unreachablePages()).isEmpty();
    assertThat(engine.diagnostics().check()).isEmpty();
  }

  private long queueLength() {
    return engine.status().counters().get("Polarj_free_queue_length");
  }

  /** Keeps the background thread from freeing any page until the action has run. */
  private void dropAnd(Runnable action) {
    synchronized (engine.maintenance().freeQueue) {
      engine.dropIndex(SCHEMA, TABLE, "by_u", 5);
      assertThat(queueLength()).isOne();
      action.run();
    }
  }

  @ParameterizedTest
  @EnumSource(IndexStructure.class)
  void theStatementReturnsBeforeThePagesAreFree(IndexStructure structure) {
    load(structure);
    dropAnd(() -> assertThat(engine.diagnostics().check()).isEmpty());
    await().atMost(Duration.ofMinutes(2)).until(() -> queueLength() == 0);
    assertNoLeaks();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNextStartFreesTheRest(boolean crash) {
    load(IndexStructure.BTREE);
    dropAnd(engine.kernel().redo()::abortWaits);
    if (crash) {
      engine.abandon();
      fileSystem = fileSystem.afterPowerLoss(random);
    } else {
      engine.close();
    }
    engine = StoredDatabase.open(fileSystem, CONFIG);
    assertNoLeaks();
    assertThat(engine.status().counters().get("Polarj_reclaimed_pages")).isPositive();
  }

  @Test
  void theTableCanBeDroppedMeanwhile() {
    load(IndexStructure.BTREE);
    int space = (int) engine.catalog().table(SCHEMA, TABLE).id();
    dropAnd(() -> {
      engine.dropTable(SCHEMA, TABLE, 5);
      await().atMost(Duration.ofMinutes(2)).until(() -> !engine.kernel().spaces().exists(space));
    });
    assertNoLeaks();
    assertThat(queueLength()).isZero();
  }

  @Test
  void aDamagedTreeFreesNoPageOfAnother() {
    Fixture.createTable(engine);
    TableDef table = engine.catalog().table(SCHEMA, TABLE);
    int clusteredRoot = 1;
    FreeQueue queue = new FreeQueue(engine.kernel());
    queue.freeNow(
        UnusedPages.ofTree((int) table.id(), clusteredRoot, table.indexes().getLast().id()));
    assertNoLeaks();
    assertThat(queue.stop()).isFalse();
  }
}
