package io.polarj.platform.clock;

/** The source of time. Sans-I/O code is given a clock and never reads the system's. */
public interface Clock {
  /** A monotonic reading in nanoseconds. Only differences are meaningful. */
  long nanoTime();

  /**
   * Milliseconds since the Unix epoch. It may step backwards; never use it for leases or timeouts.
   */
  long wallMillis();
}
