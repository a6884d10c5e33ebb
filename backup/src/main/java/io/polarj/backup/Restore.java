package io.polarj.backup;

import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.replay.ControlFile;
import io.polarj.engine.replay.FileCopy;
import io.polarj.engine.replay.LogSummary;
import io.polarj.engine.replay.StandbyKernel;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.MessageWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Rebuilds a database as a standby does: it writes the pages, then appends and replays redo. Redo
 * after the restore point is never written, so the result looks like a crash at that point.
 *
 * <p>An interrupted restore resumes. Once a backup is complete in the target, its log is continued
 * if it leads to the requested point. Otherwise the pages are written again, except the extents
 * that already have the backup's hash.
 */
final class Restore {
  private static final long BACKLOG_BYTES = 128 << 20;
  private static final int APPEND_BYTES = 2 << 20;

  /** Exists while the files hold a complete backup and a prefix of the redo after it. */
  private static final ControlFile RESUMABLE = new ControlFile("/restored-backup", 1);

  private final RestorePlan plan;
  private final FileSystem target;
  private final Consumer<String> output;

  Restore(RestorePlan plan, FileSystem target, Consumer<String> output) {
    this.plan = plan;
    this.target = target;
    this.output = output;
  }

  LogSummary run() throws IOException {
    if (canContinueLog()) {
      try (StandbyKernel kernel =
          StandbyKernel.open(DatabaseStorage.onVolume(target), BACKLOG_BYTES)) {
        output.accept("resuming at LSN " + kernel.received().endLsn());
        return appendArchive(kernel, beginReplay(kernel));
      }
    }
    if (target.exists(RESUMABLE.path())) {
      target.unlink(RESUMABLE.path());
    }
    Contents contents = Contents.read(plan.repository(), plan.backup());
    new PageRestore(plan.repository(), target, contents.extents())
        .run(new Progress("restoring pages", plan.backup().dataBytes(), output));
    Checkpoint checkpoint = plan.backup().checkpoint();
    try (StandbyKernel kernel =
        StandbyKernel.afterCopy(
            DatabaseStorage.onVolume(target),
            new FileCopy(target),
            checkpoint,
            checkpoint.epoch() + 1,
            BACKLOG_BYTES)) {
      Progress progress = beginReplay(kernel);
      ReadAhead blocks =
          new ReadAhead(
              plan.repository(), contents.redo().stream().map(Repository::blockKey).iterator());
      for (int i = 0; i < contents.redo().size(); i++) {
        append(kernel, blocks.next(), progress);
      }
      RESUMABLE.write(target, new MessageWriter().putString(plan.backup().contents()));
      return appendArchive(kernel, progress);
    }
  }

  private boolean canContinueLog() throws IOException {
    if (RESUMABLE
        .read(target)
        .filter(in -> in.getString().equals(plan.backup().contents()))
        .isEmpty()) {
      return false;
    }
    LogSummary log = LogSummary.scan(target, CheckpointFile.read(target));
    return plan.passesThrough(log);
  }

  private Progress beginReplay(StandbyKernel kernel) {
    kernel.failWhenOutOfSpace();
    kernel.bounds(FlushBound.NONE, RedoRetention.NONE);
    return new Progress("replaying redo", plan.stopLsn() - kernel.received().endLsn(), output);
  }

  private LogSummary appendArchive(StandbyKernel kernel, Progress progress) throws IOException {
    long lsn = kernel.received().endLsn();
    ArchivedRedo redo = plan.redoFrom(lsn);
    ByteArrayOutputStream batch = new ByteArrayOutputStream();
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
    kernel.replayAll();
    return kernel.received();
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
