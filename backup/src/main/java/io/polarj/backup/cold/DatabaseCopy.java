package io.polarj.backup.cold;

import io.polarj.engine.api.LogPosition;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.replay.LogModeMarker;
import io.polarj.engine.replay.LogSummary;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;

/**
 * A running database, a backup, a volume or a snapshot, as far as its history is concerned.
 *
 * @param name for messages
 * @param lsn the earliest point that it can show
 */
public record DatabaseCopy(String name, Timelines timelines, long lsn) {
  /** In log mode a snapshot has no redo, and every copy made from it ends after its checkpoint. */
  public static DatabaseCopy ofSnapshot(String name, FileSystem files) throws IOException {
    Checkpoint checkpoint = CheckpointFile.read(files);
    LogSummary log =
        LogModeMarker.exists(files)
            ? LogSummary.at(checkpoint)
            : LogSummary.scan(files, checkpoint);
    return new DatabaseCopy(name, log.timelines(), log.endLsn());
  }

  /** For files that a writer may change: it can recycle the redo during a scan. */
  public static DatabaseCopy atCheckpoint(String name, FileSystem files) throws IOException {
    LogSummary log = LogSummary.at(CheckpointFile.read(files));
    return new DatabaseCopy(name, log.timelines(), log.endLsn());
  }

  /** Whether the position is in the past of every state that this copy can show. */
  public boolean hasPassed(LogPosition position) {
    return position.lsn() <= lsn && timelines.contains(position);
  }
}
