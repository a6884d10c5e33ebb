package io.polarj.engine.replay;

import io.polarj.engine.redo.LogStore;
import java.io.IOException;

/** Receives the pages of a {@link BaseCopy}. One thread writes, and any thread may close it. */
public interface CopyTarget extends AutoCloseable {
  /**
   * Verifies and stores a result of {@link BaseCopy#read}; no bytes remove the file. A call that
   * has failed may be repeated.
   */
  void write(long firstPageId, byte[] pages) throws IOException;

  /**
   * Makes all pages durable, and returns an empty log that begins at the LSN of the copy's
   * checkpoint. The caller owns that log.
   */
  LogStore.Tail finish(long checkpointLsn, long redoFileBytes) throws IOException;

  /** Abandons an unfinished copy, and fails a call that is waiting. */
  @Override
  void close();
}
