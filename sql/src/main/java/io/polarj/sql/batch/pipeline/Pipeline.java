package io.polarj.sql.batch.pipeline;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.OutOfWorkMemory;
import io.polarj.sql.batch.vector.Worker;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Batches in a fixed order, divided into parts that any thread can produce. */
@NullMarked
public interface Pipeline {
  Pipeline EMPTY = () -> null;

  interface Part {
    /** The session's thread opens a part again if a pool thread has given it up. */
    BatchSource open();
  }

  /** Turns one batch into any number of batches. */
  interface Step {
    /**
     * The batch is not empty. Unless it has a single row, this may throw {@link OutOfWorkMemory}.
     */
    BatchSource apply(Batch batch, Worker worker);
  }

  /** Called by the session's thread. Returns null after the last part. */
  @Nullable Part next();

  default Pipeline then(Step step) {
    return () -> {
      Part part = next();
      return part == null ? null : () -> new SteppedSource(part.open(), step);
    };
  }

  /** A step with one result per batch. */
  default Pipeline map(BiFunction<Batch, Worker, Batch> step) {
    return then((batch, worker) -> BatchSource.of(step.apply(batch, worker)));
  }

  /** The batches of this pipeline, and then those of one that is opened at its end. */
  default Pipeline followedBy(Supplier<Pipeline> later) {
    Pipeline earlier = this;
    return new Pipeline() {
      private @Nullable Pipeline opened;

      @Override
      public @Nullable Part next() {
        Part part = opened == null ? earlier.next() : null;
        if (part == null && opened == null) {
          opened = later.get();
        }
        return opened == null ? part : opened.next();
      }
    };
  }

  /** A single part that only the session's thread reads. The caller closes the source. */
  static Pipeline serial(BatchSource source) {
    BatchSource guarded =
        worker -> {
          worker.execution().requireSessionThread();
          return source.next(worker);
        };
    Iterator<Part> only = List.<Part>of(() -> guarded).iterator();
    return () -> only.hasNext() ? only.next() : null;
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
      return () -> BatchSource.of(rows.slice(from, Math.min(rows.size(), from + Batch.MAX_ROWS)));
    };
  }
}
