package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.HotPages;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.fault.FaultyFileSystem;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PreloadTest {
  private final FaultyFileSystem volume = new FaultyFileSystem();
  private PrimaryEngine engine;
  private HotPages saved;

  @BeforeEach
  void fillATableAndRestart() {
    try (PrimaryEngine first = StoredDatabase.create(volume, EngineConfig.small())) {
      Fixture.createTable(first);
      fill(first);
      saved = first.hotPages();
    }
    engine = StoredDatabase.open(volume, EngineConfig.small());
  }

  private static void fill(PrimaryEngine engine) {
    Fixture.run(
        engine,
        transaction ->
            LongStream.range(0, 2_000)
                .forEach(id -> Fixture.insert(engine, transaction, id, id, id + "u".repeat(200))));
  }

  @AfterEach
  void close() {
    assertThat(engine.diagnostics().check()).isEmpty();
    engine.close();
  }

  private long missing() {
    return Arrays.stream(saved.pageIds())
        .filter(id -> !engine.kernel().pool().isCached(id))
        .count();
  }

  @Test
  void savedPagesAreLoadedWithoutAQuery() {
    assertThat(missing()).isGreaterThan(30);
    engine.preload(saved);
    await().atMost(Duration.ofMinutes(1)).until(() -> missing() == 0);
  }

  /** A slow machine only lengthens the pause. */
  @Test
  void preloadingPausesAfterAReadDuringWhichASessionHasMissed() {
    Duration read = Duration.ofMillis(40);
    engine.diagnostics().purgeNow(); // In the background, it would read some of the cold pages.
    BufferPool pool = engine.kernel().pool();
    long[] cold =
        Arrays.stream(saved.pageIds()).filter(id -> !pool.isCached(id)).sorted().toArray();
    List<Long> nanos = new CopyOnWriteArrayList<>();
    volume.observeReads(_ -> {
      if (Thread.currentThread().getName().startsWith("read-ahead")) {
        if (nanos.isEmpty()) {
          Executor late = CompletableFuture.delayedExecutor(read.toMillis(), TimeUnit.MILLISECONDS);
          CompletableFuture.runAsync(() -> pool.unfix(pool.fix(cold[15])), late).join();
          LockSupport.parkNanos(1); // Consumes a permit that would cut the pause short.
        }
        nanos.add(System.nanoTime());
      }
    });
    engine.preload(new HotPages(saved.lsn(), new long[] {cold[0], cold[30]}));
    await().atMost(Duration.ofMinutes(1)).until(() -> nanos.size() >= 2);
    assertThat(nanos.get(1) - nanos.get(0)).isGreaterThanOrEqualTo(read.toNanos());
  }

  @Test
  void pagesOfADroppedTableDoNoHarm() {
    engine.dropSchema(Fixture.SCHEMA, 10);
    engine.diagnostics().purgeNow();
    engine.preload(saved);
    Fixture.createTable(engine);
    fill(engine);
    Fixture.run(engine, reader -> assertThat(Fixture.n(engine, reader, 1_999)).isEqualTo(1_999));
  }
}
