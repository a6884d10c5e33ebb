package io.polarj.sql.expr.function;

import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.MatchFunction;
import io.polarj.sql.program.ProgramOperator;
import java.util.Objects;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;

/**
 * An expression over literals and parameters, such as {@code ? - INTERVAL ? DAY}. It is evaluated
 * when an execution first needs it, so its warnings appear once and its errors only if it is used.
 */
public final class StatementConstant implements Expr {
  private static final Object NULL = new Object();

  private final Expr expr;

  StatementConstant(Expr expr) {
    this.expr = expr;
  }

  /** Returns {@code expr}, which computes or converts {@code node}, with its value cached. */
  public static Expr cacheIfConstant(RexNode node, Expr expr) {
    return node instanceof RexCall && isConstant(node) ? new StatementConstant(expr) : expr;
  }

  private static boolean isConstant(RexNode node) {
    return switch (node) {
      case RexLiteral _, RexDynamicParam _ -> true;
      case RexSubQuery _ -> false;
      case RexCall call ->
          isStable(call) && call.getOperands().stream().allMatch(StatementConstant::isConstant);
      default -> false;
    };
  }

  private static boolean isStable(RexCall call) {
    return switch (call.getOperator()) {
      case MySqlFunction function -> function.def().stable() || function.def().isNow();
      case MatchFunction _, ProgramOperator _ -> false;
      default -> call.getOperator().isDeterministic();
    };
  }

  @Override
  public Object eval(Object[] row, EvalContext context) {
    Object value =
        context.state(
            this, Object.class, () -> Objects.requireNonNullElse(expr.eval(row, context), NULL));
    return value == NULL ? null : value;
  }
}
