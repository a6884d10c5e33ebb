package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.page.PageId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The streams of undo records, and the segments that hold them. */
@NullMarked
final class UndoLogTest {
  private static final int SPACE = 2;
  private static final long TRX = 7;
  private static final long TABLE = 5;

  private final Random random = new Random(1);
  private final FaultyFileSystem disks = new FaultyFileSystem();
  private final int directory;
  private Kernel kernel;
  private UndoLog log;
  private UndoSegments segments;

  UndoLogTest() {
    KernelFormat.format(disks, KernelSettings.small(), 1, 2);
    openKernel();
    kernel.spaces().create(SPACE);
    directory = UndoSegments.create(log);
    segments = UndoSegments.open(log, directory, new ArrayList<>());
  }

  private void openKernel() {
    kernel = Kernel.open(disks, KernelSettings.small(), Kernel.Environment.STANDALONE);
    kernel.start();
    log = new UndoLog(SPACE, kernel);
  }

  private void restart() {
    kernel.flushAndCheckpoint();
    kernel.close();
    openKernel();
  }

  @AfterEach
  void close() {
    kernel.close();
  }

  private UndoRecord record(int keyBytes, int beforeBytes) {
    byte[] key = new byte[keyBytes];
    byte[] before = new byte[beforeBytes];
    random.nextBytes(key);
    random.nextBytes(before);
    return new UndoRecord(
        UndoRecord.Kind.PATCH, TRX, TABLE, key, 3, 9, 0, false, List.of(), List.of(), before);
  }

  @Test
  void recordsOfAnySizeAreReadWholeOrUpToAPrefix() {
    UndoSegment segment = segments.lease();
    for (int beforeBytes = 0; beforeBytes < 100_000; beforeBytes = 2 * beforeBytes + 1) {
      UndoRecord record = record(random.nextInt(3000), beforeBytes);
      long at = log.append(segment, record);
      assertThat(log.read(at, TRX)).usingRecursiveComparison().isEqualTo(record);
      assertThat(log.read(at, TRX + 1)).isNull();
      assertThat(log.readPrefix(at, TRX, Integer.MAX_VALUE).cut()).isFalse();

      UndoLog.Prefix prefix = log.readPrefix(at, TRX, 4000);
      byte[] before = prefix.record().before();
      assertThat(before).isEqualTo(Arrays.copyOf(record.before(), before.length));
      assertThat(prefix.cut()).isEqualTo(before.length < beforeBytes);
      assertThat(before.length).isBetween(Math.min(beforeBytes, 900), UndoLayout.LONG_CAPACITY);
    }
  }

  @Test
  void anEmptyRecordMayEndAPage() {
    UndoSegment segment = segments.lease();
    long at = log.append(segment, UndoLayout.KIND_EVENTS, TRX, new byte[0]);
    assertThat(log.forward(at, true).body()).isEmpty();
  }

  @Test
  void aLeaseOrdersItsPositionsAndCountsItsBytes() {
    UndoSegment segment = segments.lease();
    UndoLease lease = new UndoLease(segment, segment.end(), 0);
    List<Long> order = new ArrayList<>();
    long bytes = 0;
    for (int i = 0; i < 40; i++) {
      UndoRecord record = record(8, 3000);
      long at = log.append(segment, record);
      lease.added(at);
      order.add(lease.order(at));
      bytes += UndoLayout.FRAME + record.encode().length;
    }
    assertThat(order).isSorted().doesNotHaveDuplicates();
    assertThat(segment.charges()).isEqualTo(Map.of(EndListener.NO_TABLE, bytes));
  }

  @Test
  void aLeaseRemembersItsLongestRowAcrossASwitchover() {
    UndoSegment segment = segments.lease();
    UndoLease lease = new UndoLease(segment, segment.end(), 0);
    IntStream.of(10, 500, 20).forEach(lease::changesRow);
    UndoSegments.Loser found = new UndoSegments.Loser(TRX, segment, segment.end(), 0);
    assertThat(new UndoLease(found, lease.state()).longestRow()).isEqualTo(500);
  }

  @Test
  void aRestartReusesTheSegmentsThatNoTransactionHolds() {
    List<UndoSegment> leased = Stream.generate(segments::lease).limit(3).toList();
    log.append(leased.get(1), record(8, 8));
    int count = segments.all().size();
    restart();
    List<UndoSegments.Recovered> found = new ArrayList<>();
    segments = UndoSegments.open(log, directory, found);
    UndoSegment unfinished = found.getFirst().losers().getFirst().segment();
    assertThat(Stream.generate(segments::lease).limit(count - 1)).doesNotContain(unfinished);
    assertThat(segments.all()).hasSize(count);
  }

  @Test
  void aPrefetchLoadsItsPages() {
    int[] pages =
        Stream.generate(segments::lease).limit(3).mapToInt(UndoSegment::headPage).toArray();
    restart();
    assertThat(cached(pages)).isZero();
    log.prefetch(IntStream.of(pages));
    assertThat(cached(pages)).isEqualTo(pages.length);
  }

  private long cached(int[] pages) {
    return IntStream.of(pages)
        .filter(page -> kernel.pool().isCached(PageId.of(SPACE, page)))
        .count();
  }
}
