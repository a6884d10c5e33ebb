package io.polarj.engine.lsm;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.btree.KeyChange;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.kernel.RedoLog;
import io.polarj.engine.lsm.block.Keys;
import io.polarj.engine.lsm.block.LsmSizes;
import io.polarj.engine.lsm.extent.Extent;
import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.lsm.level.Shape;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.TableData;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An LSM tree equals a sorted map across flushes, compactions and restarts. */
@Tag("slow")
class LsmModelTest {
  /** Memtables and extents of 64 KiB. */
  private static final EngineConfig CONFIG = EngineConfig.small().withBufferPoolBytes(1 << 20);

  private static final int HEADER_BYTES = 17;

  private final NavigableMap<byte[], byte[]> model = new TreeMap<>(Keys::compare);
  private FaultyFileSystem files = new FaultyFileSystem();
  private PrimaryEngine engine = StoredDatabase.create(files, CONFIG);
  private Random random = new Random(1);
  private TableData table;
  private LsmTree tree;

  @BeforeEach
  void createTable() {
    ColumnType bytes = new ColumnType(TypeKind.LONGBLOB, false, 0, 0, Collation.BINARY, List.of());
    TableDef def =
        new TableDef(
            0,
            0,
            "s",
            "t",
            List.of(
                ColumnDef.of("id", ColumnType.of(TypeKind.BIGINT), false),
                ColumnDef.of("v", bytes, false)),
            List.of(new IndexDef(0, "PRIMARY", true, true, List.of(new IndexColumn(0, 0)))),
            Map.of());
    engine.createSchema("s");
    engine.createTable(TableStorage.DEFAULT.withStructure(IndexStructure.LSM).applyTo(def));
    openTree();
  }

  private void openTree() {
    Transaction transaction = engine.begin(IsolationLevel.READ_COMMITTED, true);
    table = ((EngineTable) engine.openTable(transaction, "s", "t")).data();
    tree = (LsmTree) table.clustered().tree();
    transaction.commit();
  }

  @AfterEach
  void checkAndClose() {
    try {
      assertScan(null, null, false);
      assertThat(tree.leaves().size()).as("leaves without locks").isZero();
      assertThat(engine.status().backgroundErrors()).isEmpty();
      assertThat(engine.diagnostics().check()).isEmpty();
      assertThat(engine.diagnostics().unreachablePages()).isEmpty();
    } finally {
      engine.close();
    }
  }

  /** Keys of many lengths, of which some are prefixes of others. */
  private static byte[] key(int number) {
    byte[] key = Arrays.copyOf(ByteBuffer.allocate(4).putInt(number / 3).array(), 4 + number % 3);
    return number % 300 == 2 ? Arrays.copyOf(key, BTree.MAX_KEY_BYTES) : key;
  }

  private byte[] value(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return table.rows().encode(new Object[] {0L, bytes}, HEADER_BYTES);
  }

  private void put(int number, int length) {
    byte[] value = value(length);
    tree.put(key(number), value);
    model.put(key(number), value);
  }

  private void remove(int number) {
    assertThat(tree.remove(key(number))).isEqualTo(model.remove(key(number)) != null);
  }

  private Shape shape() {
    return tree.levels().shape();
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("polarj.seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void randomOperationsAgreeWithASortedMap(long seed) {
    random = new Random(seed);
    int keys = seed % 2 == 0 ? 12_000 : 2_500;
    for (int step = 0; step < 3_000; step++) {
      int number = random.nextInt(keys);
      int choice = random.nextInt(1000);
      if (choice < 400) {
        put(number, random.nextInt(50) == 0 ? random.nextInt(90_000) : random.nextInt(200));
      } else if (choice < 550) {
        remove(number);
      } else if (choice < 600) {
        putAll(number, random.nextInt(300));
      } else if (choice < 620) {
        IntStream.range(number, number + random.nextInt(500)).forEach(this::remove);
      } else if (choice < 850) {
        assertThat(tree.get(key(number))).isEqualTo(model.get(key(number)));
      } else if (choice < 985) {
        assertScan(key(number), key(number + random.nextInt(200)), random.nextBoolean());
      } else if (choice < 997) {
        engine.diagnostics().flushMemtables();
      } else if (choice < 998) {
        engine.diagnostics().compactLsmTrees();
      } else {
        restart();
      }
    }
    assertScan(null, null, true);
    assertThat(shape().manifest().totals().compactedBytes()).isPositive();
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Put(byte[] key, byte[] value) implements KeyChange {
    @Override
    public byte[] apply(byte[] current) {
      return value;
    }
  }

  private void putAll(int first, int count) {
    List<Put> puts =
        IntStream.range(first, first + count)
            .mapToObj(number -> new Put(key(number), value(100)))
            .toList();
    assertThat(tree.modifyAll(puts)).isEqualTo(count);
    puts.forEach(put -> model.put(put.key(), put.value()));
  }

  private void restart() {
    engine.kernel().redo().flush();
    engine.abandon();
    files = files.afterPowerLoss(random);
    engine = StoredDatabase.open(files, CONFIG);
    openTree();
  }

  private void assertScan(byte[] low, byte[] high, boolean reverse) {
    NavigableMap<byte[], byte[]> range = low == null ? model : model.subMap(low, true, high, false);
    IndexCursor cursor = tree.scan(new KeyBounds(low, high), reverse);
    (reverse ? range.descendingMap() : range)
        .forEach((key, value) -> assertNext(cursor, key, value));
    assertThat(cursor.next()).isFalse();
  }

  private static void assertNext(IndexCursor cursor, byte[] key, byte[] value) {
    if (!cursor.next()
        || !Arrays.equals(cursor.key(), key)
        || !Arrays.equals(cursor.value(), value)) {
      throw new AssertionError("the scan lacks the record " + HexFormat.of().formatHex(key));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void scanContinuesAfterItsExtentsWereFreed(boolean reverse) {
    putAll(0, 2000);
    engine.diagnostics().compactLsmTrees();
    IndexCursor cursor = tree.scan(KeyBounds.ALL, reverse);
    int passed = 0;
    for (byte[] key : List.copyOf(reverse ? model.descendingKeySet() : model.keySet())) {
      assertNext(cursor, key, model.get(key));
      if (passed++ % 700 == 0) {
        putAll(0, 2000);
        engine.diagnostics().compactLsmTrees();
        assertThat(shape().retired()).isEmpty();
      }
    }
    assertThat(cursor.next()).isFalse();
  }

  @Test
  void readIsRepeatedIfItsShapeWasFreedMeanwhile() {
    put(1, 10);
    byte[] found =
        tree.levels()
            .read(shape -> {
              engine.diagnostics().compactLsmTrees();
              return shape.get(key(1), IndexStore.WHOLE);
            });
    assertThat(found).isEqualTo(model.get(key(1)));
  }

  @Test
  void partsOfASplitScanHaveEachRecordOnce() {
    putAll(0, 4000);
    engine.diagnostics().compactLsmTrees();
    IntStream.range(0, 400).forEach(i -> put(i * 11, 20));
    IndexCursor whole = tree.ascending(null, null);
    Iterator<Map.Entry<byte[], byte[]>> expected = model.entrySet().iterator();
    int parts = 0;
    for (Supplier<IndexCursor> part; (part = whole.splitOff()) != null; parts++) {
      for (IndexCursor cursor = part.get(); cursor.next(); ) {
        assertThat(cursor.key()).isEqualTo(expected.next().getKey());
      }
    }
    assertThat(expected).isExhausted();
    assertThat(parts).isGreaterThan(4);
  }

  @Test
  void compactionReusesTheExtentsThatOverlapNothing() {
    putAll(0, 6000);
    engine.diagnostics().compactLsmTrees();
    assertThat(shape().manifest().totals().reusedExtents()).isPositive();
    List<Extent> before = shape().level2().extents();

    // One extent in L0 spans the whole tree, but has keys only at both ends.
    put(0, 10);
    put(5999, 10);
    engine.diagnostics().compactLsmTrees();
    assertThat(shape().level2().extents())
        .containsAll(before.subList(2, before.size() - 2))
        .doesNotContain(before.getFirst(), before.getLast());
  }

  @Test
  void tombstonesStartTheCompactionsThatDropThem() {
    putAll(0, 1000);
    engine.diagnostics().compactLsmTrees();
    engine.diagnostics().withoutLsmMaintenance(() -> IntStream.range(0, 900).forEach(this::remove));
    engine.diagnostics().flushMemtables();
    Awaitility.await()
        .atMost(1, MINUTES)
        .until(() -> shape().runs().stream().mapToLong(SortedRun::records).sum() == 100);
  }

  @Test
  void removedKeyThatOnlyTheMemtableHadLeavesNoTombstone() {
    put(1, 10);
    remove(1);
    assertThat(shape().active().tree().ascending(null, null).next()).isFalse();
  }

  @Test
  void writersWaitWhileFlushesLag() {
    engine
        .diagnostics()
        .withoutLsmMaintenance(() -> {
          putAll(0, 400);
          tree.throttle();
          assertThat(engine.status().counters()).containsEntry("Xengine_throttled_time", 0L);
          putAll(400, 1000);
          tree.throttle();
          assertThat(engine.status().counters().get("Xengine_throttled_time")).isPositive();
        });
  }

  @Test
  void flushLeavesOnlyAFewPagesOfRedoAheadOfACommit() {
    LongAccumulator backlog = new LongAccumulator(Math::max, 0);
    engine
        .diagnostics()
        .withoutLsmMaintenance(() -> {
          put(1, 800 << 10);
          engine.kernel().flushAndCheckpoint();
          RedoLog redo = engine.kernel().redo();
          // In this order, a delay between the two reads can only lower the difference.
          files.observe((_, _, _) -> backlog.accumulate(redo.newestLsn() - redo.durableLsn()));
          engine.diagnostics().flushMemtables();
          redo.flush();
        });
    assertThat(backlog.get()).isBetween(1L, 10L * PageLayout.PAGE_BYTES);
  }

  @Test
  void filtersSpareMostReadsOfAbsentKeysAndTheCacheRepeatedOnes() {
    IntStream.range(0, 1000).forEach(i -> put(3 * i, 50));
    engine.diagnostics().compactLsmTrees();
    long before = blockReads("hits") + blockReads("misses");
    IntStream.range(0, 1000).forEach(i -> assertThat(tree.get(key(3 * i + 1))).isNull());
    assertThat(blockReads("hits") + blockReads("misses") - before).isLessThan(50);

    assertScan(null, null, false);
    long misses = blockReads("misses");
    model.forEach((key, value) -> assertThat(tree.get(key)).isEqualTo(value));
    assertThat(blockReads("misses")).isEqualTo(misses);
  }

  @Test
  void indexesAndFiltersStayWithinTheirCacheAndAreReadAgain() {
    long limit = LsmSizes.forBufferPool(CONFIG.bufferPoolBytes()).indexCacheBytes();
    // Each block has one record, whose key is long.
    for (int i = 0; i < 2 * limit / BTree.MAX_KEY_BYTES; i++) {
      put(300 * i + 2, 8000);
    }
    engine.diagnostics().compactLsmTrees();
    assertScan(null, null, false);
    long misses = engine.status().counters().get("Xengine_index_cache_misses");

    model.forEach((key, value) -> assertThat(tree.get(key)).isEqualTo(value));

    Map<String, Long> counters = engine.status().counters();
    assertThat(counters.get("Xengine_index_cache_bytes")).isBetween(limit / 2, limit);
    assertThat(counters.get("Xengine_index_cache_misses") - misses)
        .isBetween(1L, (long) shape().level2().extents().size());
  }

  private long blockReads(String outcome) {
    return engine.status().counters().get("Xengine_block_cache_" + outcome);
  }

  @Test
  void extentsStayWithinTheirLimitUnlessOneRecordIsLarger() {
    putAll(0, 3000);
    put(1500, 9 << 20);
    engine.diagnostics().compactLsmTrees();
    restart();
    assertThat(shape().level2().extents())
        .filteredOn(extent -> extent.pageNos().length > 4)
        .singleElement()
        .matches(extent -> extent.info().records() == 1);
  }

  @Test
  void estimatesAndSamplesCoverAllSources() {
    putAll(0, 6000);
    engine.diagnostics().compactLsmTrees();
    putAll(6000, 3000);
    assertThat(tree.estimate(key(3000), key(8000))).isBetween(4000L, 6000L);
    assertThat(tree.estimate(key(5990), key(6010))).isEqualTo(20);
    assertThat(
            tree.sample(8).stream()
                .mapToDouble(leaf -> leaf.weight() * leaf.entries().size())
                .sum())
        .isBetween(7500.0, 10_500.0);
  }

  @Test
  void checkReportsADamagedBlock() {
    putAll(0, 100);
    engine.diagnostics().compactLsmTrees();
    long pageId = PageId.of(tree.spaceId(), shape().level2().extents().getFirst().pageNos()[0]);
    flipByte(pageId);
    assertThat(engine.diagnostics().check())
        .anyMatch(finding -> finding.contains("block 0 of extent"));
    flipByte(pageId);
  }

  private void flipByte(long pageId) {
    Mtr mtr = engine.kernel().begin();
    PageRef page = mtr.fix(pageId, Latch.EXCLUSIVE);
    mtr.putByte(page, 2000, ~page.getByte(2000));
    mtr.commit();
  }
}
