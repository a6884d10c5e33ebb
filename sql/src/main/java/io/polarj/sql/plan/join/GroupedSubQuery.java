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
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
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
 * @param mayRaise whether an argument or the result can warn or fail for some value
 * @param perKey the same subquery in a form that evaluates nothing for other keys
 */
@NullMarked
public record GroupedSubQuery(
    Aggregate groups, List<EqualityKey> keys, RexNode value, boolean mayRaise, PerKey perKey) {
  /**
   * The subquery as its unevaluated rows, and the steps that remain for those of one key.
   *
   * @param rows the keys, and then the fields that the {@code arguments} read
   * @param arguments the input of {@code aggregate}, from one of the {@code rows}
   * @param value the subquery's result, from the row of {@code aggregate}
   */
  public record PerKey(RelNode rows, List<RexNode> arguments, Aggregate aggregate, RexNode value) {}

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
        || !isOwn(arguments)
        || (list != null && !isOwn(list))
        || !Decorrelated.readsOnlyItsOwnRow(query, outer)
        || !Subtree.allowsChoice(query.rel)) {
      return null;
    }
    Decorrelated rows = Decorrelated.of(arguments.getInput(), arguments.getProjects(), true);
    if (rows == null
        || !rows.residual().isEmpty()
        || !rows.keys().stream().allMatch(key -> !key.nullSafe() && key.groupsAsItCompares())) {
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
            || !arguments.getProjects().stream().allMatch(GroupedSubQuery::isQuiet)
            || aggregate.getAggCallList().stream().anyMatch(call -> convertsText(call, arguments)),
        perKey(aggregate, arguments, keys, result));
  }

  private static PerKey perKey(Aggregate aggregate, Project arguments, int keys, RexNode result) {
    List<RexNode> fields = new ArrayList<>();
    List<RexNode> moved =
        Decorrelated.appendingTo(fields).apply(arguments.getProjects()).stream()
            .map(argument -> Conditions.shift(argument, keys))
            .toList();
    Decorrelated rows = Objects.requireNonNull(Decorrelated.of(arguments.getInput(), fields, true));
    return new PerKey(rows.rel(), moved, aggregate, result);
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
