package io.polarj.sql.plan.access;

import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.LooseScanNode;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.RangeSize;
import io.polarj.sql.plan.range.KeyColumn;
import io.polarj.sql.plan.range.KeyLayout;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/** Finds the cheapest loose index scan for an aggregation whose table starts at field 0. */
public final class LooseScans {
  /**
   * What an aggregation needs of a table: each combination of the {@code distinct} columns, with
   * the lowest and the highest values of other columns.
   */
  public record Columns(
      ImmutableBitSet distinct, ImmutableBitSet lowest, ImmutableBitSet highest) {}

  /**
   * A path and the settings of its {@link LooseScanNode}.
   *
   * @param adjacentGroups whether the rows of each group of the aggregation follow each other
   */
  public record Scan(
      AccessPath path,
      boolean lowest,
      boolean highest,
      boolean descending,
      boolean filtersGroups,
      boolean adjacentGroups) {}

  private final AccessPaths paths;
  private final PlanContext context;
  private final Compilation compilation;
  private final RangeEstimates sizes;

  public LooseScans(AccessPaths paths, PlanContext context, Compilation compilation) {
    this.paths = paths;
    this.context = context;
    this.compilation = compilation;
    this.sizes = new RangeEstimates(paths.statistics().table().def(), context, compilation, false);
  }

  /** Returns null if no index has those columns first, with enough rows in each group. */
  public Scan cheapest(
      Columns columns,
      List<RexNode> conditions,
      ImmutableBitSet needed,
      List<Request.FieldOrder> order,
      ImmutableBitSet groupBy) {
    Scan best = null;
    for (KeyLayout layout : paths.indexes()) {
      int skipped = skippedColumns(layout, columns);
      if (skipped > 0
          && paths.statistics().rowsPerKey(layout.index(), skipped) > AccessPaths.PROBE_COST) {
        AccessPaths.Goal goal = paths.goal(conditions, ImmutableBitSet.of(), needed, order);
        Scan scan =
            scan(new IndexRanges(layout, goal.plainTerms(), skipped), columns, goal, groupBy);
        best = best == null || scan.path.cost() < best.path.cost() ? scan : best;
      }
    }
    if (best != null) {
      context.values().hasRival();
    }
    return best;
  }

  /**
   * The fewest leading columns that include the distinct ones and all others but the next. Returns
   * 0 if there are none.
   */
  private static int skippedColumns(KeyLayout layout, Columns columns) {
    ImmutableBitSet distinct = columns.distinct;
    ImmutableBitSet extremes = columns.lowest.union(columns.highest);
    for (int count = 1; count <= AccessPaths.canSkip(layout); count++) {
      distinct = distinct.clear(layout.column(count - 1).ordinal());
      extremes = extremes.clear(layout.column(count - 1).ordinal());
      boolean next =
          count < layout.size()
              && layout.column(count).whole()
              && extremes.equals(ImmutableBitSet.of(layout.column(count).ordinal()));
      if (distinct.isEmpty() && (extremes.isEmpty() || next)) {
        return count;
      }
    }
    return 0;
  }

  private Scan scan(
      IndexRanges ranges, Columns columns, AccessPaths.Goal goal, ImmutableBitSet groupBy) {
    KeyLayout layout = ranges.layout();
    KeyColumn next = ranges.skipped() < layout.size() ? layout.column(ranges.skipped()) : null;
    boolean lowest = next != null && columns.lowest.get(next.ordinal());
    boolean highest = next != null && columns.highest.get(next.ordinal());
    RangeSize plain = sizes.of(new IndexRanges(layout, goal.plainTerms(), 0));
    AccessPath path = paths.path(ranges, plain, goal);
    double groups = sizes.groups(ranges, plain);
    boolean filtersGroups = filtersGroups(path, ranges);
    // Without MIN, MAX and conditions within a group, the entry that finds it is enough.
    boolean probeSuffices =
        !lowest
            && !highest
            && filtersGroups
            && ranges.skippedColumns().contains(ranges.restriction().columns());
    double searches = groups * (lowest && highest ? 2 : 1);
    double matching = filtersGroups ? 1 : Math.max(path.rows(), 0.1) / Math.max(1, plain.rows());
    double cost =
        (probeSuffices ? groups : groups + searches) * AccessPaths.PROBE_COST
            + Math.min(plain.rows(), searches / matching)
                * (1 + paths.rowCost(path.index(), path.indexOnly()));
    return new Scan(
        path.as(AccessType.LOOSE_SCAN, path.rest(), groups, cost),
        lowest,
        highest,
        next != null && next.descending(),
        filtersGroups,
        leads(groupBy, ranges));
  }

  /** Rows of one group can differ in a column that an index does not restore, as 'a' and 'A' do. */
  private boolean filtersGroups(AccessPath path, IndexRanges ranges) {
    ImmutableBitSet read = compilation.fields(path.rest());
    return ranges.skippedColumns().contains(read)
        && TableKeys.of(paths.statistics().table().def()).covers(path.index(), read)
        && !StoredCalls.inAny(path.rest());
  }

  /** Whether the columns are the index's first ones, apart from columns with a single value. */
  private static boolean leads(ImmutableBitSet groupBy, IndexRanges ranges) {
    ImmutableBitSet remaining = groupBy;
    for (int position = 0; !remaining.isEmpty(); position++) {
      int column = ranges.layout().column(position).ordinal();
      if (!remaining.get(column) && ranges.restriction().values(column, true) > 1) {
        return false;
      }
      remaining = remaining.clear(column);
    }
    return !groupBy.isEmpty();
  }
}
