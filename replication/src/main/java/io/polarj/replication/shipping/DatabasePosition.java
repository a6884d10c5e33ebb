package io.polarj.replication.shipping;

import io.polarj.engine.api.LogPosition;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.Timelines;

/** A {@link LogPosition} at the end of a redo group, and the database whose log it is in. */
public record DatabasePosition(long databaseId, LogPosition log) {
  /** The position of an empty volume, which is compatible with every source. */
  public static final DatabasePosition NONE = new DatabasePosition(0, LogPosition.NONE);

  public static DatabasePosition of(Checkpoint checkpoint, Timelines timelines, long lsn) {
    return new DatabasePosition(checkpoint.clusterIdLow(), timelines.positionAt(lsn));
  }

  public long lsn() {
    return log.lsn();
  }
}
