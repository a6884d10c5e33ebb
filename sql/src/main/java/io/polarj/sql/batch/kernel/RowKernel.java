package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.OutOfWorkMemory;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Vectors;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.DeferredConditions;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.LargeValues;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.memory.HeapSize;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a row expression once for each distinct input of a batch. A function of a column with
 * few values, such as a status or a date, therefore costs almost nothing per row. An input that
 * warns is evaluated for each of its rows. Its warnings, and an error, become conditions of the
 * worker.
 *
 * @param fields the fields that the expression reads
 * @param determinants rows that agree in these have the same result
 */
@NullMarked
public record RowKernel(Expr expression, int[] fields, List<Kernel> determinants)
    implements Kernel {
  private static final int ROWS_PER_CHECK = 256;

  /** Shorter results are covered by the memory that a scan reserves for its batches. */
  private static final int LONG_VALUE = 256;

  @Override
  public Vector eval(Batch batch, Worker worker) {
    Groups inputs = inputs(batch, worker);
    Vector distinct = Vectors.of(results(inputs, batch, worker));
    return inputs.count() == batch.size() ? distinct : distinct.take(inputs.ids());
  }

  @Override
  public int[] matches(Batch batch, Worker worker) {
    Groups inputs = inputs(batch, worker);
    @Nullable Object[] results = results(inputs, batch, worker);
    int[] truths = new int[results.length];
    for (int i = 0; i < truths.length; i++) {
      truths[i] = Truth.isTrue(results[i]) ? 1 : 0;
    }
    return rowsOf(inputs.ids(), truths);
  }

  private static int[] rowsOf(int[] inputs, int[] truths) {
    int[] rows = new int[inputs.length];
    int count = 0;
    for (int row = 0; row < rows.length; row++) {
      rows[count] = row;
      count += truths[inputs[row]];
    }
    return count == rows.length ? rows : Arrays.copyOf(rows, count);
  }

  private Groups inputs(Batch batch, Worker worker) {
    return batch.groups(determinants.stream().map(key -> key.eval(batch, worker)).toList());
  }

  private @Nullable Object[] results(Groups inputs, Batch batch, Worker worker) {
    Evaluation rows = new Evaluation(batch, worker);
    @Nullable Object[] results = new Object[inputs.count()];
    BitSet warning = new BitSet(0);
    for (int i = 0; i < results.length && !rows.failed; i++) {
      int mark = worker.conditions().mark();
      results[i] = rows.evaluate(inputs.firstRows()[i]);
      if (worker.conditions().recurSince(mark)) {
        warning.set(i);
      }
      if (overdraws(results[i], worker) && batch.size() > 1) {
        throw new OutOfWorkMemory();
      }
    }
    if (!warning.isEmpty()) {
      rows.repeat(inputs, warning);
    }
    return results;
  }

  @Override
  public boolean isConstant() {
    return fields.length == 0;
  }

  @Override
  public Vector evalCompactly(Batch batch, Worker worker) {
    if (fields.length > 0) {
      return eval(batch, worker);
    }
    Object constant = new Evaluation(batch, worker).evaluate(0);
    var _ = overdraws(constant, worker); // A smaller batch would need the same value.
    return Vectors.of(new @Nullable Object[] {constant});
  }

  /** Counts a long result, and returns whether the worker now keeps too much. */
  private static boolean overdraws(@Nullable Object result, Worker worker) {
    if (LargeValues.length(result) <= LONG_VALUE) {
      return false;
    }
    worker.keep(HeapSize.of(result));
    return worker.isOverdrawn();
  }

  private final class Evaluation {
    private final Batch batch;
    private final Worker worker;
    private final @Nullable Object[] values;
    private int count;
    private boolean failed;

    Evaluation(Batch batch, Worker worker) {
      this.batch = batch;
      this.worker = worker;
      this.values = new Object[batch.width()];
    }

    /** Returns null after an error. */
    @Nullable Object evaluate(int row) {
      if (++count % ROWS_PER_CHECK == 0) {
        worker.checkInterrupted();
      }
      for (int field : fields) {
        values[field] = batch.field(field).get(row);
        worker.execution().checkInterruptedIfLong(values[field]);
      }
      DeferredConditions conditions = worker.conditions();
      int mark = conditions.mark();
      Object result = null;
      try {
        result = expression.eval(values, worker.execution());
      } catch (SqlException e) {
        conditions.fail(e);
        failed = true;
      }
      if (conditions.mark() > mark) {
        conditions.place(mark, batch.position(row));
      }
      return result;
    }

    /** Raises the conditions of the rows that only repeat an input, up to the first error. */
    void repeat(Groups inputs, BitSet warning) {
      failed = false;
      for (int row = 0; row < batch.size() && !failed; row++) {
        int input = inputs.ids()[row];
        if (warning.get(input) && inputs.firstRows()[input] != row) {
          var _ = evaluate(row);
        }
      }
    }
  }
}
