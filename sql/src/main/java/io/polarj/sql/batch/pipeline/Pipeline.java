package io.polarj.sql.batch.pipeline;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.operator.Execution;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Batches in a fixed order, divided into parts that any thread can produce. */
@NullMarked
public interface Pipeline {
  Pipeline EMPTY = () -> null;

  interface Part {
    void emit(Execution worker, Consumer<Batch> out);
  }

  /** Turns one batch into any number of batches. */
  interface Step {
    void apply(Batch batch, Execution worker, Consumer<Batch> out);
  }

  /** Called by the session's thread. Returns null after the last part. */
  @Nullable Part next();

  /** The step sees no empty batch. */
  default Pipeline then(Step step) {
    return () -> {
      Part part = next();
      return part == null
          ? null
          : (worker, out) ->
              part.emit(
                  worker,
                  batch -> {
                    if (batch.size() > 0) {
                      step.apply(batch, worker, out);
                    }
                  });
    };
  }

  /** The rows of a batch of any size that threads can share. */
  static Pipeline of(Batch rows) {
    Iterator<Integer> starts =
        IntStream.iterate(0, from -> from < rows.size(), from -> from + Batch.MAX_ROWS).iterator();
    return () -> {
      if (!starts.hasNext()) {
        return null;
      }
      int from = starts.next();
      return (_, out) -> out.accept(rows.slice(from, Math.min(rows.size(), from + Batch.MAX_ROWS)));
    };
  }
}
