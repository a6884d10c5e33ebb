package io.polarj.engine.statistics;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.TableStatistics;
import io.polarj.engine.btree.TreeSample.Entry;
import io.polarj.engine.btree.TreeSample.Leaf;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.table.IndexTree;
import io.polarj.engine.table.RecordSamples;
import io.polarj.engine.table.TableData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** Computes a table's statistics from a sample of the leaves of each index. One use. */
final class TableSampler {
  private static final int DEFAULT_LEAVES = 64;
  private static final int MIN_LEAVES = 8;
  private static final int MAX_LEAVES = 1024;
  private static final int MAX_SAMPLE_ROWS = 512;
  private static final int MAX_SAMPLE_BYTES = 64 << 10;

  private final TableData table;
  private final int leavesPerIndex;
  private final List<Leaf> clustered;
  private final long rows;

  /** The {@code partitions} of a table share the default number of sampled leaves. */
  TableSampler(TableData table, int partitions) {
    this.table = table;
    String option = table.def().options().getOrDefault("STATS_SAMPLE_PAGES", "");
    leavesPerIndex =
        option.matches("[1-9]\\d{0,8}")
            ? Math.min(MAX_LEAVES, Integer.parseInt(option))
            : Math.max(MIN_LEAVES, DEFAULT_LEAVES / partitions);
    clustered = RecordSamples.leaves(table.clustered(), leavesPerIndex);
    rows = Math.round(records(clustered));
  }

  private static double records(List<Leaf> leaves) {
    return leaves.stream().mapToDouble(leaf -> leaf.weight() * leaf.entries().size()).sum();
  }

  TableStatistics statistics(long nowMillis) {
    Map<Long, TableStatistics.Index> indexes = new HashMap<>();
    indexes.put(table.clustered().def().id(), index(table.clustered(), clustered));
    for (IndexTree index : table.secondaries()) {
      indexes.put(index.def().id(), index(index, RecordSamples.leaves(index, leavesPerIndex)));
    }
    return new TableStatistics(table.def().version(), nowMillis, rows, indexes, distinctValues());
  }

  private TableStatistics.Index index(IndexTree index, List<Leaf> leaves) {
    List<Long> distinct = new ArrayList<>();
    int columns = index.def().kind() == IndexKind.BTREE ? index.def().columns().size() : 0;
    double records = records(leaves);
    for (int prefix = 1; prefix <= columns; prefix++) {
      double keys = distinctKeys(index.codec(), prefix, leaves);
      // The indexes have different samples. Scaling makes a unique key agree with the row count.
      double scaled = keys > records / 10 ? keys / records * rows : keys;
      long shorter = distinct.isEmpty() ? 0 : distinct.getLast();
      distinct.add(Math.clamp(Math.round(scaled), shorter, rows));
    }
    return new TableStatistics.Index(index.tree().storedBytes(leaves), distinct);
  }

  /**
   * Extrapolates how often adjacent keys differ. If most sampled leaves hold a single key, the
   * sample has probably seen every key, and the number seen is more accurate.
   */
  private static double distinctKeys(KeyCodec codec, int parts, List<Leaf> leaves) {
    long seen = 0;
    double extrapolated = 0;
    boolean complete = true;
    byte[] previous = null;
    for (Leaf leaf : leaves) {
      int size = leaf.entries().size();
      int changes = 0;
      for (int i = 0; i < size; i++) {
        byte[] key = leaf.entries().get(i).key();
        key = Arrays.copyOf(key, codec.prefixLength(key, parts));
        if (!Arrays.equals(previous, key)) {
          seen++;
          changes += i > 0 ? 1 : 0;
        }
        previous = key;
      }
      extrapolated += leaf.weight() * (size > 1 ? changes * size / (size - 1.0) : size);
      complete &= leaf.weight() == 1;
    }
    return complete || seen <= leaves.size() / 2 ? seen : Math.max((double) seen, extrapolated);
  }

  private List<Long> distinctValues() {
    List<List<Row>> leaves = new ArrayList<>();
    for (Leaf leaf : clustered) {
      leaves.add(
          leaf.entries().stream()
              .filter(entry -> entry.value() != null)
              .map(entry -> RecordSamples.row(table, entry.value()))
              .toList());
    }
    long sampled = leaves.stream().mapToLong(List::size).sum();
    List<Long> distinct = new ArrayList<>();
    for (int column = 0; sampled > 0 && column < table.def().columns().size(); column++) {
      distinct.add(distinctValues(leaves, column, Math.min(1, (double) sampled / rows)));
    }
    return distinct;
  }

  /**
   * The first-order jackknife estimator of Haas and Stokes. A value counts once per leaf, because
   * the rows of a leaf are not independent samples.
   */
  private static long distinctValues(List<List<Row>> leaves, int column, double sampledFraction) {
    Map<Object, Integer> leafCounts = new HashMap<>();
    long occurrences = 0;
    for (List<Row> leaf : leaves) {
      Set<Object> values = new HashSet<>();
      for (Row row : leaf) {
        Object value = row.get(column);
        if (value != null) {
          values.add(value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value);
        }
      }
      values.forEach(value -> leafCounts.merge(value, 1, Integer::sum));
      occurrences += values.size();
    }
    if (occurrences == 0) {
      return 0;
    }
    long singles = leafCounts.values().stream().filter(count -> count == 1).count();
    return Math.round(leafCounts.size() / (1 - (1 - sampledFraction) * singles / occurrences));
  }

  /** Clustered records at equal distances in key order. Rows in overflow pages are left out. */
  List<byte[]> sampleRows() {
    double bytes = 0;
    double candidates = 0;
    double maxWeight = 1;
    for (Leaf leaf : clustered) {
      maxWeight = Math.max(maxWeight, leaf.weight());
      for (Entry entry : leaf.entries()) {
        candidates += entry.value() == null ? 0 : leaf.weight();
        bytes += entry.value() == null ? 0 : leaf.weight() * entry.value().length;
      }
    }
    double step =
        Math.max(maxWeight, Math.max(candidates / MAX_SAMPLE_ROWS, bytes / MAX_SAMPLE_BYTES));
    // A random position within each step avoids aliasing with periodic data.
    SplittableRandom random = new SplittableRandom(rows);
    List<byte[]> sample = new ArrayList<>();
    double position = 0;
    double next = random.nextDouble(step);
    for (Leaf leaf : clustered) {
      for (Entry entry : leaf.entries()) {
        position += entry.value() == null ? 0 : leaf.weight();
        if (position > next && entry.value() != null) {
          sample.add(entry.value());
          next = sample.size() * step + random.nextDouble(step);
        }
      }
    }
    return sample;
  }
}
