package io.polarj.sql.plan;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.operator.subquery.AdaptiveSubQuery;
import io.polarj.sql.operator.subquery.SubQueryRows;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.estimate.SubQueryPlanner;
import io.polarj.sql.plan.join.Decorrelated;
import io.polarj.sql.plan.join.EqualityKey;
import io.polarj.sql.plan.rewrite.Correlation;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import io.polarj.sql.plan.rewrite.SubQueryBody;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Plans one EXISTS or IN. It can run for each outer row, ideally as a probe of an index, or be
 * materialized once into a hash table. If both are possible, the execution chooses. Single-use.
 */
final class MembershipPlanner {
  /** A run that costs no more than this is never worth replacing. */
  static final double CHEAP_RUN = 30;

  /** A run must cost less than this share of the alternative, or it does not use an index. */
  private static final double NARROW_RUN = 0.75;

  /** The share of the materialization's cost that probes may use up before it happens. */
  static final double PROBE_BUDGET = 0.5;

  private record Option(Planned planned, Expr expr) {
    boolean narrowerThan(Option other) {
      return planned.cost() < other.planned.cost() * NARROW_RUN;
    }
  }

  /** The expression, and the plans that it can run. One of them may be null. */
  record Choice(Expr expr, Planned perRow, Planned once) {}

  private final PlanContext context;
  private final SubQueries subQueries;
  private final RexSubQuery subQuery;
  private final SubQueryBody body;
  private final Set<TableHints.Strategy> allowed;
  private final List<ComparisonType> comparisons;
  private final List<Expr> operands;
  private final boolean nullAware;

  /**
   * @param operands the left side of IN, converted for the comparison
   * @param nullAware whether the caller distinguishes NULL from false
   */
  MembershipPlanner(
      PlanContext context,
      SubQueries subQueries,
      RexSubQuery subQuery,
      List<Expr> operands,
      boolean nullAware) {
    this.context = context;
    this.subQueries = subQueries;
    this.subQuery = subQuery;
    this.body = SubQueryBody.of(subQuery);
    this.allowed = body.strategies();
    this.comparisons = SubQueryPlanner.comparisons(subQuery);
    this.operands = operands;
    this.nullAware = nullAware;
  }

  Choice plan() {
    boolean exists = subQuery.getKind() == SqlKind.EXISTS;
    Option whole = exists ? exists(subQuery.rel) : allValues();
    boolean once = References.freeVariables(subQuery.rel).isEmpty();
    if (!context.rewrites()) {
      return once ? choose(null, whole) : choose(whole, null);
    }
    if (once) {
      return choose(exists ? null : probe(whole), whole);
    }
    Option probe = exists ? null : probe(whole);
    Option perRow = probe != null && probe.narrowerThan(whole) ? probe : whole;
    boolean cheap = perRow.planned.cost() <= CHEAP_RUN && mayProbe();
    return choose(perRow, cheap ? null : grouped());
  }

  private boolean mayProbe() {
    return allowed.contains(TableHints.Strategy.PROBE);
  }

  private boolean mustProbe() {
    return mayProbe() && !allowed.contains(TableHints.Strategy.MATERIALIZE);
  }

  /** One of the options may be null. */
  private Choice choose(Option perRow, Option once) {
    if (once == null || (perRow != null && mustProbe())) {
      return new Choice(perRow.expr, perRow.planned, null);
    }
    if (perRow == null || !mayProbe() || !perRow.narrowerThan(once)) {
      return new Choice(once.expr, null, once.planned);
    }
    return new Choice(
        new AdaptiveSubQuery(
            perRow.expr, once.expr, context.newSlot(), once.planned.cost() * PROBE_BUDGET),
        perRow.planned,
        once.planned);
  }

  private Option exists(RelNode rel) {
    Planned planned = QueryPlanner.existence(context, rel, subQueries.visible(rel));
    return new Option(planned, subQueries.rows(rel, planned).exists());
  }

  /** IN through a hash table of all values, for each combination of outer fields. */
  private Option allValues() {
    Planned planned = subQueries.plan(subQuery.rel, Double.POSITIVE_INFINITY);
    SubQueryRows rows = subQueries.comparands(subQuery.rel, planned, List.of(), comparisons);
    return new Option(planned, rows.in(operands, orders()));
  }

  private ValueOrder[] orders() {
    return comparisons.stream().map(ValueOrder::of).toArray(ValueOrder[]::new);
  }

  /** One hash table for all outer rows, or null if the correlation does not allow it. */
  private Option grouped() {
    Decorrelated decorrelated = Decorrelated.byKeys(subQuery, subQueries.outer());
    if (decorrelated == null) {
      return null;
    }
    List<EqualityKey> keys = decorrelated.keys();
    Compilation compilation = new Compilation(context, subQueries.outer());
    Planned planned = subQueries.plan(decorrelated.rel(), Double.POSITIVE_INFINITY);
    List<Expr> innerKeys = keys.stream().map(key -> key.compileRight(compilation)).toList();
    return new Option(
        planned,
        subQueries
            .comparands(decorrelated.rel(), planned, innerKeys, comparisons)
            .grouped(
                keys.stream().map(key -> key.compileLeft(compilation)).toList(),
                keys.stream().map(EqualityKey::order).toArray(ValueOrder[]::new),
                operands,
                orders()));
  }

  /** IN as EXISTS with an equality for each operand, or null if that is wrong or pointless. */
  private Option probe(Option whole) {
    if (!mayProbe()
        || (whole.planned.cost() <= CHEAP_RUN && !mustProbe())
        || !subQuery.getOperands().stream().allMatch(LogicalRewrites::plain)
        || !isSearchable(body.rows())
        || !Subtree.allowsChoice(subQuery)
        || Subtree.reads(subQuery.rel, context::mayChange)) {
      return null;
    }
    List<RexNode> outerValues =
        new Correlation(body.rows().getCluster(), _ -> true).apply(subQuery.getOperands());
    List<RexNode> equal = new ArrayList<>();
    List<RexNode> notUnequal = new ArrayList<>();
    for (int i = 0; i < outerValues.size(); i++) {
      RexNode value = body.values().get(i);
      RexNode isNull = call(SqlStdOperatorTable.IS_NULL, value);
      equal.add(call(SqlStdOperatorTable.EQUALS, outerValues.get(i), value));
      notUnequal.add(
          operands.size() == 1 ? isNull : call(SqlStdOperatorTable.OR, equal.getLast(), isNull));
    }
    Option match = exists(Conditions.filter(body.rows(), equal));
    if (!nullAware) {
      return match;
    }
    Expr unknown = exists(Conditions.filter(body.rows(), notUnequal)).expr;
    Expr forNull = operands.size() == 1 ? unknownIf(exists(body.rows()).expr) : whole.expr;
    return new Option(
        match.planned, threeValued(operands, forNull, match.expr, unknownIf(unknown)));
  }

  private static boolean isSearchable(RelNode rel) {
    return switch (rel) {
      case Union _, Project _, Filter _ ->
          rel.getInputs().stream().allMatch(MembershipPlanner::isSearchable);
      default -> Subtree.isSearchable(rel);
    };
  }

  private RexNode call(SqlOperator operator, RexNode... arguments) {
    return Conditions.call(body.rows(), operator, List.of(arguments));
  }

  private static Expr unknownIf(Expr condition) {
    return (row, execution) -> condition.holds(row, execution) ? null : (Object) 0L;
  }

  private static Expr threeValued(List<Expr> operands, Expr forNull, Expr match, Expr otherwise) {
    return (row, execution) -> {
      for (Expr operand : operands) {
        if (operand.eval(row, execution) == null) {
          return forNull.eval(row, execution);
        }
      }
      return match.holds(row, execution) ? (Object) 1L : otherwise.eval(row, execution);
    };
  }
}
