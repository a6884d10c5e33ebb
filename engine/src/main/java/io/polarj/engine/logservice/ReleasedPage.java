package io.polarj.engine.logservice;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageOps;
import io.polarj.engine.page.PageType;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;

/**
 * What a page server returns for an undo page that it has cut off its file: an empty, free page
 * with the LSN at which the tablespace shrank. Replay skips the older redo of such a page, and the
 * later redo begins by initializing it. A server therefore need not know of backups that replay old
 * redo.
 */
final class ReleasedPage {
  private ReleasedPage() {}

  static byte[] image(long pageId, long lsn) {
    byte[] bytes = new byte[PageLayout.PAGE_BYTES];
    MemorySegment page = MemorySegment.ofArray(bytes);
    PageOps.init(page, pageId, PageType.FREE.code());
    PageBytes.setLsn(page, lsn);
    PageBytes.seal(page);
    return bytes;
  }

  /** {@code page} is valid or empty. */
  static boolean matches(long pageId, byte[] page) {
    return PageId.space(pageId) == Tablespaces.UNDO
        && page.length > 0
        && Arrays.equals(page, image(pageId, RedoPageFormat.INSTANCE.lsn(page)));
  }
}
