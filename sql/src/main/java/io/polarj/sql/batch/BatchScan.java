package io.polarj.sql.batch;

import io.polarj.engine.api.ColumnScan;
import io.polarj.engine.api.ColumnValues;
import io.polarj.sql.batch.kernel.Compare;
import io.polarj.sql.batch.kernel.Conjunction;
import io.polarj.sql.batch.kernel.Kernel;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.batch.vector.Abandoned;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.TableAccess;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads columns of a table, and filters them.
 *
 * @param access the ranges of the primary key and the partitions that can have matching rows
 * @param bounds follow from the conditions, and rule out parts by their minima and maxima
 */
@NullMarked
public record BatchScan(
    TableAccess access,
    int[] columns,
    Conjunction conditions,
    List<Bound> bounds,
    double estimatedRows)
    implements BatchOperator {
  /** The vectors that the operators of a pipeline hold at once, besides the columns. */
  private static final int WORKING_VECTORS = 16;

  /** A comparison of a field with a constant; see {@link Compare#bounds}. */
  public record Bound(int field, Compare comparison) {}

  private record Decoding(Allocation memory) implements ColumnScan.Memory {
    @Override
    public void reserve(long bytes) {
      Abandoned.unlessReserved(memory, bytes);
    }

    @Override
    public void release(long bytes) {
      memory.add(-bytes);
    }
  }

  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    List<KeyFilter> sorted = filters.stream().sorted(KeyFilter.BY_DENSITY).toList();
    ColumnScan scan = access.scanColumns(run.statement(), columns);
    Pipeline stored =
        () -> {
          ColumnScan.Part part = scan.next();
          return part == null ? null : (worker, out) -> read(part, sorted, worker, out);
        };
    return stored.then((batch, worker, out) -> {
      Batch rest = batch;
      for (KeyFilter filter : sorted) {
        rest = filter.filter(rest);
      }
      out.accept(conditions.filter(rest, worker));
    });
  }

  private void read(
      ColumnScan.Part part, List<KeyFilter> filters, Execution worker, Consumer<Batch> out) {
    worker.checkInterrupted();
    Allocation memory = worker.memory().allocateBuffer();
    ColumnScan.Rows rows =
        part.read(
            (position, min, max) -> excludes(columns[position], min, max, filters, worker),
            new Decoding(memory));
    access.countScanned(worker, rows.count());
    memory.close(); // Only the columns remain of what the decoding needed.
    long vectorBytes = (long) Long.BYTES * Math.min(rows.count(), Batch.MAX_ROWS);
    Abandoned.unlessReserved(
        memory,
        rows.columns().stream().mapToLong(ColumnValues::heapBytes).sum()
            + (columns.length + WORKING_VECTORS) * vectorBytes);
    for (int from = 0; from < rows.count(); from += Batch.MAX_ROWS) {
      int first = from;
      int size = Math.min(Batch.MAX_ROWS, rows.count() - from);
      out.accept(
          new Batch(
              size,
              width(),
              field -> vector(values(rows, field), field, first, size),
              (field, taken) -> vector(values(rows, field), field, first, taken)));
    }
    memory.close();
  }

  private ColumnValues values(ColumnScan.Rows rows, int column) {
    return rows.columns().get(Arrays.binarySearch(columns, column));
  }

  private Vector vector(ColumnValues values, int column, int from, int size) {
    long[] numbers = new long[size];
    values.read(from, size, numbers, 0);
    return vector(values, column, numbers);
  }

  private Vector vector(ColumnValues values, int column, int from, int[] rows) {
    long[] numbers = new long[rows.length];
    for (int i = 0; i < rows.length; i++) {
      numbers[i] = rows[i] == Vector.NO_ROW ? Vector.NULL : values.number(from + rows[i]);
    }
    return vector(values, column, numbers);
  }

  private Vector vector(ColumnValues values, int column, long[] numbers) {
    Form form = form(column);
    return new Vector(numbers, form != null ? form : new Form.Dictionary(values::value));
  }

  private int width() {
    return access.def().columns().size();
  }

  private @Nullable Form form(int column) {
    return Form.ofColumn(access.def().columns().get(column).type());
  }

  private boolean excludes(
      int column, long min, long max, List<KeyFilter> filters, Execution worker) {
    for (KeyFilter filter : filters) {
      if (filter.field() == column && filter.excludes(min, max)) {
        return true;
      }
    }
    for (Bound bound : bounds) {
      if (bound.field == column && (min > max || failsBoth(bound, min, max, worker))) {
        return true;
      }
    }
    return false;
  }

  private boolean failsBoth(Bound bound, long min, long max, Execution worker) {
    Form form = Objects.requireNonNull(form(bound.field));
    Batch ends = new Batch(2, width(), _ -> new Vector(new long[] {min, max}, form));
    Kernel unknown = (_, _) -> Vector.integers(new long[] {1, 1});
    return bound.comparison.orElse(unknown).matches(ends, worker).length == 0;
  }

  @Override
  public boolean keepsTableOrder() {
    return true;
  }

  @Override
  public String label() {
    return (access.type() == AccessType.SCAN ? "Column scan on " : "Column range scan on ")
        + access.def().name()
        + (conditions.isEmpty() ? "" : " with filter");
  }

  @Override
  public List<BatchOperator> inputs() {
    return List.of();
  }
}
