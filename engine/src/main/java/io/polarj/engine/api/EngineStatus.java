package io.polarj.engine.api;

import java.util.Map;
import java.util.Optional;

/**
 * The state and counters of a running engine.
 *
 * @param appliedLsn a replica's applied LSN; on a primary, the newest LSN
 * @param counters named as in MySQL's SHOW GLOBAL STATUS, such as {@code Innodb_rows_read}
 * @param writeFailure why writes currently fail on a primary, for example because the volume is
 *     full
 * @param backgroundErrors the error of each background thread that is retrying, by thread name
 */
public record EngineStatus(
    long newestLsn,
    long durableLsn,
    long checkpointLsn,
    long appliedLsn,
    Map<String, Long> counters,
    Optional<String> writeFailure,
    Map<String, String> backgroundErrors) {
  public EngineStatus {
    counters = Map.copyOf(counters);
    backgroundErrors = Map.copyOf(backgroundErrors);
  }

  /** The status of an engine without failures. */
  public EngineStatus(
      long newestLsn,
      long durableLsn,
      long checkpointLsn,
      long appliedLsn,
      Map<String, Long> counters) {
    this(newestLsn, durableLsn, checkpointLsn, appliedLsn, counters, Optional.empty(), Map.of());
  }
}
