package io.polarj.engine.buffer;

import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageSet;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.platform.spill.SpillSpace;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Redo that the stored pages may lack: the log that recovery has scanned, or the changes that a
 * replica's primary has not flushed. A page receives its changes when it is loaded.
 *
 * <p>The redo lies outside the heap in {@link RedoSegment}s, which spill to temporary files beyond
 * a memory limit. The heap holds one bit per page. Thread-safe.
 */
public final class PendingRedo implements AutoCloseable {
  /** A segment that a reader has pinned, and a link or offset in it as of that moment. */
  private record Pin(RedoSegment segment, int mark) {}

  /** The changes of one page. They survive {@link #dropBelow} until this object is closed. */
  static final class Changes implements AutoCloseable {
    private final long pageId;
    private final List<Pin> chains;
    private long initLsn;

    private Changes(long pageId, List<Pin> chains) {
      this.pageId = pageId;
      this.chains = chains;
      for (int i = chains.size() - 1; i >= 0 && initLsn == 0; i--) {
        initLsn = chains.get(i).segment.initLsn(pageId, chains.get(i).mark);
      }
    }

    /** Whether the changes build the page from scratch, so that it need not be read. */
    boolean initializes() {
      return initLsn != 0;
    }

    /** Applies the changes above the page's LSN. If they initialize it, the page must be zeros. */
    void applyTo(MemorySegment page) {
      for (Pin chain : chains) {
        chain.segment.apply(pageId, chain.mark, initLsn - 1, page);
      }
    }

    @Override
    public void close() {
      unpin(chains);
    }
  }

  private final SegmentMemory memory;
  private final Deque<RedoSegment> segments = new ArrayDeque<>();

  /** Recovery removes each page once it is loaded. A replica keeps a superset. */
  private final PageSet pages = new PageSet();

  private volatile boolean empty = true;

  public PendingRedo(long memoryLimitBytes, SpillSpace spill) {
    memory = new SegmentMemory(memoryLimitBytes, spill);
  }

  /** Adds the next group of the log. Throws {@code StorageFailure} if it cannot be spilled. */
  public synchronized void add(RedoGroup group) {
    if (segments.isEmpty()
        || segments.getLast().owner != memory
        || !segments.getLast().accepts(group)) {
      segments.add(new RedoSegment(memory, group.startLsn()));
    }
    RedoSegment segment = segments.getLast();
    int start = segment.append(group.bytes());
    group.visit(
        new RedoGroup.Visitor() {
          @Override
          public void page(long pageId, byte[] bytes, int offset, int length) {
            segment.link(pageId, start + offset);
            pages.add(pageId);
          }

          @Override
          public void logical(int type, byte[] payload) {
            // Only pages are indexed.
          }

          @Override
          public void structureChange(long indexId) {
            // Only pages are indexed.
          }
        });
    if (empty && pages.size() > 0) {
      empty = false;
    }
  }

  public boolean contains(long pageId) {
    if (empty) {
      return false;
    }
    synchronized (this) {
      return pages.contains(pageId);
    }
  }

  /** The page's changes, which the caller must close, or null. */
  Changes of(long pageId) {
    if (empty) {
      return null;
    }
    List<Pin> chains = new ArrayList<>();
    synchronized (this) {
      if (!pages.contains(pageId)) {
        return null;
      }
      for (RedoSegment segment : segments) {
        int link = segment.newestLink(pageId);
        if (link != 0) {
          chains.add(pin(segment, link));
        }
      }
    }
    return new Changes(pageId, chains);
  }

  /** Passes the groups from the LSN on to the action, in order. */
  public void forEachGroup(long fromLsn, Consumer<RedoGroup> action) {
    List<Pin> pinned = pinAll();
    try {
      pinned.forEach(pin -> pin.segment.forEachGroup(fromLsn, pin.mark, action));
    } finally {
      unpin(pinned);
    }
  }

  /**
   * Continues this redo, from a group's LSN on, with the completed segments of a replica's. They
   * are shared and not copied, and stay valid when the replica closes. Returns the LSN reached.
   *
   * @param logicalGroups receives the groups that have logical records, in order
   * @param newPages receives each page that becomes pending, and an LSN at or before its change
   */
  public synchronized long share(
      PendingRedo replica,
      long fromLsn,
      Consumer<RedoGroup> logicalGroups,
      BiConsumer<Long, Long> newPages) {
    List<Pin> pinned = replica.pinAll();
    long reached = fromLsn;
    try {
      for (int i = 0; i < pinned.size() - 1; i++) {
        RedoSegment segment = pinned.get(i).segment;
        long lsn = reached;
        if (segment.startLsn() <= lsn && lsn < segment.endLsn()) {
          segment.retain();
          segments.add(segment);
          segment.outline(
              lsn,
              pageId -> {
                if (pages.add(pageId)) {
                  newPages.accept(pageId, lsn);
                }
              },
              logicalGroups);
          reached = segment.endLsn();
        }
      }
    } finally {
      unpin(pinned);
    }
    empty = pages.size() == 0;
    return reached;
  }

  private synchronized List<Pin> pinAll() {
    return segments.stream().map(segment -> pin(segment, segment.redoBytes())).toList();
  }

  private static Pin pin(RedoSegment segment, int mark) {
    segment.retain();
    return new Pin(segment, mark);
  }

  private static void unpin(List<Pin> pinned) {
    pinned.forEach(pin -> pin.segment.release());
  }

  /** Recovery has applied the page's changes. */
  synchronized void remove(long pageId) {
    pages.remove(pageId);
    empty = pages.size() == 0;
  }

  /** Forgets the changes of a tablespace. */
  public synchronized void dropSpace(int spaceId) {
    pages.removeSpace(spaceId);
    empty = pages.size() == 0;
  }

  /** Drops the segments that end at or below the LSN: storage has their changes. */
  public synchronized void dropBelow(long lsn) {
    while (!segments.isEmpty() && segments.getFirst().endLsn() <= lsn) {
      segments.removeFirst().release();
    }
    if (segments.isEmpty()) {
      pages.clear();
      empty = true;
    }
  }

  /** Whether no page has changes. */
  public boolean isEmpty() {
    return empty;
  }

  public synchronized long pageCount() {
    return pages.size();
  }

  /** The lowest page id from {@code from} on that has changes, or {@link PageId#NONE}. */
  public synchronized long nextPage(long from) {
    return pages.next(from);
  }

  /** The values for SHOW STATUS. */
  public synchronized Map<String, Long> counters() {
    return Map.of(
        "Polarj_pending_redo_bytes",
        segments.stream().mapToLong(RedoSegment::redoBytes).sum(),
        "Polarj_pending_redo_memory_bytes",
        memory.memoryBytes(),
        "Polarj_pending_redo_spilled_bytes",
        memory.spilledBytes());
  }

  /** Drops all redo and frees its memory. Idempotent. */
  @Override
  public synchronized void close() {
    memory.close();
    dropBelow(Long.MAX_VALUE);
  }
}
