package io.polarj.verify.storage.paxos;

/**
 * The result of a run.
 *
 * @param violation the violated invariant, or null
 * @param traceHash a fingerprint of all events, identical for the same seed
 * @param owners the number of ownership changes
 * @param busy the attempts refused with the owner's name
 * @param duplicateIds the attempts refused because another host had the same ID
 * @param fencedWrites the writes rejected for a stale epoch
 * @param readerChecks the checks by a reader after a crash, while the volume had no owner
 * @param requests the requests of the first host until the end of the fault phase
 */
public record PaxosReport(
    long seed,
    String violation,
    long traceHash,
    long virtualMillis,
    long events,
    int operations,
    int interruptedOperations,
    int owners,
    int busy,
    int duplicateIds,
    int fencedWrites,
    int kills,
    int pauses,
    int partitions,
    int torn,
    int readerChecks,
    long requests) {
  public boolean passed() {
    return violation == null;
  }

  @Override
  public String toString() {
    return "%s seed=%d hash=%x virtual=%dms events=%d ops=%d cut=%d owners=%d busy=%d twins=%d"
            .formatted(
                passed() ? "PASS" : "FAIL " + violation,
                seed,
                traceHash,
                virtualMillis,
                events,
                operations,
                interruptedOperations,
                owners,
                busy,
                duplicateIds)
        + " fenced=%d kills=%d pauses=%d partitions=%d torn=%d looks=%d"
            .formatted(fencedWrites, kills, pauses, partitions, torn, readerChecks);
  }
}
