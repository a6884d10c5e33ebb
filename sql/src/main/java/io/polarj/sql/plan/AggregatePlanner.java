package io.polarj.sql.plan;

import io.polarj.sql.expr.aggregate.Aggregates;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.aggregate.AggregateNode;
import io.polarj.sql.operator.aggregate.OrderedAggregateNode;
import io.polarj.sql.operator.aggregate.RollupNode;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.operator.order.SortNode;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.batch.BatchChoice;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.util.ImmutableBitSet;

/** Plans GROUP BY, DISTINCT and aggregates: by hash, in index order, or sorted for ROLLUP. */
final class AggregatePlanner {
  /** Up to this many rows, sorting the duplicates too costs less than hashing every row. */
  private static final int MAX_SORTED_DISTINCT_ROWS = 1000;

  /** A plan of this cost ends within milliseconds. */
  private static final double NEGLIGIBLE_COST = 20_000;

  /** Lookups multiply the cost of a scan by less. A costlier plan also reads further rows. */
  private static final double MAX_LOOKUP_FACTOR = 5;

  private final LevelPlanner planner;

  AggregatePlanner(LevelPlanner planner) {
    this.planner = planner;
  }

  Planned plan(Aggregate aggregate, Request request) {
    int[] groups = aggregate.getGroupSet().toArray();
    if (aggregate.getGroupType() != Aggregate.Group.SIMPLE) {
      return rollup(aggregate, groups, request);
    }
    Planned extreme = MinMaxPlanner.plan(planner, aggregate, request);
    if (extreme != null) {
      return extreme;
    }
    Planned input =
        planner.plan(
            aggregate.getInput(),
            new Request(
                RequiredFields.evaluated(aggregateNeeds(aggregate)),
                List.of(),
                List.of(),
                Double.POSITIVE_INFINITY));
    double rows = groups.length == 0 ? 1 : Math.max(1, input.rows() / 3);
    Planned streamed =
        groups.length == 0
            ? null
            : new LimitedGroups(planner, aggregate).plan(request, input, rows);
    if (streamed == null && groups.length > 0) {
      streamed = streamed(aggregate, input.cost(), rows, request);
    }
    if (streamed == null) {
      streamed = sortedDistinct(aggregate, input, rows, request.order());
    }
    return planner.filtered(
        streamed != null
            ? streamed
            : new Planned(
                aggregateNode(aggregate, aggregate.getGroupSet(), input.node(), rows),
                rows,
                input.cost() + input.rows(),
                groups.length == 0),
        request.conditions());
  }

  /**
   * Aggregates a table in index order if that order costs nothing, and returns null otherwise.
   * Hashing is faster than looking up every row through a secondary index. The last digits of a
   * floating-point sum depend on the order of its rows, so it takes the index, as MySQL does, also
   * where the lookups are negligible.
   */
  private Planned streamed(Aggregate aggregate, double inputCost, double rows, Request request) {
    if (!readsOneTable(aggregate.getInput())) {
      return null;
    }
    RequiredFields needs = RequiredFields.evaluated(aggregateNeeds(aggregate));
    List<Request.FieldOrder> order = ascending(aggregate.getGroupSet());
    Planned input =
        planner.plan(
            aggregate.getInput(), new Request(needs, List.of(), order, Double.POSITIVE_INFINITY));
    double maxCost = inputCost;
    if (inputCost < NEGLIGIBLE_COST
        && aggregate.getAggCallList().stream()
            .anyMatch(call -> Aggregates.roundsByOrder(call, aggregate.getInput()))) {
      maxCost = Math.min(NEGLIGIBLE_COST, MAX_LOOKUP_FACTOR * inputCost);
      if (!input.ordered()) { // For the first row alone, an index is cheaper than a sort.
        input = planner.plan(aggregate.getInput(), new Request(needs, List.of(), order, 1));
      }
    }
    if (!input.ordered() || input.cost() > maxCost) {
      return null;
    }
    AggregateNode plain = aggregateNode(aggregate, aggregate.getGroupSet(), input.node(), rows);
    return new Planned(
        new OrderedAggregateNode(
            input.node(), plain.groupFields(), plain.orders(), plain.calls(), rows),
        rows,
        input.cost() + input.rows(),
        Orders.begins(ascending(ImmutableBitSet.range(order.size())), request.order()));
  }

  /**
   * Lets one sort serve both DISTINCT and an ORDER BY of all its fields. Returns null otherwise.
   */
  private static Planned sortedDistinct(
      Aggregate aggregate, Planned input, double rows, List<Request.FieldOrder> order) {
    ImmutableBitSet groups = aggregate.getGroupSet();
    if (order.isEmpty()
        || !aggregate.getAggCallList().isEmpty()
        || input.rows() > MAX_SORTED_DISTINCT_ROWS
        || order.stream().map(Request.FieldOrder::field).distinct().count()
            != groups.cardinality()) {
      return null;
    }
    List<Request.FieldOrder> inputOrder =
        order.stream()
            .map(key -> new Request.FieldOrder(groups.nth(key.field()), key.descending()))
            .toList();
    PlanNode sorted =
        new SortNode(
            input.node(),
            Orders.rowOrder(aggregate.getInput().getRowType(), inputOrder),
            new Limits(null, null));
    AggregateNode plain = aggregateNode(aggregate, groups, sorted, rows);
    return new Planned(
        new OrderedAggregateNode(sorted, plain.groupFields(), plain.orders(), List.of(), rows),
        rows,
        input.cost() + input.rows(),
        true);
  }

  /** Subqueries are excluded, because planning each level twice would take exponential time. */
  private static boolean readsOneTable(RelNode rel) {
    return switch (rel) {
      case Project project ->
          project.getProjects().stream().allMatch(LogicalRewrites::plain)
              && readsOneTable(project.getInput());
      case Filter filter ->
          LogicalRewrites.plain(filter.getCondition()) && readsOneTable(filter.getInput());
      default -> rel instanceof TableScan;
    };
  }

  private static List<Request.FieldOrder> ascending(ImmutableBitSet fields) {
    return fields.asList().stream().map(field -> new Request.FieldOrder(field, false)).toList();
  }

  private Planned rollup(Aggregate aggregate, int[] groups, Request request) {
    List<Request.FieldOrder> order = ascending(aggregate.getGroupSet());
    RequiredFields needs = RequiredFields.evaluated(aggregateNeeds(aggregate));
    Planned input =
        planner.plan(
            aggregate.getInput(), new Request(needs, List.of(), order, Double.POSITIVE_INFINITY));
    if (BatchChoice.isWorthBatches(input, planner.context())) {
      Planned ofGroups = RollupOfGroups.plan(planner, aggregate);
      if (ofGroups != null) {
        return planner.filtered(ofGroups, request.conditions());
      }
    }
    PlanNode sorted =
        input.ordered()
            ? input.node()
            : new SortNode(
                input.node(),
                Orders.rowOrder(aggregate.getInput().getRowType(), order),
                new Limits(null, null));
    AggregateNode plain = aggregateNode(aggregate, aggregate.getGroupSet(), sorted, input.rows());
    PlanNode node =
        new RollupNode(
            sorted, groups, plain.orders(), plain.calls(), Math.max(1, input.rows() / 2));
    return planner.filtered(
        new Planned(node, node.estimatedRows(), input.cost() * 2, false), request.conditions());
  }

  static ImmutableBitSet aggregateNeeds(Aggregate aggregate) {
    ImmutableBitSet.Builder needed = ImmutableBitSet.builder();
    needed.addAll(aggregate.getGroupSet());
    for (AggregateCall call : aggregate.getAggCallList()) {
      call.getArgList().forEach(needed::set);
      call.getCollation().getFieldCollations().forEach(c -> needed.set(c.getFieldIndex()));
      if (call.filterArg >= 0) {
        needed.set(call.filterArg);
      }
    }
    return needed.build();
  }

  /** Groups by the given set, which may be a subset of the aggregate's group fields. */
  static AggregateNode aggregateNode(
      Aggregate aggregate, ImmutableBitSet groupSet, PlanNode input, double rows) {
    RelDataType type = aggregate.getInput().getRowType();
    int[] groups = groupSet.toArray();
    ValueOrder[] orders =
        Arrays.stream(groups).mapToObj(g -> Orders.valueOrder(type, g)).toArray(ValueOrder[]::new);
    List<AggregateNode.Call> calls = new ArrayList<>();
    for (AggregateCall call : aggregate.getAggCallList()) {
      List<Integer> arguments = new ArrayList<>(call.getArgList());
      call.getCollation().getFieldCollations().forEach(c -> arguments.add(c.getFieldIndex()));
      int filter = call.filterArg;
      calls.add(
          new AggregateNode.Call(
              Aggregates.accumulator(call, aggregate.getInput()),
              arguments.stream().mapToInt(Integer::intValue).toArray(),
              filter < 0 ? null : (row, execution) -> row[filter]));
    }
    return new AggregateNode(input, groups, orders, calls, rows);
  }
}
