package io.polarj.engine.statistics;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.Statistics;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableStatistics;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.Modifier;
import io.polarj.engine.btree.TreeCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.partition.PartitionedTable;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.RecordSamples;
import io.polarj.platform.clock.SystemClock;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/**
 * Keeps each table's statistics in two rows of the dictionary's tree: a summary, which is cached,
 * and a sample of rows, which the planner reads on demand. Each row is valid without the other.
 * Writing the summary logs a STATISTICS record, on which replicas reload it. The catalog version
 * does not change. Thread-safe.
 */
public final class StatisticsStore implements Statistics {
  private static final byte SAMPLE = 'Y';
  private static final byte SUMMARY = 'Z';

  private static final int SUMMARIES_PER_STEP = 1024;

  /** The cached summaries. They include those of all tables below {@code unreadFrom}. */
  public record Summaries(PMap<Long, TableStatistics> byId, long unreadFrom) {
    private static final Summaries UNREAD = new Summaries(TreePMap.empty(), 0);

    private Summaries with(long tableId, TableStatistics summary) {
      return new Summaries(
          summary == null ? byId.minus(tableId) : byId.plus(tableId, summary), unreadFrom);
    }

    /** A cached summary stays, because it can be newer than the one that was read. */
    private Summaries withRead(Map<Long, TableStatistics> read, long end) {
      Map<Long, TableStatistics> added = new HashMap<>(read);
      added.keySet().removeIf(byId::containsKey);
      return new Summaries(byId.plusAll(added), Math.max(unreadFrom, end));
    }
  }

  private final BTree tree;
  private final Kernel kernel;
  private final AtomicReference<Summaries> summaries = new AtomicReference<>(Summaries.UNREAD);

  private StatisticsStore(BTree dictionary, Kernel kernel) {
    this.tree = dictionary;
    this.kernel = kernel;
  }

  public static StatisticsStore ofPrimary(BTree dictionary, Kernel kernel) {
    return new StatisticsStore(dictionary, kernel);
  }

  public static StatisticsStore ofReplica(BTree dictionary) {
    return new StatisticsStore(dictionary, null);
  }

  private static byte[] key(byte kind, long tableId) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(kind).putLong(tableId).array();
  }

  /** Discards the cache, and reads the first summaries. */
  public void reload() {
    summaries.set(Summaries.UNREAD);
    loadMore();
  }

  /** Reads the next few summaries, unless all are cached. One thread at a time. */
  public void loadMore() {
    long from = summaries().unreadFrom;
    if (from == Long.MAX_VALUE) {
      return;
    }
    NavigableMap<Long, TableStatistics> read = new TreeMap<>();
    TreeCursor rows =
        tree.scan(new KeyBounds(key(SUMMARY, from), KeyBounds.after(new byte[] {SUMMARY})), false);
    while (read.size() < SUMMARIES_PER_STEP && rows.next()) {
      read.put(ByteBuffer.wrap(rows.key()).getLong(1), StatisticsCodec.decodeSummary(rows.value()));
    }
    long end = read.size() < SUMMARIES_PER_STEP ? Long.MAX_VALUE : read.lastKey() + 1;
    summaries.updateAndGet(cached -> cached.withRead(read, end));
  }

  public Summaries summaries() {
    return summaries.get();
  }

  /** Continues from the {@link #summaries} of another store on the same dictionary. */
  public void adopt(Summaries others) {
    summaries.set(others);
  }

  /** Reads a table's summary after its STATISTICS record has been applied. */
  public void reload(long tableId) {
    cache(tableId, read(tableId));
  }

  private TableStatistics read(long tableId) {
    byte[] stored = tree.get(key(SUMMARY, tableId));
    return stored == null ? null : StatisticsCodec.decodeSummary(stored);
  }

  private void cache(long tableId, TableStatistics summary) {
    summaries.updateAndGet(cached -> cached.with(tableId, summary));
  }

  @Override
  public TableStatistics of(TableDef table) {
    return of(table.id());
  }

  @Override
  public TableStatistics of(Partition leaf) {
    return of(leaf.tableId());
  }

  private TableStatistics of(long tableId) {
    Summaries cached = summaries();
    TableStatistics summary = cached.byId.get(tableId);
    if (summary != null || tableId < cached.unreadFrom) {
      return summary;
    }
    TableStatistics read = read(tableId);
    return read == null
        ? null
        : summaries.updateAndGet(now -> now.withRead(Map.of(tableId, read), 0)).byId.get(tableId);
  }

  @Override
  public List<Row> sample(Table table) {
    byte[] stored = of(table.def()) == null ? null : tree.get(key(SAMPLE, table.def().id()));
    Table unpartitioned =
        table instanceof PartitionedTable partitioned ? partitioned.parent() : table;
    if (stored == null || !(unpartitioned instanceof EngineTable own)) {
      return List.of();
    }
    return StatisticsCodec.decodeSample(stored, table.def().version()).stream()
        .map(value -> RecordSamples.row(own.data(), value))
        .toList();
  }

  @Override
  public boolean analyze(Table table) {
    if (kernel != null && table instanceof PartitionedTable partitioned) {
      analyzeLeaves(partitioned);
      return true;
    }
    if (kernel == null || !(table instanceof EngineTable own)) {
      return false;
    }
    kernel.throttle().awaitSpaceToBegin();
    TableSampler sampler = new TableSampler(own.data(), 1);
    TableStatistics summary = sampler.statistics(SystemClock.INSTANCE.wallMillis());
    byte[] sample = StatisticsCodec.encodeSample(table.def().version(), sampler.sampleRows());
    own.changedRows().reset();
    own.rowCount().correct(summary.rows());
    // Statistics can be computed again, so they do not wait for a synchronous standby.
    kernel.log().waitDurable(store(table.def().id(), summary, sample));
    return true;
  }

  /** Each leaf gets a summary. Only the partitioned table gets a sample. */
  private void analyzeLeaves(PartitionedTable table) {
    long now = SystemClock.INSTANCE.wallMillis();
    PartitionStatistics combined = new PartitionStatistics(table.parent().data());
    for (int i = 0; i < table.leafCount(); i++) {
      kernel.throttle().awaitSpaceToBegin();
      EngineTable leaf = table.leaf(i);
      TableSampler sampler = new TableSampler(leaf.data(), table.leafCount());
      TableStatistics summary = sampler.statistics(now);
      leaf.rowCount().correct(summary.rows());
      TableStatistics reported = withIndexIds(summary, leaf.def(), table.def());
      TableStatistics stored = of(leaf.def());
      if (stored == null
          || stored.rows() != reported.rows()
          || !stored.indexes().equals(reported.indexes())) {
        store(
            leaf.def().id(),
            reported,
            StatisticsCodec.encodeSample(leaf.def().version(), List.of()));
      }
      combined.add(leaf.data(), summary, sampler.sampleRows());
    }
    byte[] sample = StatisticsCodec.encodeSample(table.def().version(), combined.sampleRows());
    IntStream.range(0, table.leafCount()).forEach(i -> table.leaf(i).changedRows().reset());
    kernel.log().waitDurable(store(table.def().id(), combined.statistics(now), sample));
  }

  private static TableStatistics withIndexIds(
      TableStatistics summary, TableDef leaf, TableDef table) {
    Map<Long, TableStatistics.Index> indexes = new HashMap<>();
    for (int i = 0; i < table.indexes().size(); i++) {
      indexes.put(table.indexes().get(i).id(), summary.indexes().get(leaf.indexes().get(i).id()));
    }
    return new TableStatistics(
        summary.definitionVersion(),
        summary.sampledMillis(),
        summary.rows(),
        indexes,
        summary.distinctValues());
  }

  private synchronized long store(long tableId, TableStatistics summary, byte[] sample) {
    // The sample comes first, so that a plan made for the new summary has also seen the new sample.
    tree.put(key(SAMPLE, tableId), sample);
    writeSummary(tableId, summary);
    return kernel.redo().newestLsn();
  }

  /**
   * Removes the statistics of dropped tables. The sample goes last, because it is the search key.
   */
  synchronized void retain(Supplier<Set<Long>> existingTables) {
    Set<Long> existing = existingTables.get();
    byte[] key = tree.ceilingKey(key(SAMPLE, 0));
    while (key != null && key[0] == SAMPLE) {
      long tableId = ByteBuffer.wrap(key).getLong(1);
      if (!existing.contains(tableId)) {
        kernel.throttle().awaitSpaceToBegin();
        writeSummary(tableId, null);
        tree.remove(key);
      }
      key = tree.ceilingKey(key(SAMPLE, tableId + 1));
    }
  }

  private void writeSummary(long tableId, TableStatistics summary) {
    byte[] value = summary == null ? null : StatisticsCodec.encodeSummary(summary);
    tree.modify(
        key(SUMMARY, tableId),
        new Modifier() {
          @Override
          public byte[] apply(byte[] current) {
            return value;
          }

          @Override
          public void afterChange(Mtr mtr) {
            mtr.logical(LogicalType.STATISTICS, LogicalPayload.of(tableId));
          }
        });
    cache(tableId, summary);
  }
}
