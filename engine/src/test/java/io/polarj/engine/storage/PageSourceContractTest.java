package io.polarj.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.kernel.PageStore;
import io.polarj.engine.kernel.ReplicaKernel;
import io.polarj.engine.kernel.WarmStart;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.LogicalListener;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What the engine expects of every {@link PageSource}. Each page holds the number of its last
 * change.
 */
@ParameterizedClass
@EnumSource(TestStorage.Mode.class)
class PageSourceContractTest {
  private static final KernelSettings SETTINGS =
      KernelSettings.small().withBufferPoolBytes(1 << 20);
  private static final int SPACE = Tablespaces.FIRST_TABLE;
  private static final int PAGES = 120;

  private final TestStorage storage;
  private final Random random = new Random(1);
  private final Map<Long, Long> values = new TreeMap<>();
  private volatile long flushBound = Long.MAX_VALUE;
  private Kernel kernel;

  PageSourceContractTest(TestStorage.Mode mode) {
    storage = mode.create();
    KernelFormat.format(storage.writer(), SETTINGS, 1, 2);
    open(WarmStart.cold());
    kernel.spaces().create(SPACE);
    for (int i = 0; i < PAGES; i++) {
      Mtr mtr = kernel.begin();
      values.put(mtr.allocate(SPACE, PageType.OVERFLOW).pageId(), 0L);
      mtr.commit();
    }
  }

  private void open(WarmStart warm) {
    kernel =
        Kernel.open(
            storage.writer(),
            SETTINGS,
            new Kernel.Environment(
                CheckpointParticipant.NONE, LogicalListener.NONE, () -> flushBound, () -> 0),
            warm);
    kernel.start();
  }

  @AfterEach
  void close() {
    kernel.abandon();
    storage.close();
  }

  /** Increments random pages among the first ones, and returns the end LSN. */
  private long change(int count, int pages) {
    long lsn = 0;
    for (int i = 0; i < count; i++) {
      long pageId = PageId.of(SPACE, 1 + random.nextInt(pages));
      Mtr mtr = kernel.begin();
      PageRef page = mtr.fix(pageId, Latch.EXCLUSIVE);
      assertThat(page.getLong(PageLayout.BODY)).isEqualTo(values.get(pageId));
      mtr.putLong(page, PageLayout.BODY, values.merge(pageId, 1L, Long::sum));
      lsn = mtr.commit();
    }
    return lsn;
  }

  private Map<Long, Long> read(PageStore node) {
    Map<Long, Long> found = new TreeMap<>();
    for (long pageId : values.keySet()) {
      Mtr mtr = node.read();
      found.put(pageId, mtr.fix(pageId, Latch.SHARED).getLong(PageLayout.BODY));
      mtr.commit();
    }
    return found;
  }

  @Test
  void anEvictedPageReturnsWithAllItsChanges() {
    change(500, PAGES);
    kernel.pool().prefetch(values.keySet().stream().mapToLong(Long::longValue).toArray());
    assertThat(read(kernel)).isEqualTo(values);
    assertThat(kernel.pool().reads()).isGreaterThan(PAGES);
  }

  @Test
  void durableChangesSurviveAPowerFailure() {
    for (int run = 0; run < 4; run++) {
      kernel.redo().waitDurable(change(200, PAGES));
      kernel.abandon();
      storage.restart(random);
      open(WarmStart.cold());
      assertThat(read(kernel)).isEqualTo(values);
    }
  }

  @Test
  void aReplicaReadsThePagesOfItsAppliedLsn() {
    try (ReplicaKernel replica =
        ReplicaKernel.open(storage.reader(), SETTINGS, LogicalListener.NONE)) {
      for (int round = 0; round < 3; round++) {
        long lsn = change(300, PAGES);
        kernel.flushAndCheckpoint();
        flushBound = kernel.redo().newestLsn();
        replica.applyTo(Math.max(lsn, kernel.redo().durableLsn()));
        replica.release(kernel.redo().checkpoint().lsn());
        Map<Long, Long> applied = new TreeMap<>(values);
        kernel.redo().waitDurable(change(100, 20));
        assertThat(read(replica)).isEqualTo(applied);
        flushBound = Long.MAX_VALUE;
      }
      assertThat(replica.futurePageReads()).isZero();
    }
  }

  @Test
  void aReplicaThatIsPassedByTheFlushBoundGetsANewerPageAndNoticesIt() {
    kernel.flushAndCheckpoint();
    try (ReplicaKernel replica =
        ReplicaKernel.open(storage.reader(), SETTINGS, LogicalListener.NONE)) {
      change(1000, PAGES);
      kernel.flushAndCheckpoint();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> {
            read(replica);
            return replica.futurePageReads() > 0;
          });
      replica.applyTo(kernel.redo().durableLsn());
      assertThat(read(replica)).isEqualTo(values);
    }
  }

  @Test
  void aPromotedReplicasPagesGetTheChangesThatItMissed() {
    try (ReplicaKernel replica =
        ReplicaKernel.open(storage.reader(), SETTINGS, LogicalListener.NONE)) {
      flushBound = change(300, PAGES);
      kernel.redo().waitDurable(flushBound);
      replica.applyTo(flushBound);
      read(replica);
      for (long pageNo = 1; pageNo <= 30; pageNo++) {
        replica.pool().unfix(replica.pool().fix(PageId.of(SPACE, (int) pageNo)));
      }
      kernel.redo().waitDurable(change(10, 30));
      kernel.abandon();
      flushBound = Long.MAX_VALUE;
      open(replica.warmStart(() -> {}));
      assertThat(read(kernel)).isEqualTo(values);
      kernel.abandon();
    }
  }

  @Test
  void aCopyHasTheCheckpointsChangesAndZerosForUnusedPages() throws IOException {
    change(300, PAGES);
    long checkpointLsn = kernel.flushAndCheckpoint();
    MemorySegment copy =
        MemorySegment.ofArray(
            storage.reader().copyPages(PageId.of(SPACE, PAGES), 2, checkpointLsn));
    assertThat(copy.get(PageBytes.LONG, PageLayout.BODY))
        .isEqualTo(values.get(PageId.of(SPACE, PAGES)));
    assertThat(copy.asSlice(PageLayout.PAGE_BYTES).toArray(PageBytes.BYTE)).containsOnly(0);
    kernel.spaces().drop(SPACE);
    assertThat(storage.reader().copyPages(PageId.of(SPACE, 0), 1, checkpointLsn)).isEmpty();
  }
}
