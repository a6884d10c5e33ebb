package io.polarj.sql.plan.access;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Recognizes the expression of an indexed generated column, or of a functional key part, in
 * conditions.
 */
final class IndexedExpressions extends RexShuttle {
  private final RexNode expression;
  private final int offset;
  private final int column;
  private final PlanContext context;
  private final Compilation compilation;

  private IndexedExpressions(
      RexNode expression, int offset, int column, PlanContext context, Compilation compilation) {
    this.expression = expression;
    this.offset = offset;
    this.column = column;
    this.context = context;
    this.compilation = compilation;
  }

  /**
   * The conditions on generated columns that follow from the given ones. They only select index
   * ranges; the given conditions are still evaluated.
   */
  static List<RexNode> implied(
      List<RexNode> conditions,
      TableDef table,
      ImmutableBitSet indexed,
      int offset,
      PlanContext context,
      Compilation compilation) {
    List<RexNode> implied = new ArrayList<>();
    for (int column : indexed) {
      RexNode expression = context.generation(table, column);
      if (storesExactly(table.columns().get(column).type(), expression)) {
        RexShuttle substitution =
            new IndexedExpressions(expression, offset, column, context, compilation);
        conditions.stream()
            .map(substitution::apply)
            .filter(condition -> !conditions.contains(condition))
            .forEach(implied::add);
      }
    }
    return implied;
  }

  /** Tests whether an expression of a query is that of the generated column. */
  static Predicate<RexNode> matcher(
      TableDef table, int column, int offset, PlanContext context, Compilation compilation) {
    RexNode expression = context.generation(table, column);
    return given ->
        new IndexedExpressions(expression, offset, column, context, compilation)
            .matches(expression, given);
  }

  /** A column that rounds, pads or converts the values cannot stand for its expression. */
  private static boolean storesExactly(ColumnType column, RexNode expression) {
    ColumnType value = MySqlTypes.columnType(expression.getType());
    return switch (column.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT -> MySqlTypes.isInteger(value);
      case VARCHAR, VARBINARY ->
          MySqlTypes.isString(value)
              && value.kind() != TypeKind.JSON
              && value.collation() == column.collation();
      case DECIMAL, DATE, DATETIME, TIME ->
          column.kind() == value.kind()
              && column.scale() >= value.scale()
              && RexUtil.findOperatorCall(SqlStdOperatorTable.DIVIDE, expression) == null;
      case DOUBLE -> value.kind() == TypeKind.DOUBLE && column.length() == 0;
      default -> false;
    };
  }

  @Override
  public RexNode visitCall(RexCall call) {
    return matches(expression, call)
        ? new RexInputRef(offset + column, call.getType())
        : super.visitCall(call);
  }

  private boolean matches(RexNode indexed, RexNode given) {
    if (indexed instanceof RexInputRef field) {
      return given instanceof RexInputRef other && other.getIndex() == offset + field.getIndex();
    }
    if (compilation.peekable(indexed)) {
      return sameConstant(indexed, given);
    }
    return indexed instanceof RexCall call
        && given instanceof RexCall other
        && call.getOperator().equals(other.getOperator())
        && sameType(call, other)
        && call.operandCount() == other.operandCount()
        && IntStream.range(0, call.operandCount())
            .allMatch(i -> matches(call.getOperands().get(i), other.getOperands().get(i)));
  }

  /** Outside of CAST, sizes differ between a literal and the parameter that has replaced it. */
  private static boolean sameType(RexCall indexed, RexCall given) {
    ColumnType a = MySqlTypes.columnType(indexed.getType());
    ColumnType b = MySqlTypes.columnType(given.getType());
    return indexed.isA(SqlKind.CAST)
        ? a.equals(b)
        : a.collation() == b.collation() && a.unsigned() == b.unsigned();
  }

  private boolean sameConstant(RexNode indexed, RexNode given) {
    if (!(given instanceof RexDynamicParam) || !context.parametersKnown()) {
      return indexed.equals(given) || (given instanceof RexLiteral && sameValue(indexed, given));
    }
    context.dependsOnParameterValues();
    return sameValue(indexed, given);
  }

  private boolean sameValue(RexNode a, RexNode b) {
    return Objects.deepEquals(
        compilation.compile(a).eval(Execution.NO_ROW, context.peek()),
        compilation.compile(b).eval(Execution.NO_ROW, context.peek()));
  }
}
