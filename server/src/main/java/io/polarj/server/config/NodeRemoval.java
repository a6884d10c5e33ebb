package io.polarj.server.config;

import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * Records in one of several hosts' data directories that an operator has removed its database node.
 * The cluster outlives a host's restart, which therefore must not start that node again.
 */
@NullMarked
public record NodeRemoval(Path data) {
  private static final String MARKER = "node-removed";

  public boolean isRecorded() {
    return Files.exists(data.resolve(MARKER));
  }

  public void set(boolean removed) {
    Path marker = data.resolve(MARKER);
    try {
      if (removed) {
        PrivateFiles.write(marker, "");
      } else {
        Files.deleteIfExists(marker);
      }
    } catch (IOException e) {
      throw new StartException("cannot update " + marker + ": " + e, e);
    }
  }
}
