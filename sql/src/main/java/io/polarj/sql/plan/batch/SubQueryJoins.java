package io.polarj.sql.plan.batch;

import io.polarj.sql.batch.BatchedRows;
import io.polarj.sql.batch.join.BatchJoin;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.ValuesNode;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.join.EqualityKey;
import io.polarj.sql.plan.rewrite.Correlation;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import io.polarj.sql.plan.rewrite.SubQueryBody;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Turns the subqueries of one condition into joins: EXISTS and IN into semijoins and antijoins, and
 * a scalar subquery into a join that adds its value to the row. A subquery may read the outer row
 * only in its WHERE clause. Single-use.
 */
@NullMarked
final class SubQueryJoins {
  private final BatchPlanner planner;
  private final RelNode outer;
  private final int outerWidth;

  /** The outer rows, with the values of the scalar subqueries so far. */
  private Candidate rows;

  private boolean failed;

  /**
   * The rows of a subquery without its conditions on the outer row. Those read the outer row's
   * fields in their places, and the subquery's after them.
   */
  private record Body(RelNode rows, List<RexNode> correlated) {}

  SubQueryJoins(BatchPlanner planner, RelNode outer, Candidate rows) {
    this.planner = planner;
    this.outer = outer;
    this.outerWidth = rows.width();
    this.rows = rows;
  }

  /** Null if a subquery has another form. */
  @Nullable Candidate filtered(RexNode condition) {
    boolean negated = condition.isA(SqlKind.NOT);
    RexNode test = negated ? ((RexCall) condition).getOperands().getFirst() : condition;
    Candidate result =
        test instanceof RexSubQuery query && (query.isA(SqlKind.EXISTS) || query.isA(SqlKind.IN))
            ? membership(query, negated)
            : withScalars(condition);
    return result == null ? null : result.placed(0, outerWidth);
  }

  private @Nullable Candidate membership(RexSubQuery query, boolean negated) {
    SubQueryBody written = SubQueryBody.of(query);
    Body body = body(written.rows());
    if (body == null
        || FloatingSums.areWithin(query.rel)
        || written.strategies().size() < TableHints.Strategy.values().length
        || written.values().stream().anyMatch(RexUtil::containsCorrelation)
        || !query.getOperands().stream().allMatch(LogicalRewrites::plain)) {
      return null;
    }
    List<RexNode> conditions = new ArrayList<>(body.correlated);
    for (int i = 0; i < written.values().size(); i++) {
      RexNode value = Conditions.shift(written.values().get(i), rows.width());
      conditions.add(
          Conditions.call(
              outer, SqlStdOperatorTable.EQUALS, List.of(query.getOperands().get(i), value)));
    }
    boolean notIn = negated && query.isA(SqlKind.IN);
    long keys = conditions.stream().filter(condition -> key(condition) != null).count();
    // Constants are converted by other rules in an equality than in IN.
    if (keys == 0
        || !conditions.stream().skip(body.correlated.size()).allMatch(each -> key(each) != null)
        || (notIn && conditions.size() > 1)) {
      return null;
    }
    BatchJoin.Kind kind =
        notIn ? BatchJoin.Kind.NOT_IN : negated ? BatchJoin.Kind.ANTI : BatchJoin.Kind.SEMI;
    planner.joined().add(query);
    return join(kind, inner(body.rows), conditions, rows.rows() * Conditions.selectivity(query));
  }

  private @Nullable EqualityKey key(RexNode condition) {
    return EqualityKey.of(condition, left -> reads(left, true), right -> reads(right, false));
  }

  private boolean reads(RexNode node, boolean outerRow) {
    ImmutableBitSet fields = planner.level().fields(List.of(node));
    return !fields.isEmpty()
        && (outerRow ? fields.length() <= rows.width() : fields.nth(0) >= rows.width());
  }

  private @Nullable Body body(RelNode rel) {
    if (References.freeVariables(rel).isEmpty()) {
      return new Body(rel, List.of());
    }
    if (!(rel instanceof Filter filter) || !References.freeVariables(filter.getInput()).isEmpty()) {
      return null;
    }
    List<RexNode> own = new ArrayList<>();
    List<RexNode> correlated = new ArrayList<>();
    for (RexNode condition : Conditions.split(filter.getCondition())) {
      if (!LogicalRewrites.plain(condition) || !RexUtil.containsCorrelation(condition)) {
        own.add(condition);
      } else {
        correlated.add(Correlation.ontoRow(Conditions.shift(condition, rows.width())));
      }
    }
    RelNode rest =
        own.isEmpty()
            ? filter.getInput()
            : filter.copy(
                filter.getTraitSet(),
                filter.getInput(),
                RexUtil.composeConjunction(rel.getCluster().getRexBuilder(), own));
    return References.freeVariables(rest).isEmpty() ? new Body(rest, correlated) : null;
  }

  private Candidate inner(RelNode rel) {
    return planner.input(LogicalRewrites.rewrite(rel, planner.level().context()), List.of());
  }

  private Candidate join(
      BatchJoin.Kind kind, Candidate inner, List<RexNode> conditions, double estimatedRows) {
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

  private @Nullable Candidate withScalars(RexNode condition) {
    RexNode rewritten =
        condition.accept(
            new RexShuttle() {
              @Override
              public RexNode visitSubQuery(RexSubQuery query) {
                RexNode value = query.isA(SqlKind.SCALAR_QUERY) ? scalar(query) : null;
                failed |= value == null;
                return value == null ? query : value;
              }
            });
    return failed ? null : planner.filtered(rows, List.of(rewritten));
  }

  /** Joins the subquery's value to the rows. Returns the expression that reads it, or null. */
  private @Nullable RexNode scalar(RexSubQuery query) {
    if (!References.freeVariables(query.rel).isEmpty()) {
      return perGroup(query);
    }
    Expr[] value = {planner.level().compilation().compile(query)};
    BatchOperator oneRow =
        new BatchedRows(new ValuesNode(List.<Expr[]>of(value)), new int[] {0}, 1);
    RexNode field = new RexInputRef(rows.width(), query.getType());
    rows = join(BatchJoin.Kind.LEFT, new Candidate(1, 1, 1, _ -> oneRow), List.of(), rows.rows());
    return field;
  }

  /**
   * An aggregate over the rows that equal the outer row in some keys becomes a GROUP BY of these.
   */
  private @Nullable RexNode perGroup(RexSubQuery query) {
    Project list = query.rel instanceof Project project ? project : null;
    if (!((list == null ? query.rel : list.getInput()) instanceof Aggregate aggregate)
        || aggregate.getGroupCount() > 0
        || FloatingSums.areWithin(aggregate)
        || !aggregate.getAggCallList().stream().allMatch(SubQueryJoins::isNullForNoRows)
        || !(aggregate.getInput() instanceof Project arguments)
        || !isOwn(arguments)
        || (list != null && !isOwn(list))) {
      return null;
    }
    Body body = body(arguments.getInput());
    if (body == null) {
      return null;
    }
    List<RexNode> items = new ArrayList<>(arguments.getProjects());
    List<RexNode> conditions = new ArrayList<>();
    for (RexNode condition : body.correlated) {
      EqualityKey key = key(condition);
      if (key == null || key.nullSafe() || !key.groupsAsItCompares()) {
        return null;
      }
      RexNode group = new RexInputRef(rows.width() + conditions.size(), key.right().getType());
      conditions.add(
          Conditions.call(outer, SqlStdOperatorTable.EQUALS, List.of(key.left(), group)));
      items.add(Conditions.shift(key.right(), -rows.width()));
    }
    Candidate groups =
        planner.plan(grouped(aggregate, body.rows, items, conditions.size()), List.of());
    if (groups == null) {
      return null;
    }
    int firstResult = rows.width() + conditions.size();
    rows = join(BatchJoin.Kind.LEFT, groups, conditions, rows.rows());
    planner.joined().add(query);
    return list == null
        ? new RexInputRef(firstResult, query.getType())
        : withScalarType(Conditions.shift(list.getProjects().getFirst(), firstResult), query);
  }

  /** A subquery's result is a field, which has its own rules for decimals and time zones. */
  private RexNode withScalarType(RexNode value, RexSubQuery query) {
    RexNode field = new RexInputRef(rows.width(), query.getType());
    rows = planner.withField(rows, value);
    return field;
  }

  private RelNode grouped(Aggregate aggregate, RelNode input, List<RexNode> items, int keys) {
    RelNode projected =
        LogicalProject.create(input, List.of(), items, (List<String>) null, Set.of());
    RelNode prepared = LogicalRewrites.rewrite(projected, planner.level().context());
    ImmutableBitSet groups = ImmutableBitSet.range(items.size() - keys, items.size());
    return LogicalAggregate.create(prepared, List.of(), groups, null, aggregate.getAggCallList());
  }

  private static boolean isOwn(Project project) {
    return project.getProjects().stream()
        .allMatch(item -> LogicalRewrites.plain(item) && !RexUtil.containsCorrelation(item));
  }

  private static boolean isNullForNoRows(AggregateCall call) {
    return Set.of("SUM", "AVG", "MIN", "MAX").contains(call.getAggregation().getName());
  }
}
