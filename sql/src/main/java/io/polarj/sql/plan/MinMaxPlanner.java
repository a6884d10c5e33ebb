package io.polarj.sql.plan;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.FirstRowsNode;
import io.polarj.sql.operator.LooseScanNode;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ProjectNode;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.operator.TableAccess;
import io.polarj.sql.operator.aggregate.AggregateNode;
import io.polarj.sql.operator.aggregate.OrderedAggregateNode;
import io.polarj.sql.plan.access.AccessPath;
import io.polarj.sql.plan.access.AccessPaths;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.access.LooseScans;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Plans an aggregation of one table that needs only a few of its rows: the ends of index ranges for
 * MIN and MAX, or a loose index scan for GROUP BY and DISTINCT. An ordinary aggregation of those
 * rows computes the result.
 */
final class MinMaxPlanner {
  private final LevelPlanner planner;
  private final Aggregate aggregate;
  private final TableScan scan;
  private final TableDef def;
  private final List<RexNode> conditions;

  /** The table's column for each field of the aggregation's input, or -1. */
  private final int[] columns;

  private final RequiredFields needs;
  private final AccessPaths paths;

  private MinMaxPlanner(
      LevelPlanner planner,
      Aggregate aggregate,
      TableScan scan,
      List<RexNode> conditions,
      int[] columns) {
    this.planner = planner;
    this.aggregate = aggregate;
    this.scan = scan;
    this.def = scan.getTable().unwrap(PolarTable.class).def();
    this.conditions = conditions;
    this.columns = columns;
    this.needs = RequiredFields.evaluated(columnsOf(AggregatePlanner.aggregateNeeds(aggregate)));
    this.paths = new AccessPaths(scan, 0, planner.context(), planner.compilation());
  }

  /** The plan, or null if the aggregation is not of that kind or reading all rows is cheaper. */
  static Planned plan(LevelPlanner planner, Aggregate aggregate, Request request) {
    if (!aggregate.getAggCallList().stream().allMatch(MinMaxPlanner::ignoresDuplicates)) {
      return null;
    }
    RelNode rel = aggregate.getInput();
    int[] columns = IntStream.range(0, rel.getRowType().getFieldCount()).toArray();
    while (rel instanceof Project project) {
      if (project.getProjects().stream().anyMatch(References::assigns)) {
        return null;
      }
      Arrays.setAll(
          columns,
          i ->
              columns[i] >= 0 && project.getProjects().get(columns[i]) instanceof RexInputRef field
                  ? field.getIndex()
                  : -1);
      rel = project.getInput();
    }
    List<RexNode> conditions = new ArrayList<>();
    while (rel instanceof Filter filter) {
      conditions.addAll(Conditions.split(filter.getCondition()));
      rel = filter.getInput();
    }
    ImmutableBitSet read = AggregatePlanner.aggregateNeeds(aggregate);
    if (!(rel instanceof TableScan scan)
        || scan.getTable().unwrap(PolarTable.class).virtual()
        || read.isEmpty()
        || read.asList().stream().anyMatch(field -> columns[field] < 0)) {
      return null;
    }
    Planned planned =
        new MinMaxPlanner(planner, aggregate, scan, conditions, columns).cheapest(request);
    return planned == null ? null : planner.filtered(planned, request.conditions());
  }

  private static boolean ignoresDuplicates(AggregateCall call) {
    return call.filterArg < 0
        && call.getCollation().getFieldCollations().isEmpty()
        && (isMinOrMax(call) || call.isDistinct());
  }

  private static boolean isMinOrMax(AggregateCall call) {
    SqlKind kind = call.getAggregation().getKind();
    return (kind == SqlKind.MIN || kind == SqlKind.MAX) && call.getArgList().size() == 1;
  }

  /** MIN and MAX compare ENUM and SET by name, and an index orders them by position. */
  private boolean isEndOfIndex(AggregateCall call) {
    return isMinOrMax(call) && def.columns().get(argument(call)).type().members().isEmpty();
  }

  private int argument(AggregateCall call) {
    return columns[call.getArgList().getFirst()];
  }

  private ImmutableBitSet columnsOf(Iterable<Integer> fields) {
    ImmutableBitSet.Builder result = ImmutableBitSet.builder();
    fields.forEach(field -> result.set(columns[field]));
    return result.build();
  }

  private Planned cheapest(Request request) {
    boolean skips = !paths.locks() && conditionsRepeatable();
    Planned separate = aggregate.getGroupSet().isEmpty() ? separateScans(skips) : null;
    if (!skips
        || (separate != null && aggregate.getAggCallList().stream().allMatch(this::isEndOfIndex))) {
      return separate;
    }
    Planned loose = looseScan(request);
    return loose == null || (separate != null && separate.cost() < loose.cost()) ? separate : loose;
  }

  /** Whether the conditions may be evaluated for a row any number of times. */
  private boolean conditionsRepeatable() {
    return conditions.stream().allMatch(LogicalRewrites::plain);
  }

  private ImmutableBitSet neededColumns() {
    return planner.neededColumns(needs, conditions, 0, def.columns().size());
  }

  /**
   * Without GROUP BY, each aggregate can read its own rows: the first matching one of an index or,
   * if {@code skips} is set, those of a loose scan. Further rows do not change its result.
   */
  private Planned separateScans(boolean skips) {
    List<AggregateCall> calls = aggregate.getAggCallList();
    if (calls.size() > 1 && !conditionsRepeatable()) {
      return null;
    }
    List<AccessPath> ends = new ArrayList<>();
    List<LooseScans.Scan> looseScans = new ArrayList<>();
    double cost = 0;
    for (AggregateCall call : calls) {
      AccessPath end = isEndOfIndex(call) ? endOfIndex(call) : null;
      LooseScans.Scan loose =
          !isEndOfIndex(call) && skips ? cheapestLooseScan(List.of(call), List.of()) : null;
      if (end != null && end.ordered()) {
        ends.add(end);
        cost += AccessPaths.total(end, List.of(), 1);
      } else if (loose != null) {
        looseScans.add(loose);
        cost += loose.path().cost();
      } else {
        return null;
      }
    }
    if ((ends.size() > 1 || !looseScans.isEmpty()) && cost >= costOfAllRows()) {
      return null;
    }
    PlanNode rows =
        new FirstRowsNode(
            ends.stream().map(path -> new ScanNode(access(path))).toList(),
            looseScans.stream().map(this::node).toList());
    return new Planned(
        AggregatePlanner.aggregateNode(aggregate, ImmutableBitSet.of(), projected(rows), 1),
        1,
        cost,
        true);
  }

  private AccessPath endOfIndex(AggregateCall call) {
    List<Request.FieldOrder> order =
        List.of(
            new Request.FieldOrder(argument(call), call.getAggregation().getKind() == SqlKind.MAX));
    return paths.best(
        withoutNulls(argument(call)), ImmutableBitSet.of(), neededColumns(), order, 1);
  }

  /** Each row that is read is then either rejected by the filter or aggregated. */
  private double costOfAllRows() {
    AccessPath all =
        paths.best(
            conditions, ImmutableBitSet.of(), neededColumns(), List.of(), Double.POSITIVE_INFINITY);
    return all.cost() + Math.max(all.rows(), all.scanned());
  }

  private List<RexNode> withoutNulls(int column) {
    RexNode argument = RexInputRef.of(column, scan.getRowType());
    RexNode notNull =
        scan.getCluster().getRexBuilder().makeCall(SqlStdOperatorTable.IS_NOT_NULL, argument);
    return argument.getType().isNullable()
        ? Stream.concat(conditions.stream(), Stream.of(notNull)).toList()
        : conditions;
  }

  /** Returns null if no index suits the calls, or the hints exclude it. */
  private LooseScans.Scan cheapestLooseScan(
      List<AggregateCall> calls, List<Request.FieldOrder> order) {
    LooseScans scans = new LooseScans(paths, planner.context(), planner.compilation());
    ImmutableBitSet.Builder distinct = columnsOf(aggregate.getGroupSet()).rebuild();
    ImmutableBitSet.Builder lowest = ImmutableBitSet.builder();
    ImmutableBitSet.Builder highest = ImmutableBitSet.builder();
    for (AggregateCall call : calls) {
      boolean max = call.getAggregation().getKind() == SqlKind.MAX;
      (!isEndOfIndex(call) ? distinct : max ? highest : lowest)
          .addAll(columnsOf(call.getArgList()));
    }
    LooseScans.Scan loose =
        scans.cheapest(
            new LooseScans.Columns(distinct.build(), lowest.build(), highest.build()),
            conditions,
            neededColumns(),
            order,
            columnsOf(aggregate.getGroupSet()));
    return loose != null && paths.allowsGrouping(loose.path()) ? loose : null;
  }

  private LooseScanNode node(LooseScans.Scan loose) {
    return new LooseScanNode(
        access(loose.path()),
        loose.lowest(),
        loose.highest(),
        loose.descending(),
        loose.filtersGroups());
  }

  private Planned looseScan(Request request) {
    LooseScans.Scan loose =
        cheapestLooseScan(aggregate.getAggCallList(), groupOrder(request.order()));
    if (loose == null || loose.path().cost() >= costOfAllRows()) {
      return null;
    }
    AccessPath path = loose.path();
    PlanNode input = projected(node(loose));
    double rows = aggregate.getGroupSet().isEmpty() ? 1 : path.rows();
    AggregateNode hashed =
        AggregatePlanner.aggregateNode(aggregate, aggregate.getGroupSet(), input, rows);
    PlanNode node =
        loose.adjacentGroups()
            ? new OrderedAggregateNode(
                input, hashed.groupFields(), hashed.orders(), hashed.calls(), rows)
            : hashed;
    boolean ordered = loose.adjacentGroups() && path.ordered();
    return new Planned(node, rows, path.cost(), ordered || aggregate.getGroupSet().isEmpty());
  }

  /** The wanted order of the groups as an order of the table; empty if it names an aggregate. */
  private List<Request.FieldOrder> groupOrder(List<Request.FieldOrder> order) {
    ImmutableBitSet groups = aggregate.getGroupSet();
    return order.stream().allMatch(key -> key.field() < groups.cardinality())
        ? order.stream()
            .map(key -> new Request.FieldOrder(columns[groups.nth(key.field())], key.descending()))
            .toList()
        : List.of();
  }

  private TableAccess access(AccessPath path) {
    return planner.access(def, paths, path, 0, def.columns().size(), needs);
  }

  /** Arranges the table's rows as the aggregation's input. Fields that it ignores get any value. */
  private PlanNode projected(PlanNode rows) {
    int[] from = Arrays.stream(columns).map(column -> Math.max(0, column)).toArray();
    return new ProjectNode(rows, from, new Expr[from.length]);
  }
}
