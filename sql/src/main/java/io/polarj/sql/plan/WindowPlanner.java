package io.polarj.sql.plan;

import io.polarj.sql.bind.rel.WindowRel;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.expr.aggregate.Aggregates;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.operator.order.SortNode;
import io.polarj.sql.operator.window.WindowNode;
import io.polarj.sql.parse.ast.WindowFrame;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.estimate.Planned;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/** Plans window functions: a sort, unless the input has the order already, and one pass. */
final class WindowPlanner {
  private WindowPlanner() {}

  static Planned plan(LevelPlanner planner, WindowRel window, Request request) {
    RelDataType type = window.getInput().getRowType();
    List<Request.FieldOrder> partition = order(window.partition());
    List<Request.FieldOrder> order = order(window.order());
    List<Request.FieldOrder> sort = Stream.concat(partition.stream(), order.stream()).toList();
    List<RexNode> above = request.conditions();
    RequiredFields needs =
        request
            .needs()
            .plus(planner.fields(above))
            .slice(0, type.getFieldCount())
            .plus(fieldsRead(window, sort));
    boolean ordered = Orders.begins(sort, request.order());
    boolean streams =
        !partition.isEmpty()
            || window.calls().stream().noneMatch(call -> readsWholePartition(call, window));
    double rowsRead =
        ordered && streams && above.isEmpty() ? request.rowsRead() : Double.POSITIVE_INFINITY;
    Planned input = planner.plan(window.getInput(), new Request(needs, List.of(), sort, rowsRead));
    PlanNode sorted =
        sort.isEmpty() || input.ordered()
            ? input.node()
            : new SortNode(input.node(), Orders.rowOrder(type, sort), new Limits(null, null));
    PlanNode node =
        new WindowNode(
            sorted,
            Orders.rowOrder(type, partition),
            Orders.rowOrder(type, order),
            window.calls().stream().map(call -> call(call, window)).toList());
    return planner.filtered(
        new Planned(node, input.rows(), input.cost() + 2 * input.rows(), ordered), above);
  }

  private static boolean readsWholePartition(WindowRel.Call call, WindowRel window) {
    return switch (call.function().getAggregation().getName()) {
      case "ROW_NUMBER", "RANK", "DENSE_RANK", "LAG", "LEAD" -> false;
      case "PERCENT_RANK", "CUME_DIST", "NTILE" -> true;
      default ->
          call.frame().end() == WindowFrame.Bound.UNBOUNDED_FOLLOWING
              || (!call.frame().rows() && window.order().isEmpty());
    };
  }

  private static List<Request.FieldOrder> order(List<RelFieldCollation> keys) {
    return keys.stream()
        .map(key -> new Request.FieldOrder(key.getFieldIndex(), key.direction.isDescending()))
        .toList();
  }

  private static ImmutableBitSet fieldsRead(WindowRel window, List<Request.FieldOrder> sort) {
    ImmutableBitSet.Builder fields = ImmutableBitSet.builder();
    sort.forEach(key -> fields.set(key.field()));
    for (WindowRel.Call call : window.calls()) {
      fields.addAll(call.function().getArgList());
      IntStream.of(call.start(), call.end(), call.rangeKey())
          .filter(field -> field >= 0)
          .forEach(fields::set);
    }
    return fields.build();
  }

  private static WindowNode.Call call(WindowRel.Call call, WindowRel window) {
    String name = call.function().getAggregation().getName();
    RowOrder rangeKey =
        call.rangeKey() < 0
            ? null
            : Orders.rowOrder(
                window.getRowType(),
                order(List.of(window.order().getFirst().withFieldIndex(call.rangeKey()))));
    return new WindowNode.Call(
        name,
        call.function().getArgList(),
        Expressions.WINDOW_FUNCTIONS.contains(name)
            ? null
            : Aggregates.accumulator(call.function(), window.getInput()),
        new WindowNode.Frame(call.window(), call.frame(), call.start(), call.end(), rangeKey));
  }
}
