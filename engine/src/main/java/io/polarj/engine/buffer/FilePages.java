package io.polarj.engine.buffer;

import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.pfs.file.PolarFile;
import java.io.IOException;
import java.lang.foreign.MemorySegment;

/**
 * The tablespace files of a volume. They hold one version of each page, and {@link PageWriter}
 * keeps that version between the LSNs of every read.
 */
public record FilePages(Tablespaces tablespaces) implements PageSource {
  @Override
  public int read(long firstPageId, long notBeforeLsn, long atLsn, MemorySegment target)
      throws IOException {
    PolarFile file = tablespaces.of(PageId.space(firstPageId)).file();
    return file.read(Tablespace.offset(firstPageId), target) / PageLayout.PAGE_BYTES;
  }

  @Override
  public void recover(RedoGroup group, PendingRedo pending, InheritedPages inherited) {
    pending.add(group);
  }

  @Override
  public boolean recoversFromPendingRedo() {
    return true;
  }

  @Override
  public PageCleaner cleaner(BufferPool pool, LogWriter log, FlushBound bound) {
    return new PageWriter(pool, tablespaces, log, bound);
  }
}
