package io.polarj.server.node;

import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.disk.Directories;
import io.polarj.sql.dispatch.WarmUp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Exercises recovery, planning and the write path on a scratch database when a node's process
 * starts. Otherwise the first write after a promotion would spend seconds loading that code.
 */
final class PromotionRehearsal {
  private PromotionRehearsal() {}

  static void run(Path scratch) throws IOException {
    Directories.delete(scratch);
    try (LocalFileSystem files = new LocalFileSystem(Files.createDirectory(scratch), false);
        PrimaryEngine engine = StoredDatabase.create(files, EngineConfig.small())) {
      WarmUp.run(engine);
    } finally {
      Directories.delete(scratch);
    }
  }
}
