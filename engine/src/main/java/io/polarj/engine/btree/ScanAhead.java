package io.polarj.engine.btree;

import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;

/**
 * Read-ahead for one scan. The parent of the current leaf lists the leaves that follow, wherever
 * they lie in the file. The window opens at the third leaf and grows with the distance scanned, so
 * a short scan wastes no reads. It never passes the end of the range. Not thread-safe.
 */
public final class ScanAhead {
  private static final int FIRST_LEAVES = 2;
  private static final int MAX_WINDOW = 256;

  private final byte[] end;
  private final boolean reverse;
  final LeafPrefetch prefetch = this::entering;
  private int leavesFinished;
  private int currentLeaf;
  private long parentId;
  private int leaves;

  /** How many leaves beyond the current one have been requested. */
  private int requested;

  /** {@code end} is the bound at which the scan stops, or null for the edge of the tree. */
  public ScanAhead(byte[] end, boolean reverse) {
    this.end = end;
    this.reverse = reverse;
  }

  /** The bound at which the scan stops, or null. */
  public byte[] end() {
    return end;
  }

  /** How many leaves in a row the scan has used up. An LSM tree sizes the next one by it. */
  public int leavesFinished() {
    return leavesFinished;
  }

  public void finishedLeaf() {
    leavesFinished++;
  }

  /** The scan has to search for its position again. */
  public void lostLeaf() {
    leavesFinished = 0;
  }

  /** The scan is known to be long, so its window is fully open from the first leaf. */
  void openFully() {
    leaves = MAX_WINDOW;
  }

  private void entering(Mtr mtr, TreeContext tree, PageRef parent, int slot) {
    int leaf = NodeLayout.child(parent, slot);
    if (leaf == currentLeaf) {
      return;
    }
    currentLeaf = leaf;
    requested = parent.pageId() == parentId ? Math.max(0, requested - 1) : 0;
    parentId = parent.pageId();
    leaves = Math.min(leaves + 1, MAX_WINDOW);
    int window = Math.min(2 * leaves, Math.min(MAX_WINDOW, mtr.prefetchLimit()));
    if (leaves <= FIRST_LEAVES || requested > window / 2) {
      return;
    }
    int wanted = Math.min(window, remaining(parent, slot));
    if (wanted > requested) {
      long[] pageIds = new long[wanted - requested];
      for (int i = 0; i < pageIds.length; i++) {
        int distance = requested + i + 1;
        pageIds[i] =
            tree.page(NodeLayout.child(parent, reverse ? slot - distance : slot + distance));
      }
      mtr.prefetch(pageIds);
      requested = wanted;
    }
  }

  /** The number of the parent's children after the slot that lie in the range. */
  private int remaining(PageRef parent, int slot) {
    if (reverse) {
      return slot - (end == null ? 0 : NodeSearch.childSlot(parent, end));
    }
    return (end == null ? NodeLayout.count(parent) - 1 : NodeSearch.childSlotBelow(parent, end))
        - slot;
  }
}
