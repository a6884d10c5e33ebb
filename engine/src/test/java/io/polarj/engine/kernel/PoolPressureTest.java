package io.polarj.engine.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.background.Backpressure;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageType;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLongArray;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PoolPressureTest {
  private static final int SPACE = 10;
  private static final int PAGES = 200;
  @TempDir Path directory;

  @Test
  void noIncrementIsLostWhenManyThreadsShareATinyPool() throws Exception {
    KernelSettings settings = new KernelSettings(24L * 16384, 1 << 20, 4 << 20, 2 << 20, 50);
    AtomicLongArray model = new AtomicLongArray(PAGES);
    List<Long> ids = new ArrayList<>();
    try (LocalFileSystem fs = new LocalFileSystem(directory, false)) {
      KernelFormat.format(fs, settings, 1, 2);
      Kernel kernel = Kernel.open(fs, settings, Kernel.Environment.STANDALONE);
      kernel.start();
      kernel.spaces().create(SPACE);
      for (int i = 0; i < PAGES; i++) {
        Mtr mtr = kernel.begin();
        ids.add(mtr.allocate(SPACE, PageType.UNDO).pageId());
        mtr.commit();
      }
      try (ExecutorService threads = Executors.newFixedThreadPool(6)) {
        List<Future<Void>> done = new ArrayList<>();
        for (int t = 0; t < 6; t++) {
          Random random = new Random(t);
          Callable<Void> work = () -> increments(kernel, ids, model, random);
          done.add(threads.submit(work));
        }
        for (Future<Void> future : done) {
          future.get();
        }
      }
      check(kernel, ids, model);
      kernel.redo().flush();
      kernel.abandon();
      Kernel again = Kernel.open(fs, settings, Kernel.Environment.STANDALONE);
      check(again, ids, model);
      again.start();
      again.close();
    }
  }

  @Test
  void aThreadThatNeedsAFrameWritesNoPage() throws IOException {
    KernelSettings settings = new KernelSettings(24L * 16384, 1 << 20, 4 << 20, 1 << 30, 95);
    FaultyFileSystem fs = new FaultyFileSystem();
    KernelFormat.format(fs, settings, 1, 2);
    try (Kernel kernel = Kernel.open(fs, settings, Kernel.Environment.STANDALONE)) {
      kernel.spaces().create(SPACE);
      kernel.pages().tablespaces().of(SPACE).ensurePages(2 * PAGES);
      Set<String> writers = ConcurrentHashMap.newKeySet();
      fs.observe((path, _, _) -> {
        if (path.equals(Tablespaces.path(SPACE))) {
          writers.add(Thread.currentThread().getName());
        }
      });
      List<Long> ids = new ArrayList<>();
      for (int i = 0; i < PAGES; i++) {
        Mtr mtr = kernel.begin();
        ids.add(mtr.allocate(SPACE, PageType.UNDO).pageId());
        mtr.commit();
      }
      AtomicLongArray model = new AtomicLongArray(PAGES);
      increments(kernel, ids, model, new Random(1));
      check(kernel, ids, model);
      assertThat(writers)
          .contains("eviction-cleaner")
          .isSubsetOf("eviction-cleaner", "page-flusher");
    }
  }

  @Test
  void writersSlowDownGraduallyBeforeTheAgeLimit() {
    long limit = 512 << 20;
    long start = limit / 4 * 3;
    assertThat(Backpressure.pauseNanos(start, limit)).isZero();
    long pause = Backpressure.pauseNanos(start + 1, limit);
    assertThat(pause).isBetween(1L, 20_000L);
    for (long age = start + (1 << 20); age < limit; age += 1 << 20) {
      long next = Backpressure.pauseNanos(age, limit);
      assertThat(next).isStrictlyBetween(pause, pause + pause / 10);
      pause = next;
    }
    assertThat(Backpressure.pauseNanos(limit + 1, limit)).isEqualTo(1_000_000_000L);
  }

  private static Void increments(
      Kernel kernel, List<Long> ids, AtomicLongArray model, Random random) {
    for (int i = 0; i < 1500; i++) {
      int index = random.nextInt(PAGES);
      Mtr mtr = kernel.begin();
      PageRef page = mtr.fix(ids.get(index), Latch.EXCLUSIVE);
      mtr.putLong(page, 4000, page.getLong(4000) + 1);
      long lsn = mtr.commit();
      model.incrementAndGet(index);
      if (i % 50 == 0) {
        kernel.redo().waitDurable(lsn);
        assertThat(kernel.redo().durableLsn()).isGreaterThanOrEqualTo(lsn);
      }
    }
    return null;
  }

  private static void check(Kernel kernel, List<Long> ids, AtomicLongArray model)
      throws IOException {
    for (int i = 0; i < PAGES; i++) {
      Mtr mtr = kernel.read();
      assertThat(mtr.fix(ids.get(i), Latch.SHARED).getLong(4000)).isEqualTo(model.get(i));
      mtr.commit();
    }
  }
}
