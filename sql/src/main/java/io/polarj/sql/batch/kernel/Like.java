package io.polarj.sql.batch.kernel;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.expr.builtin.LikePattern;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * LIKE without ESCAPE, for a text field in the collation of the comparison and a constant pattern.
 */
@NullMarked
public record Like(int field, Kernel pattern, Collation collation) implements Kernel {
  @Override
  public Vector eval(Batch batch, Worker worker) {
    if (!(pattern.evalCompactly(batch, worker).get(0) instanceof String wanted)) {
      throw new Unsuitable();
    }
    Vector texts = batch.field(field);
    Groups distinct = batch.groups(List.of(texts));
    Runnable check = worker::checkInterrupted;
    long[] truths = new long[distinct.count()];
    for (int i = 0; i < truths.length; i++) {
      worker.execution().tick();
      truths[i] =
          switch (texts.get(distinct.firstRows()[i])) {
            case null -> Vector.NULL;
            case String text -> {
              worker.execution().checkInterruptedIfLong(text);
              yield LikePattern.matches(text, wanted, '\\', collation, check) ? 1 : 0;
            }
            default -> throw new Unsuitable();
          };
    }
    return Vector.integers(truths).take(distinct.ids());
  }
}
