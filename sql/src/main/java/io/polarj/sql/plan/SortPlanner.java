package io.polarj.sql.plan;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.order.LimitNode;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.operator.order.SortNode;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.UniqueKeys;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.rewrite.LateSelectList;
import java.util.List;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/** Plans ORDER BY and LIMIT. */
final class SortPlanner {
  private final LevelPlanner planner;

  SortPlanner(LevelPlanner planner) {
    this.planner = planner;
  }

  Planned plan(Sort sort, Request request) {
    Project late = LateSelectList.ifCheaper(sort);
    return late == null ? sort(sort, request) : planner.plan(late, request);
  }

  private Planned sort(Sort sort, Request request) {
    boolean limited = sort.fetch != null || sort.offset != null;
    List<RexNode> kept = request.conditions();
    List<RelFieldCollation> collations = sort.getCollation().getFieldCollations();
    List<Request.FieldOrder> order =
        collations.isEmpty() && !limited
            ? request.order()
            : collations.stream()
                .map(c -> new Request.FieldOrder(c.getFieldIndex(), c.direction.isDescending()))
                .toList();
    ImmutableBitSet keys =
        ImmutableBitSet.of(collations.stream().map(c -> c.getFieldIndex()).toList());
    boolean asAsked = Orders.begins(order, request.order());
    double limit = limited ? planner.rowsRead(sort) : Double.POSITIVE_INFINITY;
    double rowsRead = !limited && asAsked && kept.isEmpty() ? request.rowsRead() : limit;
    List<Request.FieldOrder> deciding = UniqueKeys.shorten(sort.getInput(), order);
    Planned input =
        planner.plan(
            sort.getInput(),
            new Request(
                request.needs().plus(keys).plus(planner.fields(kept)),
                List.of(),
                deciding,
                rowsRead));
    Limits limits = new Limits(constant(sort.fetch), constant(sort.offset));
    double rows = Math.min(input.rows(), limit);

    Planned planned;
    if (!collations.isEmpty() && !input.ordered()) {
      double cost = Orders.sortCost(input.rows(), input.rows());
      planned =
          new Planned(
              new SortNode(
                  input.node(), Orders.rowOrder(sort.getInput().getRowType(), order), limits),
              rows,
              input.cost() + cost,
              asAsked);
    } else {
      PlanNode node = limited ? new LimitNode(input.node(), limits, rows) : input.node();
      planned = new Planned(node, rows, input.cost(), input.ordered() && asAsked);
    }
    return planner.filtered(planned, kept);
  }

  private Expr constant(RexNode node) {
    return node == null ? null : planner.compilation().compile(node);
  }
}
