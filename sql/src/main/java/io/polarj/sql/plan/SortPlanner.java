package io.polarj.sql.plan;

import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.order.LimitNode;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.operator.order.SortNode;
import io.polarj.sql.plan.access.VectorSearch;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.analysis.UniqueKeys;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.join.PageBeforeJoins;
import io.polarj.sql.plan.rewrite.LateSelectList;
import java.util.List;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/** Plans ORDER BY and LIMIT. */
final class SortPlanner {
  private final QueryPlanner planner;

  SortPlanner(QueryPlanner planner) {
    this.planner = planner;
  }

  Planned plan(Sort sort, Request request) {
    Project late = LateSelectList.ifCheaper(sort);
    if (late != null) {
      return planner.plan(late, request);
    }
    Planned planned = sort(sort, request);
    PlanContext context = planner.context();
    Sort early = context.rewrites() ? PageBeforeJoins.of(sort) : null;
    if (early == null || !context.feedback().isRepeatable() || !Subtree.allowsChoice(sort)) {
      return planned;
    }
    Planned paged = sort(early, request);
    return context.queryCost().of(paged) < context.queryCost().of(planned) ? paged : planned;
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
    RelNode source = sort.getInput();
    while (source instanceof Project || source instanceof Filter) {
      source = source.getInput(0);
    }
    if (source instanceof Join && sort.fetch != null && !collations.isEmpty()) {
      planner.context().addSortedPage(source);
    }
    Request below =
        new Request(
            request.needs().plus(keys).plus(planner.fields(kept)), List.of(), deciding, rowsRead);
    Planned input =
        VectorSearch.of(planner, sort)
            .map(search -> planner.projections(sort.getInput(), below, search::plan))
            .orElseGet(() -> planner.plan(sort.getInput(), below));
    Limits limits = planner.limits(sort);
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
}
