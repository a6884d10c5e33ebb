package io.polarj.engine.replay;

import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.RedoGroup;
import java.io.IOException;
import java.util.List;

/**
 * A copy of another database's redo log. Groups keep their LSNs, and are stored in this database's
 * own epoch, so ordinary recovery and ordinary replicas can read them. One thread appends; any
 * thread may ask for the summary.
 */
final class ReceivedLog implements AutoCloseable {
  private final LogAppender appender;
  private final LogWriter writer;
  private final Replayer replayer;
  private volatile LogSummary summary;

  ReceivedLog(LogAppender appender, LogSummary end, Replayer replayer) {
    this.appender = appender;
    this.replayer = replayer;
    writer = new LogWriter(appender, 2 * RedoFormat.MAX_GROUP_BYTES);
    summary = end;
  }

  /** Covers durable redo only. */
  LogSummary summary() {
    return summary;
  }

  /** See {@link StandbyRedo#append}. */
  long append(byte[] bytes) throws IOException {
    LogSummary next = summary;
    List<RedoGroup> groups = RedoGroup.split(next.endLsn(), bytes);
    long firstCommitMillis = 0;
    for (RedoGroup group : groups) {
      next = next.after(group);
      if (firstCommitMillis == 0 && next.commitMillis() != summary.commitMillis()) {
        firstCommitMillis = next.commitMillis();
      }
    }
    replayer.prepare(groups);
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

  LogAppender appender() {
    return appender;
  }

  @Override
  public void close() {
    writer.close();
    appender.close();
  }
}
