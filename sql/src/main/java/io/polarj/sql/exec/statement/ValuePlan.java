package io.polarj.sql.exec.statement;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.session.result.ResultSink;

/**
 * One expression of a stored program. Its only row has the value unrounded, as {@code
 * StoreConversion} takes it.
 */
record ValuePlan(Basis basis, Expr value, boolean writes, boolean stores)
    implements StatementPlan.Read {

  @Override
  public void run(Execution execution, ResultSink sink) {
    sink.row(new Object[] {value.eval(Execution.NO_ROW, execution)});
  }
}
