package io.polarj.engine.btree;

import io.polarj.engine.btree.TreeSearch.Step;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.util.List;

/**
 * Merges an underfull page with a sibling under the same parent, and lowers the tree when the root
 * has a single child. Records are not redistributed between pages that do not fit into one.
 * Stateless.
 *
 * <p>Leaves are merged under their parent's exclusive latch, concurrently with other users of the
 * tree. {@link BTree} explains why that cannot deadlock.
 */
final class TreeMerge {
  /** A page that uses fewer bytes is a candidate for a merge. */
  static final int THRESHOLD = NodeLayout.CAPACITY / 4;

  /** A merged page keeps some free space, so that the next insert does not split it again. */
  private static final int MAX_MERGED_BYTES = NodeLayout.CAPACITY * 7 / 8;

  private final TreeContext tree;
  private final TreeSearch search;

  TreeMerge(TreeContext tree, TreeSearch search) {
    this.tree = tree;
    this.search = search;
  }

  /** Whether a removal took the page below a threshold at which a merge should be tried. */
  static boolean crossed(int usedBefore, int usedAfter) {
    return usedAfter == 0
        || (usedBefore >= THRESHOLD && usedAfter < THRESHOLD)
        || (usedBefore >= THRESHOLD / 4 && usedAfter < THRESHOLD / 4);
  }

  /** Merges underfull pages on the path to the key. The caller holds no latch. */
  void shrink(byte[] key) {
    if (tree.changeLeaves(mtr -> mergeLeaf(mtr, key))
        && tree.changeExclusively(mtr -> mergeInnerPages(mtr, key))) {
      tree.changeLeaves(mtr -> mergeLeaf(mtr, key)); // An only child may have siblings now.
    }
  }

  /** Returns whether the parent has become a candidate for a merge. */
  private boolean mergeLeaf(Mtr mtr, byte[] key) {
    List<Step> path = search.parentAndLeaf(mtr, key);
    if (path == null || NodeLayout.used(path.getLast().page()) >= THRESHOLD) {
      return false;
    }
    PageRef parent = path.getFirst().page();
    int before = NodeLayout.used(parent);
    mergeWithNeighbour(mtr, path.getLast().page(), parent, path.getFirst().slot());
    boolean sparse =
        NodeLayout.count(parent) == 1
            || (parent.pageId() != tree.root() && crossed(before, NodeLayout.used(parent)));
    mtr.commit();
    return sparse;
  }

  /** Returns whether anything changed. */
  private boolean mergeInnerPages(Mtr mtr, byte[] key) {
    List<Step> path = search.path(mtr, key, 1);
    for (int depth = path.size() - 1; depth > 0; depth--) {
      PageRef node = path.get(depth).page();
      if (NodeLayout.used(node) >= THRESHOLD) {
        break;
      }
      Step parent = path.get(depth - 1);
      if (!mergeWithNeighbour(mtr, node, parent.page(), parent.slot())) {
        break;
      }
    }
    lowerRoot(mtr, path.get(0).page());
    return mtr.commit() != 0;
  }

  private boolean mergeWithNeighbour(Mtr mtr, PageRef node, PageRef parent, int slot) {
    int level = NodeLayout.level(node);
    int count = NodeLayout.count(parent);
    if (count < 2) {
      // No sibling. The parent is almost empty too and may merge.
      return true;
    }
    if (slot > 0) {
      PageRef left = neighbour(mtr, parent, slot - 1, level);
      if (fit(left, node)) {
        merge(mtr, parent, slot, left, node);
        return true;
      }
    }
    if (slot + 1 < count) {
      PageRef right = neighbour(mtr, parent, slot + 1, level);
      if (fit(node, right)) {
        merge(mtr, parent, slot + 1, node, right);
        return true;
      }
    }
    return false;
  }

  private PageRef neighbour(Mtr mtr, PageRef parent, int slot, int level) {
    PageRef page = mtr.fix(tree.page(NodeLayout.child(parent, slot)), Latch.EXCLUSIVE);
    search.check(page, level);
    return page;
  }

  private static boolean fit(PageRef left, PageRef right) {
    int together = NodeLayout.used(left) + NodeLayout.used(right);
    boolean oneEmpty = NodeLayout.count(left) == 0 || NodeLayout.count(right) == 0;
    return oneEmpty || together <= MAX_MERGED_BYTES;
  }

  /** Moves all records of the right page, the parent's child {@code rightSlot}, to the left one. */
  private void merge(Mtr mtr, PageRef parent, int rightSlot, PageRef left, PageRef right) {
    int nextNo = right.getInt(PageLayout.NEXT);
    PageRef next =
        nextNo == PageLayout.NO_PAGE ? null : mtr.fix(tree.page(nextNo), Latch.EXCLUSIVE);
    mtr.structureChange(tree.indexId());
    if (NodeLayout.level(left) == 0) {
      tree.listener().merged(right.pageId(), left.pageId(), NodeLayout.count(left));
    }
    NodeEdit.appendAll(mtr, left, right);
    mtr.putInt(left, PageLayout.NEXT, nextNo);
    if (next != null) {
      mtr.putInt(next, PageLayout.PREVIOUS, PageId.pageNo(left.pageId()));
    }
    NodeEdit.remove(mtr, parent, rightSlot);
    mtr.free(right);
  }

  private void lowerRoot(Mtr mtr, PageRef root) {
    while (NodeLayout.level(root) > 0 && NodeLayout.count(root) == 1) {
      int level = NodeLayout.level(root) - 1;
      PageRef child = neighbour(mtr, root, 0, level);
      mtr.structureChange(tree.indexId());
      NodeImage image = new NodeImage();
      image.append(child, 0, NodeLayout.count(child));
      image.writeTo(mtr, root, level);
      if (level == 0) {
        mtr.setType(root, PageType.BTREE_LEAF);
        tree.listener().merged(child.pageId(), root.pageId(), 0);
      }
      mtr.free(child);
    }
  }
}
