package io.polarj.engine.page;

import java.util.BitSet;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** A set of page ids that takes one bit per page of the files involved. Not thread-safe. */
public final class PageSet {
  private static final int CHUNK_BITS = 16;
  private static final int IN_CHUNK = (1 << CHUNK_BITS) - 1;

  private final TreeMap<Long, BitSet> chunks = new TreeMap<>();
  private long size;

  public static PageSet of(int spaceId, Collection<Integer> pageNos) {
    PageSet set = new PageSet();
    pageNos.forEach(pageNo -> set.add(PageId.of(spaceId, pageNo)));
    return set;
  }

  public void addAll(PageSet other) {
    other.chunks.forEach((number, added) -> {
      BitSet chunk = chunks.computeIfAbsent(number, _ -> new BitSet());
      size -= chunk.cardinality();
      chunk.or(added);
      size += chunk.cardinality();
    });
  }

  /** The ids in ascending order. */
  public LongStream stream() {
    return LongStream.iterate(next(0), id -> id != PageId.NONE, id -> next(id + 1));
  }

  /** Returns false if the page was in the set. */
  public boolean add(long pageId) {
    BitSet chunk = chunks.computeIfAbsent(pageId >>> CHUNK_BITS, _ -> new BitSet());
    if (chunk.get(bit(pageId))) {
      return false;
    }
    chunk.set(bit(pageId));
    size++;
    return true;
  }

  public boolean contains(long pageId) {
    BitSet chunk = chunks.get(pageId >>> CHUNK_BITS);
    return chunk != null && chunk.get(bit(pageId));
  }

  public void remove(long pageId) {
    BitSet chunk = chunks.get(pageId >>> CHUNK_BITS);
    if (chunk != null && chunk.get(bit(pageId))) {
      chunk.clear(bit(pageId));
      size--;
      if (chunk.isEmpty()) {
        chunks.remove(pageId >>> CHUNK_BITS);
      }
    }
  }

  public void removeSpace(int spaceId) {
    Map<Long, BitSet> range =
        chunks.subMap(
            PageId.of(spaceId, 0) >>> CHUNK_BITS,
            true,
            PageId.of(spaceId, -1) >>> CHUNK_BITS,
            true);
    range.values().forEach(chunk -> size -= chunk.cardinality());
    range.clear();
  }

  /** The lowest id in the set that is at least {@code from}, or {@link PageId#NONE}. */
  public long next(long from) {
    for (Map.Entry<Long, BitSet> chunk : chunks.tailMap(from >>> CHUNK_BITS).entrySet()) {
      long base = chunk.getKey() << CHUNK_BITS;
      int found = chunk.getValue().nextSetBit(from > base ? bit(from) : 0);
      if (found >= 0) {
        return base + found;
      }
    }
    return PageId.NONE;
  }

  /** The highest id in the set that is at most {@code from}, or {@link PageId#NONE}. */
  public long previous(long from) {
    for (Map.Entry<Long, BitSet> chunk :
        chunks.headMap(from >> CHUNK_BITS, true).reversed().entrySet()) {
      long base = chunk.getKey() << CHUNK_BITS;
      int found = chunk.getValue().previousSetBit((int) Math.min(from - base, IN_CHUNK));
      if (found >= 0) {
        return base + found;
      }
    }
    return PageId.NONE;
  }

  /** The lowest id that is at least {@code from} and not in the set. */
  public long nextAbsent(long from) {
    for (long at = from; ; at = (at | IN_CHUNK) + 1) {
      BitSet chunk = chunks.get(at >>> CHUNK_BITS);
      int found = chunk == null ? bit(at) : chunk.nextClearBit(bit(at));
      if (found <= IN_CHUNK) {
        return at - bit(at) + found;
      }
    }
  }

  public long size() {
    return size;
  }

  public void clear() {
    chunks.clear();
    size = 0;
  }

  private static int bit(long pageId) {
    return (int) pageId & IN_CHUNK;
  }
}
