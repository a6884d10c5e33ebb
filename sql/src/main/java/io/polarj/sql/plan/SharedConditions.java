package io.polarj.sql.plan;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.Disjunctions;
import io.polarj.sql.plan.analysis.EqualColumns;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.rewrite.SubQueryBody;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;

/**
 * Copies conditions in both directions across a conjunct {@code a IN (SELECT b …)}, so that each
 * side can use the other's for its ranges. As in {@link EqualColumns}, both columns are integers.
 * Only comparisons with exact numbers are copied, because they mean the same for every integer
 * type.
 */
final class SharedConditions {
  private SharedConditions() {}

  /** Returns conjuncts that select the same rows. */
  static List<RexNode> of(List<RexNode> conditions, PlanContext context) {
    List<RexNode> shared = new ArrayList<>(conditions);
    if (conditions.stream().noneMatch(RexSubQuery.class::isInstance)
        || !conditions.stream().allMatch(Subtree::allowsChoice)) {
      return shared;
    }
    List<RexNode> others = conditions.stream().filter(c -> !(c instanceof RexSubQuery)).toList();
    for (int i = 0; i < conditions.size(); i++) {
      if (conditions.get(i) instanceof RexSubQuery in && equatesIntegerColumns(in)) {
        SubQueryBody body = SubQueryBody.of(in);
        RexInputRef outer = (RexInputRef) in.getOperands().getFirst();
        RexInputRef inner = (RexInputRef) body.values().getFirst();
        shared.addAll(copies(conditionsOf(body.rows()), inner, outer));
        List<RexNode> inward = copies(others, outer, inner);
        if (!inward.isEmpty()) {
          shared.set(i, in.clone(context.narrowed(in.rel, inward, () -> narrowed(body, inward))));
        }
      }
    }
    return shared;
  }

  private static boolean equatesIntegerColumns(RexSubQuery in) {
    return in.isA(SqlKind.IN)
        && in.getOperands().size() == 1
        && EqualColumns.isIntegerColumn(in.getOperands().getFirst())
        && EqualColumns.isIntegerColumn(SubQueryBody.of(in).values().getFirst())
        && References.freeVariables(in.rel).isEmpty();
  }

  private static List<RexNode> conditionsOf(RelNode rows) {
    List<RexNode> conditions = new ArrayList<>();
    for (RelNode rel = rows; rel instanceof Filter filter; rel = filter.getInput()) {
      conditions.addAll(Conditions.split(filter.getCondition()));
    }
    return conditions;
  }

  private static RelNode narrowed(SubQueryBody body, List<RexNode> conditions) {
    return LogicalProject.create(
        Conditions.filter(body.rows(), conditions),
        List.of(),
        body.values(),
        List.of("value"),
        Set.of());
  }

  /** What the conditions require of one column, as conditions on another. */
  private static List<RexNode> copies(List<RexNode> conditions, RexInputRef from, RexInputRef to) {
    RexShuttle rename =
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef column) {
            return to;
          }
        };
    return conditions.stream()
        .map(condition -> Disjunctions.implied(condition, part -> compares(part, from)))
        .filter(Objects::nonNull)
        .map(rename::apply)
        .toList();
  }

  private static boolean compares(RexNode condition, RexInputRef column) {
    if (!(condition instanceof RexCall call) || condition instanceof RexSubQuery) {
      return false;
    }
    List<RexNode> operands = call.getOperands();
    if (call.isA(Set.of(SqlKind.AND, SqlKind.OR, SqlKind.NOT))) {
      return operands.stream().allMatch(operand -> compares(operand, column));
    }
    return (call.isA(SqlKind.BINARY_COMPARISON) || call.getOperator().equals(MySqlFunction.IN_LIST))
        && operands.stream().anyMatch(operand -> is(operand, column))
        && operands.stream().allMatch(operand -> is(operand, column) || isExactConstant(operand));
  }

  private static boolean is(RexNode operand, RexInputRef column) {
    return operand instanceof RexInputRef field && field.getIndex() == column.getIndex();
  }

  private static boolean isExactConstant(RexNode node) {
    ColumnType type = MySqlTypes.columnType(node.getType());
    return References.of(node, Set.of()).constant()
        && (MySqlTypes.isNull(node.getType())
            || (MySqlTypes.isNumeric(type) && !NumericTypes.isApproximate(type)));
  }
}
