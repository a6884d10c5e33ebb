package io.polarj.sql.expr.compile;

import io.polarj.sql.expr.EvalContext;
import org.jspecify.annotations.NullMarked;

/** Evaluates without a session. KILL cannot reach that, so a long evaluation is abandoned. */
@NullMarked
final class FoldingContext extends EvalContext {
  private static final int MAX_CHECKS = 32;

  private int checks;

  FoldingContext() {
    super(new Object[0], null);
  }

  @Override
  public void checkInterrupted() {
    if (++checks > MAX_CHECKS) {
      throw new IllegalStateException("the expression is too slow to be folded");
    }
  }
}
