package io.polarj.replication.shipping;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.Timelines;
import java.io.IOException;

/**
 * A standby's volume. Called on the receiver's loop, which it may block. Pages are durable once the
 * log has begun, and all other writes on return.
 */
public interface StandbyStore {
  /** Higher than in any earlier run on this volume. */
  long epoch();

  /** Whether the volume has a usable database. If not, the receiver starts with a base copy. */
  boolean consistent();

  /** Discards the volume's database. */
  void beginCopy() throws IOException;

  /** See {@link io.polarj.engine.replay.CopyTarget#write}. */
  void writePages(long firstPageId, byte[] pages) throws IOException;

  /** Starts an empty log at the checkpoint of the copy. */
  void beginLog(Checkpoint checkpoint) throws IOException;

  void markConsistent() throws IOException;

  /** The end of the log. */
  DatabasePosition position();

  Timelines timelines();

  /** Appends whole groups. Returns the time of the first commit among them, or 0. */
  long append(byte[] groups) throws IOException;

  /** Whether replay must catch up before more redo is appended. */
  boolean backlogged();

  /** The oldest snapshot of the volume's readers. */
  long purgeLsn();

  /** How far those readers are behind the log. */
  long readerLagMillis();
}
