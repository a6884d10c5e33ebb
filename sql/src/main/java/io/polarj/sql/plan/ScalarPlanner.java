package io.polarj.sql.plan;

import io.polarj.engine.api.LockMode;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.operator.subquery.AdaptiveSubQuery;
import io.polarj.sql.operator.subquery.GroupLookup;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.batch.FloatingSums;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.join.EqualityKey;
import io.polarj.sql.plan.join.GroupedSubQuery;
import java.util.List;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexSubQuery;
import org.jspecify.annotations.NullMarked;

/**
 * Plans one scalar subquery. A correlated aggregate runs for each outer row until that has cost
 * about as much as computing all of its groups at once. Single-use.
 */
@NullMarked
final class ScalarPlanner {
  private final PlanContext context;
  private final SubQueries subQueries;
  private final RexSubQuery subQuery;

  ScalarPlanner(PlanContext context, SubQueries subQueries, RexSubQuery subQuery) {
    this.context = context;
    this.subQueries = subQueries;
    this.subQuery = subQuery;
  }

  Expr compile() {
    Planned perRow = subQueries.explained(subQuery, 2);
    Expr run = subQueries.rows(subQuery.rel, perRow).scalar();
    GroupedSubQuery grouped =
        perRow.cost() > MembershipPlanner.CHEAP_RUN && locksNothing()
            ? GroupedSubQuery.of(subQuery, subQueries.outer())
            : null;
    if (grouped == null) {
      return run;
    }
    Planned once = subQueries.plan(grouped.groups(), Double.POSITIVE_INFINITY);
    if (!FloatingSums.agree(grouped.groups(), perRow.node(), once.node())) {
      return run;
    }
    Expr lookup = lookup(grouped, once, run);
    if (perRow.cost() >= once.cost()) {
      context.explain(subQuery, null, once);
      return lookup;
    }
    context.explain(subQuery, perRow, once);
    return new AdaptiveSubQuery(
        run, lookup, context.newSlot(), once.cost() * MembershipPlanner.PROBE_BUDGET);
  }

  /** The groups come from more rows, and are computed before the statement could change any. */
  private boolean locksNothing() {
    return context.locking().isQuery()
        && !Subtree.contains(
            subQuery.rel,
            rel ->
                rel instanceof TableScan scan
                    && context.locking().resolve(scan).lock() != LockMode.NONE);
  }

  private Expr lookup(GroupedSubQuery grouped, Planned groups, Expr perRow) {
    Compilation compilation = new Compilation(context, subQueries.outer());
    List<EqualityKey> keys = grouped.keys();
    return new GroupLookup(
        groups.node(),
        context.newSlot(),
        keys.stream().map(key -> key.compileLeft(compilation)).toArray(Expr[]::new),
        keys.stream().map(key -> key.compileRight(compilation)).toArray(Expr[]::new),
        keys.stream().map(EqualityKey::order).toArray(ValueOrder[]::new),
        grouped.groups().getRowType().getFieldCount(),
        compilation.compile(grouped.value()),
        perRow);
  }
}
