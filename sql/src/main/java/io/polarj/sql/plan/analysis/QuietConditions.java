package io.polarj.sql.plan.analysis;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.kernel.Compare;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.NullMarked;

/** Recognizes the conditions that a plan may test on more rows than the query needs. */
@NullMarked
public final class QuietConditions {
  private QuietConditions() {}

  /** Whether no value of a row can make the condition warn or fail. */
  public static boolean isQuiet(RexNode node, Predicate<RexNode> isConstant) {
    if (!(node instanceof RexCall call)) {
      return false;
    }
    List<RexNode> operands = call.getOperands();
    if (call.isA(Set.of(SqlKind.AND, SqlKind.OR, SqlKind.NOT))) {
      return operands.stream().allMatch(each -> isQuiet(each, isConstant));
    }
    boolean tests =
        Compare.outcomes(call.getKind()) != 0
            || call.isA(Set.of(SqlKind.LIKE, SqlKind.IS_NULL, SqlKind.IS_NOT_NULL))
            || call.getOperator() == MySqlFunction.IN_LIST;
    return tests
        && operands.stream().allMatch(each -> each instanceof RexInputRef || isConstant.test(each))
        && (!readsText(call)
            || operands.stream().allMatch(each -> MySqlTypes.isString(type(each))));
  }

  /** Whether the tree only reads, joins and filters tables, without any warning or error. */
  public static boolean raisesNothing(RelNode rel) {
    return Subtree.joinsTables(rel)
        && !Subtree.contains(
            rel,
            each ->
                !Subtree.expressions(each).stream()
                    .allMatch(
                        node -> (each instanceof Project && isValue(node)) || raisesNothing(node)));
  }

  /** Whether the condition is quiet, and its constants cannot warn or fail either. */
  public static boolean raisesNothing(RexNode condition) {
    if (!(condition instanceof RexCall call)) {
      return condition.isAlwaysTrue();
    }
    if (call.isA(Set.of(SqlKind.AND, SqlKind.OR, SqlKind.NOT))) {
      return call.getOperands().stream().allMatch(QuietConditions::raisesNothing);
    }
    List<ColumnType> types = call.getOperands().stream().map(QuietConditions::type).toList();
    return isQuiet(call, QuietConditions::isValue)
        && (types.stream().allMatch(MySqlTypes::isNumeric)
            || types.stream().allMatch(MySqlTypes::hasDate)
            || types.stream().allMatch(type -> MySqlTypes.isText(type.kind())));
  }

  private static boolean isValue(RexNode node) {
    return node.isA(Set.of(SqlKind.INPUT_REF, SqlKind.LITERAL, SqlKind.DYNAMIC_PARAM));
  }

  public static boolean readsText(RexNode node) {
    return node instanceof RexCall call
        ? call.getOperands().stream().anyMatch(QuietConditions::readsText)
        : node instanceof RexInputRef && Form.ofColumn(type(node)) == null;
  }

  private static ColumnType type(RexNode node) {
    return MySqlTypes.columnType(node.getType());
  }
}
