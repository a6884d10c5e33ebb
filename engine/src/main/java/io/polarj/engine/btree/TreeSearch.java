package io.polarj.engine.btree;

import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Descends a tree, coupling page latches. A search for a leaf takes the shared tree latch itself.
 * The caller of a search for a path holds the tree latch. Stateless.
 */
final class TreeSearch {
  /** A higher level indicates corruption. */
  private static final int MAX_LEVEL = 64;

  /** A page on the path to a key, and the slot taken, which is 0 in a leaf. */
  record Step(PageRef page, int slot) {}

  /** A latched leaf and its fence keys, taken from its ancestors. */
  record Leaf(PageRef page, byte[] low, byte[] high) {}

  /** Which child a descent takes, and whether it collects fence keys. */
  private enum Goal {
    KEY,
    FROM_KEY,
    BELOW_KEY
  }

  private final TreeContext tree;

  TreeSearch(TreeContext tree) {
    this.tree = tree;
  }

  /** The leaf that covers the key. No other page is latched on return. */
  PageRef leaf(Mtr mtr, byte[] key, Latch latch) {
    return descend(mtr, key, Goal.KEY, latch, null).page();
  }

  /** As {@link #leaf}; null goes to the first leaf. {@code ahead} may be null. */
  Leaf leafFrom(Mtr mtr, byte[] key, Latch latch, LeafPrefetch ahead) {
    return descend(mtr, key == null ? new byte[0] : key, Goal.FROM_KEY, latch, ahead);
  }

  /** The leaf of the highest keys below the given one; null goes to the last leaf. */
  Leaf leafBelow(Mtr mtr, byte[] key, LeafPrefetch ahead) {
    return descend(mtr, key, Goal.BELOW_KEY, Latch.SHARED, ahead);
  }

  /**
   * An uncached leaf is loaded with no latch held, and the descent is repeated. Otherwise a split
   * under the same parent would wait for the read.
   */
  private Leaf descend(Mtr mtr, byte[] key, Goal goal, Latch latch, LeafPrefetch ahead) {
    for (boolean first = true; ; first = false) {
      long uncached = PageId.NONE;
      long stamp = tree.latch().readLock();
      try {
        PageRef node = root(mtr, 0, latch);
        byte[] low = null;
        byte[] high = null;
        for (int level = NodeLayout.level(node); level > 0; level--) {
          int slot = childSlot(node, key, goal);
          if (goal != Goal.KEY) {
            low = slot > 0 ? NodeLayout.key(node, slot) : low;
            high = slot + 1 < NodeLayout.count(node) ? NodeLayout.key(node, slot + 1) : high;
          }
          if (level == 1 && first) {
            if (ahead != null) {
              ahead.entering(mtr, tree, node, slot);
            }
            if (mtr.needsRead(tree.page(NodeLayout.child(node, slot)))) {
              uncached = tree.page(NodeLayout.child(node, slot));
              mtr.release(node);
              break;
            }
          }
          node = down(mtr, node, slot, level == 1 ? latch : Latch.SHARED);
        }
        if (uncached == PageId.NONE) {
          return new Leaf(node, low, high);
        }
      } finally {
        tree.latch().unlockRead(stamp);
      }
      mtr.release(mtr.fix(uncached, Latch.SHARED));
    }
  }

  private int childSlot(PageRef node, byte[] key, Goal goal) {
    if (NodeLayout.count(node) == 0) {
      throw tree.corrupt(node.pageId(), "inner page without children");
    }
    if (goal != Goal.BELOW_KEY) {
      return NodeSearch.childSlot(node, key);
    }
    return key == null ? NodeLayout.count(node) - 1 : NodeSearch.childSlotBelow(node, key);
  }

  /** The root, with that latch if it is of that level, and otherwise with a shared one. */
  private PageRef root(Mtr mtr, int targetLevel, Latch latch) {
    PageRef root = mtr.fix(tree.root(), Latch.SHARED);
    int level = NodeLayout.level(root);
    if (level == targetLevel && latch == Latch.EXCLUSIVE) {
      // The root's level is stable under the tree latch.
      mtr.release(root);
      root = mtr.fix(tree.root(), Latch.EXCLUSIVE);
    }
    check(root, level);
    return root;
  }

  private PageRef down(Mtr mtr, PageRef node, int slot, Latch latch) {
    int level = NodeLayout.level(node);
    PageRef page = mtr.fix(tree.page(NodeLayout.child(node, slot)), latch);
    mtr.release(node);
    check(page, level - 1);
    return page;
  }

  /** See {@link BTree#withLeafId}. */
  <T> T withLeafId(Mtr mtr, byte[] key, LongFunction<T> action) {
    long stamp = tree.latch().readLock();
    try {
      PageRef node = root(mtr, 1, Latch.SHARED);
      while (NodeLayout.level(node) > 1) {
        node = down(mtr, node, childSlot(node, key, Goal.KEY), Latch.SHARED);
      }
      return NodeLayout.level(node) == 0
          ? null
          : action.apply(tree.page(NodeLayout.child(node, childSlot(node, key, Goal.KEY))));
    } finally {
      tree.latch().unlockRead(stamp);
    }
  }

  /** The key's leaf and its parent, exclusively latched. Null if the root is a leaf. */
  List<Step> parentAndLeaf(Mtr mtr, byte[] key) {
    PageRef node = root(mtr, 1, Latch.EXCLUSIVE);
    if (NodeLayout.level(node) == 0) {
      return null;
    }
    for (int level = NodeLayout.level(node); level > 1; level--) {
      Latch latch = level == 2 ? Latch.EXCLUSIVE : Latch.SHARED;
      node = down(mtr, node, childSlot(node, key, Goal.KEY), latch);
    }
    int slot = childSlot(node, key, Goal.KEY);
    PageRef leaf = mtr.fix(tree.page(NodeLayout.child(node, slot)), Latch.EXCLUSIVE);
    check(leaf, 0);
    return List.of(new Step(node, slot), new Step(leaf, 0));
  }

  /** All pages from the root to the leaf, exclusively latched. */
  List<Step> path(Mtr mtr, byte[] key) {
    return path(mtr, key, 0);
  }

  /** All pages from the root to the one of that level, exclusively latched. */
  List<Step> path(Mtr mtr, byte[] key, int toLevel) {
    List<Step> path = new ArrayList<>();
    PageRef node = mtr.fix(tree.root(), Latch.EXCLUSIVE);
    int level = NodeLayout.level(node);
    check(node, level);
    while (level > toLevel) {
      int slot = childSlot(node, key, Goal.KEY);
      path.add(new Step(node, slot));
      node = mtr.fix(tree.page(NodeLayout.child(node, slot)), Latch.EXCLUSIVE);
      level--;
      check(node, level);
    }
    path.add(new Step(node, 0));
    return path;
  }

  /** Throws unless the page is one of this tree and of that level. */
  void check(PageRef page, int level) {
    int type = page.getShort(PageLayout.TYPE) & 0xffff;
    PageType wanted = level == 0 ? PageType.BTREE_LEAF : PageType.BTREE_INNER;
    if (type != wanted.code() || level > MAX_LEVEL || NodeLayout.level(page) != level) {
      throw tree.corrupt(
          page.pageId(),
          "type " + type + ", level " + NodeLayout.level(page) + ", expected level " + level);
    }
    if (page.getLong(NodeLayout.INDEX_ID) != tree.indexId()) {
      throw tree.corrupt(page.pageId(), "belongs to index " + page.getLong(NodeLayout.INDEX_ID));
    }
    int slotsEnd = NodeLayout.slotOffset(NodeLayout.count(page));
    int heapTop = NodeLayout.heapTop(page);
    if (slotsEnd > heapTop || heapTop > PageLayout.PAGE_BYTES) {
      throw tree.corrupt(
          page.pageId(), NodeLayout.count(page) + " records and a heap from " + heapTop);
    }
  }
}
