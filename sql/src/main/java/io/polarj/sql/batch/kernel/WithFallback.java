package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.operator.Execution;
import org.jspecify.annotations.NullMarked;

/** See {@link Kernel#orElse}. */
@NullMarked
record WithFallback(Kernel first, Kernel second) implements Kernel {
  @Override
  public Vector eval(Batch batch, Execution worker) {
    try {
      return first.eval(batch, worker);
    } catch (Unsuitable _) {
      return second.eval(batch, worker);
    }
  }

  @Override
  public int[] matches(Batch batch, Execution worker) {
    try {
      return first.matches(batch, worker);
    } catch (Unsuitable _) {
      return second.matches(batch, worker);
    }
  }
}
