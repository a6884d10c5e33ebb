package io.polarj.sql.expr.compile;

import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.spill.StatementMemory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates without a session. Neither KILL nor the limits of memory reach that, so a long or large
 * evaluation is abandoned.
 */
@NullMarked
final class FoldingContext extends EvalContext {
  private static final int MAX_CHECKS = 32;
  private static final long MAX_BYTES = 1 << 20;

  private @Nullable StatementMemory memory;
  private int checks;

  FoldingContext() {
    super(new Object[0], null);
  }

  @Override
  public StatementMemory memory() {
    if (memory == null) {
      memory = StatementMemory.ofAtMost(MAX_BYTES);
    }
    return memory;
  }

  @Override
  public void checkInterrupted() {
    if (++checks > MAX_CHECKS) {
      throw new IllegalStateException("the expression is too slow to be folded");
    }
  }
}
