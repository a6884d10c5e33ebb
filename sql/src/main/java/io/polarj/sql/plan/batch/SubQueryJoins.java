package io.polarj.sql.plan.batch;

import io.polarj.sql.batch.join.BatchJoin;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.QuietConditions;
import io.polarj.sql.plan.join.Decorrelated;
import io.polarj.sql.plan.join.EqualityKey;
import io.polarj.sql.plan.join.GroupedSubQuery;
import io.polarj.sql.plan.rewrite.Correlation;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import io.polarj.sql.plan.rewrite.SubQueryBody;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies a condition with subqueries to batches. EXISTS and IN become semijoins and antijoins, or
 * mark joins below OR. A correlated aggregate becomes a join that adds its value to the row. Every
 * other subquery stays in the condition, and runs as it does for rows. Single-use.
 */
@NullMarked
final class SubQueryJoins {
  /** The least cost of running a subquery for one row, which is that of an index probe. */
  private static final double PROBE_COST = 10;

  /** An EXISTS or IN, as the rows of the subquery and the conditions of a join with them. */
  private record Membership(
      RexSubQuery query, RelNode inner, List<RexNode> conditions, boolean negated) {
    boolean isNotIn() {
      return negated && query.isA(SqlKind.IN);
    }
  }

  private final BatchPlanner planner;
  private final RelNode outer;
  private final int outerWidth;

  /** The outer rows, with the values of the joined subqueries so far. */
  private Candidate rows;

  SubQueryJoins(BatchPlanner planner, RelNode outer, Candidate rows) {
    this.planner = planner;
    this.outer = outer;
    this.outerWidth = rows.width();
    this.rows = rows;
  }

  Candidate filtered(RexNode condition) {
    Membership test = membership(condition);
    return (test != null ? matching(test) : withAggregates(withMarks(condition)))
        .placed(0, outerWidth);
  }

  private Candidate matching(Membership test) {
    BatchJoin.Kind kind =
        test.isNotIn()
            ? BatchJoin.Kind.NOT_IN
            : test.negated ? BatchJoin.Kind.ANTI : BatchJoin.Kind.SEMI;
    planner.joined().add(test.query);
    return join(
        kind, test.inner, test.conditions, rows.rows() * Conditions.selectivity(test.query));
  }

  /** A mark is 0 where IN is NULL, which makes no difference among the alternatives of a filter. */
  private RexNode withMarks(RexNode condition) {
    if (condition instanceof RexCall or && or.isA(SqlKind.OR)) {
      return or.clone(or.getType(), or.getOperands().stream().map(this::withMarks).toList());
    }
    Membership test = membership(condition);
    if (test == null
        || test.isNotIn()
        || !QuietConditions.raisesNothing(test.inner)
        || !test.conditions.stream().allMatch(QuietConditions::raisesNothing)) {
      return condition; // A join would also run for the rows that an earlier alternative accepts.
    }
    Candidate marked = join(BatchJoin.Kind.MARK, test.inner, test.conditions, rows.rows());
    if (marked.cost() - rows.cost() > rows.rows() * PROBE_COST) {
      return condition;
    }
    rows = marked;
    planner.joined().add(test.query);
    RexNode mark = new RexInputRef(rows.width() - 1, test.query.getType());
    return test.negated ? Conditions.call(outer, SqlStdOperatorTable.NOT, List.of(mark)) : mark;
  }

  /** Null unless the condition is an EXISTS or IN, possibly negated, that can become a join. */
  private @Nullable Membership membership(RexNode condition) {
    boolean negated = condition.isA(SqlKind.NOT);
    RexNode positive = negated ? ((RexCall) condition).getOperands().getFirst() : condition;
    if (!(positive instanceof RexSubQuery query)
        || !query.isA(Set.of(SqlKind.EXISTS, SqlKind.IN))
        || planner.isConstant(query)) {
      return null;
    }
    Decorrelated inner = Decorrelated.forJoin(query);
    if (inner == null
        || FloatingSums.areWithin(query.rel)
        || SubQueryBody.of(query).strategies().size() < TableHints.Strategy.values().length
        || !query.getOperands().stream().allMatch(LogicalRewrites::plain)) {
      return null;
    }
    List<RexNode> conditions = equalities(inner.keys());
    for (RexNode operand : query.getOperands()) {
      RexNode value = RexInputRef.of(conditions.size(), inner.rel().getRowType());
      conditions.add(equality(operand, value, SqlStdOperatorTable.EQUALS));
    }
    // Constants are converted by other rules in an equality than in IN.
    if (!conditions.stream().allMatch(this::isKey)) {
      return null;
    }
    inner
        .residual()
        .forEach(each -> conditions.add(Correlation.ontoRow(Conditions.shift(each, rows.width()))));
    Membership test = new Membership(query, inner.rel(), conditions, negated);
    return test.isNotIn() && conditions.size() > 1 ? null : test;
  }

  private List<RexNode> equalities(List<EqualityKey> keys) {
    List<RexNode> conditions = new ArrayList<>();
    for (EqualityKey key : keys) {
      SqlOperator operator =
          key.nullSafe() ? SqlStdOperatorTable.IS_NOT_DISTINCT_FROM : SqlStdOperatorTable.EQUALS;
      conditions.add(equality(key.left(), key.right(), operator));
    }
    return conditions;
  }

  private RexNode equality(RexNode ofOuterRow, RexNode ofSubQuery, SqlOperator operator) {
    return Conditions.call(
        outer, operator, List.of(ofOuterRow, Conditions.shift(ofSubQuery, rows.width())));
  }

  private boolean isKey(RexNode condition) {
    return EqualityKey.of(condition, left -> reads(left, true), right -> reads(right, false))
        != null;
  }

  private boolean reads(RexNode node, boolean outerRow) {
    ImmutableBitSet fields = planner.level().fields(List.of(node));
    return !fields.isEmpty()
        && (outerRow ? fields.length() <= rows.width() : fields.nth(0) >= rows.width());
  }

  private Candidate join(
      BatchJoin.Kind kind, RelNode subQuery, List<RexNode> conditions, double estimatedRows) {
    Candidate inner =
        planner.input(LogicalRewrites.rewrite(subQuery, planner.level().context()), List.of());
    int width = rows.width() + inner.width();
    return new HashJoins(planner, width)
        .join(
            kind,
            new HashJoins.Side(rows, ImmutableBitSet.range(rows.width())),
            new HashJoins.Side(
                inner.placed(rows.width(), width), ImmutableBitSet.range(rows.width(), width)),
            conditions,
            estimatedRows);
  }

  private Candidate withAggregates(RexNode condition) {
    RexNode rewritten =
        condition.accept(
            new RexShuttle() {
              @Override
              public RexNode visitSubQuery(RexSubQuery query) {
                return query.isA(SqlKind.SCALAR_QUERY) ? scalar(query) : query;
              }
            });
    return planner.filtered(rows, List.of(rewritten));
  }

  /**
   * Joins the value of a correlated aggregate to the rows, and returns the field that holds it. A
   * join also computes values that the condition does not use, so these must raise nothing.
   */
  private RexNode scalar(RexSubQuery query) {
    GroupedSubQuery grouped = GroupedSubQuery.of(query, planner.level().compilation().outer());
    if (grouped == null || grouped.mayRaise() || FloatingSums.areWithin(grouped.groups())) {
      return query;
    }
    RexNode value = Conditions.shift(grouped.value(), rows.width());
    rows = join(BatchJoin.Kind.LEFT, grouped.groups(), equalities(grouped.keys()), rows.rows());
    planner.joined().add(query);
    // A subquery's result is a field, which has its own rules for decimals and time zones.
    RexNode field = new RexInputRef(rows.width(), query.getType());
    rows = planner.withField(rows, value);
    return field;
  }
}
