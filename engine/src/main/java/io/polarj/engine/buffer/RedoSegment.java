package io.polarj.engine.buffer;

import static io.polarj.engine.page.PageBytes.BYTE;
import static io.polarj.engine.page.PageBytes.INT;
import static io.polarj.engine.page.PageBytes.LONG;

import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageOps;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.RedoGroup;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.collections.LongHashSet;

/**
 * Consecutive redo groups in one block of memory, with a hash index from page id to changes.
 *
 * <pre>
 * groups, growing upwards | unused | links, growing downwards | buckets
 * </pre>
 *
 * A link is {u32 previous link of the bucket, u32 offset of the page operations, u32 end of their
 * group}. A bucket holds its newest link, and 0 ends a chain.
 *
 * <p>{@link PendingRedo}'s monitor guards all changes. Groups and links never change, and a bucket
 * is set after its link, so a thread that has pinned the segment reads them without a lock.
 */
final class RedoSegment {
  /** Holds the largest group together with its links. */
  static final int BYTES = 2 * RedoFormat.MAX_GROUP_BYTES;

  private static final int BUCKET_BITS = 15;
  private static final int BUCKETS = BYTES - (Integer.BYTES << BUCKET_BITS);
  private static final int FILTER_WORD_BITS = 11;
  private static final int LINK_BYTES = 12;
  private static final int LINK_OPERATIONS = 4;
  private static final int LINK_GROUP_END = 8;

  /** A page section has its length and the page id just before the operations. */
  private static final int SECTION_LENGTH = -12;

  private static final int SECTION_PAGE_ID = -8;

  private final SegmentMemory owner;
  private final SegmentMemory.Block block;
  private final MemorySegment memory;
  private final long startPosition;
  private final long startLsn;

  /** A Bloom filter of the page ids. It is on the heap, so a search needs no pin to skip. */
  private final long[] filter = new long[1 << FILTER_WORD_BITS];

  private int groupsEnd;
  private int linksStart = BUCKETS;
  private boolean sealed;

  /** Each list of segments holds one reference, and each reader another. */
  private final AtomicInteger references = new AtomicInteger(1);

  RedoSegment(SegmentMemory owner, long startLsn) {
    this.owner = owner;
    this.block = owner.acquire();
    this.memory = block.memory();
    this.startPosition = RedoFormat.position(startLsn);
    this.startLsn = lsnAt(0);
    memory.asSlice(BUCKETS).fill((byte) 0);
  }

  void retain() {
    references.incrementAndGet();
  }

  /** Returns false if the segment has been dropped. */
  boolean tryRetain() {
    return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
  }

  void release() {
    if (references.decrementAndGet() == 0) {
      owner.release(block);
    }
  }

  long startLsn() {
    return startLsn;
  }

  long endLsn() {
    return lsnAt(groupsEnd);
  }

  int redoBytes() {
    return groupsEnd;
  }

  private long lsnAt(int offset) {
    return RedoFormat.lsn(startPosition + offset);
  }

  /** Whether the group continues this segment and fits, however many pages it changes. */
  boolean accepts(RedoGroup group) {
    int length = group.bytes().length;
    int maxLinks = length / (RedoFormat.SECTION_HEADER + Long.BYTES);
    return !sealed
        && group.startLsn() == endLsn()
        && groupsEnd + length + maxLinks * LINK_BYTES <= linksStart;
  }

  /** Ends all changes of the segment, so that it can be read under another monitor too. */
  void seal() {
    sealed = true;
  }

  /** Returns the offset of the group, whose page sections the caller must {@link #link}. */
  int append(byte[] group) {
    MemorySegment.copy(group, 0, memory, BYTE, groupsEnd, group.length);
    groupsEnd += group.length;
    return groupsEnd - group.length;
  }

  /** Indexes the operations at that offset, which belong to the last group. */
  void link(long pageId, int operations) {
    linksStart -= LINK_BYTES;
    memory.set(INT, linksStart, memory.get(INT, bucket(pageId)));
    memory.set(INT, linksStart + LINK_OPERATIONS, operations);
    memory.set(INT, linksStart + LINK_GROUP_END, groupsEnd);
    VarHandle.releaseFence();
    memory.set(INT, bucket(pageId), linksStart);
    filter[filterWord(pageId)] |= filterBits(pageId);
  }

  /** False only if the page has no change here. */
  boolean mayChange(long pageId) {
    return (filter[filterWord(pageId)] & filterBits(pageId)) == filterBits(pageId);
  }

  /** The link of the page's newest change in a range of end LSNs, or 0. */
  int newestLink(long pageId, long aboveLsn, long upToLsn) {
    int head = memory.get(INT, bucket(pageId));
    VarHandle.acquireFence();
    for (int link = head; isAbove(link, aboveLsn); link = memory.get(INT, link)) {
      if (isOf(pageId, link) && endLsn(link) <= upToLsn) {
        return link;
      }
    }
    return 0;
  }

  private static long hash(long pageId) {
    return pageId * 0x9E3779B97F4A7C15L;
  }

  private static int bucket(long pageId) {
    return BUCKETS + Integer.BYTES * (int) (hash(pageId) >>> (64 - BUCKET_BITS));
  }

  private static int filterWord(long pageId) {
    return (int) (hash(pageId) >>> (64 - FILTER_WORD_BITS));
  }

  private static long filterBits(long pageId) {
    return 1L << (hash(pageId) >>> 47) | 1L << (hash(pageId) >>> 41);
  }

  /** Whether the chain has a change of the page that ends above the floor. */
  boolean changes(long pageId, int newestLink, long floorLsn) {
    for (int link = newestLink; isAbove(link, floorLsn); link = memory.get(INT, link)) {
      if (isOf(pageId, link)) {
        return true;
      }
    }
    return false;
  }

  /** The end LSN of the chain's newest change above the floor that initializes the page, or 0. */
  long initLsn(long pageId, int newestLink, long floorLsn) {
    for (int link = newestLink; isAbove(link, floorLsn); link = memory.get(INT, link)) {
      int operations = operations(link);
      if (isOf(pageId, link) && length(link) > 0 && memory.get(BYTE, operations) == PageOps.INIT) {
        return endLsn(link);
      }
    }
    return 0;
  }

  /** Applies the chain's changes of the page that end above both the page's LSN and the floor. */
  void apply(long pageId, int newestLink, long floorLsn, MemorySegment page) {
    long above = Math.max(floorLsn, PageBytes.lsn(page));
    int[] links = new int[16];
    int count = 0;
    int longest = 0;
    for (int link = newestLink; isAbove(link, above); link = memory.get(INT, link)) {
      if (isOf(pageId, link)) {
        links = count < links.length ? links : Arrays.copyOf(links, 2 * count);
        links[count++] = link;
        longest = Math.max(longest, length(link));
      }
    }
    byte[] operations = new byte[longest];
    for (int i = count - 1; i >= 0; i--) {
      int length = length(links[i]);
      MemorySegment.copy(memory, BYTE, operations(links[i]), operations, 0, length);
      PageOps.apply(page, operations, 0, length, endLsn(links[i]));
    }
  }

  /** The pages with a change above the floor, in ascending order. The segment must be sealed. */
  long[] pageIds(long floorLsn) {
    return IntStream.iterate(
            linksStart,
            link -> link < BUCKETS && isAbove(link, floorLsn),
            link -> link + LINK_BYTES)
        .mapToLong(this::pageId)
        .filter(new LongHashSet()::add)
        .sorted()
        .toArray();
  }

  private boolean isAbove(int link, long floorLsn) {
    return link != 0 && endLsn(link) > floorLsn;
  }

  private boolean isOf(long pageId, int link) {
    return pageId(link) == pageId;
  }

  private long pageId(int link) {
    return memory.get(LONG, operations(link) + SECTION_PAGE_ID);
  }

  private int operations(int link) {
    return memory.get(INT, link + LINK_OPERATIONS);
  }

  private int length(int link) {
    return memory.get(INT, operations(link) + SECTION_LENGTH) - Long.BYTES;
  }

  private long endLsn(int link) {
    return lsnAt(memory.get(INT, link + LINK_GROUP_END));
  }

  /** Passes copies of the groups that start at or after the LSN and below the offset. */
  void forEachGroup(long fromLsn, int end, Consumer<RedoGroup> action) {
    for (int at = lsnAt(end) <= fromLsn ? end : 0; at < end; ) {
      int length = memory.get(INT, at);
      if (lsnAt(at) >= fromLsn) {
        action.accept(copy(at, length));
      }
      at += length;
    }
  }

  private RedoGroup copy(int at, int length) {
    return new RedoGroup(lsnAt(at), lsnAt(at + length), memory.asSlice(at, length).toArray(BYTE));
  }
}
