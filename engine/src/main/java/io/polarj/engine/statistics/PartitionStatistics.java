package io.polarj.engine.statistics;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.TableStatistics;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.table.RecordSamples;
import io.polarj.engine.table.TableData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Combines the statistics of the leaves of a partitioned table. Rows and bytes add up. Distinct
 * values add up only as far as the leaves' sampled rows do not share them. One use.
 */
final class PartitionStatistics {
  private static final int SAMPLE_ROWS = 512;
  private static final int SAMPLE_BYTES = 64 << 10;

  /** The most leaves whose sampled rows are kept. */
  private static final int COMPARED_LEAVES = 32;

  private record Leaf(TableDef def, TableStatistics statistics) {}

  private record Sample(long tableRows, List<Row> rows) {}

  private final TableData parent;
  private final List<Leaf> leaves = new ArrayList<>();
  private final List<Sample> samples = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(0);
  private int filledLeaves;

  PartitionStatistics(TableData parent) {
    this.parent = parent;
  }

  void add(TableData leaf, TableStatistics statistics, List<byte[]> sampleRows) {
    leaves.add(new Leaf(leaf.def(), statistics));
    if (sampleRows.isEmpty()) {
      return;
    }
    Sample sample =
        new Sample(
            statistics.rows(),
            sampleRows.stream().map(value -> RecordSamples.row(leaf, value)).toList());
    int slot = random.nextInt(++filledLeaves);
    if (samples.size() < COMPARED_LEAVES) {
      samples.add(sample);
    } else if (slot < COMPARED_LEAVES) {
      samples.set(slot, sample);
    }
  }

  TableStatistics statistics(long nowMillis) {
    TableDef def = parent.def();
    Map<Long, TableStatistics.Index> indexes = new HashMap<>();
    for (int i = 0; i < def.indexes().size(); i++) {
      indexes.put(def.indexes().get(i).id(), index(i));
    }
    List<Long> distinctValues =
        IntStream.range(0, samples.isEmpty() ? 0 : def.columns().size())
            .mapToObj(column ->
                distinct(
                    List.of(column),
                    leaf -> leaf.statistics.distinctValues(leaf.def, column).orElse(0)))
            .toList();
    long rows = leaves.stream().mapToLong(leaf -> leaf.statistics.rows()).sum();
    return new TableStatistics(def.version(), nowMillis, rows, indexes, distinctValues);
  }

  private TableStatistics.Index index(int position) {
    Function<Leaf, TableStatistics.Index> ofLeaf =
        leaf -> leaf.statistics.indexes().get(leaf.def.indexes().get(position).id());
    List<Integer> columns =
        parent.def().indexes().get(position).columns().stream().map(IndexColumn::column).toList();
    List<Long> distinctKeys = new ArrayList<>();
    for (int i = 0; i < ofLeaf.apply(leaves.getFirst()).distinctKeys().size(); i++) {
      int last = i;
      long keys =
          distinct(
              columns.subList(0, last + 1), leaf -> ofLeaf.apply(leaf).distinctKeys().get(last));
      distinctKeys.add(i == 0 ? keys : Math.max(keys, distinctKeys.getLast()));
    }
    return new TableStatistics.Index(
        leaves.stream().map(ofLeaf).mapToLong(TableStatistics.Index::bytes).sum(), distinctKeys);
  }

  private long distinct(List<Integer> columns, ToLongFunction<Leaf> inLeaf) {
    Set<List<Object>> union = new HashSet<>();
    long separately = 0;
    for (Sample sample : samples) {
      Set<List<Object>> values =
          sample.rows.stream().map(row -> valuesOf(row, columns)).collect(Collectors.toSet());
      separately += values.size();
      union.addAll(values);
    }
    LongSummaryStatistics counts = leaves.stream().mapToLong(inLeaf).summaryStatistics();
    // The share is 1 if the samples have no value in common, and 0 if they are all the same.
    double share =
        samples.size() < 2
            ? 1
            : ((double) union.size() * samples.size() / separately - 1) / (samples.size() - 1);
    return counts.getMax() + Math.round(share * (counts.getSum() - counts.getMax()));
  }

  private static List<Object> valuesOf(Row row, List<Integer> columns) {
    return columns.stream()
        .map(row::get)
        .map(value -> value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value)
        .toList();
  }

  /** Rows of the leaves in proportion to their sizes, as records of the partitioned table. */
  List<byte[]> sampleRows() {
    double total = samples.stream().mapToLong(Sample::tableRows).sum();
    double share = Math.min(1, SAMPLE_ROWS / total);
    List<byte[]> records = new ArrayList<>();
    for (Sample sample : samples) {
      double chance = share * sample.tableRows / sample.rows.size();
      sample.rows.stream()
          .filter(_ -> random.nextDouble() < chance)
          .forEach(row -> records.add(RecordSamples.record(parent, row)));
    }
    long bytes = records.stream().mapToLong(record -> record.length).sum();
    records.removeIf(_ -> random.nextDouble() * bytes > SAMPLE_BYTES);
    return records;
  }
}
