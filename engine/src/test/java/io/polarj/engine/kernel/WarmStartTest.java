package io.polarj.engine.kernel;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.LogicalListener;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery from what a replica has in memory. The oracle is a scan of the whole log. */
@NullMarked
final class WarmStartTest {
  private static final int FIRST_SPACE = 10;
  private static final long REDO_FILE = 1 << 20;
  private static final KernelSettings SETTINGS =
      new KernelSettings(16 << 20, REDO_FILE, 4 << 20, 1L << 30, 95);
  private static final List<LogicalType> TRANSACTION_RECORDS =
      List.of(LogicalType.TRX_COMMIT, LogicalType.TRX_ROLLBACK, LogicalType.TRX_STATE);

  private final FaultyFileSystem volume = new FaultyFileSystem();
  private final AtomicLong flushBound = new AtomicLong();
  private final Map<Integer, RandomPages> spaces = new TreeMap<>();
  private final Set<Integer> droppedOnReplica = new HashSet<>();
  private final ReplicaKernel replica;
  private Kernel primary;
  private int nextSpace = FIRST_SPACE;
  private long nextTransaction;

  WarmStartTest() {
    KernelFormat.format(volume, SETTINGS, 1, 2);
    primary = open(volume, WarmStart.cold(), LogicalListener.NONE, flushBound);
    replica = ReplicaKernel.open(volume.readOnlyMount(), SETTINGS, LogicalListener.NONE);
  }

  @AfterEach
  void stop() {
    primary.abandon();
    replica.close();
  }

  /** Keeps all redo, for the model. */
  private static Kernel open(
      FaultyFileSystem volume, WarmStart warm, LogicalListener listener, AtomicLong flushBound) {
    return Kernel.open(
        DatabaseStorage.onVolume(volume),
        SETTINGS,
        new Kernel.Environment(CheckpointParticipant.NONE, listener, flushBound::get, () -> 0),
        warm);
  }

  static LongStream seeds() {
    long first = Long.getLong("polarj.seed", 1);
    return LongStream.range(first, first + (Boolean.getBoolean("polarj.campaign") ? 500 : 5));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theSummaryGivesWhatTheFullScanFinds(long seed) throws IOException {
    Random random = new Random(seed);
    createSpace(random);
    for (int i = 0; i < 400; i++) {
      act(random, i < 300);
    }
    primary.redo().flush();
    primary.abandon();

    // A lost file is rebuilt, or else reported, depending on when it was created and changed.
    for (int lost = FIRST_SPACE - 1; lost < nextSpace; lost += 1 + random.nextInt(4)) {
      Recovered scanned = recover(lost, WarmStart.cold());
      Recovered adopted = recover(lost, replica.warmStart(() -> {}));
      assertThat(adopted.state).as("without space %d", lost).isEqualTo(scanned.state);
      if (scanned.nextTransaction >= 0) {
        assertThat(adopted.nextTransaction).isBetween(scanned.nextTransaction, nextTransaction);
      }
    }
  }

  @Test
  void onlyRedoThatIsInheritedTwiceIsRecoveredWithoutAHeadStart() {
    createSpace(new Random(1));
    RandomPages pages = Objects.requireNonNull(spaces.get(FIRST_SPACE));
    while (primary.redo().newestLsn() < 2 * REDO_FILE) {
      pages.step(primary);
    }

    restartWithLongHeadStart();
    assertThat(primary.pagesToRecover()).isPositive();
    restartWithLongHeadStart();
    await().atMost(Duration.ofMinutes(2)).until(() -> primary.pagesToRecover() == 0);
  }

  private void restartWithLongHeadStart() {
    primary.redo().flush();
    primary.abandon();
    primary = open(volume, WarmStart.cold(), LogicalListener.NONE, flushBound);
    primary.start(Duration.ofDays(1));
  }

  private void act(Random random, boolean mayCheckpoint) {
    int choice = random.nextInt(100);
    List<Integer> ids = List.copyOf(spaces.keySet());
    int spaceId = ids.get(random.nextInt(ids.size()));
    RandomPages space = Objects.requireNonNull(spaces.get(spaceId));
    if (choice < 3) {
      createSpace(random);
    } else if (choice < 5 && ids.size() > 1) {
      spaces.remove(spaceId);
      catchUp();
      primary.spaces().drop(spaceId);
    } else if (choice < 6) {
      replica.dropSpace(spaceId); // It can learn of a drop long before the file is removed.
      droppedOnReplica.add(spaceId);
    } else if (choice < 7) {
      primary.redo().flush();
      primary.abandon();
      primary = open(volume, WarmStart.cold(), LogicalListener.NONE, flushBound);
      spaces.values().forEach(each -> each.pages.forEach(pageId -> read(primary, pageId)));
    } else if (choice < 9 && mayCheckpoint) {
      long lsn = checkpoint();
      replica.release(random.nextBoolean() ? lsn : 0);
    } else if (choice < 12) {
      fill(1);
    } else if (choice < 18 && !droppedOnReplica.contains(spaceId)) {
      catchUp();
      space.pages.stream()
          .filter(_ -> random.nextBoolean())
          .forEach(pageId -> read(replica, pageId));
    } else if (choice < 40) {
      endTransaction(random);
    } else {
      space.step(primary);
    }
  }

  private void createSpace(Random random) {
    primary.spaces().create(nextSpace);
    spaces.put(nextSpace, new RandomPages(random, nextSpace));
    nextSpace++;
  }

  /** Transactions end in any order. */
  private void endTransaction(Random random) {
    LogicalType type = TRANSACTION_RECORDS.get(random.nextInt(TRANSACTION_RECORDS.size()));
    long id = random.nextLong(1_000_000);
    log(type, LogicalPayload.of(id, 0));
    nextTransaction = Math.max(nextTransaction, idAfter(type.code(), id));
  }

  private static long idAfter(int type, long id) {
    return type == LogicalType.TRX_STATE.code() ? id : id + 1;
  }

  /** Three of these groups fill a segment. */
  private void fill(int groups) {
    for (int i = 0; i < groups; i++) {
      log(LogicalType.FOREIGN, new byte[RedoFormat.MAX_GROUP_BYTES / 2 + 4096]);
    }
  }

  private void log(LogicalType type, byte[] payload) {
    Mtr mtr = primary.begin();
    mtr.logical(type, payload);
    mtr.commit();
  }

  private void catchUp() {
    primary.redo().flush();
    flushBound.set(replica.applyTo(primary.redo().durableLsn()));
  }

  private long checkpoint() {
    catchUp();
    return primary.flushAndCheckpoint();
  }

  /** {@code nextTransaction} is -1 if recovery has refused the volume. */
  private record Recovered(List<Object> state, long nextTransaction) {}

  private Recovered recover(int lostSpace, WarmStart warm) throws IOException {
    FaultyFileSystem copy = volume.afterPowerLoss(new Random(1));
    if (spaces.containsKey(lostSpace)) {
      copy.unlink(Tablespaces.path(lostSpace));
    }
    AtomicLong next = new AtomicLong();
    LogicalListener ids =
        (_, _, type, payload) -> {
          if (TRANSACTION_RECORDS.contains(LogicalType.of(type, 0))) {
            next.accumulateAndGet(idAfter(type, LogicalPayload.field(payload, 0)), Math::max);
          }
        };
    Kernel kernel;
    try {
      kernel = open(copy, warm, ids, new AtomicLong(Long.MAX_VALUE));
    } catch (EngineException.Corruption e) {
      return new Recovered(List.of(String.valueOf(e.getMessage())), -1);
    }
    long endLsn = kernel.redo().recoveredLsn();
    List<Integer> existing =
        IntStream.range(FIRST_SPACE, nextSpace).filter(kernel.spaces()::exists).boxed().toList();
    List<Object> state = List.of(endLsn, kernel.redo().timelines().upTo(endLsn), existing);
    if (lostSpace < FIRST_SPACE) {
      assertStoresEveryPage(kernel, copy, existing);
    } else {
      assertPages(kernel, copy, existing);
      kernel.abandon();
    }
    return new Recovered(state, next.get());
  }

  /** Background recovery must write the pages before the checkpoint passes their redo. */
  private static void assertStoresEveryPage(
      Kernel kernel, FaultyFileSystem files, List<Integer> spaceIds) throws IOException {
    kernel.start();
    kernel.close();
    Kernel restarted = open(files, WarmStart.cold(), LogicalListener.NONE, new AtomicLong());
    assertThat(restarted.pagesToRecover()).isZero();
    assertPages(restarted, files, spaceIds);
    restarted.abandon();
  }

  private static void assertPages(Kernel kernel, FaultyFileSystem files, List<Integer> spaceIds)
      throws IOException {
    try (RedoModel model = new RedoModel(files, REDO_FILE)) {
      model.advance(kernel.redo().recoveredLsn());
      for (int spaceId : spaceIds) {
        model
            .pages(spaceId)
            .forEach((pageId, bytes) ->
                assertThat(Arrays.equals(read(kernel, pageId), bytes))
                    .as("page %s", PageId.toString(pageId))
                    .isTrue());
      }
    }
  }

  private static byte[] read(PageStore store, long pageId) {
    try (Mtr mtr = store.read()) {
      byte[] bytes = mtr.fix(pageId, Latch.SHARED).memory().toArray(ValueLayout.JAVA_BYTE);
      Arrays.fill(bytes, PageLayout.CRC, PageLayout.MAGIC, (byte) 0);
      return bytes;
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 10_000})
  void onlyTheGroupsThatTheReplicaLacksAreRead(int age) {
    createSpace(new Random(1));
    RandomPages pages = new RandomPages(new Random(1), FIRST_SPACE);
    checkpoint();
    IntStream.range(0, age).forEach(_ -> pages.step(primary));
    catchUp();
    IntStream.range(0, 5).forEach(_ -> log(LogicalType.TRX_COMMIT, LogicalPayload.of(1, 0)));
    primary.redo().flush();
    primary.abandon();

    FaultyFileSystem copy = volume.afterPowerLoss(new Random(1));
    Kernel cold = open(copy, WarmStart.cold(), LogicalListener.NONE, flushBound);
    cold.abandon();
    assertThat(cold.scanCost().groups()).isGreaterThan(age);
    primary = open(volume, replica.warmStart(() -> {}), LogicalListener.NONE, flushBound);
    assertThat(primary.scanCost().groups()).isEqualTo(5);
  }

  @Test
  void anUnrecoveredPageHoldsTheCheckpointOnlyAtItsOwnRedo() throws IOException {
    createSpace(new Random(1));
    long early = allocate();
    long late = allocate();
    checkpoint();
    change(early);
    long afterEarlyLsn = primary.redo().newestLsn();
    fill(4);
    long beforeLateLsn = primary.redo().newestLsn();
    change(late);
    fill(4);
    primary.redo().flush();
    replica.applyTo(primary.redo().durableLsn());
    primary.abandon();

    invertByteOf(late);
    flushBound.set(Long.MAX_VALUE);
    primary = open(volume, replica.warmStart(() -> {}), LogicalListener.NONE, flushBound);
    primary.start();
    await().atMost(1, MINUTES).until(() -> !primary.threads().errors().isEmpty());
    assertThat(primary.flushAndCheckpoint()).isBetween(afterEarlyLsn, beforeLateLsn);
    primary.abandon();

    invertByteOf(late);
    primary = open(volume, WarmStart.cold(), LogicalListener.NONE, new AtomicLong());
    read(primary, late);
    assertThat(primary.pool().oldestDirtyLsn()).isBetween(afterEarlyLsn, beforeLateLsn);
    assertPages(primary, volume, List.of(FIRST_SPACE));
  }

  private long allocate() {
    Mtr mtr = primary.begin();
    long pageId = mtr.allocate(FIRST_SPACE, PageType.UNDO).pageId();
    mtr.commit();
    return pageId;
  }

  private void change(long pageId) {
    Mtr mtr = primary.begin();
    mtr.putLong(mtr.fix(pageId, Latch.EXCLUSIVE), 200, 1);
    mtr.commit();
  }

  private void invertByteOf(long pageId) throws IOException {
    long offset = (long) PageId.pageNo(pageId) * PageLayout.PAGE_BYTES + 9000;
    byte[] value = new byte[1];
    try (PolarFile file = volume.open(Tablespaces.path(FIRST_SPACE), Set.of(OpenMode.WRITE))) {
      file.read(offset, MemorySegment.ofArray(value));
      value[0] = (byte) ~value[0];
      file.write(offset, MemorySegment.ofArray(value));
      file.sync();
    }
  }
}
