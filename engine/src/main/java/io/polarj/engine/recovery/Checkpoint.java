package io.polarj.engine.recovery;

import io.polarj.engine.redo.Timelines;

/**
 * The point from which recovery starts.
 *
 * @param sequence increases with each checkpoint
 * @param lsn the stored pages contain all changes below this LSN
 * @param epoch no log writer with a higher epoch has written anything
 * @param clusterIdHigh identifies the database, together with {@code clusterIdLow}
 * @param redoFileBytes the size of each redo file
 * @param payload the participant's data, at most {@link CheckpointFile#MAX_PAYLOAD} bytes
 * @param timelines the log's history, at least up to {@code lsn}
 * @param copyEpoch the epoch in which a base copy replaced the files, or 0
 */
public record Checkpoint(
    long sequence,
    long lsn,
    long epoch,
    long clusterIdHigh,
    long clusterIdLow,
    long redoFileBytes,
    byte[] payload,
    Timelines timelines,
    long copyEpoch) {

  public Checkpoint next(long newLsn, long newEpoch, byte[] newPayload) {
    return new Checkpoint(
        sequence + 1,
        newLsn,
        newEpoch,
        clusterIdHigh,
        clusterIdLow,
        redoFileBytes,
        newPayload,
        timelines,
        copyEpoch);
  }

  public Checkpoint withTimelines(Timelines history) {
    return new Checkpoint(
        sequence,
        lsn,
        epoch,
        clusterIdHigh,
        clusterIdLow,
        redoFileBytes,
        payload,
        history,
        copyEpoch);
  }

  /** The next checkpoint, at the same LSN and with a new writer's epoch. */
  public Checkpoint nextEpoch(long newEpoch) {
    return next(lsn, newEpoch, payload);
  }
}
