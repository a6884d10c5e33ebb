package io.polarj.sql.plan;

import com.google.common.collect.ImmutableList;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ProjectNode;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.join.Decorrelated;
import io.polarj.sql.plan.join.EqualityKey;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import io.polarj.sql.plan.rewrite.SubQueryBody;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Lets a small EXISTS or IN subquery drive its outer query: the subquery's distinct keys become an
 * input of the join, so that the outer tables can be looked up by them. IN with a single column and
 * no correlation needs no join, because it is a key condition of the outer table. Single-use.
 */
final class SemiJoins {
  /** An outer query that costs less is not worth another plan. */
  private static final double MIN_OUTER_COST = 200;

  /** Hashing one key and looking it up. */
  private static final double KEY_COST = 5;

  /** A conjunct as equalities between the outer row and the fields of {@code keys}. */
  private record Candidate(RexSubQuery condition, Decorrelated keys, boolean forced) {}

  private final LevelPlanner planner;
  private final RelNode input;
  private final Request request;

  SemiJoins(LevelPlanner planner, RelNode input, Request request) {
    this.planner = planner;
    this.input = input;
    this.request = request;
  }

  /** Plans the input with the request's conditions. */
  Planned plan() {
    Planned filtered = planner.plan(input, request);
    List<Candidate> candidates = new ArrayList<>();
    for (RexNode condition : request.conditions()) {
      Candidate candidate =
          condition instanceof RexSubQuery subQuery ? candidate(subQuery, filtered) : null;
      if (candidate != null) {
        candidates.add(candidate);
      }
    }
    if (candidates.isEmpty()
        || !Subtree.allowsChoice(input)
        || !request.conditions().stream().allMatch(Subtree::allowsChoice)) {
      return filtered;
    }
    // Each attempt plans all conditions again, so the same outer columns get only one.
    Set<ImmutableBitSet> tried = new HashSet<>();
    candidates.sort(
        Comparator.comparing((Candidate each) -> !each.forced())
            .thenComparingDouble(each -> keys(each).rows()));
    for (Candidate candidate : candidates) {
      List<RexNode> outerSides = candidate.keys().keys().stream().map(EqualityKey::left).toList();
      if (isCheap(candidate, filtered) && tried.add(planner.fields(outerSides))) {
        Planned driven = driven(candidate, filtered);
        if (driven != null) {
          return driven;
        }
      }
    }
    return filtered;
  }

  private Candidate candidate(RexSubQuery subQuery, Planned filtered) {
    if (subQuery.getKind() != SqlKind.EXISTS && subQuery.getKind() != SqlKind.IN) {
      return null;
    }
    Set<TableHints.Strategy> allowed = SubQueryBody.of(subQuery).strategies();
    boolean forced = allowed.equals(Set.of(TableHints.Strategy.DRIVE));
    if (!allowed.contains(TableHints.Strategy.DRIVE)
        || (filtered.cost() < MIN_OUTER_COST && !forced)
        || !subQuery.getOperands().stream().allMatch(LogicalRewrites::plain)) {
      return null;
    }
    Decorrelated correlation =
        (subQuery.getOperands().size() > 1 || forced)
                && References.freeVariables(subQuery.rel).isEmpty()
            ? new Decorrelated(subQuery.rel, List.of(), List.of())
            : Decorrelated.byKeys(subQuery, planner.compilation().outer());
    if (correlation == null) {
      return null;
    }
    List<EqualityKey> keys = new ArrayList<>(correlation.keys());
    for (RexNode operand : subQuery.getOperands()) {
      RexNode field = RexInputRef.of(keys.size(), correlation.rel().getRowType());
      keys.add(new EqualityKey(operand, field, ComparisonType.of(operand, field), false));
    }
    return keys.stream().anyMatch(key -> key.left() instanceof RexInputRef)
            && keys.stream().allMatch(EqualityKey::groupsAsItCompares)
        ? new Candidate(subQuery, new Decorrelated(correlation.rel(), keys, List.of()), forced)
        : null;
  }

  private Planned keys(Candidate candidate) {
    return new SubQueries(planner.context(), planner.compilation().outer())
        .plan(candidate.keys().rel(), Double.POSITIVE_INFINITY);
  }

  private boolean isCheap(Candidate candidate, Planned filtered) {
    Planned keys = keys(candidate);
    return candidate.forced() || keys.cost() + keys.rows() * KEY_COST < filtered.cost();
  }

  /** Returns null if filtering the outer rows is cheaper. */
  private Planned driven(Candidate candidate, Planned filtered) {
    if (planner.returnsStoredRows()) {
      return narrowed(candidate.keys());
    }
    Planned joined = joined(candidate);
    boolean stopsEarly = request.order().isEmpty() || filtered.ordered();
    double share = stopsEarly ? Math.min(1, request.rowsRead() / joined.rows()) : 1;
    if (!candidate.forced() && joined.cost() >= filtered.cost() * share) {
      return null;
    }
    planner.context().joined(candidate.condition());
    return joined;
  }

  private Planned joined(Candidate candidate) {
    RelNode rows = candidate.keys().rel();
    ImmutableBitSet all = ImmutableBitSet.range(rows.getRowType().getFieldCount());
    RelNode distinct =
        LogicalRewrites.rewrite(
            LogicalAggregate.create(rows, List.of(), all, null, List.of()), planner.context());
    int width = input.getRowType().getFieldCount();
    List<RexNode> conditions = new ArrayList<>(request.conditions());
    conditions.remove(candidate.condition());
    for (EqualityKey key : candidate.keys().keys()) {
      SqlOperator operator =
          key.nullSafe() ? SqlStdOperatorTable.IS_NOT_DISTINCT_FROM : SqlStdOperatorTable.EQUALS;
      conditions.add(
          Conditions.call(
              input, operator, List.of(key.left(), Conditions.shift(key.right(), width))));
    }
    RexNode always = input.getCluster().getRexBuilder().makeLiteral(true);
    Planned planned =
        planner.plan(
            LogicalJoin.create(input, distinct, List.of(), always, Set.of(), JoinRelType.INNER),
            request.conditions(conditions));
    PlanNode outerFields =
        new ProjectNode(planned.node(), IntStream.range(0, width).toArray(), new Expr[width]);
    return new Planned(outerFields, planned.rows(), planned.cost(), planned.ordered());
  }

  /** UPDATE and DELETE read their table without a join, so each key becomes a key condition. */
  private Planned narrowed(Decorrelated subQuery) {
    List<RexNode> conditions = new ArrayList<>(request.conditions());
    for (EqualityKey key : subQuery.keys()) {
      if (!key.nullSafe() && key.left() instanceof RexInputRef) {
        RelNode column =
            LogicalProject.create(
                subQuery.rel(), List.of(), List.of(key.right()), List.of("key"), Set.of());
        conditions.add(RexSubQuery.in(column, ImmutableList.of(key.left())));
      }
    }
    return planner.plan(input, request.conditions(conditions));
  }
}
