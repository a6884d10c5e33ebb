package io.polarj.sql.batch;

import io.polarj.engine.api.ColumnScan;
import io.polarj.engine.api.ColumnValues;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.error.EngineException;
import io.polarj.sql.batch.pipeline.BatchSource;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.RowBatches;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.OutOfWorkMemory;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.RowSource;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One part of a {@link BatchScan}, before its conditions. A part is read by rows if there is no
 * memory to decode its columns at once, or if one of its values has no form in a column.
 */
@NullMarked
final class StoredPart implements BatchSource {
  /** The vectors that the operators of a pipeline hold at once, besides the columns. */
  private static final int WORKING_VECTORS = 16;

  private record Decoding(Allocation memory) implements ColumnScan.Memory {
    @Override
    public void reserve(long bytes) {
      OutOfWorkMemory.unlessReserved(memory, bytes);
    }

    @Override
    public void release(long bytes) {
      memory.add(-bytes);
    }
  }

  private final BatchScan scan;
  private final ColumnScan.Part part;
  private final List<KeyFilter> filters;
  private @Nullable Allocation memory;
  private @Nullable BatchSource batches;

  StoredPart(BatchScan scan, ColumnScan.Part part, List<KeyFilter> filters) {
    this.scan = scan;
    this.part = part;
    this.filters = filters;
  }

  @Override
  public @Nullable Batch next(Worker worker) {
    if (batches == null && part.wasRefused()) {
      batches = byRows(part.rows());
    } else if (batches == null) {
      Allocation columns = worker.execution().memory().allocateBuffer();
      memory = columns;
      try {
        batches = byColumns(worker, columns);
      } catch (OutOfWorkMemory | EngineException.NotSupported _) {
        columns.close();
        worker.execution().count(StatusCounter.POLARJ_BATCH_FALLBACKS);
        batches = byRows(part.rows());
      }
    }
    return batches.next(worker);
  }

  private BatchSource byColumns(Worker worker, Allocation decoded) {
    int[] columns = scan.columns();
    ColumnScan.Rows rows =
        part.read(
            (position, min, max) -> scan.excludes(columns[position], min, max, filters, worker),
            new Decoding(decoded));
    decoded.close(); // Only the columns remain of what the decoding needed.
    long vectorBytes = (long) Long.BYTES * Math.min(rows.count(), Batch.MAX_ROWS);
    OutOfWorkMemory.unlessReserved(
        decoded,
        rows.columns().stream().mapToLong(ColumnValues::heapBytes).sum()
            + (columns.length + WORKING_VECTORS) * vectorBytes);
    scan.access().countScanned(worker.execution(), rows.count());
    Iterator<Integer> starts =
        IntStream.iterate(0, from -> from < rows.count(), from -> from + Batch.MAX_ROWS).iterator();
    return _ -> starts.hasNext() ? batch(rows, starts.next()) : null;
  }

  private Batch batch(ColumnScan.Rows rows, int first) {
    int size = Math.min(Batch.MAX_ROWS, rows.count() - first);
    return new Batch(
            size,
            scan.width(),
            field -> vector(values(rows, field), field, first, size),
            (field, taken) -> vector(values(rows, field), field, first, taken))
        .numberedFrom(first);
  }

  private BatchSource byRows(RowCursor cursor) {
    RowBatches rows =
        new RowBatches(RowSource.of(() -> values(cursor.next())), scan.width(), scan.columns());
    return new BatchSource() {
      @Override
      public @Nullable Batch next(Worker worker) {
        Batch batch = rows.next(worker);
        if (batch != null) {
          scan.access().countScanned(worker.execution(), batch.size());
        }
        return batch;
      }

      @Override
      public void close() {
        cursor.close();
      }
    };
  }

  private Object @Nullable [] values(@Nullable Row row) {
    if (row == null) {
      return null;
    }
    Object[] values = new Object[scan.width()];
    for (int column : scan.columns()) {
      values[column] = row.get(column);
    }
    return values;
  }

  private ColumnValues values(ColumnScan.Rows rows, int column) {
    return rows.columns().get(Arrays.binarySearch(scan.columns(), column));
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
    Form form = scan.form(column);
    return new Vector(numbers, form != null ? form : new Form.Dictionary(values::value));
  }

  @Override
  public void close() {
    if (batches != null) {
      batches.close();
    }
    if (memory != null) {
      memory.close();
    }
  }
}
