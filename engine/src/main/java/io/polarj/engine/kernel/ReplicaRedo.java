package io.polarj.engine.kernel;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.RecentRedo;
import io.polarj.engine.redo.Timelines;
import org.jspecify.annotations.NullMarked;

/** The redo that a replica has received and applied, as replication sees it. Thread-safe. */
@NullMarked
public interface ReplicaRedo {
  /** The checkpoint that this replica started from. */
  Checkpoint startCheckpoint();

  /** The history of the log, at least up to the applied LSN. */
  Timelines timelines();

  /**
   * Durable redo from the primary, which the replica then does not read from storage. Clear it when
   * the writer changes, because the new one may have replaced that redo.
   */
  RecentRedo received();

  /**
   * Whether the volume still holds the history that this replica has applied. After a restore or a
   * new base copy it does not, and the cached pages are invalid. Call it when a new writer has
   * started.
   */
  boolean matchesVolume();
}
