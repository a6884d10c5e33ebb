package io.polarj.server.backup;

import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.LogSummary;
import io.polarj.engine.replay.StandbyKernel;
import io.polarj.pfs.file.FileSystem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Rebuilds a database as a standby does: it writes the pages, then appends and replays redo. Redo
 * after the restore point is never written, so the result looks like a crash at that point.
 */
final class Restore {
  private static final long BACKLOG_BYTES = 128 << 20;
  private static final int APPEND_BYTES = 2 << 20;

  private Restore() {}

  static LogSummary run(RestorePlan plan, FileSystem target, Consumer<String> output)
      throws IOException {
    Repository repository = plan.repository();
    Checkpoint checkpoint = plan.backup().checkpoint();
    Contents contents = Contents.read(repository, plan.backup());
    BaseCopy.clear(target);
    Progress progress = new Progress("restoring pages", plan.backup().dataBytes(), output);
    Object writing = new Object();
    Workers.forEach(
        contents.extents(),
        extent -> {
          byte[] pages = extent.read(repository);
          synchronized (writing) { // Each write may extend the same file.
            BaseCopy.write(target, extent.firstPageId(), pages);
          }
          progress.add(pages.length);
        });
    try (StandbyKernel kernel =
        StandbyKernel.afterCopy(target, checkpoint, checkpoint.epoch() + 1, BACKLOG_BYTES)) {
      Progress replayed = new Progress("replaying redo", plan.stopLsn() - checkpoint.lsn(), output);
      kernel.failWhenOutOfSpace();
      kernel.bounds(FlushBound.NONE, RedoRetention.NONE);
      for (String block : contents.redo()) {
        append(kernel, repository.readBlock(block), replayed);
      }
      appendArchive(plan, kernel, replayed);
      kernel.replayAll();
      return kernel.received();
    }
  }

  private static void appendArchive(RestorePlan plan, StandbyKernel kernel, Progress progress)
      throws IOException {
    ArchivedRedo redo = plan.redo();
    ByteArrayOutputStream batch = new ByteArrayOutputStream();
    long lsn = plan.backup().endLsn();
    while (lsn < plan.stopLsn()) {
      RedoGroup group = redo.next();
      lsn = group.endLsn();
      if (lsn <= plan.stopLsn()) {
        batch.writeBytes(group.bytes());
      }
      if (batch.size() >= APPEND_BYTES || lsn >= plan.stopLsn()) {
        append(kernel, batch.toByteArray(), progress);
        batch.reset();
      }
    }
  }

  private static void append(StandbyKernel kernel, byte[] groups, Progress progress)
      throws IOException {
    long before = kernel.received().endLsn();
    kernel.append(groups);
    if (kernel.backlogged()) {
      kernel.replayAll();
    }
    progress.add(kernel.received().endLsn() - before);
  }
}
