package io.polarj.engine.changebuffer;

import io.polarj.engine.btree.LeafChange;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Remembers the LSN and the fill of secondary leaves that have left the buffer pool. A newer leaf
 * displaces an older one from its slot; a forgotten leaf is merely read again. Thread-safe.
 */
final class EvictedLeaves {
  private static final int SLOTS_PER_FRAME = 16;
  private static final int MAX_SLOTS = 1 << 19;

  record Leaf(long pageId, long lsn, int growthLimit, int shrinkLimit) {}

  private final BufferPool pool;
  private final AtomicReferenceArray<Leaf> slots;

  EvictedLeaves(BufferPool pool) {
    this.pool = pool;
    this.slots =
        new AtomicReferenceArray<>(
            (int) Math.min((long) pool.frameCount() * SLOTS_PER_FRAME, MAX_SLOTS));
  }

  /** The pages of one file take consecutive slots. */
  private int slot(long pageId) {
    return Math.floorMod(
        PageId.space(pageId) * 0x9E3779B9L + PageId.pageNo(pageId), slots.length());
  }

  /** Must see every page, while it is still in the page table. */
  void evicting(PageRef page) {
    long pageId = page.pageId();
    int slot = slot(pageId);
    if (ChangeTree.covers(page)) {
      slots.set(
          slot,
          new Leaf(pageId, page.lsn(), LeafChange.growthLimit(page), LeafChange.shrinkLimit(page)));
    } else {
      slots.updateAndGet(slot, leaf -> leaf != null && leaf.pageId == pageId ? null : leaf);
    }
  }

  /** The leaf as it is stored, or null if it is cached or unknown. */
  Leaf find(long pageId) {
    // In this order: a page that is not cached has passed its latest eviction.
    Leaf leaf = pool.isCached(pageId) ? null : slots.get(slot(pageId));
    return leaf != null && leaf.pageId == pageId ? leaf : null;
  }
}
