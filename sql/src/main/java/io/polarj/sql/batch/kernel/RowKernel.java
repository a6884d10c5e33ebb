package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Abandoned;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Vectors;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.LargeValues;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.operator.Execution;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a row expression once for each distinct input of a batch. A function of a column with
 * few values, such as a status or a date, therefore costs almost nothing per row.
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
  public Vector eval(Batch batch, Execution worker) {
    Groups inputs =
        Groups.of(batch.size(), determinants.stream().map(key -> key.eval(batch, worker)).toList());
    List<Vector> columns = batch.fields(fields);
    @Nullable Object[] row = new Object[batch.width()];
    @Nullable Object[] results = new Object[inputs.count()];
    Allocation memory = worker.memory().allocateBuffer();
    for (int i = 0; i < results.length; i++) {
      if (i % ROWS_PER_CHECK == ROWS_PER_CHECK - 1) {
        worker.checkInterrupted();
      }
      for (int field = 0; field < fields.length; field++) {
        row[fields[field]] = columns.get(field).get(inputs.firstRows()[i]);
      }
      results[i] = expression.eval(row, worker);
      if (LargeValues.length(results[i]) > LONG_VALUE) {
        Abandoned.unlessReserved(memory, HeapSize.of(results[i]));
      }
    }
    Vector distinct = Vectors.of(results);
    return results.length == batch.size() ? distinct : distinct.take(inputs.ids());
  }
}
