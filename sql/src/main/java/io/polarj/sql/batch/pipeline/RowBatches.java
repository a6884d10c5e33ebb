package io.polarj.sql.batch.pipeline;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vectors;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.operator.RowSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Collects rows into batches of a limited size in bytes. */
@NullMarked
public final class RowBatches implements BatchSource {
  private static final long MAX_BYTES = 128 << 10;

  private final RowSource rows;
  private final int width;
  private final int[] fields;
  private int position;
  private boolean ended;

  /** The batches have only these fields. Closing them closes the rows. */
  public RowBatches(RowSource rows, int width, int[] fields) {
    this.rows = rows;
    this.width = width;
    this.fields = fields;
  }

  @Override
  public @Nullable Batch next(Worker worker) {
    List<Object[]> read = new ArrayList<>();
    long bytes = 0;
    while (!ended && bytes < MAX_BYTES && read.size() < Batch.MAX_ROWS) {
      worker.execution().tick();
      int mark = worker.conditions().mark();
      Object[] row = rows.next();
      if (worker.conditions().mark() > mark) {
        worker.conditions().place(mark, position + read.size());
      }
      if (row == null) {
        ended = true;
      } else {
        read.add(row);
        bytes += HeapSize.of(row);
      }
    }
    if (read.isEmpty()) {
      return null;
    }
    worker.keep(bytes);
    Batch batch =
        Batch.computed(
                read.size(),
                width,
                fields,
                field -> Vectors.of(read.stream().map(row -> row[field]).toArray()))
            .numberedFrom(position);
    position += read.size();
    return batch;
  }

  @Override
  public void close() {
    rows.close();
  }
}
