package io.polarj.engine.redo;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * Where a database's redo is stored. Every LSN that is passed to it is the end of a group.
 * Thread-safe.
 */
public interface LogStore {
  /** The end of a recovered log. The caller either appends to it or closes it. */
  interface Tail extends AutoCloseable {
    /** The end of the last group. */
    long lsn();

    /** The highest writer epoch that the stored redo names, or 0. */
    long epoch();

    /** Continues the log in an epoch that a checkpoint has recorded. */
    LogAppender append(long epoch);

    @Override
    default void close() {}
  }

  RedoCursor read(long fromLsn);

  /** Like {@link #read(long)}, but the cursor may take redo from memory instead of the store. */
  default RedoCursor read(long fromLsn, RecentRedo recent) {
    return read(fromLsn);
  }

  /** Whether the redo from the LSN on has not been released yet. */
  boolean retains(long lsn) throws IOException;

  /**
   * Passes on the groups from the LSN to the end of the log, and returns that end. They include all
   * redo that was durable before the call. Changes nothing.
   */
  long scan(long fromLsn, Consumer<RedoGroup> groups) throws IOException;

  /**
   * Takes over the log from its previous writer, and passes on its groups from the LSN on. The
   * caller must have the volume's read-write mount.
   */
  Tail recover(long fromLsn, Consumer<RedoGroup> groups) throws IOException;
}
