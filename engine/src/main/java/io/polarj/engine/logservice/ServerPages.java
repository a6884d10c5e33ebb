package io.polarj.engine.logservice;

import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.DurableCleaner;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.buffer.InheritedPages;
import io.polarj.engine.buffer.PageCleaner;
import io.polarj.engine.buffer.PageSource;
import io.polarj.engine.buffer.PendingRedo;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.RedoGroup;
import java.io.IOException;
import java.lang.foreign.MemorySegment;

/**
 * The page servers as the source of a kernel's pages. They apply the redo, so the primary does not.
 */
record ServerPages(LogStorage storage, Tablespaces tablespaces) implements PageSource {
  @Override
  public int read(long firstPageId, long notBeforeLsn, long atLsn, MemorySegment target)
      throws IOException {
    int count = (int) (target.byteSize() / PageLayout.PAGE_BYTES);
    byte[][] images = storage.connection().readPages(firstPageId, count, notBeforeLsn, atLsn);
    for (int i = 0; i < count; i++) {
      MemorySegment page = target.asSlice((long) i * PageLayout.PAGE_BYTES, PageLayout.PAGE_BYTES);
      if (images[i].length == 0) {
        page.fill((byte) 0);
      } else {
        page.copyFrom(MemorySegment.ofArray(images[i]));
      }
    }
    return count;
  }

  @Override
  public void recover(RedoGroup group, PendingRedo pending, InheritedPages inherited) {
    group.visit(
        new RedoGroup.Visitor() {
          @Override
          public void page(long pageId, byte[] bytes, int offset, int length) {
            if (group.endLsn() > inherited.appliedLsn()) {
              inherited.discard(pageId);
            }
          }

          @Override
          public void logical(int type, byte[] payload) {
            if (type == LogicalType.FILE_DROP.code()) {
              // The page servers remove its pages, even if a crash has left its file.

              tablespaces.remove(LogicalPayload.spaceId(payload));
            }
          }

          @Override
          public void structureChange(long indexId) {
            // There are no readers during recovery.
          }
        });
  }

  @Override
  public boolean recoversFromPendingRedo() {
    return false;
  }

  @Override
  public PageCleaner cleaner(BufferPool pool, LogWriter log, FlushBound bound) {
    return new DurableCleaner(pool, log, bound, storage::releaseVersionsBelow);
  }
}
