package io.polarj.sql.plan.estimate;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableStatistics;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.metadata.statistics.TableHistograms;
import io.polarj.sql.plan.analysis.Conditions;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * The planner's estimates for one table. They come from the stored statistics and from index dives.
 * Without statistics, the rows per key are measured at both ends of the index, and conditions have
 * fixed selectivities. One thread, one statement.
 */
public final class TableEstimates {
  /** Fewer matching sample rows are too noisy to extrapolate. */
  private static final int SIGNIFICANT_MATCHES = 3;

  /** A join with a smaller table is cheap in any order. */
  private static final double MIN_REFERENCING_ROWS = 20_000;

  private static final int MAX_LOOKUPS = 256;

  private record Part(long index, int columns) {}

  private record Referenced(TableEstimates by, int column, List<RexNode> conditions) {}

  private final PlanContext context;
  private final Table table;
  private final Map<Part, Double> rowsPerKey = new HashMap<>();
  private final TableStatistics stored;
  private final Map<Integer, Optional<HistogramEstimates>> histograms = new HashMap<>(0);
  private final Map<Referenced, Double> skews = new HashMap<>(0);
  private List<Row> sampleRows;
  private RowSample loadedSample;
  private double rows = -1;

  /** {@code stored} is null if the table has no statistics. */
  TableEstimates(PlanContext context, Table table, TableStatistics stored) {
    this.context = context;
    this.table = table;
    this.stored = stored;
  }

  public Table table() {
    return table;
  }

  StatisticsUsed.Entry basis() {
    return new StatisticsUsed.Entry(table.def(), stored);
  }

  /** The stored count is more accurate than the engine's, unless the table has changed greatly. */
  public double rows() {
    if (rows < 0) {
      long live = table.rowCountEstimate();
      boolean valid = stored != null && live <= 2 * stored.rows() && stored.rows() <= 2 * live;
      rows = Math.max(1, valid ? stored.rows() : live);
    }
    return rows;
  }

  /** Whether statistics exist and were taken when the table had rows. */
  public boolean analyzed() {
    return stored != null && stored.rows() > 0;
  }

  /** The number of distinct combinations of the columns' values. */
  public OptionalDouble distinct(ImmutableBitSet columns) {
    if (!analyzed()) {
      return OptionalDouble.empty();
    }
    int count = columns.cardinality();
    for (IndexDef index : table.def().indexes()) {
      OptionalLong keys = stored.distinctKeys(index, count);
      if (keys.isPresent()
          && index.columns().stream()
              .limit(count)
              .allMatch(part -> part.prefixLength() == 0 && columns.get(part.column()))) {
        return OptionalDouble.of(scaled(keys.getAsLong()));
      }
    }
    double combinations = 1;
    for (int column : columns) {
      OptionalLong values = stored.distinctValues(table.def(), column);
      if (values.isEmpty()) {
        return OptionalDouble.empty();
      }
      combinations *= scaled(values.getAsLong());
    }
    return OptionalDouble.of(Math.min(rows(), combinations));
  }

  /** Many distinct values are assumed to grow with the table, and few to stay the same. */
  private double scaled(long distinct) {
    double current = distinct > stored.rows() / 10 ? distinct * rows() / stored.rows() : distinct;
    return Math.clamp(current, 1, rows());
  }

  /**
   * The fraction of rows that satisfy all conditions. A histogram is more precise than the sample,
   * but only the sample shows how columns are correlated.
   */
  public double selectivity(List<RexNode> conditions, int offset, Compilation compilation) {
    double ofSample = sampled(conditions, offset, compilation);
    if (TableHistograms.of(table.def()).all().isEmpty()) {
      return ofSample;
    }
    Map<HistogramEstimates, List<RexNode>> byHistogram = new LinkedHashMap<>();
    List<RexNode> others = new ArrayList<>();
    for (RexNode condition : conditions) {
      histogram(compilation.references(condition).fields(), offset)
          .filter(histogram -> histogram.canTest(condition, offset, compilation))
          .map(histogram -> byHistogram.computeIfAbsent(histogram, _ -> new ArrayList<>()))
          .orElse(others)
          .add(condition);
    }
    boolean severalColumns = byHistogram.size() > 1 || !others.isEmpty();
    if (byHistogram.isEmpty()
        || (severalColumns && ofSample * sample().size() >= SIGNIFICANT_MATCHES)) {
      return ofSample;
    }
    double share = sampled(others, offset, compilation);
    for (var entry : byHistogram.entrySet()) {
      share *= entry.getKey().selectivity(entry.getValue(), offset, compilation);
    }
    return Math.clamp(share, 1 / rows(), 1);
  }

  /** The usable histogram of the fields, if they are one column of this table. */
  private Optional<HistogramEstimates> histogram(ImmutableBitSet fields, int offset) {
    List<ColumnDef> columns = table.def().columns();
    int column = fields.cardinality() == 1 ? fields.nth(0) - offset : -1;
    return column < 0 || column >= columns.size()
        ? Optional.empty()
        : histograms.computeIfAbsent(
            column,
            _ ->
                Optional.ofNullable(
                        TableHistograms.of(table.def()).find(columns.get(column).name()))
                    .filter(HistogramEstimates::isUsable)
                    .map(histogram -> new HistogramEstimates(context, histogram, columns.size())));
  }

  /**
   * The conditions that the sample can test are tested together, which accounts for correlated
   * columns and for the two bounds of a range.
   */
  private double sampled(List<RexNode> conditions, int offset, Compilation compilation) {
    if (!analyzed() || conditions.isEmpty()) {
      return Conditions.selectivity(conditions);
    }
    RowSample sample = sample();
    BitSet matchingAll = new BitSet();
    matchingAll.set(0, sample.size());
    // Conditions on the same columns often imply each other, so only the strictest one counts.
    Map<ImmutableBitSet, Double> strictest = new HashMap<>();
    double untested = 1;
    for (RexNode condition : conditions) {
      OptionalDouble ofEquality = equality(condition, offset, compilation);
      Optional<BitSet> matching = sample.matches(condition, offset, compilation);
      if (matching.isPresent()) {
        matchingAll.and(matching.get());
        strictest.merge(
            compilation.references(condition).fields(),
            fraction(matching.get().cardinality(), ofEquality),
            Math::min);
      } else {
        untested *= ofEquality.orElse(Conditions.selectivity(condition));
      }
    }
    double tested = strictest.values().stream().reduce(1.0, (a, b) -> a * b);
    boolean averages =
        conditions.stream().anyMatch(each -> equality(each, offset, compilation).isPresent());
    int matches = matchingAll.cardinality();
    return sample.size() == 0
        ? untested
        : untested
            * (averages ? fraction(matches, OptionalDouble.of(tested)) : fraction(matches, tested));
  }

  private List<Row> sampleRows() {
    if (sampleRows == null) {
      sampleRows = context.sample(table);
    }
    return sampleRows;
  }

  private RowSample sample() {
    if (loadedSample == null) {
      loadedSample =
          new RowSample(
              context,
              sampleRows().stream().<IntFunction<Object>>map(row -> row::get).toList(),
              table.def().columns().size());
    }
    return loadedSample;
  }

  /** One row of the stored sample, if there is one. */
  public Optional<Row> sampleRow() {
    return analyzed() && !sampleRows().isEmpty()
        ? Optional.of(sampleRows().get(sampleRows().size() / 2))
        : Optional.empty();
  }

  /**
   * How much more often the rows that a column of another table references satisfy the conditions
   * than all rows of this table do. Sales, for example, reference only a few years of a calendar.
   * The column has the integers of this table's primary key.
   */
  public double skewOfReferenced(
      TableEstimates other,
      int column,
      List<RexNode> conditions,
      int offset,
      Compilation compilation) {
    double usedShare = other.distinct(ImmutableBitSet.of(column)).orElse(rows()) / rows();
    if (usedShare > 0.5
        || other.rows() < Math.max(rows(), MIN_REFERENCING_ROWS)
        || other.sampleRows().isEmpty()) {
      return 1;
    }
    return skews.computeIfAbsent(
        new Referenced(other, column, conditions),
        _ -> {
          double ofAll = selectivity(conditions, offset, compilation);
          double ifAllAreReferenced = Math.min(1, ofAll / usedShare);
          if (ifAllAreReferenced * MAX_LOOKUPS < 1) {
            return ifAllAreReferenced / ofAll;
          }
          RowSample referenced =
              referencedRows(
                  other.sampleRows(), column, compilation.fields(conditions).shift(-offset));
          BitSet matching = new BitSet();
          matching.set(0, referenced.size());
          for (RexNode condition : conditions) {
            Optional<BitSet> own = referenced.matches(condition, offset, compilation);
            if (own.isEmpty()) {
              return 1.0;
            }
            matching.and(own.get());
          }
          return Math.min(ifAllAreReferenced, (matching.cardinality() + 0.5) / referenced.size())
              / ofAll;
        });
  }

  /** These columns of the rows that evenly spaced rows of another table's sample reference. */
  private RowSample referencedRows(List<Row> referencing, int column, ImmutableBitSet columns) {
    List<IntFunction<Object>> found = new ArrayList<>();
    int width = table.def().columns().size();
    Transaction sampling = context.beginSampling();
    try {
      for (int i = 0; i < referencing.size(); i += Math.ceilDiv(referencing.size(), MAX_LOOKUPS)) {
        Object key = referencing.get(i).get(column);
        Row row =
            key == null
                ? null
                : table.get(
                    sampling,
                    table.def().primary(),
                    new Object[] {key},
                    ReadMode.SNAPSHOT.deferringLongValues());
        if (row != null) {
          Object[] values = new Object[width];
          columns.forEachInt(each -> values[each] = row.get(each));
          found.add(each -> values[each]);
        }
      }
    } finally {
      sampling.commit();
    }
    return new RowSample(context, found, width);
  }

  /** If the sample can easily miss a value of average frequency, few matches keep that average. */
  private double fraction(int matches, OptionalDouble average) {
    double share = average.orElse(1);
    return matches < SIGNIFICANT_MATCHES && share * sample().size() < SIGNIFICANT_MATCHES
        ? share
        : fraction(matches, share);
  }

  /** With few matches, the sample only limits the estimate that was made without it. */
  private double fraction(int matches, double otherEstimate) {
    return matches >= SIGNIFICANT_MATCHES
        ? (double) matches / sample().size()
        : Math.min(otherEstimate, (matches + 0.5) / sample().size());
  }

  /** The average selectivity of {@code column = value}, if the condition has that form. */
  private OptionalDouble equality(RexNode condition, int offset, Compilation compilation) {
    ImmutableBitSet own = ImmutableBitSet.range(offset, offset + table.def().columns().size());
    if (condition.isA(SqlKind.EQUALS)
        && compilation.references(condition).fields().intersect(own).cardinality() == 1) {
      for (RexNode operand : ((RexCall) condition).getOperands()) {
        if (operand instanceof RexInputRef column && own.get(column.getIndex())) {
          return distinct(ImmutableBitSet.of(column.getIndex() - offset)).stream()
              .map(values -> 1 / values)
              .findFirst();
        }
      }
    }
    return OptionalDouble.empty();
  }

  /** The average number of rows per distinct value of the index's leading columns. */
  public double rowsPerKey(IndexDef index, int columns) {
    if (index.unique() && columns == index.columns().size()) {
      return 1;
    }
    OptionalLong keys = analyzed() ? stored.distinctKeys(index, columns) : OptionalLong.empty();
    if (keys.isPresent()) {
      return rows() / scaled(keys.getAsLong());
    }
    return rowsPerKey.computeIfAbsent(
        new Part(index.id(), columns),
        part -> {
          Object[] first = edgeKey(index, columns, false);
          Object[] last = edgeKey(index, columns, true);
          if (first == null || last == null) {
            return 1.0;
          }
          double a = table.rangeEstimate(index, KeyRange.prefix(first));
          double b = table.rangeEstimate(index, KeyRange.prefix(last));
          return Math.max(1, (a + b) / 2);
        });
  }

  private Object[] edgeKey(IndexDef index, int columns, boolean reverse) {
    Transaction sampling = context.beginSampling();
    try (RowCursor cursor =
        table.scan(
            sampling,
            index,
            KeyRange.ALL,
            reverse,
            false,
            ReadMode.SNAPSHOT.deferringLongValues())) {
      Row row = cursor.next();
      if (row == null) {
        return null;
      }
      Object[] key = new Object[columns];
      for (int i = 0; i < columns; i++) {
        IndexColumn part = index.columns().get(i);
        key[i] = part.prefixLength() > 0 ? null : row.get(part.column());
      }
      return key;
    } finally {
      sampling.commit();
    }
  }
}
