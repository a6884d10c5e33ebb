package io.polarj.engine.buffer;

import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageSet;
import io.polarj.engine.redo.GroupSections;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.platform.spill.SpillSpace;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.collections.LongHashSet;

/**
 * Redo that the stored pages may lack: the log that recovery has scanned, the changes that a
 * replica's primary has not flushed, or a standby's batch. A page receives its changes when it is
 * loaded.
 *
 * <p>The redo lies outside the heap in {@link RedoSegment}s, which spill to temporary files beyond
 * a memory limit. The heap holds one bit per page, and a filter per segment. Thread-safe; a search
 * through the segments takes no lock.
 */
public final class PendingRedo implements AutoCloseable {
  /** A segment that a reader has pinned, and a link or offset in it as of that moment. */
  private record Pin(RedoSegment segment, int mark) {}

  /** A segment's range of the log, and those of its pages that are still pending, in file order. */
  public record Step(long startLsn, long endLsn, long[] pageIds) {}

  /** The changes of one page. They survive {@link #dropBelow} until this object is closed. */
  static final class Changes implements AutoCloseable {
    private final long pageId;
    private final List<Pin> chains;
    private final long floorLsn;
    private final long endLsn;
    private long initLsn;

    private Changes(long pageId, List<Pin> chains, long floorLsn, long endLsn) {
      this.pageId = pageId;
      this.chains = chains;
      this.floorLsn = floorLsn;
      this.endLsn = endLsn;
    }

    boolean isEmpty() {
      return chains.isEmpty();
    }

    /** The end of the redo that was searched. */
    long endLsn() {
      return endLsn;
    }

    /**
     * Zeroes the page if the changes build it from scratch, so that it need not be read. That takes
     * a walk over all of its changes.
     */
    boolean initialize(MemorySegment page) {
      for (int i = chains.size() - 1; i >= 0 && initLsn == 0; i--) {
        initLsn = chains.get(i).segment.initLsn(pageId, chains.get(i).mark, floorLsn);
      }
      if (initLsn != 0) {
        page.fill((byte) 0);
      }
      return initLsn != 0;
    }

    /** The start of a group at or before the first change above the LSN, or 0 if there is none. */
    long firstAbove(long lsn) {
      for (Pin chain : chains) {
        if (chain.segment.changes(pageId, chain.mark, Math.max(lsn, floorLsn))) {
          return Math.max(chain.segment.startLsn(), floorLsn);
        }
      }
      return 0;
    }

    /** Applies the changes above the page's LSN. */
    void applyTo(MemorySegment page) {
      for (Pin chain : chains) {
        chain.segment.apply(pageId, chain.mark, Math.max(initLsn - 1, floorLsn), page);
      }
    }

    @Override
    public void close() {
      unpin(chains);
    }
  }

  /** Reads the stored version of a page. */
  public interface PageRead {
    void run() throws IOException;
  }

  private final SegmentMemory memory;

  /** In LSN order. Replaced under the monitor. */
  private volatile List<RedoSegment> segments = List.of();

  /** Searches ignore a group until this has passed it. */
  private volatile long endLsn;

  /** A superset of the pages with changes. Recovery removes each page once it is loaded. */
  private final PageSet pages = new PageSet();

  /** An adopted segment can begin with redo that storage has. That part ends here. */
  private long floorLsn;

  private volatile boolean empty = true;

  public PendingRedo(long memoryLimitBytes, SpillSpace spill) {
    memory = new SegmentMemory(memoryLimitBytes, spill);
  }

  /** Adds the next group of the log. Throws {@code StorageFailure} if it cannot be spilled. */
  public void add(RedoGroup group) {
    GroupSections sections = new GroupSections();
    sections.add(group);
    add(sections);
  }

  /** Searches find all of the groups or none. */
  public synchronized void add(GroupSections sections) {
    for (int number = 0; number < sections.groups().size(); number++) {
      RedoGroup group = sections.groups().get(number);
      if (segments.isEmpty() || !segments.getLast().accepts(group)) {
        append(new RedoSegment(memory, group.startLsn()));
      }
      RedoSegment segment = segments.getLast();
      int start = segment.append(group.bytes());
      for (int i = sections.firstPage(number); i < sections.firstPage(number + 1); i++) {
        segment.link(sections.pageId(i), start + sections.offset(i));
        pages.add(sections.pageId(i));
      }
    }
    if (empty && pages.size() > 0) {
      empty = false;
    }
    endLsn = sections.groups().getLast().endLsn();
  }

  private synchronized void append(RedoSegment segment) {
    segments = Stream.concat(segments.stream(), Stream.of(segment)).toList();
  }

  /** The end of the newest group, or 0. */
  long endLsn() {
    return endLsn;
  }

  /** Whether the page has changes. */
  public boolean contains(long pageId) {
    try (Changes changes = of(pageId)) {
      return changes != null && changes.firstAbove(0) != 0;
    }
  }

  /** The pages with changes, in file order. No more redo may follow. */
  public LongStream pageIds() {
    List<RedoSegment> all = pinSealed(0, Long.MAX_VALUE);
    try {
      LongHashSet ids = new LongHashSet();
      all.forEach(segment -> Arrays.stream(segment.pageIds(0)).forEach(ids::add));
      return ids.stream().mapToLong(Long::longValue).sorted();
    } finally {
      all.forEach(RedoSegment::release);
    }
  }

  /**
   * Builds the newest version of a page that no pool caches. It runs {@code read} unless the
   * changes initialize the page. Returns whether the stored version must be replaced.
   */
  public boolean replay(long pageId, MemorySegment page, PageRead read) throws IOException {
    try (Changes changes = above(pageId, 0)) {
      if (!changes.initialize(page)) {
        read.run();
      }
      long storedLsn = PageBytes.lsn(page);
      changes.applyTo(page);
      return PageBytes.lsn(page) != storedLsn;
    }
  }

  /** The page's changes, which the caller must close. Null only if there are none. */
  Changes of(long pageId) {
    if (empty) {
      return null;
    }
    long floor;
    synchronized (this) {
      if (!pages.contains(pageId)) {
        return null;
      }
      floor = floorLsn;
    }
    return above(pageId, floor);
  }

  /** The page's changes that end above the LSN, which the caller must close. */
  Changes above(long pageId, long lsn) {
    long end = endLsn; // Read first: the list then has every segment up to it.
    List<RedoSegment> all = segments;
    List<Pin> chains = new ArrayList<>();
    for (int i = all.size() - 1; i >= 0; i--) {
      RedoSegment segment = all.get(i);
      if (segment.mayChange(pageId) && segment.tryRetain()) {
        int link = segment.newestLink(pageId, lsn, end);
        if (link == 0) {
          segment.release();
        } else {
          chains.add(new Pin(segment, link));
        }
      }
      if (segment.startLsn() <= lsn) {
        break;
      }
    }
    return new Changes(pageId, chains.reversed(), lsn, end);
  }

  /** Seals and retains the segments that end in the range. The caller releases them. */
  synchronized List<RedoSegment> pinSealed(long aboveLsn, long upToLsn) {
    List<RedoSegment> inRange =
        segments.stream().filter(it -> it.endLsn() > aboveLsn && it.endLsn() <= upToLsn).toList();
    inRange.forEach(RedoSegment::seal);
    inRange.forEach(RedoSegment::retain);
    return inRange;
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
   * Begins this redo with a replica's, from a group's LSN on, and returns the LSN reached. No group
   * is read or copied. The segments stay valid when the replica closes.
   */
  public synchronized long adopt(PendingRedo replica, long fromLsn) {
    long reached = fromLsn;
    synchronized (replica) {
      for (RedoSegment segment : replica.segments) {
        if (segment.startLsn() <= reached && reached < segment.endLsn()) {
          segment.seal();
          segment.retain();
          append(segment);
          reached = segment.endLsn();
        }
      }
      if (!segments.isEmpty()) {
        pages.addAll(replica.pages);
      }
    }
    floorLsn = fromLsn;
    endLsn = reached;
    empty = pages.size() == 0;
    return reached;
  }

  /** The first segment that ends above the LSN. Call it once the log has been scanned. */
  public Optional<Step> stepAfter(long lsn) {
    RedoSegment segment;
    long floor;
    synchronized (this) {
      segment = segments.stream().filter(next -> next.endLsn() > lsn).findFirst().orElse(null);
      if (segment == null || empty) {
        return Optional.empty();
      }
      segment.seal();
      segment.retain();
      floor = floorLsn;
    }
    try {
      long[] pending = Arrays.stream(segment.pageIds(floor)).filter(this::isListed).toArray();
      return Optional.of(new Step(Math.max(segment.startLsn(), floor), segment.endLsn(), pending));
    } finally {
      segment.release();
    }
  }

  private synchronized boolean isListed(long pageId) {
    return pages.contains(pageId);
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
    List<RedoSegment> dropped = segments.stream().takeWhile(it -> it.endLsn() <= lsn).toList();
    segments = List.copyOf(segments.subList(dropped.size(), segments.size()));
    dropped.forEach(RedoSegment::release);
    if (segments.isEmpty()) {
      pages.clear();
      empty = true;
    }
  }

  /** Whether no page has changes. */
  public boolean isEmpty() {
    return empty;
  }

  /** The LSN from which pages may have changes, or {@code Long.MAX_VALUE} if none has. */
  public synchronized long oldestLsn() {
    return empty ? Long.MAX_VALUE : Math.max(startLsn(), floorLsn);
  }

  /** The start of the oldest segment, or {@code Long.MAX_VALUE} if there is none. */
  public synchronized long startLsn() {
    return segments.isEmpty() ? Long.MAX_VALUE : segments.getFirst().startLsn();
  }

  /** An upper bound on the number of pages with changes. */
  public synchronized long pageCount() {
    return pages.size();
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
