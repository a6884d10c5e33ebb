package io.polarj.engine.kernel;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;

/** Creates the kernel's files on an empty volume. */
public final class KernelFormat {
  private KernelFormat() {}

  public static void format(FileSystem volume, KernelSettings settings, long idHigh, long idLow) {
    format(DatabaseStorage.onVolume(volume), settings, idHigh, idLow);
  }

  public static void format(
      DatabaseStorage storage, KernelSettings settings, long idHigh, long idLow) {
    FileSystem fileSystem = storage.volume();
    long fileBytes = settings.redoFileBytes();
    if (fileBytes < 64 * RedoFormat.BLOCK_BYTES || fileBytes % RedoFormat.BLOCK_BYTES != 0) {
      throw new IllegalArgumentException(
          "redo files of " + fileBytes + " bytes: at least 256 KiB and a multiple of 4096");
    }
    try {
      if (fileSystem.exists(CheckpointFile.PATH)) {
        throw new EngineException.AlreadyExists(CheckpointFile.PATH + ": the volume is formatted");
      }
      for (String directory : new String[] {"/redo", "/data"}) {
        if (!fileSystem.exists(directory)) {
          fileSystem.mkdir(directory);
        }
      }
      // Written last, because a checkpoint marks the volume as formatted.
      CheckpointFile.write(
          fileSystem,
          new Checkpoint(
              0,
              storage.createLog(RedoFormat.FIRST_LSN),
              0,
              idHigh,
              idLow,
              fileBytes,
              new byte[0],
              Timelines.initial(idLow),
              0));
    } catch (IOException e) {
      throw new EngineException.StorageFailure(
          "the volume cannot be formatted: " + e.getMessage(), e);
    }
  }
}
