package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.delete;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.later;
import static io.polarj.engine.instance.Fixture.locked;
import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.IndexStructure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks stay on their keys while inserts, purge, splits and merges move the records. */
class LockMovementTest {
  private static final int KEYS = 160;

  private PrimaryEngine engine;

  IndexStructure structure() {
    return IndexStructure.BTREE;
  }

  @BeforeEach
  void create() {
    engine = StoredDatabase.create(new FaultyFileSystem(), EngineConfig.small());
    Fixture.createTable(engine, structure());
  }

  @AfterEach
  void noLockRemains() {
    assertThat(engine.transactions().rowLocks().size()).isZero();
    assertThat(engine.diagnostics().check()).isEmpty();
    engine.close();
  }

  /** Sorts like the id, and is long enough that about ten records fill a leaf. */
  private static String wide(long id) {
    return "%04d".formatted(id).repeat(350);
  }

  private static Object[] key(int index, long id) {
    return new Object[] {index == 0 ? (Object) id : wide(id).getBytes(StandardCharsets.UTF_8)};
  }

  /** Inserts the row or deletes it, without waiting. Returns false if a lock prevents that. */
  private boolean toggle(long id) {
    try {
      run(
          engine,
          t -> {
            t.lockWaitTimeout(0);
            if (Fixture.n(engine, t, id) == null) {
              insert(engine, t, id, id, wide(id));
            } else {
              delete(engine, t, id);
            }
          });
      return true;
    } catch (EngineException.LockWaitTimeout e) {
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void lockedRangeBlocksExactlyItsKeysWhileTheTreeGrowsAndShrinks(int seed) {
    Random random = new Random(seed);
    long low = 20L + random.nextInt(KEYS - 80);
    long high = low + 30;
    // Two neighbours on each side stay in place, so the locks can never spread beyond them.
    LongStream.of(low - 2, low - 1, low + 9, low + 20, high + 1, high + 2).forEach(this::toggle);
    Transaction holder = begin(engine);
    int index = seed % 2 * 2;
    Table table = Fixture.open(engine, holder);
    KeyRange range = new KeyRange(key(index, low), true, key(index, high), true);
    RowCursor rows =
        table.scan(
            holder,
            table.def().indexes().get(index),
            range,
            seed % 4 > 1,
            true,
            ReadMode.FOR_SHARE);
    assertThat(Stream.generate(rows::next).takeWhile(Objects::nonNull).count()).isEqualTo(2);

    List<Long> ids = new ArrayList<>(LongStream.range(0, KEYS).boxed().toList());
    for (int round = 0; round < 4; round++) {
      Collections.shuffle(ids, random);
      for (long id : ids) {
        if (id < low - 2 || id > high + 2) {
          assertThat(toggle(id)).as("seed %d: key %d is free", seed, id).isTrue();
        } else if (id >= low && id <= high) {
          assertThat(toggle(id)).as("seed %d: key %d is locked", seed, id).isFalse();
          if (round == 2 && id % 2 == 0 && id != low + 9 && id != low + 20) {
            insert(engine, holder, id, id, wide(id));
          }
        }
      }
      engine.diagnostics().purgeNow();
    }
    holder.rollback();
  }

  @Test
  void lockOnAPurgedRecordPassesToTheGap() {
    LongStream.of(10, 20, 30).forEach(this::toggle);
    Transaction delaysPurge = begin(engine);
    delaysPurge.openSnapshot();
    toggle(20);
    Transaction holder = begin(engine);
    assertThat(locked(engine, holder, 20)).isNull();
    assertThat(lockedKeys()).containsExactly("X,REC_NOT_GAP 20");

    delaysPurge.commit();
    engine.diagnostics().purgeNow();
    // In an LSM tree, the leaf of a point lock ends with its key.
    assertThat(lockedKeys())
        .containsExactly(
            structure() == IndexStructure.LSM ? "X supremum pseudo-record" : "X,GAP 30");
    assertThat(toggle(30)).isTrue();
    engine.diagnostics().purgeNow();
    assertThat(lockedKeys()).containsExactly("X supremum pseudo-record");
    assertThat(toggle(20)).isFalse();
    holder.commit();
  }

  private List<String> lockedKeys() {
    return engine.lockMonitor().grantedRowLocks(10).stream()
        .map(held -> held.lock().mode() + " " + held.lock().data())
        .toList();
  }

  @Test
  void waitingRequestFollowsItsRecord() throws Exception {
    toggle(50);
    Transaction holder = begin(engine);
    locked(engine, holder, 50);
    Transaction waiter = begin(engine);
    waiter.lockWaitTimeout(600);
    CompletableFuture<Void> waiting = later(() -> locked(engine, waiter, 50));
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> engine.transactions().rowLocks().waiting() == 1);
    for (int round = 0; round < 2; round++) {
      LongStream.range(0, 100)
          .filter(id -> id != 50)
          .forEach(id -> assertThat(toggle(id)).isTrue());
      engine.diagnostics().purgeNow();
      assertThat(engine.lockMonitor().waits().waiters().getFirst().blockers()).hasSize(1);
    }
    holder.commit();
    waiting.get(60, TimeUnit.SECONDS);
    assertThat(lockedKeys()).containsExactly("X,REC_NOT_GAP 50");
    waiter.commit();
  }
}
