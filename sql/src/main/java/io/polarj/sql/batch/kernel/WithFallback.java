package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.expr.DeferredConditions;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * See {@link Kernel#orElse}. The first kernel may evaluate operands that the row expression would
 * skip, so the second one also decides which warnings and errors a batch has.
 */
@NullMarked
record WithFallback(Kernel first, Kernel second) implements Kernel {
  @Override
  public Vector eval(Batch batch, Worker worker) {
    return either(kernel -> kernel.eval(batch, worker), worker.conditions());
  }

  @Override
  public int[] matches(Batch batch, Worker worker) {
    return either(kernel -> kernel.matches(batch, worker), worker.conditions());
  }

  private <T> T either(Function<Kernel, T> evaluation, DeferredConditions conditions) {
    int mark = conditions.mark();
    try {
      T result = evaluation.apply(first);
      Unsuitable.unless(!conditions.recurSince(mark));
      return result;
    } catch (Unsuitable _) {
      conditions.forgetSince(mark);
      return evaluation.apply(second);
    }
  }
}
