package io.polarj.replication.shipping;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.Timelines;

/** The end of a redo group in a specific history. */
public record LogPosition(long databaseId, long timelineId, long lsn) {
  /** The position of an empty volume, which is compatible with every source. */
  public static final LogPosition NONE = new LogPosition(0, 0, 0);

  public static LogPosition of(Checkpoint checkpoint, Timelines timelines, long lsn) {
    return new LogPosition(checkpoint.clusterIdLow(), timelines.idAt(lsn), lsn);
  }
}
