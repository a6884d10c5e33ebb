package io.polarj.sql.batch.pipeline;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.memory.Allocation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The rows of a pipeline, which are read ahead as far as they fit in memory. */
@NullMarked
public final class Collected {
  private final Deque<Batch> batches = new ArrayDeque<>();
  private final BatchReader<Batch> reader;
  private final Allocation memory;
  private final int width;
  private final int[] fields;
  private final boolean complete;

  /** Keeps only these fields. */
  public Collected(Pipeline pipeline, int width, int[] fields, BatchRun run) {
    this.width = width;
    this.fields = fields;
    this.memory = run.allocateBuffer();
    this.reader =
        run.read(
            pipeline,
            (batch, worker) -> {
              Batch kept = batch.kept(fields);
              worker.keep(kept.heapBytes());
              return kept;
            });
    Batch batch;
    do {
      batch = reader.next();
    } while (batch != null && batches.add(batch) && memory.tryGrow(batch.heapBytes()));
    this.complete = batch == null;
  }

  /** All rows as one batch, or null if they do not fit. */
  public @Nullable Batch whole() {
    if (!complete) {
      return null;
    }
    Batch all = Batch.concat(List.copyOf(batches), width, fields).shared(fields);
    batches.clear();
    batches.add(all);
    return all;
  }

  /** Removes the next batch, and reads on after those in memory. Returns null at the end. */
  public @Nullable Batch poll() {
    if (!batches.isEmpty()) {
      return batches.poll();
    }
    memory.close();
    return reader.next();
  }
}
