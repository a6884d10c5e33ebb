package io.polarj.sql.plan;

import io.polarj.sql.operator.AggregateNode;
import io.polarj.sql.operator.OrderedAggregateNode;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowOrder;
import io.polarj.sql.operator.SegmentedAggregateNode;
import io.polarj.sql.operator.StreamingDistinctNode;
import io.polarj.sql.validate.PolarTable;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.util.ImmutableBitSet;

/** Plans a GROUP BY or DISTINCT of which only the first groups are read. Single-use. */
final class LimitedGroups {
  private final QueryPlanner planner;
  private final Aggregate aggregate;
  private final ImmutableBitSet keys;

  LimitedGroups(QueryPlanner planner, Aggregate aggregate) {
    this.planner = planner;
    this.aggregate = aggregate;
    this.keys = aggregate.getGroupSet();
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
    if (groupsRead >= all.rows()
        || request.order().stream().anyMatch(key -> key.field() >= keys.cardinality())
        || !Subtree.allowsChoice(aggregate.getInput())) {
      return null;
    }
    double counted = distinctKeys();
    double groups = counted > 0 ? Math.min(all.rows(), counted) : guessedGroups;
    if (groupsRead >= groups) {
      return null;
    }
    List<Request.FieldOrder> order = inputOrder(request.order());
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

  /** Without ORDER BY, aggregates need an order on any one key, and DISTINCT needs none. */
  private List<Request.FieldOrder> inputOrder(List<Request.FieldOrder> requested) {
    if (requested.isEmpty() && !aggregate.getAggCallList().isEmpty()) {
      return List.of(new Request.FieldOrder(keys.nth(0), false));
    }
    return requested.stream()
        .map(key -> new Request.FieldOrder(keys.nth(key.field()), key.descending()))
        .toList();
  }

  private PlanNode operator(PlanNode input, List<Request.FieldOrder> order, double groups) {
    AggregateNode hash = AggregatePlanner.aggregateNode(aggregate, keys, input, groups);
    if (order.stream().map(Request.FieldOrder::field).distinct().count() == keys.cardinality()) {
      return new OrderedAggregateNode(
          input, hash.groupFields(), hash.orders(), hash.calls(), groups);
    }
    if (hash.calls().isEmpty()) {
      return new StreamingDistinctNode(input, hash.groupFields(), hash.orders(), groups);
    }
    RowOrder sorted = QueryPlanner.rowOrder(aggregate.getInput().getRowType(), order);
    return new SegmentedAggregateNode(
        input, sorted, hash.groupFields(), hash.orders(), hash.calls(), groups);
  }

  /** The product of the keys' distinct values, or 0 if one of them is unknown. */
  private double distinctKeys() {
    double product = 1;
    for (int key : keys) {
      product *= distinctValues(aggregate.getInput(), key);
    }
    return product;
  }

  private double distinctValues(RelNode rel, int field) {
    return switch (rel) {
      case Filter filter -> distinctValues(filter.getInput(), field);
      case Project project when project.getProjects().get(field) instanceof RexInputRef ref ->
          distinctValues(project.getInput(), ref.getIndex());
      case Join join -> {
        int leftWidth = join.getLeft().getRowType().getFieldCount();
        yield field < leftWidth
            ? distinctValues(join.getLeft(), field)
            : distinctValues(join.getRight(), field - leftWidth);
      }
      case TableScan scan -> {
        PolarTable table = scan.getTable().unwrap(PolarTable.class);
        yield table.virtual()
            ? 0
            : planner
                .context()
                .estimates(table.def())
                .distinct(ImmutableBitSet.of(field))
                .orElse(0);
      }
      default -> 0;
    };
  }
}
