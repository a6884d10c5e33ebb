package io.polarj.sql.plan.access;

import io.polarj.engine.api.NearestQuery;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.operator.VectorScan;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.estimate.RangeSize;
import java.util.List;
import java.util.Optional;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces the table scan below {@code ORDER BY distance LIMIT k} with a search of a VECTOR index.
 * The sort remains, and orders the rows that the search returns by their exact distance.
 */
@NullMarked
public final class VectorSearch implements IndexSearch {
  private static final double KEY_COST = 0.1;
  private static final double DISTANCE_COST = 2;

  /** A search reads about this many matching rows for each that it keeps. */
  private static final double CANDIDATES_PER_ROW = 8;

  /** Without a filter, it reads about this many keys times the square root of the rows. */
  private static final double KEYS_PER_ROOT = 20;

  private final LevelPlanner level;
  private final Sort sort;
  private final TableScan scan;
  private final PolarTable table;
  private final IndexDef index;
  private final DistanceOrder order;
  private final AccessPaths paths;

  /** The conditions that only set a maximum distance. They cannot make a farther row count. */
  private final List<RexNode> bounds;

  private final List<RexNode> filters;

  private VectorSearch(
      LevelPlanner level, Sort sort, RelNode source, IndexDef index, DistanceOrder order) {
    this.level = level;
    this.sort = sort;
    this.scan = (TableScan) withoutFilter(source);
    this.table = scan.getTable().unwrapOrThrow(PolarTable.class);
    this.index = index;
    this.order = order;
    this.paths = new AccessPaths(scan, 0, level.context(), level.compilation());
    List<RexNode> conditions =
        source instanceof Filter filter ? Conditions.split(filter.getCondition()) : List.of();
    DistanceOrder.Finder finder = new DistanceOrder.Finder(level::readsNoRow);
    this.bounds =
        conditions.stream()
            .filter(each -> finder.boundedBy(each, scan).equals(Optional.of(order)))
            .toList();
    this.filters = conditions.stream().filter(each -> !bounds.contains(each)).toList();
  }

  /** Empty unless the sort reads projections of one table, and an index is the best way there. */
  public static Optional<VectorSearch> of(LevelPlanner level, Sort sort) {
    RelNode source = withoutProjections(sort.getInput());
    if (sort.fetch == null
        || sort.getCollation().getKeys().isEmpty()
        || !(withoutFilter(source) instanceof TableScan scan)) {
      return Optional.empty();
    }
    PolarTable table = scan.getTable().unwrapOrThrow(PolarTable.class);
    RelFieldCollation first = sort.getCollation().getFieldCollations().getFirst();
    return new DistanceOrder.Finder(level::readsNoRow)
        .of(RexInputRef.of(first.getFieldIndex(), sort.getRowType()), sort.getInput())
        .map(order -> order.reversedIf(first.direction.isDescending()))
        .filter(order -> order.rises() && Subtree.hasNoEffects(sort.getInput()))
        .flatMap(order ->
            table.def().indexes().stream()
                .filter(index -> serves(index, order))
                .map(index -> new VectorSearch(level, sort, source, index, order))
                .filter(VectorSearch::isBest)
                .findFirst());
  }

  private static RelNode withoutProjections(RelNode rel) {
    return rel instanceof Project list ? withoutProjections(list.getInput()) : rel;
  }

  private static RelNode withoutFilter(RelNode rel) {
    return rel instanceof Filter filter ? filter.getInput() : rel;
  }

  private static boolean serves(IndexDef index, DistanceOrder order) {
    return index.kind() == IndexKind.VECTOR
        && index.options().visible()
        && index.columns().getFirst().column() == order.column()
        && index.options().vector().metric() == order.metric();
  }

  /**
   * Another index is better if it leaves few rows. The estimates for other filters are too rough to
   * prefer a table scan, and a search that reads every row is not much slower than one.
   */
  private boolean isBest() {
    IndexChoice choice = IndexChoice.of(table, level.context().unreadableIndexes(table));
    if (paths.locks()
        || level.returnsStoredRows()
        || !choice.allows(index)
        || !choice.allowsOrder(index)) {
      return false;
    }
    if (choice.forced()) {
      return true;
    }
    if (level.rowsRead(sort) > NearestQuery.MAX_COUNT) {
      return false;
    }
    AccessPath exact = exactPath();
    if (!exact.keyed()) {
      return true;
    }
    level.context().values().hasRival();
    return path(exact.rows()).cost() < exact.cost() + DISTANCE_COST * exact.rows();
  }

  private AccessPath exactPath() {
    return paths.best(
        filters,
        ImmutableBitSet.of(),
        level.fields(filters).set(order.column()),
        List.of(),
        Double.POSITIVE_INFINITY);
  }

  private AccessPath path(double matchingRows) {
    double rows = Math.max(1, paths.statistics().rows());
    double rowsPerMatch = Math.max(1, rows / matchingRows);
    double keys = Math.min(rows, KEYS_PER_ROOT * Math.sqrt(rows * rowsPerMatch));
    double lookups = Math.min(rows, CANDIDATES_PER_ROW * level.rowsRead(sort) * rowsPerMatch);
    return new AccessPath(
        index,
        AccessType.VECTOR,
        null,
        List.of(),
        this,
        false,
        false,
        false,
        List.of(),
        filters,
        new RangeSize(lookups, 1, false),
        Math.max(1, lookups / rowsPerMatch),
        KEY_COST * keys + (paths.rowCost(index, false) + DISTANCE_COST) * lookups);
  }

  /** Plans the table with its filter. */
  public Planned plan(Request request) {
    AccessPath path = path(exactPath().rows());
    RequiredFields needs = request.needs().plus(level.fields(bounds));
    int width = table.def().columns().size();
    ScanNode node = new ScanNode(level.access(table.def(), paths, path, 0, width, needs));
    return level.filtered(new Planned(node, path.rows(), path.cost(), false), bounds);
  }

  VectorScan compile() {
    Limits limits = level.limits(sort).includingSkipped();
    return new VectorScan(index, level.compilation().compile(order.vector()), limits::limitRows);
  }
}
