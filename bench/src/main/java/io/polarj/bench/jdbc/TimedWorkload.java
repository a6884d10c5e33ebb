package io.polarj.bench.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * A benchmark that runs a fixed sequence of steps on one connection and reports the time of each.
 * {@link Workload} is its counterpart for throughput.
 */
public interface TimedWorkload {
  /** Measures the steps of one pass. */
  interface Stopwatch {
    /** Runs and times a step. Its result must be the same on all servers. */
    <T> T time(String step, Work<T> work) throws SQLException;
  }

  /** The timed part of a step. The text of its result appears in the report. */
  interface Work<T> {
    T run() throws SQLException;
  }

  /** A source of UPDATE statements. Each changes one stored row, but no step's result. */
  interface RowUpdates {
    /** Thread-safe. */
    String next();
  }

  String name();

  /** The data size and the options that affect the results. */
  String description();

  /** The data that must be loaded before the first pass. */
  List<Dataset> datasets();

  /** Runs all steps once. A wrong result is an error. */
  void run(Endpoint endpoint, long seed, Stopwatch stopwatch) throws SQLException;

  default boolean runsOnDuckDb() {
    return false;
  }

  /** The updates that a concurrent writer runs, if the workload supports one. */
  default Optional<RowUpdates> updates() {
    return Optional.empty();
  }

  /** The workload to repeat during the warm-up. */
  default TimedWorkload warmUp() {
    return this;
  }
}
