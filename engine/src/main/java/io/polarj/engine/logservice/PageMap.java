package io.polarj.engine.logservice;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.page.PageId;
import io.polarj.logstore.protocol.Wire;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which pages a page server has. The files cannot tell, because a page that was never written and
 * one that damage has erased are both zeros. Thread-safe.
 *
 * <p>A page is <em>stored</em> if its file has it. An undo page is <em>released</em> if it has been
 * cut off its file, and no later version is stored; see {@link ReleasedPage}.
 */
final class PageMap {
  private final NavigableMap<Integer, BitSet> stored = new TreeMap<>();

  /**
   * The undo pages below this number that are not stored were unused as of {@link #releasedLsn}.
   */
  private int releasedEnd;

  private long releasedLsn;
  private long count;

  synchronized void add(long pageId) {
    count += isStored(pageId) ? 0 : 1;
    stored.computeIfAbsent(PageId.space(pageId), _ -> new BitSet()).set(PageId.pageNo(pageId));
  }

  synchronized boolean isStored(long pageId) {
    BitSet pages = stored.get(PageId.space(pageId));
    return pages != null && PageId.pageNo(pageId) >= 0 && pages.get(PageId.pageNo(pageId));
  }

  /** Only meaningful for a page that is not stored. */
  synchronized boolean isReleased(long pageId) {
    return pageId >= PageId.of(Tablespaces.UNDO, 0)
        && pageId < PageId.of(Tablespaces.UNDO, releasedEnd);
  }

  synchronized long releasedLsn() {
    return releasedLsn;
  }

  /** The number of stored pages. */
  synchronized long count() {
    return count;
  }

  /** The highest ID of a stored page, or {@link PageId#NONE}. */
  synchronized long lastPageId() {
    Map.Entry<Integer, BitSet> last = stored.lastEntry();
    return last == null ? PageId.NONE : PageId.of(last.getKey(), last.getValue().length() - 1);
  }

  /** The size that the tablespace's file needs. */
  synchronized long filePages(int spaceId) {
    return stored.containsKey(spaceId) ? stored.get(spaceId).length() : 0;
  }

  /** The lowest IDs of stored and released pages in the range, both ends inclusive. */
  synchronized List<Long> list(long firstPageId, long lastPageId, int maxCount) {
    List<Long> pageIds = new ArrayList<>();
    for (long id = next(firstPageId);
        id != PageId.NONE && id <= lastPageId && pageIds.size() < maxCount;
        id = next(id + 1)) {
      pageIds.add(id);
    }
    return pageIds;
  }

  private long next(long fromPageId) {
    for (Map.Entry<Integer, BitSet> space : stored.tailMap(PageId.space(fromPageId)).entrySet()) {
      long first = Math.max(fromPageId, PageId.of(space.getKey(), 0));
      if (isReleased(first)) {
        return first;
      }
      int pageNo =
          PageId.pageNo(first) < 0 ? -1 : space.getValue().nextSetBit(PageId.pageNo(first));
      if (pageNo >= 0) {
        return PageId.of(space.getKey(), pageNo);
      }
    }
    return PageId.NONE;
  }

  /** A copy that lacks the tablespaces. */
  synchronized PageMap without(Set<Integer> spaceIds) {
    PageMap copy = new PageMap();
    stored.forEach((spaceId, pages) -> copy.stored.put(spaceId, (BitSet) pages.clone()));
    copy.stored.keySet().removeAll(spaceIds);
    copy.count = copy.stored.values().stream().mapToLong(BitSet::cardinality).sum();
    copy.releasedEnd = releasedEnd;
    copy.releasedLsn = releasedLsn;
    return copy;
  }

  /** Releases the undo pages from that number on, which have been unused since the LSN. */
  synchronized void releaseUndo(int fromPageNo, long lsn) {
    BitSet pages = stored.get(Tablespaces.UNDO);
    releasedEnd = Math.max(releasedEnd, pages.length());
    releasedLsn = Math.max(releasedLsn, lsn);
    count -= pages.get(fromPageNo, releasedEnd).cardinality();
    pages.clear(fromPageNo, releasedEnd);
  }

  synchronized void writeTo(MessageWriter out) {
    out.putInt(releasedEnd).putLong(releasedLsn);
    List<Run> runs = new ArrayList<>();
    stored.forEach((spaceId, pages) -> {
      for (int first = pages.nextSetBit(0); first >= 0; ) {
        int end = pages.nextClearBit(first);
        runs.add(new Run(spaceId, first, end));
        first = pages.nextSetBit(end);
      }
    });
    Wire.putList(out, runs, (run, to) -> to.putInt(run.spaceId).putInt(run.first).putInt(run.end));
  }

  static PageMap readFrom(MessageReader in) {
    PageMap map = new PageMap();
    map.releasedEnd = in.getInt();
    map.releasedLsn = in.getLong();
    for (Run run : Wire.getList(in, from -> new Run(from.getInt(), from.getInt(), from.getInt()))) {
      map.stored.computeIfAbsent(run.spaceId, _ -> new BitSet()).set(run.first, run.end);
      map.count += run.end - run.first;
    }
    return map;
  }

  /** Consecutive stored pages. {@code end} is exclusive. */
  private record Run(int spaceId, int first, int end) {}
}
