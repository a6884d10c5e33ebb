package io.polarj.server.node;

import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.LocalSpace;
import io.polarj.sql.dispatch.WarmUp;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.exec.SqlEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntPredicate;

/**
 * Exercises recovery, planning and the write path on a scratch database. Otherwise the first write
 * after a promotion would spend seconds loading that code.
 */
final class PromotionRehearsal {
  private static final long SCRATCH_BYTES = 16 << 20;

  private PromotionRehearsal() {}

  static void run(Path scratch) throws IOException {
    run(scratch, _ -> false);
  }

  /** See {@link WarmUp#run} for the predicate and the result. */
  static int run(Path scratch, IntPredicate wantsMore) throws IOException {
    Directories.delete(scratch);
    LocalSpace.claim(scratch.getParent(), SCRATCH_BYTES, LocalSpace.Use.BULK);
    try (LocalFileSystem files = new LocalFileSystem(Files.createDirectory(scratch), false);
        PrimaryEngine engine = StoredDatabase.create(files, EngineConfig.small())) {
      return WarmUp.run(new SqlEngine(engine, ServerInfo.NONE), wantsMore);
    } finally {
      LocalSpace.release(scratch.getParent(), SCRATCH_BYTES);
      Directories.delete(scratch);
    }
  }
}
