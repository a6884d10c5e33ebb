package io.polarj.engine.mtr;

import io.polarj.engine.page.PageType;
import java.util.function.LongConsumer;

/**
 * A mini-transaction: a group of page changes that recovery and replicas apply atomically (E3). Not
 * thread-safe.
 *
 * <p>It must end with {@link #commit}. Changes cannot be undone, and {@link #close} fails the
 * engine if there are any, so validate first. While it is open, the thread must not wait for a
 * lock, for another thread's I/O or for a durable LSN.
 */
public interface Mtr extends AutoCloseable {
  /**
   * Fixes and latches a page, reading it if needed. A page that is already held is returned as it
   * is. A shared latch cannot be upgraded.
   */
  PageRef fix(long pageId, Latch latch);

  /** Whether fixing the page would probably have to read it. */
  default boolean needsRead(long pageId) {
    return false;
  }

  /** A hint that these existing pages will be fixed soon. Never blocks. */
  default void prefetch(long[] pageIds) {}

  /** Loads the pages with few requests, and waits. A page that cannot be read is left out. */
  default void loadAll(long[] pageIds) {}

  /** How many pages may be prefetched ahead of their use. */
  default int prefetchLimit() {
    return 0;
  }

  /** Releases an unchanged page before the commit. */
  void release(PageRef page);

  /**
   * Allocates a page, which is zeroed apart from its header and latched exclusively. A crash leaks
   * it unless this mini-transaction refers to it or detaches it, or its tablespace is held in the
   * {@code TraceList}.
   */
  PageRef allocate(int spaceId, PageType type);

  /** Frees an exclusively latched page. It must not be read afterwards. */
  void free(PageRef page);

  /**
   * Records that nothing refers to the page after this commit. It is freed after a restart, unless
   * a later mini-transaction has freed or {@linkplain #attach attached} it.
   */
  void detach(long pageId);

  /** Like {@link #detach}, for a whole {@link PageChain}. */
  void detachChain(long firstPageId);

  /** Must be part of the mini-transaction that stores a reference to a detached page or chain. */
  void attach(long pageId);

  // These methods change an exclusively latched page. Offsets below PageLayout.PREVIOUS (checksum,
  // magic, LSN and ids) are refused.

  void putByte(PageRef page, int offset, int value);

  void putShort(PageRef page, int offset, int value);

  void putInt(PageRef page, int offset, int value);

  void putLong(PageRef page, int offset, long value);

  void putBytes(PageRef page, int offset, byte[] source, int sourceOffset, int length);

  /** Moves bytes inside the page; the ranges may overlap. */
  void move(PageRef page, int targetOffset, int sourceOffset, int length);

  void fill(PageRef page, int offset, int length, int value);

  /** Changes the page's type in its header. */
  void setType(PageRef page, PageType type);

  /** Writes this mtr's end LSN as 8 bytes at the offset. */
  void stampLsn(PageRef page, int offset);

  /**
   * Marks the group as a structure change of that tree: replicas before release 0.7 apply it under
   * the tree's exclusive latch (R4).
   */
  void structureChange(long indexId);

  /** Adds a logical record. Recovery and replicas deliver these to listeners in LSN order. */
  void logical(LogicalType type, byte[] payload);

  /**
   * Writes the group to the log buffer, stamps the pages and releases them. Returns the end LSN, or
   * 0 if nothing was changed. The group is not durable yet.
   */
  long commit();

  /**
   * Commits a group that has changes. The LSN is reserved and passed to {@code reserved} under the
   * monitor {@code order}, so the callers that share a monitor observe their LSNs in order. The
   * group need not be in the log buffer at that point.
   */
  default long commit(Object order, LongConsumer reserved) {
    synchronized (order) {
      long endLsn = commit();
      reserved.accept(endLsn);
      return endLsn;
    }
  }

  /**
   * Releases the pages if {@link #commit} was not called. Uncommitted changes can be neither kept
   * nor undone, so they fail the engine. Nothing more is then logged or written, and any access to
   * those pages throws.
   */
  @Override
  void close();
}
