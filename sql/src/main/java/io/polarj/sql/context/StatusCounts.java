package io.polarj.sql.context;

import org.jspecify.annotations.NullMarked;

/** The status counters of a session. */
@NullMarked
public interface StatusCounts {
  void increment(StatusCounter counter);

  void add(StatusCounter counter, long amount);
}
