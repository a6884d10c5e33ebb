package io.polarj.sql.expr;

import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.error.SqlError;

/** Evaluates with a statement's parameters, but adds nothing to its warnings. */
public final class TrialContext extends EvalContext {
  private final EvalContext statement;
  private boolean warned;

  public TrialContext(EvalContext statement) {
    super(null, statement.session());
    this.statement = statement;
  }

  @Override
  public EvalContext statement() {
    return statement.statement();
  }

  @Override
  public Object parameter(int index) {
    return statement.parameter(index);
  }

  @Override
  public Object[] outerRow(int correlationId) {
    return statement.outerRow(correlationId);
  }

  @Override
  public void warnOrThrow(SqlError error, Object... arguments) {
    warn(error, arguments);
  }

  @Override
  public void warn(ErrorCode error, Object... arguments) {
    // The statement raises the warning when it evaluates the same expression.
    warned = true;
  }

  /** Whether a warning has been suppressed. */
  public boolean warned() {
    return warned;
  }
}
