package io.polarj.engine.logservice;

import io.polarj.engine.page.PageId;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.redo.FileLog;
import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.LogModeMarker;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.storage.RedoTail;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;

/** Turns a clone of a log-mode volume into an independent database, with its own redo and pages. */
public final class LogExport {
  private static final int PAGES_PER_COPY = 64;

  private LogExport() {}

  /**
   * Fills the clone while the original keeps running. The result is the database as of the end of
   * the copy. An interrupted copy leaves the volume marked, so that no engine opens it.
   *
   * @param storage the original's log and pages, with the clone as its volume
   */
  public static void fillClone(DatabaseStorage storage) throws IOException {
    FileSystem clone = storage.volume();
    Checkpoint checkpoint = CheckpointFile.read(clone);
    try (LogAppender files =
            new FileLog(clone, checkpoint.redoFileBytes())
                .beginAt(checkpoint.lsn())
                .append(checkpoint.epoch());
        LogWriter log = new LogWriter(files, 2 * RedoFormat.MAX_GROUP_BYTES);
        RedoTail tail =
            new RedoTail(
                storage.log(checkpoint),
                checkpoint.lsn(),
                group ->
                    log.publish(
                        log.reserve(group.bytes().length), group.bytes(), group.bytes().length))) {
      log.outOfSpaceState().close(); // A full volume ends the copy.
      for (BaseCopy.DataFile file : BaseCopy.list(clone)) {
        for (int page = 0; page < file.pages(); page += PAGES_PER_COPY) {
          tail.check();
          long pageId = PageId.of(file.spaceId(), page);
          int count = (int) Math.min(PAGES_PER_COPY, file.pages() - page);
          BaseCopy.write(clone, pageId, storage.copyPages(pageId, count, checkpoint.lsn()));
        }
      }
      for (int spaceId : tail.finish()) {
        BaseCopy.write(clone, PageId.of(spaceId, 0), new byte[0]);
      }
      log.waitDurable(log.newestLsn());
    }
    LogModeMarker.remove(clone);
  }
}
