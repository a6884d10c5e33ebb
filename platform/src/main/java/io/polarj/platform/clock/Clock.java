package io.polarj.platform.clock;

import java.time.Instant;

/** The source of time. Sans-I/O code is given a clock and never reads the system's. */
public interface Clock {
  /** A monotonic reading in nanoseconds. Only differences are meaningful. */
  long nanoTime();

  /**
   * Milliseconds since the Unix epoch. It may step backwards; never use it for leases or timeouts.
   */
  long wallMillis();

  /** Like {@link #wallMillis}, but to the microsecond if the clock is that precise. */
  default Instant wallTime() {
    return Instant.ofEpochMilli(wallMillis());
  }
}
