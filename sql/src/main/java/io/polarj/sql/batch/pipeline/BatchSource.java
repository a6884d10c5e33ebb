package io.polarj.sql.batch.pipeline;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Worker;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A pull-based stream of batches. One thread at a time: a pool thread may begin it, and the
 * session's thread finish it.
 */
@NullMarked
public interface BatchSource extends AutoCloseable {
  BatchSource EMPTY = _ -> null;

  /** Returns null at the end. A batch may be empty, which bounds the work of one call. */
  @Nullable Batch next(Worker worker);

  @Override
  default void close() {}

  static BatchSource of(Batch batch) {
    Iterator<Batch> only = List.of(batch).iterator();
    return _ -> only.hasNext() ? only.next() : null;
  }
}
