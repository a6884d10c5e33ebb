package io.polarj.verify.storage.raft;

import io.polarj.verify.storage.fault.RunTrace;

/**
 * The result of a run.
 *
 * @param violation the violated invariant, or null
 * @param knobs the settings drawn from the seed
 * @param traceHash a fingerprint of all events, identical for the same seed and options
 * @param trace the faults injected and the probes reached
 */
public record Report(
    long seed,
    String violation,
    String knobs,
    long virtualMillis,
    long events,
    long traceHash,
    int finished,
    int unknown,
    int crashes,
    int leaders,
    long tornSectors,
    int copies,
    int memberships,
    RunTrace trace) {
  public boolean passed() {
    return violation == null;
  }

  @Override
  public String toString() {
    return (passed() ? "PASS" : "FAIL " + violation)
        + " seed="
        + seed
        + " hash="
        + Long.toHexString(traceHash)
        + " virtual="
        + virtualMillis
        + "ms events="
        + events
        + " ops="
        + finished
        + " unknown="
        + unknown
        + " crashes="
        + crashes
        + " leaders="
        + leaders
        + " torn="
        + tornSectors
        + " copies="
        + copies
        + " memberships="
        + memberships
        + " "
        + knobs;
  }
}
