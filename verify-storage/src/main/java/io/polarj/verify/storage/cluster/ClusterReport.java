package io.polarj.verify.storage.cluster;

import io.polarj.verify.storage.fault.RunTrace;

/**
 * The result of a run.
 *
 * @param violation the violated invariant, or null
 * @param traceHash a fingerprint of all events, identical for the same seed and options
 * @param trace the faults injected and the probes reached
 * @param repaired the sectors repaired from a peer since each node's last restart
 * @param snapshots the number of snapshots taken
 * @param snapshotReads the number of complete reads of a snapshot
 */
public record ClusterReport(
    long seed,
    String violation,
    String knobs,
    long virtualMillis,
    long events,
    long traceHash,
    int finished,
    int unknown,
    int refused,
    int crashes,
    long tornSectors,
    long checkpoints,
    long decayed,
    long repaired,
    int snapshots,
    int snapshotReads,
    RunTrace trace) {
  public boolean passed() {
    return violation == null;
  }

  @Override
  public String toString() {
    return "%s seed=%d hash=%x virtual=%dms events=%d ops=%d unknown=%d refused=%d crashes=%d"
            .formatted(
                passed() ? "PASS" : "FAIL " + violation,
                seed,
                traceHash,
                virtualMillis,
                events,
                finished,
                unknown,
                refused,
                crashes)
        + " torn=%d checkpoints=%d decayed=%d/%d snapshots=%d/%d %s"
            .formatted(
                tornSectors, checkpoints, decayed, repaired, snapshots, snapshotReads, knobs);
  }
}
