package io.polarj.engine.trx;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import java.util.stream.IntStream;

/** The pages that a page of the undo tablespace owns. They may include {@code NO_PAGE}. */
public final class UndoReferences {
  private UndoReferences() {}

  /** The next directory page and the first page of each segment. */
  public static int[] ofDirectory(PageRef page) {
    IntStream.Builder pages = IntStream.builder().add(page.getInt(PageLayout.NEXT));
    for (int i = 0; i < page.getInt(UndoLayout.ENTRY_COUNT); i++) {
      int entry = PageLayout.BODY + i * UndoLayout.ENTRY_BYTES;
      pages.add(UndoLayout.page(page.getLong(entry + UndoLayout.ENTRY_HEAD)));
    }
    return pages.build().toArray();
  }

  /** The next page of the segment and the first page of each long body. */
  public static int[] ofRecords(PageRef page) {
    IntStream.Builder pages = IntStream.builder().add(page.getInt(PageLayout.NEXT));
    int end = page.getShort(UndoLayout.USED);
    for (int at = PageLayout.BODY; at < end; at += page.getShort(at)) {
      if (page.getShort(at) < UndoLayout.FRAME) {
        throw new EngineException.Corruption(
            "undo page " + PageId.toString(page.pageId()) + " has an invalid record at " + at);
      }
      if ((page.getByte(at + UndoLayout.RECORD_FLAGS) & UndoLayout.FLAG_LONG) != 0) {
        pages.add(page.getInt(at + UndoLayout.RECORD_BODY + Integer.BYTES));
      }
    }
    return pages.build().toArray();
  }
}
