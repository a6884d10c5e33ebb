package io.polarj.sql.plan.access;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.estimate.RangeSize;
import io.polarj.sql.plan.estimate.Restriction;
import io.polarj.sql.plan.estimate.SubQueryValues;
import io.polarj.sql.plan.estimate.TableEstimates;
import io.polarj.sql.plan.range.RangePlan;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Estimates the size of index ranges: by dives if their values are known during planning, and
 * otherwise from the shape of the conditions and the table's statistics.
 */
final class RangeEstimates {
  /** The share of one value in a column without statistics. */
  private static final double SHARE_OF_VALUE = 0.1;

  private final TableDef def;
  private final TableEstimates statistics;
  private final PlanContext context;
  private final Compilation compilation;
  private final boolean locks;

  RangeEstimates(TableDef def, PlanContext context, Compilation compilation, boolean locks) {
    this.def = def;
    this.statistics = context.estimates(def);
    this.context = context;
    this.compilation = compilation;
    this.locks = locks;
  }

  /** For ranges that skip no columns. */
  RangeSize of(IndexRanges ranges) {
    if (!ranges.keyed()) {
      return new RangeSize(statistics.rows(), 1, true);
    }
    if (ranges.type() == AccessType.POINT) {
      return RangeSize.ONE_ROW;
    }
    IndexRanges known =
        context.parametersKnown() && !listsUniqueKeys(ranges) ? ranges.peekable(compilation) : null;
    if (known == null) {
      return guessed(ranges);
    }
    return context
        .values()
        .size(
            context.ordinal(def),
            statistics.table(),
            known.index(),
            known.skipped(),
            known.restriction(),
            1,
            () -> known.compile(compilation))
        .map(size -> size.wholeIndex() ? new RangeSize(statistics.rows(), 1, true) : size)
        .orElseGet(() -> guessed(ranges));
  }

  /** Each key of such a list finds at most one row, whatever its values are. */
  private static boolean listsUniqueKeys(IndexRanges ranges) {
    int columns = ranges.index().columns().size();
    return ranges.index().unique()
        && ranges.listedColumns() == columns
        && IntStream.range(0, columns).noneMatch(i -> ranges.layout().column(i).nullable());
  }

  private RangeSize guessed(IndexRanges ranges) {
    int listed = ranges.listedColumns();
    double dives = ranges.dives() * subQueryRows(ranges.subQuery());
    double rows =
        listed == 0
            ? statistics.rows()
            : listed > ranges.index().columns().size() && listed == ranges.layout().size()
                ? dives
                : dives
                    * statistics.rowsPerKey(
                        ranges.index(), Math.min(listed, ranges.index().columns().size()));
    return new RangeSize(
        Math.max(1, Math.min(rows, statistics.rows()) * share(ranges, listed)), dives, false);
  }

  /** A locking read prefers lookups however many there are. */
  private double subQueryRows(Restriction.InSubQuery in) {
    return in == null || locks ? 1 : Math.max(1, values(in));
  }

  /** Each distinct value is looked up once. */
  private double values(Restriction.InSubQuery in) {
    return SubQueryValues.of((RexSubQuery) in.subQuery().node(), context, compilation);
  }

  private Planned estimate(Restriction.InSubQuery in) {
    return compilation.subQueries().estimate((RexSubQuery) in.subQuery().node());
  }

  /** Whether matching a subquery's rows with a list of values costs less than half a scan. */
  boolean isCheaper(Restriction.InSubQuery in, double values, double scanCost) {
    Planned subQuery = estimate(in);
    return subQuery.cost() + subQuery.rows() * values < scanCost / 2;
  }

  /** The part of a list's ranges that the subquery's values select. */
  RangeSize ofLookupsInList(Restriction.InSubQuery in, RangeSize list) {
    return new RangeSize(list.rows(), Math.min(list.ranges(), subQueryRows(in)), false)
        .within(list);
  }

  /** The share of the values of a key column that the conditions allow. */
  private double share(IndexRanges ranges, int position) {
    if (position == ranges.layout().size()) {
      return 1;
    }
    int column = ranges.layout().column(position).ordinal();
    if (!ranges.restriction().restricts(column)) {
      return 1;
    }
    OptionalDouble values = statistics.distinct(ImmutableBitSet.of(column));
    return ranges
        .restriction()
        .share(column, values.isPresent() ? 1 / values.getAsDouble() : SHARE_OF_VALUE);
  }

  /** The number of distinct values of the skipped columns within the plain ranges. */
  double groups(IndexRanges skipping, RangeSize plain) {
    double allowed = 1;
    double rowsPerGroup = statistics.rows();
    for (int position = 0; position < skipping.skipped(); position++) {
      double listed =
          skipping.restriction().values(skipping.layout().column(position).ordinal(), true);
      double rowsPerPrefix = rowsPerGroup;
      rowsPerGroup = statistics.rowsPerKey(skipping.index(), position + 1);
      allowed *= Math.max(1, Double.isFinite(listed) ? listed : rowsPerPrefix / rowsPerGroup);
    }
    return Math.clamp(plain.rows() / rowsPerGroup, 1, allowed);
  }

  /** {@code plain} is the size of the same index's ranges without skipping. */
  RangeSize ofSkipScan(
      IndexRanges skipping, RangeSize plain, ToDoubleFunction<List<RexNode>> selectivity) {
    double rows = plain.rows();
    int end = Math.min(skipping.listedColumns() + 1, skipping.layout().size());
    for (int position = skipping.skipped(); position < end; position++) {
      List<RexNode> own = statistics.analyzed() ? skipping.onlyOn(position) : List.of();
      // The share of a list follows from the statistics, but that of an interval is only a guess.
      boolean guesses = own.isEmpty() || position < skipping.listedColumns();
      double matching = selectivity.applyAsDouble(own);
      // A condition on more columns, such as the whole OR of a union, rejects rows in the ranges.
      rows *=
          compilation.fields(own).cardinality() > 1
              ? Math.max(matching, share(skipping, position))
              : Math.min(matching, guesses ? share(skipping, position) : 1);
    }
    double groups = groups(skipping, plain);
    watchOneGroup(skipping, groups);
    return new RangeSize(rows, groups * skipping.dives(), false);
  }

  /** Testing the sample in each execution would be too slow, so a dive detects other sizes. */
  private void watchOneGroup(IndexRanges skipping, double groups) {
    IndexRanges known = context.parametersKnown() ? skipping.peekable(compilation) : null;
    if (known != null && known.compile(compilation) instanceof RangePlan plan) {
      statistics
          .sampleRow()
          .ifPresent(row ->
              context
                  .values()
                  .size(
                      context.ordinal(def),
                      statistics.table(),
                      known.index(),
                      known.skipped(),
                      known.restriction(),
                      groups,
                      () -> plan.inGroupOf(row)));
    }
  }
}
