package io.polarj.sql.plan;

import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.aggregate.AggregateNode;
import io.polarj.sql.operator.aggregate.OrderedAggregateNode;
import io.polarj.sql.operator.aggregate.SegmentedAggregateNode;
import io.polarj.sql.operator.aggregate.StreamingDistinctNode;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.analysis.UniqueKeys;
import io.polarj.sql.plan.estimate.DistinctValues;
import io.polarj.sql.plan.estimate.Planned;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.util.ImmutableBitSet;

/** Plans a GROUP BY or DISTINCT of which only the first groups are read. Single-use. */
final class LimitedGroups {
  private final LevelPlanner planner;
  private final Aggregate aggregate;
  private final ImmutableBitSet keys;

  /** Whether each input row is a group of its own. */
  private final boolean rowsAreGroups;

  LimitedGroups(LevelPlanner planner, Aggregate aggregate) {
    this.planner = planner;
    this.aggregate = aggregate;
    this.keys = aggregate.getGroupSet();
    this.rowsAreGroups = UniqueKeys.areUnique(aggregate.getInput(), keys);
  }

  /**
   * Returns a plan that stops reading its input after those groups, or null if there is none.
   *
   * @param all the plan for all input rows
   * @param guessedGroups the number of groups if there are no statistics
   */
  Planned plan(Request request, Planned all, double guessedGroups) {
    double groupsRead = request.rowsRead() / Conditions.selectivity(request.conditions());
    if (Double.isFinite(groupsRead)) {
      planner.context().values().hasRival();
    }
    List<Request.FieldOrder> order = inputOrder(request.order());
    if (groupsRead >= all.rows() || order == null || !Subtree.allowsChoice(aggregate.getInput())) {
      return null;
    }
    double counted =
        rowsAreGroups
            ? all.rows()
            : DistinctValues.of(aggregate.getInput(), keys, planner.context());
    double groups = counted > 0 ? Math.min(all.rows(), counted) : guessedGroups;
    if (groupsRead >= groups) {
      return null;
    }
    Planned input =
        planner.plan(
            aggregate.getInput(),
            new Request(
                RequiredFields.evaluated(AggregatePlanner.aggregateNeeds(aggregate)),
                List.of(),
                order,
                groupsRead * all.rows() / groups));
    if (!order.isEmpty() && !input.ordered()) {
      return null;
    }
    return new Planned(
        operator(input.node(), order, groups),
        groups,
        input.cost() + input.rows(),
        !request.order().isEmpty());
  }

  /**
   * Without ORDER BY, aggregates need an order on any one key, and DISTINCT needs none. Returns
   * null if no order of the input gives the requested one.
   */
  private List<Request.FieldOrder> inputOrder(List<Request.FieldOrder> requested) {
    if (requested.isEmpty() && !rowsAreGroups && !aggregate.getAggCallList().isEmpty()) {
      return List.of(new Request.FieldOrder(keys.nth(0), false));
    }
    List<Request.FieldOrder> order =
        requested.stream()
            .map(key -> new Request.FieldOrder(inputField(key.field()), key.descending()))
            .toList();
    return order.stream().anyMatch(key -> key.field() < 0)
        ? null
        : UniqueKeys.shorten(aggregate.getInput(), order);
  }

  /** The input field that has a result field's value in all rows of the group, or -1. */
  private int inputField(int field) {
    if (field < keys.cardinality()) {
      return keys.nth(field);
    }
    AggregateCall call = aggregate.getAggCallList().get(field - keys.cardinality());
    return call.getAggregation().getName().equals("ANY_VALUE")
            && UniqueKeys.determine(aggregate.getInput(), keys, call.getArgList().getFirst())
        ? call.getArgList().getFirst()
        : -1;
  }

  private PlanNode operator(PlanNode input, List<Request.FieldOrder> order, double groups) {
    AggregateNode hash = AggregatePlanner.aggregateNode(aggregate, keys, input, groups);
    if (rowsAreGroups
        || ImmutableBitSet.of(order.stream().map(Request.FieldOrder::field).toList())
            .contains(keys)) {
      return new OrderedAggregateNode(
          input, hash.groupFields(), hash.orders(), hash.calls(), groups);
    }
    int[] fields =
        IntStream.range(0, aggregate.getRowType().getFieldCount()).map(this::inputField).toArray();
    if (Arrays.stream(fields).allMatch(field -> field >= 0)) {
      RelDataType type = aggregate.getInput().getRowType();
      ValueOrder[] orders =
          Arrays.stream(fields)
              .mapToObj(field -> Orders.valueOrder(type, field))
              .toArray(ValueOrder[]::new);
      return new StreamingDistinctNode(input, fields, orders, groups);
    }
    RowOrder sorted = Orders.rowOrder(aggregate.getInput().getRowType(), order);
    return new SegmentedAggregateNode(
        input, sorted, hash.groupFields(), hash.orders(), hash.calls(), groups);
  }
}
