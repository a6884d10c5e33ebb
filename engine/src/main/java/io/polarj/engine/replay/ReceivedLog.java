package io.polarj.engine.replay;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.FileLog;
import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.List;

/**
 * A copy of another volume's redo log. Groups keep their LSNs; the blocks around them carry this
 * volume's own epoch, so ordinary recovery and ordinary replicas can read the files. One thread
 * appends; any thread may ask for the summary.
 */
final class ReceivedLog implements AutoCloseable {
  private final LogAppender files;
  private final LogWriter writer;
  private volatile LogSummary summary;

  ReceivedLog(FileSystem fileSystem, Checkpoint checkpoint, LogSummary end, byte[] tail) {
    files =
        new FileLog(fileSystem, checkpoint.redoFileBytes())
            .append(checkpoint.epoch(), end.endLsn(), tail);
    writer = new LogWriter(files, 2 * RedoFormat.MAX_GROUP_BYTES);
    summary = end;
  }

  /** Covers durable redo only. */
  LogSummary summary() {
    return summary;
  }

  /** See {@link StandbyKernel#append}. */
  long append(byte[] bytes) {
    LogSummary next = summary;
    List<RedoGroup> groups = RedoGroup.split(next.endLsn(), bytes);
    long firstCommitMillis = 0;
    for (RedoGroup group : groups) {
      next = next.after(group);
      if (firstCommitMillis == 0 && next.commitMillis() != summary.commitMillis()) {
        firstCommitMillis = next.commitMillis();
      }
    }
    for (RedoGroup group : groups) {
      int length = group.bytes().length;
      writer.publish(writer.reserve(length), group.bytes(), length);
    }
    writer.waitDurable(next.endLsn());
    summary = next;
    return firstCommitMillis;
  }

  LogWriter writer() {
    return writer;
  }

  void removeBelow(long lsn) throws IOException {
    files.release(lsn, lsn);
  }

  @Override
  public void close() {
    writer.close();
    files.close();
  }
}
