package io.polarj.sql.audit;

import java.io.IOException;
import java.io.SyncFailedException;
import org.jspecify.annotations.NullMarked;

/** Stores the lines of an audit log. Used by one thread at a time. */
@NullMarked
public interface AuditSink {
  /**
   * Appends whole lines. After a failure, the next call begins with the same bytes. Throws
   * SyncFailedException if it had to sync earlier lines, and could not.
   */
  void write(byte[] lines) throws IOException;

  /** Makes the written lines durable. */
  void sync() throws SyncFailedException;
}
