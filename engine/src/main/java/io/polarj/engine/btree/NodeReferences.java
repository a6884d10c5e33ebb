package io.polarj.engine.btree;

import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.util.stream.IntStream;

/** The pages that a tree node owns. Links between neighbours confer no ownership. */
public final class NodeReferences {
  private NodeReferences() {}

  /** The children of an inner node, or the first page of each overflow chain of a leaf. */
  public static int[] of(PageRef node) {
    IntStream slots = IntStream.range(0, NodeLayout.count(node));
    if (NodeLayout.level(node) > 0) {
      return slots.map(slot -> NodeLayout.child(node, slot)).toArray();
    }
    return slots
        .filter(slot -> NodeLayout.overflow(node, NodeLayout.record(node, slot)))
        .map(slot -> OverflowChain.first(NodeLayout.storedValue(node, slot)))
        .toArray();
  }

  public static boolean childrenAreLeaves(PageRef innerNode) {
    return NodeLayout.level(innerNode) == 1;
  }

  /** Whether the page is a node or an overflow page of that index. */
  public static boolean belongsTo(PageRef page, long indexId) {
    PageType type = PageType.of(page.getShort(PageLayout.TYPE));
    return (type == PageType.BTREE_INNER
            || type == PageType.BTREE_LEAF
            || type == PageType.OVERFLOW)
        && page.getLong(NodeLayout.INDEX_ID) == indexId;
  }
}
