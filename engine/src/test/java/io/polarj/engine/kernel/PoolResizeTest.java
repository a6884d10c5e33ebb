package io.polarj.engine.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.Frame;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageType;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@NullMarked
final class PoolResizeTest {
  private static final int SPACE = 10;
  private static final int PAGES = 400;
  private static final int SMALL = 64;
  private static final int OFFSET = 4000;

  private final List<Long> ids = new ArrayList<>();
  private final Kernel kernel;
  private final BufferPool pool;
  private volatile long flushBound;

  /** Grows a small pool, and fills it with pages that cannot be written yet. */
  PoolResizeTest() {
    KernelSettings settings = KernelSettings.small().withBufferPoolBytes(1 << 20);
    FaultyFileSystem volume = new FaultyFileSystem();
    KernelFormat.format(volume, settings, 1, 2);
    Kernel.Environment alone = Kernel.Environment.STANDALONE;
    kernel =
        Kernel.open(
            volume,
            settings,
            new Kernel.Environment(
                alone.participant(),
                alone.recoveryListener(),
                () -> flushBound,
                alone.initialRedoHold()));
    pool = kernel.pool();
    kernel.spaces().create(SPACE);
    for (int i = 0; i < PAGES; i++) {
      assertThat(pool.resize(SMALL + 2 * i)).isTrue();
      Mtr mtr = kernel.begin();
      PageRef page = mtr.allocate(SPACE, PageType.UNDO);
      mtr.putLong(page, OFFSET, page.pageId());
      ids.add(page.pageId());
      mtr.commit();
    }
  }

  @AfterEach
  void everyPageKeepsItsContent() {
    flushBound = Long.MAX_VALUE;
    try (kernel) {
      for (long id : ids) {
        Mtr mtr = kernel.read();
        assertThat(mtr.fix(id, Latch.SHARED).getLong(OFFSET)).isEqualTo(id);
        mtr.commit();
      }
    }
  }

  private void shrinkCompletely() {
    await()
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofMinutes(1))
        .until(() -> pool.resize(SMALL));
    assertThat(pool.counters()).containsEntry("Innodb_buffer_pool_pages_total", (long) SMALL);
  }

  @Test
  void dirtyPagesWaitForTheReplicasAndLeaveFramesForReads() {
    assertThat(pool.resize(SMALL)).isFalse();
    assertThat(ids).allMatch(pool::isCached);
    assertThat(pool.counters().get("Innodb_buffer_pool_pages_total"))
        .isGreaterThan(pool.dirtyCount())
        .isLessThan(PAGES + SMALL);
    flushBound = Long.MAX_VALUE;
    shrinkCompletely();
  }

  @Test
  void aHotPageMovesOnceItIsUnfixedAndItsMemoryIsReleased() {
    flushBound = Long.MAX_VALUE;
    kernel.flushAndCheckpoint();
    long hot = ids.getLast();
    Frame frame = pool.fix(hot);
    MemorySegment before = frame.memory();
    assertThat(pool.resize(SMALL)).isFalse();
    assertThat(before.get(ValueLayout.JAVA_LONG, OFFSET)).isEqualTo(hot);
    pool.unfix(frame);
    shrinkCompletely();
    assertThat(pool.isCached(hot)).isTrue();
    assertThat(before.get(ValueLayout.JAVA_LONG, OFFSET)).as("released memory").isZero();
  }
}
