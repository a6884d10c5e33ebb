package io.polarj.engine.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.InheritedPages;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import io.polarj.engine.recovery.LogicalListener;
import io.polarj.engine.storage.DatabaseStorage;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** What a promotion does with the replica's buffer pool, and what that costs. */
@NullMarked
final class InheritedPoolTest {
  private static final int SPACE = 10;
  private static final int OFFSET = 4000;

  @Test
  void aPromotionAllocatesOnlyTheIndexesOfALargePool() {
    allocatedByPromotion(1024, 100); // Loads the classes.
    long small = allocatedByPromotion(1024, 100);
    assertThat(allocatedByPromotion(8192, 3000) - small).isLessThan(8192 * 16);
    assertThat(allocatedByPromotion(1 << 20, 100) - small).isLessThan((1 << 20) * 16);
  }

  private static long allocatedByPromotion(int frames, int pages) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (Node node = new Node(frames, pages)) {
      long before = threads.getCurrentThreadAllocatedBytes();
      node.promote();
      return threads.getCurrentThreadAllocatedBytes() - before;
    }
  }

  @Test
  void aFullPoolMovesToThePrimaryWithoutReadsOrASecondPool() {
    int frames = 5000;
    long bytes = (long) frames * PageLayout.PAGE_BYTES;
    try (Node node = new Node(frames, frames - 10)) {
      node.promote();
      BufferPool pool = node.primary.pool();
      BufferPool lender = node.replica.pool();
      for (long id : node.shuffled(new Random(1))) {
        node.check(node.primary, id);
        assertThat(pool.existingFrames() + lender.existingFrames())
            .isLessThan(frames + BufferPool.framesFor(InheritedPages.keptBytes(bytes)) + 256);
      }
      assertThat(pool.reads()).isLessThan(10);
      node.values.keySet().forEach(id -> node.check(node.replica, id));
    }
  }

  /** The replica goes on reading and lags, so it caches versions that the primary has replaced. */
  @Test
  void noPageIsInheritedAfterThePrimaryHasLoadedIt() {
    Random random = new Random(1);
    try (Node node = new Node(64, 200)) {
      node.promote();
      List<Long> ids = node.shuffled(random);
      for (int step = 0; step < 2000; step++) {
        long id = ids.get(random.nextInt(ids.size()));
        read(node.replica, id);
        node.check(node.primary, id);
        if (random.nextInt(4) == 0) {
          node.change(id, step);
        }
      }
      assertThat(node.primary.pool().inheritedCount()).isBetween(150L, 201L);
    }
  }

  private static long read(PageStore store, long pageId) {
    try (Mtr mtr = store.read()) {
      return mtr.fix(pageId, Latch.SHARED).getLong(OFFSET);
    }
  }

  /** A replica that has read all pages, and whose primary has crashed. */
  private static final class Node implements AutoCloseable {
    final FaultyFileSystem volume = new FaultyFileSystem();
    final Map<Long, Long> values = new HashMap<>();
    final KernelSettings settings;
    final ReplicaKernel replica;
    Kernel primary;

    Node(int frames, int pages) {
      settings = KernelSettings.small().withBufferPoolBytes((long) frames * PageLayout.PAGE_BYTES);
      KernelFormat.format(volume, settings, 1, 2);
      primary = Kernel.open(volume, settings, Kernel.Environment.STANDALONE);
      primary.start();
      primary.spaces().create(SPACE);
      for (long i = 0; i < pages; i++) {
        Mtr mtr = primary.begin();
        PageRef page = mtr.allocate(SPACE, PageType.UNDO);
        mtr.putLong(page, OFFSET, -i);
        values.put(page.pageId(), -i);
        mtr.commit();
      }
      primary.flushAndCheckpoint();
      primary.redo().flush();
      primary.abandon();
      replica = ReplicaKernel.open(volume.readOnlyMount(), settings, LogicalListener.NONE);
      replica.applyTo(primary.redo().durableLsn());
      values.keySet().forEach(id -> check(replica, id));
    }

    void promote() {
      primary =
          Kernel.open(
              DatabaseStorage.onVolume(volume),
              settings,
              Kernel.Environment.STANDALONE,
              replica.warmStart(() -> {}));
    }

    List<Long> shuffled(Random random) {
      List<Long> ids = new ArrayList<>(values.keySet());
      Collections.shuffle(ids, random);
      return ids;
    }

    void change(long id, long value) {
      Mtr mtr = primary.begin();
      mtr.putLong(mtr.fix(id, Latch.EXCLUSIVE), OFFSET, value);
      mtr.commit();
      values.put(id, value);
    }

    void check(PageStore store, long id) {
      assertThat(read(store, id)).isEqualTo(values.get(id));
    }

    @Override
    public void close() {
      primary.abandon();
      replica.close();
    }
  }
}
