package io.polarj.server.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Limits a log to five files: NAME, and the older NAME.1 to NAME.4. */
public final class LogRotation {
  public static final long MAX_BYTES = 16 << 20;
  private static final int OLD_FILES = 4;

  private LogRotation() {}

  /** Renames a log that has reached the size, and returns whether it did. Needs no free space. */
  public static boolean rotateAt(Path log, long bytes) throws IOException {
    if (Files.notExists(log) || Files.size(log) < bytes) {
      return false;
    }
    for (int age = OLD_FILES; age > 0; age--) {
      Path newer = age == 1 ? log : older(log, age - 1);
      if (Files.exists(newer)) {
        Files.move(newer, older(log, age), StandardCopyOption.ATOMIC_MOVE);
      }
    }
    return true;
  }

  private static Path older(Path log, int age) {
    return log.resolveSibling(log.getFileName() + "." + age);
  }
}
