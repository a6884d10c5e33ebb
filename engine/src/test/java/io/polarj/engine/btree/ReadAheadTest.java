package io.polarj.engine.btree;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.kernel.ReplicaKernel;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageType;
import io.polarj.engine.recovery.LogicalListener;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadAheadTest {
  private static final int SPACE = 10;
  private static final long INDEX = 5;
  private static final int PER_LEAF = 4;
  private static final int LEAVES = 200;
  private static final int KEYS = LEAVES * PER_LEAF;
  private static final KernelSettings SETTINGS =
      new KernelSettings(32L << 20, 1 << 20, 4 << 20, 64 << 20, 75);

  private final FaultyFileSystem volume = new FaultyFileSystem();
  private Kernel kernel;
  private BTree tree;
  private int root;

  private static byte[] key(int number) {
    return ByteBuffer.allocate(4).putInt(number).array();
  }

  private static byte[] value(int number) {
    byte[] value = new byte[3900];
    Arrays.fill(value, (byte) number);
    return value;
  }

  @BeforeEach
  void fillTree() {
    KernelFormat.format(volume, SETTINGS, 1, 2);
    kernel = Kernel.open(volume, SETTINGS, Kernel.Environment.STANDALONE);
    kernel.spaces().create(SPACE);
    Mtr mtr = kernel.begin();
    root = BTree.create(mtr, SPACE, INDEX);
    mtr.commit();
    tree = new BTree(kernel, kernel.treeLatches(), SPACE, root, INDEX);
    IntStream.range(0, KEYS).forEach(i -> tree.insert(key(i), value(i)));
  }

  @AfterEach
  void stop() {
    kernel.abandon();
  }

  private BufferPool restart() {
    kernel.close();
    kernel = Kernel.open(volume, SETTINGS, Kernel.Environment.STANDALONE);
    tree = new BTree(kernel, kernel.treeLatches(), SPACE, root, INDEX);
    return kernel.pool();
  }

  private static void skip(IndexCursor cursor, int records) {
    for (int i = 0; i < records; i++) {
      assertThat(cursor.next()).isTrue();
    }
  }

  @Test
  void aScanLoadsTheFollowingLeavesBeforeItReachesThem() {
    for (boolean reverse : new boolean[] {false, true}) {
      BufferPool pool = restart();
      TreeCursor cursor = reverse ? tree.descending(null, null) : tree.ascending(null, null);
      skip(cursor, 3 * PER_LEAF);
      await().atMost(1, MINUTES).until(() -> pool.pagesReadAhead() == 6);
      long reads = pool.reads();
      assertThat(pool.readRequests()).isEqualTo(reads + 1);
      skip(cursor, 6 * PER_LEAF);
      assertThat(pool.reads()).isEqualTo(reads);
    }
  }

  @Test
  void aPartOfAParallelScanIsReadAheadFromItsFirstLeaf() {
    BufferPool pool = restart();
    skip(tree.ascending(null, null).splitOff().get(), 1);
    await().atMost(1, MINUTES).until(() -> pool.pagesReadAhead() == 127);
  }

  @Test
  void aScanReadsNoLeafBeyondItsRange() {
    BufferPool pool = restart();
    long before = pool.reads();
    TreeCursor cursor = tree.ascending(key(0), key(50 * PER_LEAF));
    skip(cursor, 50 * PER_LEAF);
    assertThat(cursor.next()).isFalse();
    pool.stopReadAhead();
    assertThat(pool.reads() - before + pool.pagesReadAhead()).isEqualTo(50 + 1);
  }

  private record Put(byte[] key, byte[] value) implements KeyChange {
    @Override
    public byte[] apply(byte[] current) {
      return value;
    }
  }

  @Test
  void aBatchReadsAheadBeyondItsCurrentStep() {
    BufferPool pool = restart();
    List<Put> puts = IntStream.range(0, KEYS).mapToObj(i -> new Put(key(i), value(i + 1))).toList();
    AtomicInteger steps = new AtomicInteger();
    tree.modifyInSteps(
        puts,
        PER_LEAF + 1,
        () -> {
          int done = steps.getAndIncrement() * (PER_LEAF + 1);
          assertThat(tree.get(key(done))).isEqualTo(value(done));
          if (done > 0) {
            await()
                .atMost(1, MINUTES)
                .pollDelay(Duration.ZERO)
                .until(() -> pool.pagesReadAhead() >= LEAVES / 2);
          }
        });
    assertThat(steps).hasValue(KEYS / (PER_LEAF + 1));
    IntStream.range(0, KEYS).forEach(i -> assertThat(tree.get(key(i))).isEqualTo(value(i + 1)));
  }

  private long allocate() {
    Mtr mtr = kernel.begin();
    long pageId = mtr.allocate(SPACE, PageType.BTREE_LEAF).pageId();
    mtr.commit();
    return pageId;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void adjacentFreePagesAreReadTogether(boolean ascending) {
    List<Long> pages = Stream.generate(this::allocate).limit(100).toList();
    List<Long> freeList = ascending ? pages : pages.reversed();
    for (long pageId : freeList.reversed()) {
      Mtr mtr = kernel.begin();
      mtr.free(mtr.fix(pageId, Latch.EXCLUSIVE));
      mtr.commit();
    }
    BufferPool pool = restart();
    long before = pool.readRequests();
    assertThat(Stream.generate(this::allocate).limit(100)).isEqualTo(freeList);
    assertThat(pool.readRequests() - before).isLessThan(10);
  }

  @Test
  void aPageCanBeAllocatedWhileItsReadAheadFails() {
    long unwritten = allocate() + 1;
    kernel.flushAndCheckpoint();
    FutureTask<Long> allocation = new FutureTask<>(this::allocate);
    Thread allocator = new Thread(allocation);
    CompletableFuture<Void> gate = new CompletableFuture<>();
    volume.holdReads(gate);
    try {
      kernel.pool().prefetch(new long[] {unwritten});
      await().atMost(1, MINUTES).until(() -> kernel.pool().isCached(unwritten));
      allocator.start();
      await().atMost(1, MINUTES).until(() -> allocator.getState() == Thread.State.WAITING);
    } finally {
      gate.complete(null);
    }
    assertThat(allocation).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(unwritten);
  }

  @Test
  void aFailedBatchIsReadPageByPage() {
    BufferPool pool = restart();
    volume.failReads(1);
    pool.prefetch(IntStream.range(2, 12).mapToLong(page -> PageId.of(SPACE, page)).toArray());
    await().atMost(1, MINUTES).until(() -> pool.pagesReadAhead() == 10);
    assertThat(tree.get(key(5))).isEqualTo(value(5));
  }

  @Test
  void aReplicaAppliesPendingRedoToThePagesThatItReadsAhead() {
    kernel.flushAndCheckpoint();
    try (ReplicaKernel replica =
        ReplicaKernel.open(volume.readOnlyMount(), SETTINGS, LogicalListener.NONE)) {
      IntStream.range(0, KEYS).forEach(i -> tree.put(key(i), value(i + 1)));
      kernel.redo().flush();
      replica.applyTo(kernel.redo().durableLsn());
      TreeCursor cursor =
          new BTree(replica, replica.treeLatches(), SPACE, root, INDEX).ascending(null, null);
      for (int i = 0; i < KEYS; i++) {
        assertThat(cursor.next()).isTrue();
        assertThat(cursor.value()).isEqualTo(value(i + 1));
        if (i == 3 * PER_LEAF) {
          await().atMost(1, MINUTES).until(() -> replica.pool().pagesReadAhead() > 0);
        }
      }
    }
  }

  @Test
  void adjacentPagesAreFlushedWithOneRequest() {
    kernel.flushAndCheckpoint();
    assertThat(kernel.cleaner().pagesWritten()).isGreaterThan(LEAVES);
    assertThat(kernel.cleaner().writeRequests()).isLessThan(kernel.cleaner().pagesWritten() / 4);
  }
}
