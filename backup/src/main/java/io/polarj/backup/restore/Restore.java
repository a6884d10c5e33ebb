package io.polarj.backup.restore;

import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.ReadAhead;
import io.polarj.backup.repository.Step;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.logservice.LogStorage;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.ControlFile;
import io.polarj.engine.replay.CopyTarget;
import io.polarj.engine.replay.FileCopy;
import io.polarj.engine.replay.LogSummary;
import io.polarj.engine.replay.StandbyRedo;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.MessageWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Rebuilds a database as a standby does: it writes the pages, then appends and replays redo. Redo
 * after the restore point is never written, so the result looks like a crash at that point.
 *
 * <p>An interrupted restore resumes. Once a backup is complete in the target, its log is continued
 * if it leads to the requested point. Otherwise the pages are written again, except the extents
 * that already have the backup's hash. A restore into log mode starts over.
 */
public final class Restore {
  static final long BACKLOG_BYTES = 128 << 20;

  private static final Duration BACKLOG_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration BACKLOG_POLL = Duration.ofMillis(20);
  private static final int APPEND_BYTES = 2 << 20;

  /** Exists while the files hold a complete backup and a prefix of the redo after it. */
  private static final ControlFile RESUMABLE = new ControlFile("/restored-backup", 1);

  private final RestorePlan plan;
  private final DatabaseStorage storage;
  private final FileSystem volume;
  private final boolean usesLog;
  private final Consumer<String> output;

  public Restore(RestorePlan plan, DatabaseStorage storage, Consumer<String> output) {
    this.plan = plan;
    this.storage = storage;
    this.output = output;
    volume = storage.volume();
    usesLog = storage instanceof LogStorage;
  }

  /** Keeps a later restore from continuing the log of these files. */
  static void forgetProgress(FileSystem files) throws IOException {
    BaseCopy.removeIfPresent(files, RESUMABLE.path());
  }

  public LogSummary run() throws IOException {
    if (!usesLog && canContinueLog()) {
      try (StandbyRedo redo = StandbyRedo.open(storage, BACKLOG_BYTES);
          Step step = beginReplay(redo)) {
        output.accept("resuming at LSN " + redo.received().endLsn());
        return appendArchive(redo, step);
      }
    }
    forgetProgress(volume);
    Contents contents = Contents.read(plan.repository(), plan.backup());
    try (StandbyRedo redo = restorePages(contents);
        Step step = beginReplay(redo)) {
      ReadAhead<String, byte[]> blocks =
          new ReadAhead<>(contents.redo(), plan.repository()::readBlock);
      while (blocks.hasNext()) {
        long before = redo.received().endLsn();
        append(redo, blocks.next());
        step.advance(redo.received().endLsn() - before);
      }
      RESUMABLE.write(volume, new MessageWriter().putString(plan.backup().contents()));
      return appendArchive(redo, step);
    }
  }

  private boolean canContinueLog() throws IOException {
    return RESUMABLE
            .read(volume)
            .filter(in -> in.getString().equals(plan.backup().contents()))
            .isPresent()
        && plan.passesThrough(LogSummary.scan(volume, CheckpointFile.read(volume)));
  }

  /** Returns an empty log that begins at the backup's checkpoint. */
  private StandbyRedo restorePages(Contents contents) throws IOException {
    Checkpoint checkpoint = plan.backup().checkpoint();
    try (CopyTarget copy = usesLog ? storage.beginCopy() : new FileCopy(volume);
        Step step = Step.ofBytes("restoring pages", plan.backup().dataBytes(), output)) {
      PageRestore pages = new PageRestore(plan.repository(), contents, step);
      if (usesLog) {
        pages.intoCopy(copy::write);
      } else {
        pages.intoFiles(volume);
      }
      return StandbyRedo.afterCopy(
          storage, copy, checkpoint, checkpoint.epoch() + 1, BACKLOG_BYTES);
    }
  }

  private Step beginReplay(StandbyRedo redo) {
    redo.failWhenOutOfSpace();
    redo.bounds(FlushBound.NONE, RedoRetention.NONE);
    return Step.ofBytes("replaying redo", plan.stopLsn() - redo.received().endLsn(), output);
  }

  private LogSummary appendArchive(StandbyRedo redo, Step step) throws IOException {
    ByteArrayOutputStream batch = new ByteArrayOutputStream();
    plan.redoFrom(redo.received().endLsn())
        .forEachGroup(
            plan.stopLsn(),
            step,
            group -> {
              batch.writeBytes(group.bytes());
              if (batch.size() >= APPEND_BYTES) {
                append(redo, batch.toByteArray());
                batch.reset();
              }
            });
    append(redo, batch.toByteArray());
    redo.replayAll();
    return redo.received();
  }

  /** Log nodes release their space only once the page servers have stored the redo. */
  private static void append(StandbyRedo redo, byte[] groups) throws IOException {
    if (redo.backlogged()) {
      redo.replayAll();
    }
    long deadline = System.nanoTime() + BACKLOG_TIMEOUT.toNanos();
    while (redo.backlogged()) {
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("the restore was interrupted");
      }
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("the log nodes take no more redo: " + redo.error());
      }
      LockSupport.parkNanos(BACKLOG_POLL.toNanos());
    }
    redo.append(groups);
  }
}
