package io.polarj.replication.standby;

import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.replay.ForkMarker;
import io.polarj.engine.replay.LogSummary;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.engine.replay.StandbyStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.Address;
import io.polarj.replication.shipping.DatabasePosition;
import io.polarj.replication.shipping.RedoHold;
import java.io.IOException;
import java.util.List;

/**
 * Changes the role that a volume's next writer takes. Each change commits with one atomic write.
 */
public final class StandbyRoles {
  private StandbyRoles() {}

  /** The end of a log that has no running writer; NONE if there is no usable database. */
  public static DatabasePosition position(StandbyStorage storage) throws IOException {
    if (!usable(storage.volume())) {
      return DatabasePosition.NONE;
    }
    Checkpoint checkpoint = CheckpointFile.read(storage.volume());
    LogSummary end = LogSummary.recover(storage.log(checkpoint), checkpoint);
    return DatabasePosition.of(checkpoint, end.timelines(), end.endLsn());
  }

  /** Makes the volume a standby. It continues from its own log if it has one. */
  public static void follow(FileSystem fileSystem, Address source) throws IOException {
    mark(fileSystem, source, usable(fileSystem));
  }

  /** Makes the volume a standby that replaces its database with a new base copy. */
  public static void reseed(FileSystem fileSystem, Address source) throws IOException {
    mark(fileSystem, source, false);
  }

  /**
   * Makes the volume a primary's. After an unplanned promotion commits wait for no standby until it
   * has connected again: it may have been lost together with the source.
   */
  public static void promote(FileSystem fileSystem, boolean planned) throws IOException {
    if (!usable(fileSystem)) {
      throw new IOException("the base copy is not complete, so the standby has no usable database");
    }
    List<RedoHold> holds = HoldFile.read(fileSystem);
    if (!planned && !holds.isEmpty()) {
      HoldFile.write(
          fileSystem,
          holds.stream().map(hold -> new RedoHold(hold.standby(), hold.lsn(), false)).toList());
    }
    if (!planned) {
      ForkMarker.write(fileSystem);
    }
    StandbyMarker.remove(fileSystem);
  }

  /**
   * Makes a clone independent: it follows no source, and the original's standbys are not its own.
   */
  public static void detachClone(FileSystem fileSystem) throws IOException {
    if (StandbyMarker.read(fileSystem).isPresent()) {
      promote(fileSystem, false);
    }
    if (hasStandbys(fileSystem)) {
      HoldFile.write(fileSystem, List.of());
    }
    ForkMarker.write(fileSystem);
  }

  public static List<RedoHold> standbys(FileSystem fileSystem) throws IOException {
    return HoldFile.read(fileSystem);
  }

  public static boolean hasStandbys(FileSystem fileSystem) throws IOException {
    return !HoldFile.read(fileSystem).isEmpty();
  }

  private static boolean usable(FileSystem fileSystem) throws IOException {
    return StoredDatabase.exists(fileSystem)
        && StandbyMarker.read(fileSystem).map(StandbyMarker::consistent).orElse(true);
  }

  private static void mark(FileSystem fileSystem, Address source, boolean consistent)
      throws IOException {
    long copyEpoch = StandbyMarker.read(fileSystem).map(StandbyMarker::copyEpoch).orElse(0L);
    new StandbyMarker(source.toString(), consistent, copyEpoch).write(fileSystem);
  }
}
