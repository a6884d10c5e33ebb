package io.polarj.server.log;

import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rotated file that receives a role's output. A failure to write it never stops the role. */
public final class RoleLog {
  private static final Logger LOG = LoggerFactory.getLogger(RoleLog.class);

  private final Path file;
  private final long maxBytes;
  private final Consumer<String> onFailure;
  private boolean failing;

  public RoleLog(Path file, long maxBytes) {
    this(file, maxBytes, LOG::error);
  }

  RoleLog(Path file, long maxBytes, Consumer<String> onFailure) {
    this.onFailure = onFailure;
    this.file = file;
    this.maxBytes = maxBytes;
  }

  /**
   * Opens the file for each line, so it recovers from a full disk or an external rotation. Returns
   * whether the line was written.
   */
  public boolean append(String line) {
    try {
      if (Files.notExists(file.getParent())) {
        Files.createDirectory(file.getParent(), PrivateFiles.DIRECTORY_MODE);
      }
      LogRotation.rotateAt(file, maxBytes);
      Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        onFailure.accept("cannot write the log " + file + ": " + e);
      }
      failing = true;
    }
    return !failing;
  }
}
