package io.polarj.engine.logservice;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.redo.RedoCursor;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.redo.ScanProgress;
import io.polarj.engine.replay.DurableRedo;
import java.io.IOException;
import java.util.function.Consumer;

/** The log nodes as the store of a database whose checkpoint is at {@code checkpointLsn}. */
record QuorumLog(LogConnection connection, long checkpointLsn) implements LogStore {
  @Override
  public RedoCursor read(long fromLsn) {
    return new QuorumCursor(connection, fromLsn);
  }

  @Override
  public boolean retains(long lsn) throws IOException {
    return LogSurvey.run(connection).startLsn() <= lsn;
  }

  @Override
  public long scan(long fromLsn, Consumer<RedoGroup> groups) throws IOException {
    connection.refresh();
    return read(fromLsn, LogSurvey.run(connection).endLsn(), groups);
  }

  private long read(long fromLsn, long endLsn, Consumer<RedoGroup> groups) throws IOException {
    if (fromLsn >= endLsn) {
      return fromLsn;
    }
    try (RedoCursor cursor = read(fromLsn)) {
      DurableRedo.read(cursor, endLsn, Long.MAX_VALUE, groups);
      return cursor.lsn();
    }
  }

  @Override
  public Tail recover(long fromLsn, Consumer<RedoGroup> groups) throws IOException {
    QuorumAppender appender = QuorumAppender.recover(connection, checkpointLsn);
    try {
      long endLsn = appender.durableLsn();
      if (endLsn < fromLsn) {
        throw new EngineException.Corruption(
            "the log nodes end at LSN %d, before the checkpoint at %d; restore the database from a backup"
                .formatted(endLsn, fromLsn));
      }
      read(fromLsn, endLsn, groups.andThen(new ScanProgress(fromLsn, () -> endLsn)));
      connection.awaitPageServers(endLsn);
      return new QuorumTail(appender, endLsn);
    } catch (IOException | RuntimeException e) {
      appender.close();
      throw e;
    }
  }

  record QuorumTail(QuorumAppender appender, long lsn) implements Tail {
    @Override
    public long epoch() {
      return 0;
    }

    @Override
    public LogAppender append(long epoch) {
      return appender.begin(epoch);
    }

    @Override
    public void close() {
      appender.close();
    }
  }
}
