package io.polarj.sql.plan;

import io.polarj.sql.batch.BatchNode;
import io.polarj.sql.expr.aggregate.Aggregates;
import io.polarj.sql.expr.aggregate.Aggregation;
import io.polarj.sql.expr.aggregate.MySqlAggregate;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.aggregate.AggregateNode;
import io.polarj.sql.operator.aggregate.RollupNode;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.operator.order.SortNode;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.estimate.Planned;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Plans WITH ROLLUP over the groups of all its keys, which batches compute, instead of their rows.
 */
@NullMarked
final class RollupOfGroups {
  private RollupOfGroups() {}

  /** Null if an aggregate needs the rows, or if the groups would be computed on rows. */
  static @Nullable Planned plan(LevelPlanner planner, Aggregate rollup) {
    int keys = rollup.getGroupCount();
    List<AggregateCall> partials = new ArrayList<>();
    List<AggregateNode.Call> calls = new ArrayList<>();
    for (AggregateCall call : rollup.getAggCallList()) {
      Aggregation combined = Aggregates.ofFinerGroups(call, rollup.getInput());
      if (combined == null || call.hasFilter()) {
        return null;
      }
      int first = keys + partials.size();
      partials.addAll(partials(call, rollup));
      calls.add(
          new AggregateNode.Call(
              combined, IntStream.range(first, keys + partials.size()).toArray(), null));
    }
    Aggregate finest =
        LogicalAggregate.create(rollup.getInput(), List.of(), rollup.getGroupSet(), null, partials);
    Planned groups =
        planner.plan(
            finest,
            Request.of(RequiredFields.evaluated(ImmutableBitSet.range(keys + partials.size()))));
    if (!(groups.node() instanceof BatchNode)) {
      return null;
    }
    RowOrder order =
        Orders.rowOrder(
            finest.getRowType(),
            IntStream.range(0, keys).mapToObj(key -> new Request.FieldOrder(key, false)).toList());
    double rows = groups.node().estimatedRows();
    PlanNode sorted = new SortNode(groups.node(), order, new Limits(null, null));
    return new Planned(
        new RollupNode(sorted, order.fields(), order.orders(), calls, rows),
        rows,
        groups.cost() + Orders.sortCost(rows, rows),
        false);
  }

  private static List<AggregateCall> partials(AggregateCall call, Aggregate rollup) {
    RelDataType count = rollup.getCluster().getTypeFactory().createSqlType(SqlTypeName.BIGINT);
    return switch (call.getAggregation().getName()) {
      case "GROUPING" -> List.of();
      case "AVG" -> List.of(renamed(call, "SUM", call.getType()), renamed(call, "COUNT", count));
      default -> List.of(call);
    };
  }

  private static AggregateCall renamed(AggregateCall call, String function, RelDataType type) {
    return AggregateCall.create(
        new MySqlAggregate(function, type, null),
        false,
        false,
        false,
        List.of(),
        call.getArgList(),
        -1,
        null,
        RelCollations.EMPTY,
        type,
        null);
  }
}
