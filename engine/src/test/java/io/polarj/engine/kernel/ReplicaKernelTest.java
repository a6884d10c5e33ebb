package io.polarj.engine.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.OutdatedPageException;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.LogicalListener;
import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class ReplicaKernelTest {
  private static final int SPACE = 10;
  private static final KernelSettings SETTINGS =
      new KernelSettings(40L * 16384, 256 << 10, 4 << 20, 1 << 20, 30);

  @Test
  void aReplicaHasThePagesOfItsAppliedLsnWhateverThePrimaryHasFlushed() throws IOException {
    for (long seed = 1; seed <= 4; seed++) {
      Random random = new Random(seed);
      FaultyFileSystem fs = new FaultyFileSystem();
      AtomicLong applied = new AtomicLong(Long.MAX_VALUE);
      KernelFormat.format(fs, SETTINGS, 1, 2);
      Kernel primary =
          Kernel.open(
              fs,
              SETTINGS.withBufferPoolBytes(100L * 16384),
              new Kernel.Environment(
                  CheckpointParticipant.NONE, LogicalListener.NONE, applied::get, () -> 0));
      primary.start();
      primary.spaces().create(SPACE);
      RandomPages pages = new RandomPages(random, SPACE);
      for (int i = 0; i < 300; i++) {
        pages.step(primary);
      }
      primary.flushAndCheckpoint();
      applied.set(0);
      FaultyFileSystem mount = fs.readOnlyMount();
      ReplicaKernel replica = ReplicaKernel.open(mount, SETTINGS, LogicalListener.NONE);
      try (RedoModel model = new RedoModel(fs, SETTINGS.redoFileBytes())) {
        for (int round = 0; round < 40; round++) {
          long durable = primary.redo().durableLsn();
          long now = replica.applyTo(durable);
          assertThat(model.advance(durable)).isEqualTo(now);
          applied.set(now);
          compare(replica, model.pages(SPACE), random, seed);
          for (int i = random.nextInt(40); i > 0; i--) {
            pages.step(primary);
          }
          if (random.nextInt(4) == 0) {
            replica.release(primary.redo().checkpoint().lsn());
          }
          primary.redo().flush();
        }
      }
      applied.set(Long.MAX_VALUE);
      primary.flushAndCheckpoint();
      replica.applyTo(primary.redo().durableLsn());
      replica.release(primary.redo().checkpoint().lsn());
      assertThat(replica.pendingPages()).isZero();
      assertThat(mount.changes()).isZero();
      replica.close();
      primary.close();
    }
  }

  @Test
  void redoThatThePrimaryHasRemovedIsNotReportedAsCorruption() {
    FaultyFileSystem fs = new FaultyFileSystem();
    KernelFormat.format(fs, SETTINGS, 1, 2);
    try (Kernel primary = Kernel.open(fs, SETTINGS, Kernel.Environment.STANDALONE);
        ReplicaKernel evicted =
            ReplicaKernel.open(fs.readOnlyMount(), SETTINGS, LogicalListener.NONE)) {
      primary.start();
      primary.spaces().create(SPACE);
      RandomPages pages = new RandomPages(new Random(1), SPACE);
      while (primary.redo().durableLsn() < 4 * SETTINGS.redoFileBytes()) {
        pages.step(primary);
        primary.redo().flush();
      }
      primary.flushAndCheckpoint();
      assertThatThrownBy(() -> evicted.applyTo(primary.redo().durableLsn()))
          .isInstanceOf(EngineException.NotServing.class)
          .hasMessageContaining("the primary has removed the redo");
    }
  }

  /** Reads half of the pages, so that both cached and uncached ones are tested. */
  private static void compare(
      ReplicaKernel replica, Map<Long, byte[]> expected, Random random, long seed) {
    expected.forEach((id, bytes) -> {
      if (random.nextBoolean()) {
        Mtr mtr = replica.read();
        byte[] found = mtr.fix(id, Latch.SHARED).memory().toArray(ValueLayout.JAVA_BYTE);
        mtr.commit();
        Arrays.fill(found, PageLayout.CRC, PageLayout.MAGIC, (byte) 0);
        assertThat(Arrays.equals(found, bytes)).as("page %x, seed %d", id, seed).isTrue();
      }
    });
  }

  @Test
  void aReaderNeverSeesHalfAGroup() throws Exception {
    FaultyFileSystem fs = new FaultyFileSystem();
    KernelFormat.format(fs, SETTINGS, 1, 2);
    Kernel primary = Kernel.open(fs, SETTINGS, Kernel.Environment.STANDALONE);
    primary.start();
    primary.spaces().create(SPACE);
    Mtr mtr = primary.begin();
    List<Long> ids = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      ids.add(mtr.allocate(SPACE, PageType.BTREE_LEAF).pageId());
    }
    primary.redo().waitDurable(mtr.commit());
    List<Long> commits = new ArrayList<>();
    ReplicaKernel replica =
        ReplicaKernel.open(fs.readOnlyMount(), SETTINGS, (_, end, _, _) -> commits.add(end));
    replica.applyTo(primary.redo().durableLsn());
    commits.clear();
    AtomicBoolean stop = new AtomicBoolean();
    try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
      Callable<Long> reader =
          () -> {
            long seen = 0;
            while (!stop.get()) {
              List<Long> values =
                  replica.read(read ->
                      ids.stream().map(id -> read.fix(id, Latch.SHARED).getLong(200)).toList());
              assertThat(values).containsOnly(values.getFirst());
              seen = values.getFirst();
            }
            return seen;
          };
      List<Future<Long>> readers = List.of(threads.submit(reader), threads.submit(reader));
      List<Long> ends = new ArrayList<>();
      for (int value = 1; value <= 750; value++) {
        Mtr change = primary.begin();
        for (long id : ids) {
          PageRef page = change.fix(id, Latch.EXCLUSIVE);
          change.putLong(page, 200, value);
        }
        change.logical(LogicalType.TRX_COMMIT, new byte[8]);
        ends.add(change.commit());
        if (value % 3 == 0) {
          primary.redo().waitDurable(ends.getLast());
          assertThat(replica.applyTo(primary.redo().durableLsn())).isEqualTo(ends.getLast());
        }
      }
      stop.set(true);
      for (Future<Long> future : readers) {
        future.get();
      }
      assertThat(commits).isEqualTo(ends);
    }
    replica.close();
    primary.close();
  }

  private static long valueOn(ReplicaKernel replica, long pageId) {
    return replica.read(mtr -> mtr.fix(pageId, Latch.SHARED).getLong(200));
  }

  /** A reader's snapshot must not be ahead of the applied changes (R1). */
  @Test
  void aLatchedPageDelaysNeitherTheApplierNorLaterReaders() throws Exception {
    FaultyFileSystem fs = new FaultyFileSystem();
    KernelFormat.format(fs, SETTINGS, 1, 2);
    Kernel primary = Kernel.open(fs, SETTINGS, Kernel.Environment.STANDALONE);
    primary.start();
    primary.spaces().create(SPACE);
    Mtr mtr = primary.begin();
    long pageId = mtr.allocate(SPACE, PageType.UNDO).pageId();
    long otherId = mtr.allocate(SPACE, PageType.UNDO).pageId();
    long unchangedId = mtr.allocate(SPACE, PageType.UNDO).pageId();
    primary.redo().waitDurable(mtr.commit());
    AtomicReference<ReplicaKernel> opened = new AtomicReference<>();
    List<Long> deliveredStarts = new ArrayList<>();
    List<Long> appliedThen = new ArrayList<>();
    ReplicaKernel replica =
        ReplicaKernel.open(
            fs.readOnlyMount(),
            SETTINGS,
            (start, _, _, _) -> {
              deliveredStarts.add(start);
              appliedThen.add(opened.get().appliedLsn());
            });
    opened.set(replica);
    replica.applyTo(primary.redo().durableLsn());
    deliveredStarts.clear();
    appliedThen.clear();
    Mtr change = primary.begin();
    change.putLong(change.fix(pageId, Latch.EXCLUSIVE), 200, 1);
    change.putLong(change.fix(otherId, Latch.EXCLUSIVE), 200, 1);
    change.logical(LogicalType.TRX_COMMIT, new byte[8]);
    long end = change.commit();
    primary.redo().waitDurable(end);
    Mtr reader = replica.read();
    PageRef held = reader.fix(pageId, Latch.SHARED);

    assertThat(replica.applyTo(end)).isEqualTo(end);

    assertThat(held.getLong(200)).isZero();
    assertThat(valueOn(replica, pageId)).isOne();
    assertThat(replica.hooks().watches().add(held, this, () -> {})).isFalse();
    reader.fix(unchangedId, Latch.SHARED);
    assertThatThrownBy(() -> reader.fix(otherId, Latch.SHARED))
        .isInstanceOf(OutdatedPageException.class);
    primary.flushAndCheckpoint();
    replica.release(end);
    assertThat(replica.pendingPages()).as("while a page lacks its redo").isPositive();
    reader.commit();
    replica.release(end);
    assertThat(replica.pendingPages()).isZero();
    assertThat(valueOn(replica, pageId)).isOne();
    assertThat(deliveredStarts).hasSize(1);
    assertThat(appliedThen.getFirst())
        .as("while records are delivered")
        .isLessThanOrEqualTo(deliveredStarts.getFirst());
    replica.close();
    primary.close();
  }
}
