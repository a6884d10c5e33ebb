package io.polarj.engine.kernel;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.LogicalListener;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.redo.RedoFiles;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.RedoReader;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.PfsException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The guarantees E1 to E4, R3 and H4, each observed from outside the kernel. */
final class KernelGuaranteesTest {
  private static final int SPACE = 10;
  private static final KernelSettings TINY =
      new KernelSettings(24L * 16384, 256 << 10, 4 << 20, 1 << 20, 50);

  /** Flushes as soon as three pages are dirty. */
  private static final KernelSettings EAGER =
      new KernelSettings(4L << 20, 1 << 20, 4 << 20, 8 << 20, 1);

  private static Kernel.Environment environment(FlushBound bound, RedoRetention retention) {
    return new Kernel.Environment(
        CheckpointParticipant.NONE, LogicalListener.NONE, bound, retention);
  }

  private static Kernel open(
      FaultyFileSystem fs, KernelSettings settings, FlushBound bound, RedoRetention retention) {
    KernelFormat.format(fs, settings, 1, 2);
    Kernel kernel = Kernel.open(fs, settings, environment(bound, retention));
    kernel.start();
    kernel.spaces().create(SPACE);
    return kernel;
  }

  private static void eachPage(String path, byte[] bytes, java.util.function.LongConsumer lsn) {
    if (path.startsWith("/data/")) {
      ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
      for (int at = 0; at < bytes.length; at += PageLayout.PAGE_BYTES) {
        lsn.accept(in.getLong(at + PageLayout.LSN));
      }
    }
  }

  @Test
  void noPageReachesStorageBeforeItsRedo() {
    FaultyFileSystem fs = new FaultyFileSystem();
    Kernel kernel = open(fs, TINY, FlushBound.NONE, RedoRetention.NONE);
    ConcurrentLinkedQueue<Long> early = new ConcurrentLinkedQueue<>();
    fs.observe((path, _, bytes) ->
        eachPage(
            path,
            bytes,
            lsn -> {
              if (lsn > kernel.redo().durableLsn()) {
                early.add(lsn);
              }
            }));
    RandomPages pages = new RandomPages(new Random(3), SPACE);
    for (int i = 0; i < 3000; i++) {
      pages.step(kernel);
    }
    kernel.close();
    assertThat(kernel.cleaner().pagesWritten()).isGreaterThan(100);
    assertThat(early).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPageThatIsNewerThanTheLogIsRefusedOnlyIfThePrimaryIsFenced(boolean fenced) {
    FaultyFileSystem fs = new FaultyFileSystem();
    long changed;
    long unchanged;
    try (Kernel creator = open(fs, TINY, FlushBound.NONE, RedoRetention.NONE);
        Mtr mtr = creator.begin()) {
      changed = mtr.allocate(SPACE, PageType.OVERFLOW).pageId();
      unchanged = mtr.allocate(SPACE, PageType.OVERFLOW).pageId();
      mtr.commit();
    }
    try (Kernel deposed = Kernel.open(fs, TINY, Kernel.Environment.STANDALONE)) {
      deposed.log().waitDurable(deposed.redo().newestLsn());
      try (Kernel successor = Kernel.open(fs, TINY, Kernel.Environment.STANDALONE);
          Mtr mtr = successor.begin()) {
        successor.start();
        mtr.putBytes(mtr.fix(changed, Latch.EXCLUSIVE), PageLayout.BODY, new byte[] {1}, 0, 1);
        mtr.commit();
      }
      try (Mtr mtr = deposed.read()) {
        if (fenced) {
          fs.fence();
          assertThat(mtr.fix(unchanged, Latch.SHARED).getInt(PageLayout.BODY)).isZero();
          assertThatThrownBy(() -> mtr.fix(changed, Latch.SHARED))
              .hasMessageContaining("another node has become the primary");
        } else {
          assertThat(mtr.fix(changed, Latch.SHARED).getInt(PageLayout.BODY)).isOne();
        }
      }
    }
  }

  @Test
  void noPageIsWrittenAheadOfTheSlowestReplica() {
    FaultyFileSystem fs = new FaultyFileSystem();
    AtomicLong bound = new AtomicLong();
    Kernel kernel = open(fs, EAGER, bound::get, RedoRetention.NONE);
    ConcurrentLinkedQueue<Long> future = new ConcurrentLinkedQueue<>();
    fs.observe((path, _, bytes) ->
        eachPage(
            path,
            bytes,
            lsn -> {
              if (lsn > bound.get()) {
                future.add(lsn);
              }
            }));
    RandomPages pages = new RandomPages(new Random(4), SPACE);
    for (int i = 0; i < 3000 || kernel.cleaner().pagesWritten() < 200; i++) {
      pages.step(kernel);
      if (i % 100 == 50) {
        bound.set(kernel.redo().newestLsn());
      }
    }
    bound.set(Long.MAX_VALUE);
    kernel.close();
    assertThat(future).isEmpty();
  }

  @Test
  void hotPagesAreFlushedFromCopiesAlthoughTheReplicaIsAlwaysBehind() {
    FaultyFileSystem fs = new FaultyFileSystem();
    AtomicLong bound = new AtomicLong();
    Kernel kernel = open(fs, EAGER, bound::get, RedoRetention.NONE);
    Mtr first = kernel.begin();
    long[] hot = new long[8];
    for (int i = 0; i < hot.length; i++) {
      hot[i] = first.allocate(SPACE, PageType.UNDO).pageId();
    }
    first.commit();
    AtomicLong value = new AtomicLong();
    await()
        .atMost(1, MINUTES)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          long behind = kernel.redo().newestLsn();
          // Far less redo than would make a writer wait for the checkpoint. Only this thread moves
          // the bound.
          for (long pageId : hot) {
            Mtr mtr = kernel.begin();
            mtr.putLong(mtr.fix(pageId, Latch.EXCLUSIVE), 100, value.incrementAndGet());
            mtr.commit();
          }
          bound.set(behind);
          return kernel.cleaner().pagesWritten() > 3L * hot.length;
        });
    bound.set(Long.MAX_VALUE);
    kernel.close();
  }

  @Test
  void aMiniTransactionIsAtomic() {
    for (long seed = 1; seed <= Long.getLong("polarj.seeds", 25); seed++) {
      Random random = new Random(seed);
      FaultyFileSystem fs = new FaultyFileSystem();
      Kernel kernel = open(fs, KernelSettings.small(), FlushBound.NONE, RedoRetention.NONE);
      Mtr mtr = kernel.begin();
      long left = mtr.allocate(SPACE, PageType.UNDO).pageId();
      long right = mtr.allocate(SPACE, PageType.UNDO).pageId();
      kernel.redo().waitDurable(mtr.commit());
      fs.failAt(fs.changes() + 1 + random.nextInt(60));
      try {
        while (true) {
          byte[] bytes = new byte[5000 + random.nextInt(4000)];
          random.nextBytes(bytes);
          Mtr both = kernel.begin();
          PageRef leftPage = both.fix(left, Latch.EXCLUSIVE);
          PageRef rightPage = both.fix(right, Latch.EXCLUSIVE);
          both.putBytes(leftPage, 100, bytes, 0, bytes.length);
          both.putBytes(rightPage, 100, bytes, 0, bytes.length);
          long lsn = both.commit();
          if (random.nextInt(5) == 0) {
            kernel.redo().waitDurable(lsn);
          }
        }
      } catch (EngineException.StorageFailure e) {
        assertThat(e).hasCauseInstanceOf(IOException.class);
      }
      kernel.abandon();
      Kernel again =
          Kernel.open(
              fs.afterPowerLoss(random), KernelSettings.small(), Kernel.Environment.STANDALONE);
      Mtr read = again.read();
      long difference =
          read.fix(left, Latch.SHARED)
              .memory()
              .asSlice(100, 12_000)
              .mismatch(read.fix(right, Latch.SHARED).memory().asSlice(100, 12_000));
      read.commit();
      assertThat(difference).as("seed %d", seed).isEqualTo(-1);
      again.abandon();
    }
  }

  @Test
  void redoIsKeptWhileItIsHeldAndThenRemoved() throws IOException {
    FaultyFileSystem fs = new FaultyFileSystem();
    AtomicLong needed = new AtomicLong(Long.MAX_VALUE);
    Kernel kernel = open(fs, TINY, FlushBound.NONE, needed::get);
    needed.set(kernel.redo().newestLsn());
    RandomPages pages = new RandomPages(new Random(5), SPACE);
    while (kernel.redo().newestLsn() < 6L * TINY.redoFileBytes()) {
      pages.step(kernel);
    }
    kernel.flushAndCheckpoint();
    assertThat(kernel.redo().checkpoint().lsn()).isGreaterThan(5L * TINY.redoFileBytes());
    try (RedoReader reader = new RedoReader(fs, TINY.redoFileBytes(), needed.get())) {
      while (reader.nextBelowDurable(kernel.redo().durableLsn()) != null) {
        assertThat(reader.lsn()).isLessThanOrEqualTo(kernel.redo().durableLsn());
      }
      assertThat(reader.lsn()).isEqualTo(kernel.redo().durableLsn());
    }
    needed.set(3L * TINY.redoFileBytes() + 5000);
    kernel.checkpointer().take();
    assertThat(RedoFiles.existing(fs).getFirst()).isEqualTo(3);
    needed.set(Long.MAX_VALUE);
    kernel.checkpointer().take();
    long last = kernel.redo().checkpoint().lsn() / TINY.redoFileBytes();
    assertThat(RedoFiles.existing(fs).getFirst()).isEqualTo(last);
    kernel.close();
  }

  /** Recovery must not mistake the old content of a recycled file for new redo. */
  @Test
  void obsoleteRedoFilesAreRecycled() throws IOException {
    FaultyFileSystem fs = new FaultyFileSystem();
    Kernel kernel = open(fs, TINY, FlushBound.NONE, RedoRetention.NONE);
    RandomPages pages = new RandomPages(new Random(8), SPACE);
    AtomicLong zeroed = new AtomicLong();
    fs.observe((path, _, bytes) -> {
      if (path.startsWith("/redo/") && bytes[4] == 0) {
        zeroed.addAndGet(bytes.length);
      }
    });
    for (int round = 0; round < 12; round++) {
      long until = kernel.redo().newestLsn() + TINY.redoFileBytes();
      while (kernel.redo().newestLsn() < until) {
        pages.step(kernel);
      }
      kernel.flushAndCheckpoint();
    }
    List<String> files = fs.readdir("/redo").stream().map(FileStat::name).toList();
    assertThat(files).anyMatch(name -> name.startsWith("spare-"));
    assertThat(zeroed.get()).isLessThan(6L * TINY.redoFileBytes());
    kernel.redo().waitDurable(pages.step(kernel));
    long durable = kernel.redo().durableLsn();
    kernel.abandon();
    Kernel again =
        Kernel.open(fs.afterPowerLoss(new Random(9)), TINY, Kernel.Environment.STANDALONE);
    assertThat(again.redo().recoveredLsn()).isGreaterThanOrEqualTo(durable);
    again.abandon();
  }

  @Test
  void noRedoIsReportedDurableAfterAFailedLogWrite() {
    FaultyFileSystem fs = new FaultyFileSystem();
    Kernel kernel = open(fs, KernelSettings.small(), FlushBound.NONE, RedoRetention.NONE);
    RandomPages pages = new RandomPages(new Random(6), SPACE);
    kernel.redo().waitDurable(pages.step(kernel));
    fs.failAt(0);
    long lsn = pages.step(kernel);
    assertThatThrownBy(() -> kernel.redo().waitDurable(lsn))
        .isInstanceOf(EngineException.StorageFailure.class)
        .hasCauseInstanceOf(IOException.class);
    assertThatThrownBy(kernel::begin).isInstanceOf(EngineException.StorageFailure.class);
    kernel.abandon();
  }

  @Test
  void anErrorWithinAMiniTransactionFailsTheEngineWithoutAHangOrAPartialChange() {
    FaultyFileSystem fs = new FaultyFileSystem();
    Kernel kernel = open(fs, KernelSettings.small(), FlushBound.NONE, RedoRetention.NONE);
    Mtr first = kernel.begin();
    long pageId = first.allocate(SPACE, PageType.UNDO).pageId();
    long other = first.allocate(SPACE, PageType.UNDO).pageId();
    first.putLong(first.fix(pageId, Latch.EXCLUSIVE), 200, 1);
    kernel.redo().waitDurable(first.commit());
    Mtr unchanged = kernel.begin();
    unchanged.fix(pageId, Latch.EXCLUSIVE);
    unchanged.close();
    assertThat(kernel.redo().healthy()).isTrue();
    Mtr half = kernel.begin();
    try {
      half.putLong(half.fix(pageId, Latch.EXCLUSIVE), 200, 2);
      assertThatThrownBy(() -> half.fix(PageId.of(SPACE + 1, 9), Latch.EXCLUSIVE))
          .isInstanceOf(EngineException.StorageFailure.class);
    } finally {
      half.close();
    }
    assertThat(kernel.redo().healthy()).isFalse();
    assertThatThrownBy(kernel::begin).isInstanceOf(EngineException.StorageFailure.class);
    Mtr read = kernel.read();
    assertThatThrownBy(() -> read.fix(pageId, Latch.SHARED))
        .isInstanceOf(EngineException.StorageFailure.class)
        .hasMessageContaining("middle of a change");
    assertThat(read.fix(other, Latch.SHARED).pageId()).isEqualTo(other);
    read.commit();
    kernel.close();
    Kernel again = Kernel.open(fs, KernelSettings.small(), Kernel.Environment.STANDALONE);
    Mtr recovered = again.read();
    assertThat(recovered.fix(pageId, Latch.SHARED).getLong(200)).isEqualTo(1);
    recovered.commit();
    again.abandon();
  }

  @Test
  void changeThatCannotBeLoggedFailsTheEngineAndStaysInvisible() {
    FaultyFileSystem fs = new FaultyFileSystem();
    Kernel kernel = open(fs, KernelSettings.small(), FlushBound.NONE, RedoRetention.NONE);
    Mtr allocation = kernel.begin();
    long pageId = allocation.allocate(SPACE, PageType.UNDO).pageId();
    allocation.commit();
    Mtr huge = kernel.begin();
    PageRef page = huge.fix(pageId, Latch.EXCLUSIVE);
    byte[] bytes = new byte[16_000];
    for (int logged = 0; logged <= RedoFormat.MAX_GROUP_BYTES; logged += bytes.length) {
      huge.putBytes(page, 200, bytes, 0, bytes.length);
    }
    assertThatThrownBy(huge::commit).isInstanceOf(IllegalStateException.class);
    assertThat(kernel.redo().healthy()).isFalse();
    Mtr read = kernel.read();
    assertThatThrownBy(() -> read.fix(pageId, Latch.SHARED))
        .isInstanceOf(EngineException.StorageFailure.class);
    read.commit();
    kernel.abandon();
  }

  /** Otherwise redo would be retained, and writers delayed, until the next start. */
  @Test
  void pageIsRecoveredAfterATransientReadError() {
    FaultyFileSystem fs = new FaultyFileSystem();
    Kernel kernel = open(fs, KernelSettings.small(), FlushBound.NONE, RedoRetention.NONE);
    Mtr allocation = kernel.begin();
    long pageId = allocation.allocate(SPACE, PageType.UNDO).pageId();
    allocation.commit();
    kernel.flushAndCheckpoint();
    Mtr changed = kernel.begin();
    changed.putLong(changed.fix(pageId, Latch.EXCLUSIVE), 200, 1);
    kernel.redo().waitDurable(changed.commit());
    kernel.abandon();
    fs.failReads(1);
    Kernel again = Kernel.open(fs, KernelSettings.small(), Kernel.Environment.STANDALONE);
    again.start();
    await().atMost(1, MINUTES).until(() -> again.pagesToRecover() == 0);
    assertThat(again.flushAndCheckpoint()).isGreaterThanOrEqualTo(again.redo().recoveredLsn());
    again.close();
  }

  @Test
  void aDamagedPageIsNamedWithItsFile() throws IOException {
    FaultyFileSystem fs = new FaultyFileSystem();
    Kernel kernel = open(fs, KernelSettings.small(), FlushBound.NONE, RedoRetention.NONE);
    Mtr mtr = kernel.begin();
    long pageId = mtr.allocate(SPACE, PageType.UNDO).pageId();
    mtr.commit();
    kernel.close();
    try (var file = fs.open("/data/t10.pjt", java.util.Set.of(io.polarj.pfs.file.OpenMode.WRITE))) {
      file.write(16384 + 9000, java.lang.foreign.MemorySegment.ofArray(new byte[] {1}));
    }
    Kernel again = Kernel.open(fs, KernelSettings.small(), Kernel.Environment.STANDALONE);
    for (int i = 0; i < 2; i++) {
      Mtr read = again.read();
      assertThatThrownBy(() -> read.fix(pageId, Latch.SHARED))
          .isInstanceOf(EngineException.Corruption.class)
          .hasMessageContainingAll("/data/t10.pjt", "10:1", "checksum");
      read.commit();
    }
    again.abandon();
  }

  @Test
  void droppedTablespacesLeaveTheirPagesUnwritten() throws IOException {
    FaultyFileSystem fs = new FaultyFileSystem();
    Kernel kernel = open(fs, KernelSettings.small(), FlushBound.NONE, RedoRetention.NONE);
    kernel.spaces().create(11);
    List<RandomPages> both =
        List.of(new RandomPages(new Random(1), SPACE), new RandomPages(new Random(2), 11));
    for (int i = 0; i < 200; i++) {
      both.get(i % 2).step(kernel);
    }
    kernel.spaces().drop(11);
    assertThat(kernel.spaces().exists(11)).isFalse();
    assertThat(fs.exists("/data/t11.pjt")).isFalse();
    kernel.flushAndCheckpoint();
    kernel.abandon();
    Kernel again = Kernel.open(fs, KernelSettings.small(), Kernel.Environment.STANDALONE);
    assertThat(again.pagesToRecover()).isZero();
    again.abandon();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10, 100})
  void aDropFreesTheFramesOfATablespaceSmallerOrLargerThanThePool(int pages) {
    try (Kernel kernel = open(new FaultyFileSystem(), TINY, FlushBound.NONE, RedoRetention.NONE)) {
      BufferPool pool = kernel.pool();
      List<Long> dropped = IntStream.range(0, pages).mapToObj(page -> PageId.of(11, page)).toList();
      dropped.forEach(pageId -> pool.unfix(pool.fixNew(pageId)));
      pool.unfix(pool.fixNew(PageId.of(12, 0)));

      kernel.spaces().drop(11);

      assertThat(dropped).noneMatch(pool::isCached);
      assertThat(pool.isCached(PageId.of(12, 0))).isTrue();
    }
  }

  /** Otherwise a full volume, whose writers wait for a free redo file, would stay full. */
  @Test
  void redoLoggedDuringACheckpointTriggersAnother() throws IOException {
    FaultyFileSystem fs = new FaultyFileSystem();
    AtomicReference<Runnable> others = new AtomicReference<>(() -> {});
    CheckpointParticipant participant =
        new CheckpointParticipant() {
          @Override
          public void writeState(Mtr mtr) {
            others.getAndSet(() -> {}).run();
            mtr.commit();
          }

          @Override
          public byte[] payload() {
            return new byte[0];
          }
        };
    KernelFormat.format(fs, TINY, 1, 2);
    Kernel kernel =
        Kernel.open(
            fs,
            TINY,
            new Kernel.Environment(
                participant, LogicalListener.NONE, FlushBound.NONE, RedoRetention.NONE));
    kernel.spaces().create(SPACE);
    RandomPages pages = new RandomPages(new Random(5), SPACE);
    others.set(() -> {
      while (kernel.redo().newestLsn() < 2 * TINY.redoFileBytes()) {
        pages.step(kernel);
      }
    });
    kernel.checkpointer().take();
    kernel.flushAndCheckpoint();
    assertThat(RedoFiles.existing(fs)).first().isEqualTo(2L);
    kernel.close();
  }

  @Test
  void flushNamesOnlyTheSectorsThatChanged() {
    FaultyFileSystem fs = new FaultyFileSystem();
    long pageId;
    try (Kernel kernel = open(fs, TINY, FlushBound.NONE, RedoRetention.NONE)) {
      Mtr mtr = kernel.begin();
      pageId = mtr.allocate(SPACE, PageType.BTREE_LEAF).pageId();
      mtr.commit();
    }
    try (Kernel kernel = Kernel.open(fs, TINY, Kernel.Environment.STANDALONE)) {
      kernel.start();
      assertThat(sectorsFlushedForChange(kernel, pageId, 4088)).isEqualTo(1);
      assertThat(sectorsFlushedForChange(kernel, pageId, 8190)).isEqualTo(3);
      assertThat(sectorsFlushedForChange(kernel, pageId, 16376)).isEqualTo(2);
    }
  }

  @Test
  void sectorsOfARefusedFlushAreWrittenByTheNext() {
    FaultyFileSystem fs = new FaultyFileSystem();
    try (Kernel kernel = open(fs, TINY, FlushBound.NONE, RedoRetention.NONE)) {
      Mtr mtr = kernel.begin();
      long pageId = mtr.allocate(SPACE, PageType.BTREE_LEAF).pageId();
      mtr.commit();
      kernel.flushAndCheckpoint();
      AtomicBoolean refused = new AtomicBoolean();
      fs.holdAsyncWrites(write -> {
        boolean refuse = write.path().startsWith("/data/") && !refused.getAndSet(true);
        write
            .finish()
            .completed(refuse ? new PfsException(Errno.ENOSPC, "the disks are full") : null);
      });
      assertThat(sectorsFlushedForChange(kernel, pageId, 8190)).isEqualTo(3);
      assertThat(refused).isTrue();
    }
  }

  private static long sectorsFlushedForChange(Kernel kernel, long pageId, int offset) {
    long before = kernel.cleaner().changedBytesWritten();
    Mtr mtr = kernel.begin();
    mtr.putLong(mtr.fix(pageId, Latch.EXCLUSIVE), offset, -1);
    mtr.commit();
    kernel.flushAndCheckpoint();
    return (kernel.cleaner().changedBytesWritten() - before) / 4096;
  }
}
