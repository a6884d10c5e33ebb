package io.polarj.engine.redo;

import java.io.IOException;

/** Reads durable redo group by group. Not thread-safe. */
public interface RedoCursor extends AutoCloseable {
  /** The LSN at which the next group begins. */
  long lsn();

  /**
   * Returns the next group if it ends at or below an LSN that is known to be durable, and otherwise
   * null. That LSN may lie inside a group. Throws {@code Corruption} if the redo is damaged or has
   * been released.
   */
  RedoGroup nextBelowDurable(long durableLsn) throws IOException;

  @Override
  void close() throws IOException;
}
