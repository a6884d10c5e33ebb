package io.polarj.engine.trx;

import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * The transactions that had ended at an LSN: those below {@code nextId} that are not listed. Its
 * size depends on the number of concurrent writers, and not on its age. Immutable.
 *
 * @param activeIds in ascending order
 */
public record ReadView(long lsn, long nextId, long[] activeIds) {
  /** Sees only id 0, which marks the records that belong to every snapshot. */
  static final ReadView EMPTY = new ReadView(0, 1, new long[0]);

  boolean sees(long trxId) {
    return trxId < nextId && indexOfActive(trxId) < 0;
  }

  /** The view at a later LSN, given the ids that have ended in between. Sorts the array. */
  public ReadView after(long laterLsn, long[] endedIds) {
    Arrays.sort(endedIds);
    long next = endedIds.length == 0 ? nextId : Math.max(nextId, endedIds[endedIds.length - 1] + 1);
    long[] active =
        LongStream.concat(LongStream.of(activeIds), LongStream.range(nextId, next))
            .filter(id -> Arrays.binarySearch(endedIds, id) < 0)
            .toArray();
    return new ReadView(laterLsn, next, active);
  }

  /** Negative if the id is not listed. */
  int indexOfActive(long trxId) {
    // Most rows are older than every active transaction.
    return activeIds.length == 0 || trxId < activeIds[0]
        ? -1
        : Arrays.binarySearch(activeIds, trxId);
  }
}
