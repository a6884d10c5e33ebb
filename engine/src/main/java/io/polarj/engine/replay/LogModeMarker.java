package io.polarj.engine.replay;

import io.polarj.engine.error.EngineException;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;

/**
 * The file that marks a volume whose redo is on log nodes and whose pages are on page servers. Its
 * tablespace files are empty, so code that expects pages in them must refuse the volume.
 */
public final class LogModeMarker {
  private static final ControlFile FILE = new ControlFile("/log-mode", 1);

  private LogModeMarker() {}

  public static boolean exists(FileSystem volume) throws IOException {
    return FILE.read(volume).isPresent();
  }

  public static void write(FileSystem volume) throws IOException {
    FILE.write(volume, new MessageWriter());
  }

  public static void remove(FileSystem volume) throws IOException {
    volume.unlink(FILE.path());
  }

  /** Throws {@code StorageFailure} if the volume is marked. */
  public static void requireAbsent(FileSystem volume) throws IOException {
    if (volume.exists(FILE.path())) {
      throw new EngineException.StorageFailure(
          "the volume belongs to a cluster with storage.mode = log and holds neither redo nor pages; copy the database with `polarj backup` or `polarj branch`",
          null);
    }
  }
}
