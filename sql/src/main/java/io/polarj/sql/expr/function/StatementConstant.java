package io.polarj.sql.expr.function;

import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import java.util.Objects;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;

/**
 * An expression over literals and parameters, such as {@code ? - INTERVAL ? DAY}. It is evaluated
 * when an execution first needs it, so its warnings appear once and its errors only if it is used.
 */
public final class StatementConstant implements Expr {
  private static final Object NULL = new Object();

  private final Expr expr;

  private final RexNode node;

  private StatementConstant(RexNode node, Expr expr) {
    this.node = node;
    this.expr = expr;
  }

  /** Returns {@code expr}, which computes or converts {@code node}, with its value cached. */
  public static Expr cacheIfConstant(RexNode node, Expr expr) {
    return node instanceof RexCall && Volatility.isConstant(node, Volatility.STABLE)
        ? new StatementConstant(node, expr)
        : expr;
  }

  /** Caches the value of an expression that the caller knows to be constant. */
  public static Expr once(RexNode node, Expr expr) {
    return new StatementConstant(node, expr);
  }

  /**
   * Evaluates {@code call} once per execution, however often it has been compiled. Index ranges,
   * partition pruning and filters then agree on its value.
   */
  public static Expr shared(RexCall call, Expr expr) {
    return (row, context) -> cached(call, call, expr, row, context.statement());
  }

  @Override
  public Object eval(Object[] row, EvalContext context) {
    return cached(this, node, expr, row, context);
  }

  private static Object cached(
      Object key, RexNode node, Expr expr, Object[] row, EvalContext context) {
    Object value =
        context.constant(
            key, node, () -> Objects.requireNonNullElse(expr.eval(row, context), NULL));
    return value == NULL ? null : value;
  }
}
