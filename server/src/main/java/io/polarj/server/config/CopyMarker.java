package io.polarj.server.config;

import io.polarj.engine.replay.ControlFile;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;

/**
 * The file that marks a volume as a branch or a restored copy, until its first primary has switched
 * off what must not continue in a copy.
 */
public final class CopyMarker {
  private static final ControlFile FILE = new ControlFile("/copied", 1);

  private CopyMarker() {}

  public static void write(FileSystem volume) throws IOException {
    FILE.write(volume, new MessageWriter());
  }

  /** Runs the step if the volume is marked, and then removes the mark. A crash repeats the step. */
  public static void consume(FileSystem volume, Runnable step) throws IOException {
    if (volume.exists(FILE.path())) {
      step.run();
      volume.unlink(FILE.path());
    }
  }
}
