package io.polarj.engine.buffer;

import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.RedoGroup;
import java.io.IOException;
import java.lang.foreign.MemorySegment;

/**
 * Where a node reads the pages that it has not cached, and how a primary's changes reach that
 * place. Thread-safe.
 */
public interface PageSource {
  /** The names and sizes of the tablespaces. The caller closes them. */
  Tablespaces tablespaces();

  /**
   * Fills the target with consecutive pages, which the caller must verify. A page that was never
   * written is zeros. Returns the number of pages read, which is lower at the end of a file.
   *
   * <p>A page has all changes up to {@code notBeforeLsn} that the primary has cleaned. It has none
   * after {@code atLsn}, provided that the flush bound has not passed that LSN (R3).
   */
  int read(long firstPageId, long notBeforeLsn, long atLsn, MemorySegment target)
      throws IOException;

  /**
   * Receives each group that a primary's recovery finds after the checkpoint. From then on, the
   * pool's loads must include its changes.
   */
  void recover(RedoGroup group, PendingRedo pending, InheritedPages inherited);

  /** Whether {@link #recover} only makes the group pending. */
  boolean recoversFromPendingRedo();

  /** Creates the cleaner of a primary's pool. */
  PageCleaner cleaner(BufferPool pool, LogWriter log, FlushBound bound);
}
