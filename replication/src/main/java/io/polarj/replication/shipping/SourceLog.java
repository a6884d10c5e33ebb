package io.polarj.replication.shipping;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.RemoteDurability;
import io.polarj.engine.redo.Timelines;

/** The log that a source ships: a primary's or a standby's. No method blocks. */
public interface SourceLog {
  /** Whether the log belongs to a primary. */
  boolean writable();

  /** The end of the redo that is durable on the source's own volume. */
  long durableLsn();

  /** A position at or after every acknowledged commit. */
  long commitLsn();

  Timelines timelines();

  Checkpoint checkpoint();

  /** The gate that commits wait at. */
  RemoteDurability remote();
}
