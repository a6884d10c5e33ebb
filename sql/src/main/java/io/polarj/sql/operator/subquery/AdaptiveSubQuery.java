package io.polarj.sql.operator.subquery;

import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;

/**
 * A subquery that probes an index for each row, until the probes of this execution have cost as
 * much as {@code budget} rows. It then materializes the subquery. The choice therefore needs no
 * estimate of the number of outer rows, and suits every execution of a cached plan.
 */
public record AdaptiveSubQuery(Expr probe, Expr materialized, int slot, double budget)
    implements Expr {

  @Override
  public Object eval(Object[] row, EvalContext context) {
    Execution execution = (Execution) context.statement();
    long spent = execution.slot(slot) instanceof Long work ? work : 0;
    if (spent > budget) {
      return materialized.eval(row, context);
    }
    long before = execution.work();
    Object result = probe.eval(row, context);
    execution.slot(slot, spent + 1 + execution.work() - before);
    return result;
  }
}
