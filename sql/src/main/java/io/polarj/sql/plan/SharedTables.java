package io.polarj.sql.plan;

import io.polarj.engine.api.LockMode;
import io.polarj.sql.bind.rel.ComputedTable;
import io.polarj.sql.bind.rel.SharedRows;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.operator.subquery.AdaptiveRowsNode;
import io.polarj.sql.operator.subquery.HashLookupNode;
import io.polarj.sql.operator.subquery.SharedRowsNode;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.join.EqualityKey;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Plans the readers of {@link SharedRows} and {@link ComputedTable}s. A reader with conditions
 * computes its own rows if that costs less than its share of all rows. A correlated reader does so
 * until it has spent half the cost of all rows, and then looks its rows up among those.
 */
@NullMarked
final class SharedTables {
  /** Computed rows have no statistics. */
  private static final double ROWS_PER_KEY = 10;

  private record Selection(RelNode table, List<RexNode> conditions, Set<Integer> outer) {}

  private final LevelPlanner planner;
  private final PlanContext context;

  SharedTables(LevelPlanner planner) {
    this.planner = planner;
    this.context = planner.context();
  }

  /** Lets the runs of a correlated subquery share the costly parts that read no outer row. */
  static RelNode inSubQuery(RelNode query, Set<Integer> outer, PlanContext context) {
    if (outer.isEmpty() || !context.rewrites() || References.freeVariables(query).isEmpty()) {
      return query;
    }
    return SharedRows.inCostlyParts(
        query, part -> Subtree.hasOneResult(part) ? SharedRows.of(part, part, 1) : part);
  }

  Planned plan(ComputedTable table, Request request) {
    ComputedTables tables = ComputedTables.of(context);
    List<RexNode> passing = request.conditions().stream().filter(this::passes).toList();
    List<RexNode> fixed = passing.stream().filter(each -> !readsOuterRow(each)).toList();
    ComputedTables.Selection stored = tables.select(table, fixed);
    double budget = stored.cost() * MembershipPlanner.PROBE_BUDGET;
    Planned probe =
        passing.size() > fixed.size()
            ? tables.lookUp(table, passing, planner.compilation(), budget)
            : null;
    if (probe == null) {
      return matching(stored.rows(), null, 0, except(request.conditions(), stored.satisfied()));
    }
    // The conditions are tested again, because a lookup need not apply all of them.
    Planned found = matching(stored.rows(), probe, budget, request.conditions());
    double rows = probe.rows() * Conditions.selectivity(except(request.conditions(), passing));
    return new Planned(found.node(), rows, found.cost(), false);
  }

  Planned plan(SharedRows rows, Request request) {
    List<RexNode> conditions = request.conditions();
    List<RexNode> passing =
        conditions.stream().filter(each -> rows.repeatable() && passes(each)).toList();
    // Rows that depend on an outer query cannot be kept for the whole statement.
    if (!References.freeVariables(rows).isEmpty() || (rows.repeatable() && !context.rewrites())) {
      RelNode own = Conditions.filter(rows.getInput(), passing);
      return planner.filtered(
          QueryPlanner.part(context, own, planner.compilation().outer()),
          except(conditions, passing));
    }
    List<RexNode> fixed = passing.stream().filter(each -> !readsOuterRow(each)).toList();
    boolean own = !fixed.isEmpty() && prefersOwn(rows, fixed);
    Planned source = selected(rows, own ? fixed : List.of());
    List<RexNode> rest = own ? except(conditions, fixed) : conditions;
    if (planner.compilation().outer().isEmpty()) {
      return planner.filtered(own ? source : stored(source, rows), rest);
    }
    Planned probe = passing.size() > fixed.size() ? selected(rows, passing) : null;
    if (probe != null && locks(rows) && probe.cost() < source.cost()) {
      return planner.filtered(probe, except(conditions, passing));
    }
    // No single run of the enclosing subquery is charged with computing the rows.
    context.recordCost(probe == null ? context.queryCost().work(source) : 0);
    PlanNode node =
        new SharedRowsNode(source.node(), own ? context.newSlot() : context.slotOf(rows.key()));
    double budget = source.cost() * MembershipPlanner.PROBE_BUDGET;
    return matching(
        new Planned(node, source.rows(), source.rows(), false),
        probe != null && probe.cost() < budget ? probe : null,
        budget,
        rest);
  }

  private boolean passes(RexNode condition) {
    return context.rewrites()
        && LogicalRewrites.plain(condition)
        && !StoredCalls.in(condition)
        && !References.direct(condition).isEmpty();
  }

  private boolean readsOuterRow(RexNode condition) {
    return planner.compilation().references(condition).readsOuterRow();
  }

  /** A locking read prefers any plan that locks fewer rows. */
  private boolean prefersOwn(SharedRows rows, List<RexNode> conditions) {
    if (rows.references() == 1) {
      return true;
    }
    double shares = locks(rows) ? 1 : rows.references();
    return selected(rows, conditions).cost() * shares < selected(rows, List.of()).cost();
  }

  private boolean locks(SharedRows rows) {
    return Subtree.contains(
        rows,
        rel ->
            rel instanceof TableScan scan
                && context.locking().resolve(scan).lock() != LockMode.NONE);
  }

  private Planned selected(SharedRows rows, List<RexNode> conditions) {
    boolean correlated = conditions.stream().anyMatch(this::readsOuterRow);
    Set<Integer> outer = correlated ? planner.compilation().outer() : Set.of();
    return context
        .memo()
        .get(
            new Selection(rows.key(), conditions, outer),
            Planned.class,
            () ->
                QueryPlanner.part(context, Conditions.filter(rows.getInput(), conditions), outer));
  }

  private Planned stored(Planned all, SharedRows rows) {
    return new Planned(
        new SharedRowsNode(all.node(), context.slotOf(rows.key())),
        all.rows(),
        all.cost() / rows.references() + all.rows(),
        false);
  }

  /** Finds the stored rows that equal the outer row through a hash table. */
  private Planned matching(
      Planned stored, @Nullable Planned probe, double budget, List<RexNode> conditions) {
    List<EqualityKey> keys = new ArrayList<>();
    for (RexNode condition : conditions) {
      EqualityKey key =
          passes(condition)
              ? EqualityKey.of(
                  condition,
                  side -> readsOuterRow(side) && References.direct(side).isEmpty(),
                  side -> !readsOuterRow(side) && !References.direct(side).isEmpty())
              : null;
      if (key != null) {
        keys.add(key);
      }
    }
    if (keys.isEmpty() && probe == null) {
      return planner.filtered(stored, conditions);
    }
    Compilation compilation = planner.compilation();
    double rows = keys.isEmpty() ? stored.rows() : Math.min(stored.rows(), ROWS_PER_KEY);
    PlanNode node =
        keys.isEmpty()
            ? stored.node()
            : new HashLookupNode(
                stored.node(),
                context.newSlot(),
                keys.stream().map(key -> key.compileLeft(compilation)).toArray(Expr[]::new),
                keys.stream().map(key -> key.compileRight(compilation)).toArray(Expr[]::new),
                keys.stream().map(EqualityKey::order).toArray(ValueOrder[]::new),
                rows);
    if (probe == null) {
      return planner.filtered(new Planned(node, rows, rows, false), conditions);
    }
    node =
        new AdaptiveRowsNode(
            probe.node(), node, context.newSlot(), budget, keys.isEmpty() ? rows : 0);
    return planner.filtered(new Planned(node, probe.rows(), probe.cost(), false), conditions);
  }

  private static List<RexNode> except(List<RexNode> conditions, List<RexNode> omitted) {
    Set<RexNode> known = new HashSet<>(omitted);
    return conditions.stream().filter(each -> !known.contains(each)).toList();
  }
}
