package io.polarj.engine.replay;

import io.polarj.engine.error.EngineException;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The empty file that marks a database as a new copy whose history departs from the original's: a
 * restore, a branch or a standby that was promoted by force. The first primary removes it.
 */
public final class ForkMarker {
  private static final String PATH = "/forked";

  private ForkMarker() {}

  public static void write(FileSystem fileSystem) throws IOException {
    fileSystem.open(PATH, Set.of(OpenMode.WRITE, OpenMode.CREATE)).close();
  }

  /** Tells the action whether the marker exists, and removes it afterwards. */
  public static void consume(FileSystem fileSystem, Consumer<Boolean> action) {
    try {
      boolean forked = fileSystem.exists(PATH);
      action.accept(forked);
      if (forked) {
        fileSystem.unlink(PATH);
      }
    } catch (IOException e) {
      throw new EngineException.StorageFailure(PATH + " cannot be removed", e);
    }
  }
}
