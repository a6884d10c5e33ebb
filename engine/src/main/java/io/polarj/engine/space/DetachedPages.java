package io.polarj.engine.space;

import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The list, in each tablespace's header, of the pages and chains that are neither free nor part of
 * a structure. An entry changes in the same redo group as the reference to its page, so the list is
 * exact after any crash. Thread-safe; callers hold the header's latch.
 *
 * <p>Only its own tablespace can reuse a page, so a start reads no list. The first change of a list
 * passes the entries of earlier starts to the {@link Heir}. They stay listed until they are freed.
 *
 * <pre>
 * 136 u64 recovered LSN of the start that changed the list last   144 u32 count
 * 148 per entry u32 page number, with the highest bit set for the first page of a chain
 * </pre>
 */
@NullMarked
public final class DetachedPages {
  private static final int START_LSN = PageLayout.BODY + 72;
  private static final HeaderList ENTRIES = new HeaderList(PageLayout.BODY + 80, 3000);
  private static final int CHAIN = Integer.MIN_VALUE;

  /** Frees what an earlier start has left. It is called with the header latched. */
  public interface Heir {
    void inherit(int spaceId, int[] pageNos, int[] chainPageNos);
  }

  private record Start(long lsn, Heir heir) {}

  private volatile @Nullable Start start;

  /** The listed pages that own no others. They may never have been written. */
  public static int[] pages(PageRef header) {
    return ENTRIES.values(header).filter(entry -> (entry & CHAIN) == 0).toArray();
  }

  /** The first page of each listed chain. */
  public static int[] chains(PageRef header) {
    return ENTRIES
        .values(header)
        .filter(entry -> (entry & CHAIN) != 0)
        .map(entry -> entry ^ CHAIN)
        .toArray();
  }

  /** No entry is added before this call. */
  void open(long recoveredLsn, Heir heir) {
    start = new Start(recoveredLsn, heir);
  }

  /** Does nothing if the list is full; see {@link #isCrowded}. */
  void add(Mtr mtr, PageRef header, long pageId, boolean chain) {
    if (start != null) {
      takeOver(mtr, header);
      ENTRIES.add(mtr, header, PageId.pageNo(pageId) | (chain ? CHAIN : 0));
    }
  }

  void remove(Mtr mtr, PageRef header, long pageId) {
    inherit(mtr, header);
    ENTRIES.remove(mtr, header, PageId.pageNo(pageId));
  }

  /** Whether the list may overflow, so that only a trace can find all leaks. */
  static boolean isCrowded(PageRef header) {
    return ENTRIES.size(header) > ENTRIES.capacity() / 2;
  }

  /** Passes on the entries of earlier starts, unless that has been done. */
  void inherit(Mtr mtr, PageRef header) {
    if (ENTRIES.size(header) > 0) {
      takeOver(mtr, header);
    }
  }

  private void takeOver(Mtr mtr, PageRef header) {
    Start current = start;
    if (current != null && header.getLong(START_LSN) != current.lsn) {
      mtr.putLong(header, START_LSN, current.lsn);
      current.heir.inherit(PageId.space(header.pageId()), pages(header), chains(header));
    }
  }
}
