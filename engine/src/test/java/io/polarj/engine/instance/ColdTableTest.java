package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.ids;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.n;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.instance.Fixture.setN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.lsm.ColdSettings;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.space.SpaceMap;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A table whose last level is in an object store. */
class ColdTableTest {
  private static final long ROWS = 2000;
  private static final long CACHE_BYTES = 4 << 20;

  private final MemoryColdStore store = new MemoryColdStore();
  private final FaultyFileSystem files = new FaultyFileSystem();
  private EngineConfig config;
  private PrimaryEngine engine;

  @BeforeEach
  void createColdTable(@TempDir Path spill) {
    config =
        EngineConfig.small()
            .withPendingRedo(4 << 20, spill)
            .withCold(new ColdSettings(() -> store, CACHE_BYTES));
    engine = PrimaryEngine.create(files, config);
    Fixture.createTable(engine);
    engine.createTable(
        TableStorage.DEFAULT.withStructure(IndexStructure.LSM).applyTo(Fixture.table("warm")));
    Random random = new Random(1);
    run(
        engine,
        t ->
            LongStream.range(0, ROWS)
                .forEach(
                    id -> insert(engine, t, id, id, new BigInteger(800, random).toString(36))));
    Fixture.convert(engine, new TableStorage(IndexStructure.LSM, true));
    restart();
  }

  /** Empties the caches. */
  private void restart() {
    engine.close();
    engine = PrimaryEngine.open(files, config);
  }

  @AfterEach
  void checkAndClose() {
    store.down = false;
    try {
      assertThat(engine.check()).isEmpty();
      assertThat(engine.diagnostics().unreachablePages()).isEmpty();
    } finally {
      engine.close();
    }
  }

  private long counter(String name) {
    return engine.status().counters().get("Xengine_" + name);
  }

  @Test
  void blocksLeaveTheVolumeAndTheCacheStaysBounded() {
    long stored = store.objects.values().stream().mapToLong(object -> object.length).sum();
    assertThat(engine.lsmIndexes().stream().mapToLong(LsmIndexStatus::coldBytes).sum())
        .isEqualTo(stored);
    long pages =
        SpaceMap.read(engine.kernel(), (int) engine.tableFiles().getFirst().tableId()).highWater();
    assertThat(pages * PageLayout.PAGE_BYTES).isLessThan(stored * 3 / 4);

    run(engine, t -> assertThat(ids(engine, t, 2, KeyRange.ALL)).hasSize((int) ROWS));
    assertThat(counter("cold_reads")).isGreaterThan(2);
    int largest =
        store.objects.values().stream().mapToInt(object -> object.length).max().orElseThrow();
    assertThat(counter("cold_cache_bytes")).as("two slots").isBetween(1L, 2L * largest);
  }

  @Test
  void changesReachTheStoreAndKeepTheOldObjects() {
    Set<String> before = Set.copyOf(store.objects.keySet());
    run(
        engine,
        t -> {
          setN(engine, t, 7, -7L);
          Fixture.delete(engine, t, 8);
        });
    engine.diagnostics().purgeNow();
    engine.diagnostics().compactLsmTrees();
    restart();
    run(engine, t -> assertThat(n(engine, t, 7)).isEqualTo(-7L));
    run(engine, t -> assertThat(n(engine, t, 8)).isNull());
    assertThat(store.objects.keySet()).containsAll(before).hasSizeGreaterThan(before.size());

    Fixture.convert(engine, TableStorage.DEFAULT);
    store.down = true;
    run(engine, t -> assertThat(ids(engine, t, 1, KeyRange.ALL)).hasSize((int) ROWS - 1));
  }

  @Test
  void outageFailsOnlyTheStatementsThatNeedTheStore() {
    store.down = true;
    restart();
    Transaction transaction = begin(engine);
    engine
        .openTableToWrite(transaction, Fixture.SCHEMA, "warm")
        .insert(transaction, Fixture.row(1, 1L, "warm"));
    insert(engine, transaction, ROWS, ROWS, null);
    assertThatThrownBy(() -> setN(engine, transaction, 7, 0L))
        .isInstanceOf(EngineException.ColdStoreFailure.class)
        .hasMessageContaining("the store is down");
    transaction.commit();
    assertThatThrownBy(engine.diagnostics()::compactLsmTrees)
        .isInstanceOf(EngineException.ColdStoreFailure.class);
    run(engine, t -> assertThat(n(engine, t, ROWS)).isEqualTo(ROWS));
    assertThat(engine.kernel().healthy()).isTrue();

    store.down = false;
    engine.diagnostics().compactLsmTrees();
    run(engine, t -> assertThat(ids(engine, t, 1, KeyRange.ALL)).hasSize((int) ROWS + 1));
  }

  @Test
  void checkReportsADamagedObject() {
    byte[] object = store.objects.values().iterator().next();
    object[100] ^= 1;
    assertThat(engine.check()).anyMatch(finding -> finding.contains("is damaged"));
    object[100] ^= 1;
  }
}
