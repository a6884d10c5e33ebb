package io.polarj.engine.replay;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.LogStore;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;

/** The storage of a database that receives its pages and its redo from another. Thread-safe. */
public interface StandbyStorage {
  FileSystem volume();

  /** The log of the database that has this checkpoint. */
  LogStore log(Checkpoint checkpoint) throws IOException;

  /** Discards the database, for a base copy to replace it. No node may be reading it. */
  CopyTarget beginCopy() throws IOException;

  /** Creates the replayer for one {@link StandbyRedo}, which has taken over the log. */
  Replayer replayer();
}
