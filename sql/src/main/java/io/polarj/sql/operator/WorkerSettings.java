package io.polarj.sql.operator;

import io.polarj.sql.context.EvalSettings;
import io.polarj.sql.metadata.variable.SystemVariable;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/** A session's settings as the worker of a parallel scan sees them. */
final class WorkerSettings implements EvalSettings {
  private final EvalSettings session;
  private final Instant statementTime;
  private final BooleanSupplier cancelled;

  WorkerSettings(EvalSettings session, BooleanSupplier cancelled) {
    this.session = session;
    this.statementTime = session.statementTime();
    this.cancelled = cancelled;
  }

  @Override
  public <T> T variable(SystemVariable<T> variable) {
    return session.variable(variable);
  }

  @Override
  public Instant statementTime() {
    return statementTime;
  }

  @Override
  public void checkInterrupted() {
    if (cancelled.getAsBoolean()) {
      throw new NeedsSessionThread("the scan has ended");
    }
    session.checkInterrupted();
  }
}
