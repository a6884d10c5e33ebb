package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.expr.Truth;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Evaluates an expression for all rows of a batch, which has at least one. Immutable. */
@NullMarked
public interface Kernel {
  /** Throws {@link Unsuitable} unless it is a {@link RowKernel}, or {@link #orElse} has one. */
  Vector eval(Batch batch, Worker worker);

  /** Like {@link #eval}, but a constant has a single row, which stands for all. */
  default Vector evalCompactly(Batch batch, Worker worker) {
    return eval(batch, worker);
  }

  /** Whether the expression reads no field. */
  default boolean isConstant() {
    return false;
  }

  /** Uses another kernel for the batches that this one cannot evaluate. */
  default Kernel orElse(Kernel other) {
    return new WithFallback(this, other);
  }

  /** The rows for which the expression is true. */
  default int[] matches(Batch batch, Worker worker) {
    Vector result = eval(batch, worker);
    long[] truths = result.numbers();
    int[] rows = new int[truths.length];
    int count = 0;
    if (result.form() == Form.Plain.INTEGER) {
      for (int row = 0; row < truths.length; row++) {
        rows[count] = row;
        count += Bits.isNonZero(truths[row]) & Bits.isNotNull(truths[row]);
      }
    } else {
      for (int row = 0; row < truths.length; row++) {
        rows[count] = row;
        count += Truth.isTrue(result.get(row)) ? 1 : 0;
      }
    }
    return count == rows.length ? rows : Arrays.copyOf(rows, count);
  }
}
