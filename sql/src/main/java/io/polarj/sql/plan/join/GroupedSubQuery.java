package io.polarj.sql.plan.join;

import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rex.RexBuilder;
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
 * A scalar subquery that aggregates the rows which equal the outer row in some keys, as a GROUP BY
 * of those keys.
 *
 * @param keys each has an expression over the outer row on its left, and a field of {@code groups}
 *     on its right
 * @param value the subquery's result, from a row of {@code groups} or else from a row of NULLs
 * @param mayRaise whether a condition, a key, an argument or the result can warn or fail for some
 *     value
 */
@NullMarked
public record GroupedSubQuery(
    Aggregate groups, List<EqualityKey> keys, RexNode value, boolean mayRaise) {
  /** The aggregates whose result for no rows is NULL, or 0 for COUNT. */
  private static final Set<String> FUNCTIONS =
      Set.of(
          "COUNT", "SUM", "AVG", "MIN", "MAX", "STDDEV_POP", "STDDEV_SAMP", "VAR_POP", "VAR_SAMP");

  /**
   * Null for a subquery of another form. {@code outer} holds the variables of enclosing queries.
   */
  public static @Nullable GroupedSubQuery of(RexSubQuery query, Set<Integer> outer) {
    Project list = query.rel instanceof Project project ? project : null;
    if (!((list == null ? query.rel : list.getInput()) instanceof Aggregate aggregate)
        || aggregate.getGroupCount() > 0
        || !aggregate.getAggCallList().stream().allMatch(call -> FUNCTIONS.contains(name(call)))
        || !(aggregate.getInput() instanceof Project arguments)
        || !(arguments.getInput() instanceof Filter filter)
        || !isOwn(arguments)
        || (list != null && !isOwn(list))
        || !Decorrelated.readsOnlyItsOwnRow(query, outer)
        || !Subtree.allowsChoice(query.rel)) {
      return null;
    }
    Decorrelated rows = Decorrelated.of(withKeysInPlace(filter), arguments.getProjects(), true);
    if (rows == null
        || !rows.residual().isEmpty()
        || !rows.keys().stream().allMatch(EqualityKey::groupsAsItCompares)) {
      return null;
    }
    int keys = rows.keys().size();
    List<AggregateCall> calls =
        aggregate.getAggCallList().stream()
            .map(call -> call.withArgList(call.getArgList().stream().map(at -> at + keys).toList()))
            .toList();
    RexNode result =
        list == null ? RexInputRef.of(0, aggregate.getRowType()) : list.getProjects().getFirst();
    return new GroupedSubQuery(
        LogicalAggregate.create(rows.rel(), List.of(), ImmutableBitSet.range(keys), null, calls),
        rows.keys(),
        Conditions.shift(withZeroCounts(result, aggregate), keys),
        !isQuiet(result)
            || !((Project) rows.rel()).getProjects().stream().allMatch(GroupedSubQuery::isQuiet)
            || aggregate.getAggCallList().stream().anyMatch(call -> convertsText(call, arguments))
            || KeyedSubQuery.postponesConditions(filter));
  }

  /**
   * Grouping computes a key after all conditions, and would miss its warnings for the rows that
   * later ones reject. This adds a true condition that computes it in its written place.
   */
  private static RelNode withKeysInPlace(Filter filter) {
    List<RexNode> conditions = new ArrayList<>();
    List<RexNode> written = Conditions.split(filter.getCondition());
    for (RexNode condition : written) {
      EqualityKey key =
          condition != written.getLast() && LogicalRewrites.plain(condition)
              ? EqualityKey.of(
                  condition,
                  RexUtil::containsCorrelation,
                  side -> !RexUtil.containsCorrelation(side))
              : null;
      if (key != null && !isQuiet(key.right())) {
        conditions.add(
            Conditions.call(
                filter,
                SqlStdOperatorTable.IS_NOT_DISTINCT_FROM,
                List.of(key.right(), key.right())));
      }
      conditions.add(condition);
    }
    return Decorrelated.withConditions(filter, conditions);
  }

  private static String name(AggregateCall call) {
    return call.getAggregation().getName();
  }

  private static boolean isOwn(Project project) {
    return project.getProjects().stream()
        .allMatch(item -> LogicalRewrites.plain(item) && !RexUtil.containsCorrelation(item));
  }

  private static RexNode withZeroCounts(RexNode result, Aggregate aggregate) {
    RexBuilder rex = aggregate.getCluster().getRexBuilder();
    return result.accept(
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef field) {
            return name(aggregate.getAggCallList().get(field.getIndex())).equals("COUNT")
                ? rex.makeCall(
                    field.getType(),
                    SqlStdOperatorTable.COALESCE,
                    List.of(field, rex.makeExactLiteral(BigDecimal.ZERO, field.getType())))
                : field;
          }
        });
  }

  /** Sums and products of decimals have 65 digits, whereas those of integers easily overflow. */
  private static boolean isQuiet(RexNode node) {
    return !(node instanceof RexCall call)
        || Volatility.isConstant(call)
        || (MySqlTypes.columnType(call.getType()).kind() == TypeKind.DECIMAL
            && (call.isA(Set.of(SqlKind.PLUS, SqlKind.MINUS, SqlKind.TIMES, SqlKind.COALESCE))
                || call.getOperator() == MySqlFunction.AS_DECIMAL)
            && call.getOperands().stream().allMatch(each -> isNumeric(each) && isQuiet(each)));
  }

  private static boolean convertsText(AggregateCall call, Project arguments) {
    return !Set.of("COUNT", "MIN", "MAX").contains(name(call))
        && !isNumeric(arguments.getProjects().get(call.getArgList().getFirst()));
  }

  private static boolean isNumeric(RexNode node) {
    return MySqlTypes.isNumeric(MySqlTypes.columnType(node.getType()));
  }
}
