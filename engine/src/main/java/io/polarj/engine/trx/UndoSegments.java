package io.polarj.engine.trx;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageSet;
import io.polarj.engine.page.PageType;
import io.polarj.engine.trx.EndListener.TimedEnd;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The rollback segments of the undo tablespace. A segment is leased by one transaction at a time.
 * The most recently released one is leased first, because its page is still cached. There are as
 * many segments as there have ever been concurrent writers. Thread-safe.
 */
public final class UndoSegments {
  /** A transaction that had not ended when the engine stopped. */
  public record Loser(long trxId, UndoSegment segment, long start, int records) {}

  /** The highest transaction id in undo, and the unfinished transactions. */
  public record Recovered(long maxTrxId, List<Loser> losers) {}

  /**
   * A page names only its neighbours in the stream. If the previous one is at most this far back,
   * the stream probably continues nearby, and recovery reads the preceding pages together.
   */
  private static final int MAX_DENSE_STEP = 4;

  private final UndoLog log;
  private final List<UndoSegment> segments = new ArrayList<>();
  private final ArrayDeque<UndoSegment> free = new ArrayDeque<>();
  private final List<Integer> directoryPages = new ArrayList<>();

  private UndoSegments(UndoLog log) {
    this.log = log;
  }

  /** Creates the directory in a new undo tablespace and returns its page number. */
  public static int create(UndoLog log) {
    try (Mtr mtr = log.begin()) {
      int page = newDirectoryPage(log, mtr);
      mtr.commit();
      return page;
    }
  }

  private static int newDirectoryPage(UndoLog log, Mtr mtr) {
    PageRef page = mtr.allocate(log.spaceId(), PageType.UNDO_HEADER);
    mtr.putInt(page, PageLayout.NEXT, PageLayout.NO_PAGE);
    mtr.putInt(page, UndoLayout.ENTRY_COUNT, 0);
    return PageId.pageNo(page.pageId());
  }

  /** Reads the directory and the end of every stream, and adds the result to {@code found}. */
  public static UndoSegments open(UndoLog log, int directoryPage, List<Recovered> found) {
    UndoSegments segments = new UndoSegments(log);
    long maxTrxId = 0;
    List<Loser> losers = new ArrayList<>();
    List<long[]> entries = segments.readDirectory(directoryPage);
    log.prefetch(entries.stream().mapToInt(entry -> (int) entry[2]));
    for (long[] entry : entries) {
      UndoSegment segment = segments.openSegment(entry);
      segments.segments.add(segment);
      maxTrxId = Math.max(maxTrxId, segments.recoverTail(segment, losers));
      boolean leased = !losers.isEmpty() && losers.get(losers.size() - 1).segment == segment;
      if (!leased) {
        segments.free.addLast(segment);
      }
    }
    found.add(new Recovered(maxTrxId, losers));
    return segments;
  }

  /** Entries as {directory page, offset, last page, head position}. */
  private List<long[]> readDirectory(int firstPage) {
    List<long[]> entries = new ArrayList<>();
    int next = firstPage;
    while (next != PageLayout.NO_PAGE) {
      Mtr mtr = log.reading();
      try {
        PageRef page = log.fix(mtr, next, PageType.UNDO_HEADER, Latch.SHARED);
        int count = page.getInt(UndoLayout.ENTRY_COUNT);
        if (count < 0 || count > UndoLayout.ENTRIES_PER_PAGE) {
          throw new EngineException.Corruption("undo directory page of " + count + " entries");
        }
        for (int i = 0; i < count; i++) {
          int at = PageLayout.BODY + i * UndoLayout.ENTRY_BYTES;
          entries.add(
              new long[] {
                next,
                at,
                page.getInt(at + UndoLayout.ENTRY_LAST),
                page.getLong(at + UndoLayout.ENTRY_HEAD)
              });
        }
        directoryPages.add(next);
        next = page.getInt(PageLayout.NEXT);
      } finally {
        mtr.commit();
      }
    }
    return entries;
  }

  private UndoSegment openSegment(long[] entry) {
    int last = (int) entry[2];
    Mtr mtr = log.reading();
    try {
      PageRef page = log.fix(mtr, last, PageType.UNDO, Latch.SHARED);
      return new UndoSegment(
          page.getInt(UndoLayout.SEGMENT),
          (int) entry[0],
          (int) entry[1],
          entry[3],
          last,
          page.getShort(UndoLayout.USED) & 0xffff);
    } finally {
      mtr.commit();
    }
  }

  /** Reads a stream backward to its last END, and returns its highest transaction id. */
  private long recoverTail(UndoSegment segment, List<Loser> losers) {
    long trxId = 0;
    int records = 0;
    int loadedFrom = Integer.MAX_VALUE;
    int pageNo = segment.lastPage;
    for (int pagesRead = 1; ; pagesRead++) {
      UndoEnds.Page page = count(segment, pageNo);
      trxId = Math.max(trxId, page.lastTrxId());
      records += page.trailingRecords();
      segment.leaseBytes += PageLayout.PAGE_BYTES;
      int previous = segment.uncountedPage();
      if (!page.ends().isEmpty() || previous == PageLayout.NO_PAGE) {
        break;
      }
      if (previous > pageNo) {
        loadedFrom = Integer.MAX_VALUE;
      } else if (pageNo - previous <= MAX_DENSE_STEP && previous < loadedFrom) {
        loadedFrom = log.loadUpTo(previous, pagesRead);
      }
      pageNo = previous;
    }
    if (records > 0) {
      UndoEnds.End last = segment.newestEnd();
      losers.add(new Loser(trxId, segment, last == null ? segment.head : last.next(), records));
    }
    return trxId;
  }

  private UndoEnds.Page count(UndoSegment segment, int pageNo) {
    UndoEnds.Page page = UndoEnds.read(log, segment.startOf(pageNo));
    segment.count(pageNo, page);
    return page;
  }

  /**
   * Adds up to that many of the pages that recovery skipped to the history length. Returns false if
   * none was left. Purge must be paused.
   */
  boolean countRecovered(int maxPages) {
    int pages = 0;
    for (UndoSegment segment : all()) {
      while (pages < maxPages && segment.uncountedPage() != PageLayout.NO_PAGE) {
        count(segment, segment.uncountedPage());
        pages++;
      }
    }
    return pages > 0;
  }

  synchronized UndoSegment lease() {
    UndoSegment segment = free.pollLast();
    return segment != null ? segment : grow();
  }

  synchronized void release(UndoSegment segment) {
    free.addLast(segment);
  }

  private UndoSegment grow() {
    int number = segments.size();
    int within = number % UndoLayout.ENTRIES_PER_PAGE;
    try (Mtr mtr = log.begin()) {
      PageRef page = mtr.allocate(log.spaceId(), PageType.UNDO);
      UndoLog.initUndoPage(mtr, page, number, PageLayout.NO_PAGE);
      int pageNo = PageId.pageNo(page.pageId());
      int last = directoryPages.get(directoryPages.size() - 1);
      if (number > 0 && within == 0) {
        int added = newDirectoryPageFor(mtr, page);
        PageRef before = log.fix(mtr, last, PageType.UNDO_HEADER, Latch.EXCLUSIVE);
        mtr.putInt(before, PageLayout.NEXT, added);
        directoryPages.add(added);
        last = added;
      }
      int at = PageLayout.BODY + within * UndoLayout.ENTRY_BYTES;
      PageRef directory = log.fix(mtr, last, PageType.UNDO_HEADER, Latch.EXCLUSIVE);
      mtr.putInt(directory, at + UndoLayout.ENTRY_LAST, pageNo);
      mtr.putLong(
          directory, at + UndoLayout.ENTRY_HEAD, UndoLayout.position(pageNo, PageLayout.BODY));
      mtr.putInt(directory, UndoLayout.ENTRY_COUNT, within + 1);
      UndoSegment segment =
          new UndoSegment(number, last, at, UndoLayout.start(pageNo), pageNo, PageLayout.BODY);
      mtr.commit();
      segments.add(segment);
      return segment;
    }
  }

  /** Allocates a directory page. If the volume is full, frees the segment's new page too. */
  private int newDirectoryPageFor(Mtr mtr, PageRef page) {
    try {
      return newDirectoryPage(log, mtr);
    } catch (EngineException.NoSpace e) {
      mtr.free(page);
      mtr.commit();
      throw e;
    }
  }

  /**
   * Moves the idle segments off the pages from that number on, so that the file can shrink. Purge
   * must be paused. A busy segment moves by itself, as it fills its page.
   */
  public synchronized void vacateFrom(int pageNo) {
    for (UndoSegment segment : free) {
      if (segment.lastPage >= pageNo) {
        log.startNewPage(segment);
      }
      if (segment.backlog() == 0) {
        log.freeBefore(segment, segment.end());
      }
    }
  }

  synchronized List<UndoSegment> all() {
    return new ArrayList<>(segments);
  }

  /** The number of ended transactions that are not purged yet; see {@link #countRecovered}. */
  public long historyLength() {
    long length = 0;
    for (UndoSegment segment : all()) {
      length += segment.backlog();
    }
    return length;
  }

  /** The latest time of the segments' last END records, or 0. */
  public long newestEndMicros() {
    return all().stream()
        .map(UndoSegment::newestEnd)
        .filter(Objects::nonNull)
        .mapToLong(UndoEnds.End::micros)
        .max()
        .orElse(0);
  }

  /**
   * The ends above one LSN and up to another, in order. If there are more than {@code limit}, any
   * of them may be missing. Purge must not pass the lower LSN.
   */
  public List<TimedEnd> endsBetween(long aboveLsn, long upToLsn, int limit) {
    List<TimedEnd> ends = new ArrayList<>();
    for (UndoSegment segment : all()) {
      UndoEnds.forEachAbove(
          log,
          segment,
          aboveLsn,
          (end, _) -> {
            if (end.lsn() <= upToLsn && ends.size() < limit) {
              ends.add(new TimedEnd(end.trxId(), end.lsn(), end.micros()));
            }
          });
    }
    ends.sort(Comparator.comparingLong(TimedEnd::lsn));
    return ends;
  }

  /** All pages in use. */
  public PageSet pages() {
    PageSet pages;
    synchronized (this) {
      pages = PageSet.of(log.spaceId(), directoryPages);
    }
    all().forEach(segment -> log.addPages(segment, pages));
    return pages;
  }

  /** Verifies every stream from its oldest transaction on, and returns the findings. */
  public List<String> check() {
    List<String> findings = new ArrayList<>();
    for (UndoSegment segment : all()) {
      long at = UndoLayout.position(segment.lastPage, PageLayout.BODY);
      try {
        for (UndoLog.Entry entry = log.forward(segment.head, true);
            entry != null;
            entry = log.forward(at, true)) {
          if (!entry.isEnd()) {
            entry.record();
          }
          at = entry.next();
        }
      } catch (EngineException e) {
        findings.add("undo segment " + segment.number + ": " + e.getMessage());
      }
    }
    return findings;
  }
}
