package io.polarj.sql.exec.admin;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.StoredRowMemory;
import io.polarj.sql.metadata.statistics.BoundText;
import io.polarj.sql.metadata.statistics.Histogram;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Builds histograms from a uniform sample of a table's rows, which one scan draws. Single-use. */
@NullMarked
final class HistogramBuilder {
  private static final int NUMBER_BYTES = 48;
  private static final int STRING_BYTES = 160;
  private static final long ROW_BYTES = 64;
  private static final int MAX_SAMPLE_ROWS = 1 << 24;

  /** A value of the sample, and how often it occurs. */
  private record Run(Object value, int rows) {}

  private final Table table;
  private final int[] columns;
  private final Session session;
  private final List<@Nullable Object[]> sample = new ArrayList<>();
  private long rows;

  private HistogramBuilder(Table table, int[] columns, Session session) {
    this.table = table;
    this.columns = columns;
    this.session = session;
  }

  static List<Histogram> build(Table table, int[] columns, int buckets, Session session) {
    HistogramBuilder builder = new HistogramBuilder(table, columns, session);
    try (Allocation memory = session.memory().allocate()) {
      StoredRowMemory.run(session.memory(), () -> builder.drawSample(memory));
      return IntStream.range(0, columns.length)
          .mapToObj(at -> builder.histogram(at, buckets))
          .toList();
    }
  }

  private ColumnDef column(int position) {
    return table.def().columns().get(columns[position]);
  }

  /** Reservoir sampling, with a fixed seed so that equal tables get equal histograms. */
  private void drawSample(Allocation memory) {
    long rowBytes =
        ROW_BYTES
            + IntStream.range(0, columns.length)
                .map(at -> MySqlTypes.isString(column(at).type()) ? STRING_BYTES : NUMBER_BYTES)
                .sum();
    long capacity =
        Math.clamp(
            session.variable(QueryVariables.HISTOGRAM_MEMORY) / rowBytes, 1, MAX_SAMPLE_ROWS);
    SplittableRandom random = new SplittableRandom(0);
    try (RowCursor cursor =
        table.scan(
            session.transactions().require(),
            table.def().primary(),
            KeyRange.ALL,
            false,
            false,
            ReadMode.SNAPSHOT.deferringLongValues())) {
      for (Row row = cursor.next(); row != null; row = cursor.next()) {
        session.checkInterrupted();
        if (++rows <= capacity) {
          memory.add(rowBytes);
          sample.add(values(row));
        } else {
          long place = random.nextLong(rows);
          if (place < capacity) {
            sample.set((int) place, values(row));
          }
        }
      }
    }
  }

  private @Nullable Object[] values(Row row) {
    @Nullable Object[] values = new Object[columns.length];
    Arrays.setAll(
        values,
        at ->
            column(at).type().members().isEmpty()
                ? shortened(row.get(columns[at]))
                : row.get(columns[at]));
    return values;
  }

  private static @Nullable Object shortened(@Nullable Object value) {
    int limit = Histogram.MAX_STRING_LENGTH;
    return switch (value) {
      case String text when text.codePointCount(0, text.length()) > limit ->
          text.substring(0, text.offsetByCodePoints(0, limit));
      case byte[] bytes when bytes.length > limit -> Arrays.copyOf(bytes, limit);
      case null, default -> value;
    };
  }

  private Histogram histogram(int position, int maxBuckets) {
    List<Run> runs = runs(position);
    int total = Math.max(1, sample.size());
    double rate = rows == 0 ? 1 : (double) sample.size() / rows;
    List<Histogram.Bucket> buckets = new ArrayList<>();
    long counted = 0;
    for (List<Run> bucket :
        divided(runs, runs.size() <= maxBuckets ? 0 : smallestHeight(runs, maxBuckets))) {
      counted += bucket.stream().mapToLong(Run::rows).sum();
      buckets.add(
          new Histogram.Bucket(
              BoundText.of(bucket.getFirst().value),
              BoundText.of(bucket.getLast().value),
              (double) counted / total,
              distinctValues(bucket, rate)));
    }
    return new Histogram(
        column(position).name(),
        buckets,
        maxBuckets,
        (double) (sample.size() - counted) / total,
        rate,
        session.statementTime().toEpochMilli());
  }

  /** The column's values other than NULL, in their order. */
  private List<Run> runs(int position) {
    ValueOrder order = ValueOrder.of(column(position).type());
    List<Object> values =
        sample.stream()
            .map(row -> row[position])
            .filter(Objects::nonNull)
            .sorted((a, b) -> {
              session.checkInterrupted();
              return order.compare(a, b);
            })
            .toList();
    List<Run> runs = new ArrayList<>();
    for (int first = 0, end = 1; end <= values.size(); end++) {
      if (end == values.size() || order.compare(values.get(first), values.get(end)) != 0) {
        runs.add(new Run(values.get(first), end - first));
        first = end;
      }
    }
    return runs;
  }

  /** The fewest rows per bucket for which the buckets suffice. */
  private int smallestHeight(List<Run> runs, int maxBuckets) {
    int low = 1;
    int high = sample.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (divided(runs, middle).size() <= maxBuckets) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return high;
  }

  /** Only a bucket with a single value can exceed the height. */
  private static List<List<Run>> divided(List<Run> runs, int height) {
    List<List<Run>> buckets = new ArrayList<>();
    long filled = 0;
    for (int first = 0, end = 1; end <= runs.size(); end++) {
      filled += runs.get(end - 1).rows;
      if (end == runs.size() || filled + runs.get(end).rows > height) {
        buckets.add(runs.subList(first, end));
        first = end;
        filled = 0;
      }
    }
    return buckets;
  }

  /** Each value that a sample has only once stands for some that it has missed. */
  private static long distinctValues(List<Run> bucket, double rate) {
    long rare = bucket.size() == 1 ? 0 : bucket.stream().filter(run -> run.rows == 1).count();
    return bucket.size() + Math.round(rare * (Math.sqrt(1 / rate) - 1));
  }
}
