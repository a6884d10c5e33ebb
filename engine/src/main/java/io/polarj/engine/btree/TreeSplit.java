package io.polarj.engine.btree;

import io.polarj.engine.btree.TreeSearch.Step;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * Inserts a record that needs page splits. The caller has latched the path exclusively, either from
 * the root or from a parent that has space for the separator. The splits are planned and their
 * pages allocated before any change, so a full volume leaves the tree intact. Stateless.
 *
 * <p>A record at the end of a page gets a new page of its own, so ascending keys fill their pages.
 * Other records split a page in half.
 */
final class TreeSplit {
  /** The split of one page. The records before {@code at}, counting the new one, stay. */
  private record Plan(
      PageRef node, int slot, byte[] key, boolean overflow, int at, byte[] separator) {}

  private final TreeContext tree;

  TreeSplit(TreeContext tree) {
    this.tree = tree;
  }

  /** Whether a split of the path's leaf, for a record with that key, cannot split its parent. */
  static boolean parentTakesSeparator(List<Step> parentAndLeaf, byte[] key) {
    PageRef leaf = parentAndLeaf.getLast().page();
    int longest = key.length;
    for (int slot = NodeLayout.count(leaf) - 1; slot >= 0; slot--) {
      longest = Math.max(longest, NodeLayout.keyLength(leaf, NodeLayout.record(leaf, slot)));
    }
    return NodeEdit.fits(parentAndLeaf.getFirst().page(), longest, NodeLayout.CHILD_BYTES);
  }

  /** Inserts a record, whose key is not in the tree, at that slot of the path's leaf. */
  void insert(Mtr mtr, List<Step> path, int slot, byte[] key, byte[] value, boolean overflow) {
    long leaf = path.getLast().page().pageId();
    store(mtr, path, key, value, overflow, () -> tree.listener().inserted(leaf, slot));
  }

  /**
   * Adds a record to the last page of the path. {@code beforeChange} runs once nothing can fail.
   */
  private void store(
      Mtr mtr, List<Step> path, byte[] key, byte[] value, boolean overflow, Runnable beforeChange) {
    List<Plan> plans = new ArrayList<>();
    byte[] nextKey = key;
    byte[] nextValue = value;
    boolean nextOverflow = overflow;
    int depth = path.size() - 1;
    for (; depth >= 0; depth--) {
      PageRef node = path.get(depth).page();
      int slot = NodeSearch.lowerBound(node, nextKey);
      if (NodeEdit.admits(node, slot, nextKey.length, nextValue.length)) {
        break;
      }
      Plan plan = plan(node, nextKey, nextValue, nextOverflow);
      plans.add(plan);
      nextKey = plan.separator();
      nextValue = new byte[NodeLayout.CHILD_BYTES];
      nextOverflow = false;
    }
    if (plans.isEmpty()) {
      beforeChange.run();
      PageRef leaf = path.get(depth).page();
      NodeEdit.insert(mtr, leaf, NodeSearch.lowerBound(leaf, key), key, value, overflow);
      return;
    }
    boolean rootSplits = depth < 0;
    PageRef right = rightNeighbour(mtr, path.get(path.size() - 1).page());
    Deque<PageRef> pages = allocate(mtr, plans.size() + (rootSplits ? 1 : 0));
    beforeChange.run();
    mtr.structureChange(tree.indexId());
    nextKey = key;
    nextValue = value;
    nextOverflow = overflow;
    for (Plan plan : plans) {
      PageRef node = plan.node();
      if (rootSplits && plan == plans.get(plans.size() - 1)) {
        node = raiseRoot(mtr, node, pages.poll());
      }
      PageRef added = pages.poll();
      link(mtr, node, added, right);
      right = null;
      split(mtr, plan, node, added, nextValue);
      if (NodeLayout.level(node) == 0) {
        tree.listener().split(node.pageId(), plan.at(), added.pageId());
      }
      nextKey = plan.separator();
      nextValue = NodeLayout.childBytes(PageId.pageNo(added.pageId()));
      nextOverflow = false;
    }
    PageRef top = path.get(Math.max(depth, 0)).page();
    boolean done =
        NodeEdit.insert(
            mtr, top, NodeSearch.lowerBound(top, nextKey), nextKey, nextValue, nextOverflow);
    if (!done) {
      throw new IllegalStateException("page " + PageId.toString(top.pageId()) + " has no space");
    }
  }

  /**
   * Replaces the value at a slot of the path's last page with one that does not fit. The split is
   * planned for the page without the record.
   */
  void replace(Mtr mtr, List<Step> path, int slot, byte[] key, byte[] value, boolean overflow) {
    PageRef leaf = path.get(path.size() - 1).page();
    byte[] old = NodeLayout.storedValue(leaf, slot);
    boolean oldOverflow = NodeLayout.overflow(leaf, NodeLayout.record(leaf, slot));
    NodeEdit.remove(mtr, leaf, slot);
    try {
      store(mtr, path, key, value, overflow, () -> {});
    } catch (EngineException.NoSpace e) {
      NodeEdit.insert(mtr, leaf, slot, key, old, oldOverflow);
      throw e;
    }
  }

  private Plan plan(PageRef node, byte[] key, byte[] value, boolean overflow) {
    int slot = NodeSearch.lowerBound(node, key);
    int at = splitAt(node, slot, NodeLayout.recordBytes(key.length, value.length));
    byte[] left = keyAt(node, at - 1, slot, key);
    byte[] right = keyAt(node, at, slot, key);
    byte[] separator =
        NodeLayout.level(node) == 0
            ? Arrays.copyOf(right, Arrays.mismatch(left, right) + 1)
            : right;
    return new Plan(node, slot, key, overflow, at, separator);
  }

  /** The key at a position, counting the new key at {@code slot}. */
  private static byte[] keyAt(PageRef node, int position, int slot, byte[] key) {
    if (position == slot) {
      return key;
    }
    return NodeLayout.key(node, position < slot ? position : position - 1);
  }

  /** The first position, counting the new record, that moves to the right page. At least 1. */
  private static int splitAt(PageRef node, int slot, int recordBytes) {
    int count = NodeLayout.count(node);
    if (slot == count) {
      return count;
    }
    if (slot == 0 && node.getInt(PageLayout.PREVIOUS) == PageLayout.NO_PAGE) {
      return 1;
    }
    if (NodeEdit.followsNewest(node, slot)) {
      return afterRun(node, slot, recordBytes);
    }
    int total = NodeLayout.used(node) + recordBytes + NodeLayout.SLOT_BYTES;
    int left = 0;
    int best = 1;
    int bestDistance = Integer.MAX_VALUE;
    for (int position = 0; position < count; position++) {
      int bytes =
          position == slot
              ? recordBytes
              : NodeLayout.recordBytes(
                  node, NodeLayout.record(node, position < slot ? position : position - 1));
      left += bytes + NodeLayout.SLOT_BYTES;
      int distance = Math.abs(total - 2 * left);
      if (distance < bestDistance) {
        bestDistance = distance;
        best = position + 1;
      }
    }
    return best;
  }

  /**
   * The split point for an ascending run in the middle of a page. The records after the run move
   * right, so that the run reaches the end of a page and fills its pages from then on. If that
   * frees too little space, the new record moves too.
   */
  private static int afterRun(PageRef node, int slot, int recordBytes) {
    int left = recordBytes + NodeLayout.SLOT_BYTES;
    for (int i = 0; i < slot; i++) {
      left += NodeLayout.recordBytes(node, NodeLayout.record(node, i)) + NodeLayout.SLOT_BYTES;
    }
    return left <= NodeLayout.CAPACITY ? slot + 1 : slot;
  }

  private PageRef rightNeighbour(Mtr mtr, PageRef node) {
    int next = node.getInt(PageLayout.NEXT);
    return next == PageLayout.NO_PAGE ? null : mtr.fix(tree.page(next), Latch.EXCLUSIVE);
  }

  private Deque<PageRef> allocate(Mtr mtr, int count) {
    Deque<PageRef> pages = new ArrayDeque<>();
    try {
      while (pages.size() < count) {
        pages.add(mtr.allocate(tree.spaceId(), PageType.BTREE_LEAF));
      }
      return pages;
    } catch (EngineException e) {
      pages.forEach(mtr::free);
      throw e;
    }
  }

  /** Moves the root's records to a new child, which takes its place in the plan. */
  private PageRef raiseRoot(Mtr mtr, PageRef root, PageRef child) {
    int level = NodeLayout.level(root);
    prepare(mtr, child, level);
    mtr.putInt(child, PageLayout.PREVIOUS, PageLayout.NO_PAGE);
    mtr.putInt(child, PageLayout.NEXT, PageLayout.NO_PAGE);
    NodeImage moved = new NodeImage();
    moved.append(root, 0, NodeLayout.count(root));
    moved.writeTo(mtr, child, level);
    if (level == 0) {
      mtr.setType(root, PageType.BTREE_INNER);
      tree.listener().merged(root.pageId(), child.pageId(), 0);
    }
    NodeImage top = new NodeImage();
    int childNo = PageId.pageNo(child.pageId());
    top.append(new byte[0], NodeLayout.childBytes(childNo), false);
    top.writeTo(mtr, root, level + 1);
    return child;
  }

  private void prepare(Mtr mtr, PageRef page, int level) {
    if (level > 0) {
      mtr.setType(page, PageType.BTREE_INNER);
    }
    mtr.putLong(page, NodeLayout.INDEX_ID, tree.indexId());
  }

  private void link(Mtr mtr, PageRef left, PageRef added, PageRef knownRight) {
    prepare(mtr, added, NodeLayout.level(left));
    PageRef right = knownRight != null ? knownRight : rightNeighbour(mtr, left);
    int addedNo = PageId.pageNo(added.pageId());
    mtr.putInt(added, PageLayout.PREVIOUS, PageId.pageNo(left.pageId()));
    mtr.putInt(added, PageLayout.NEXT, left.getInt(PageLayout.NEXT));
    mtr.putInt(left, PageLayout.NEXT, addedNo);
    if (right != null) {
      mtr.putInt(right, PageLayout.PREVIOUS, addedNo);
    }
  }

  /**
   * Divides the node's records, together with the new one, between the node and its new neighbour.
   */
  private static void split(Mtr mtr, Plan plan, PageRef node, PageRef added, byte[] value) {
    int level = NodeLayout.level(node);
    int count = NodeLayout.count(node);
    NodeImage right = new NodeImage();
    if (plan.slot() >= plan.at()) {
      right.append(node, plan.at(), plan.slot());
      right.append(plan.key(), value, plan.overflow());
      right.append(node, plan.slot(), count);
      right.writeTo(mtr, added, level);
      if (plan.at() < count) {
        NodeEdit.truncate(mtr, node, plan.at());
      }
      return;
    }
    right.append(node, plan.at() - 1, count);
    right.writeTo(mtr, added, level);
    NodeEdit.truncate(mtr, node, plan.at() - 1);
    if (!NodeEdit.insert(mtr, node, plan.slot(), plan.key(), value, plan.overflow())) {
      throw new IllegalStateException("page " + PageId.toString(node.pageId()) + " has no space");
    }
  }

  /**
   * Links a new, filled rightmost leaf after the last page of the path, and inserts its separator
   * into the ancestors.
   */
  void append(Mtr mtr, List<Step> path, NodeImage image, byte[] separator) {
    PageRef last = path.get(path.size() - 1).page();
    if (path.size() == 1) {
      PageRef child = allocate(mtr, 1).poll();
      mtr.structureChange(tree.indexId());
      raiseRoot(mtr, last, child);
      append(mtr, List.of(new Step(last, 0), new Step(child, 0)), image, separator);
      return;
    }
    PageRef added = allocate(mtr, 1).poll();
    byte[] child = NodeLayout.childBytes(PageId.pageNo(added.pageId()));
    List<Step> parents = path.subList(0, path.size() - 1);
    try {
      store(mtr, parents, separator, child, false, () -> {});
    } catch (EngineException.NoSpace e) {
      mtr.free(added);
      throw e;
    }
    link(mtr, last, added, null);
    image.writeTo(mtr, added, 0);
  }
}
