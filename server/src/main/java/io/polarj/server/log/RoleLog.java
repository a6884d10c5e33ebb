package io.polarj.server.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rotated file that receives a role's output. A failure to write it never stops the role. */
public final class RoleLog {
  private static final Logger LOG = LoggerFactory.getLogger(RoleLog.class);

  private final Path file;
  private final long maxBytes;
  private boolean failing;

  public RoleLog(Path file, long maxBytes) {
    this.file = file;
    this.maxBytes = maxBytes;
  }

  /** Opens the file for each line, so it recovers from a full disk or an external rotation. */
  public void append(String line) {
    try {
      LogRotation.rotateAt(file, maxBytes);
      Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.error("cannot write the log {}: {}", file, e.toString());
      }
      failing = true;
    }
  }
}
