package io.polarj.sql.expr.compile;

import io.polarj.sql.expr.Expr;
import org.apache.calcite.rex.RexSubQuery;

/**
 * Compiles a subquery that remains in an expression. The planner supplies the implementation,
 * because this package cannot run queries. The operands (the left side of IN or ANY) are already
 * compiled.
 */
@FunctionalInterface
public interface SubQueryCompiler {
  Expr compile(RexSubQuery subQuery, java.util.List<Expr> operands);
}
