package io.polarj.engine.api;

import java.util.Map;
import java.util.Optional;

/**
 * Figures of a running engine. {@code appliedLsn} is the replica's applied LSN (on a primary: the
 * newest LSN); {@code counters} are named as in MySQL's SHOW GLOBAL STATUS ({@code
 * Innodb_rows_read}, ...).
 *
 * @param writeFailure why statements that write fail at present on a primary, as on a full volume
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
