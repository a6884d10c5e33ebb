package io.polarj.sql.context;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** The status counters of a session. */
@NullMarked
public interface StatusCounts {
  void increment(StatusCounter counter);

  void add(StatusCounter counter, long amount);

  /** Runs a part of the statement on a pool thread, and counts its time. Thread-safe. */
  <T> T runAsWorker(Supplier<T> part);
}
