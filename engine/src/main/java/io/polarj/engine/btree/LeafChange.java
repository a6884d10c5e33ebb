package io.polarj.engine.btree;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.util.Arrays;
import java.util.List;

/**
 * A change of one key that can be decided without reading its leaf. Its effect depends only on the
 * leaf's content, so every node computes the same result.
 */
public record LeafChange(Kind kind, byte[] key, byte[] value) {
  /** The length of a secondary entry's value. The values of all other trees are longer. */
  public static final int VALUE_BYTES = 9;

  /** The order is part of the format. */
  public enum Kind {
    /** Stores the value, whether the key is present or not. */
    PUT,
    /** Removes the key if it has exactly this value. */
    REMOVE_IF_EQUAL
  }

  public LeafChange {
    BTree.checkKey(key);
    if (value.length != VALUE_BYTES) {
      throw new IllegalArgumentException("a value of " + value.length + " bytes is not deferred");
    }
  }

  /** An upper bound on the bytes by which this change grows or shrinks its leaf. */
  public int bytes() {
    return NodeLayout.recordBytes(key.length, value.length) + NodeLayout.SLOT_BYTES;
  }

  /** Whether the page is a leaf that can have deferred changes. It depends on the page alone. */
  public static boolean appliesTo(PageRef page) {
    return page.getShort(PageLayout.TYPE) == PageType.BTREE_LEAF.code()
        && NodeLayout.count(page) > 0
        && NodeLayout.valueLength(page, NodeLayout.record(page, 0)) == VALUE_BYTES;
  }

  /** How many bytes the leaf can gain without a split. */
  public static int growthLimit(PageRef leaf) {
    return NodeLayout.CAPACITY - NodeLayout.used(leaf);
  }

  /** How many bytes the leaf can lose before it should merge with a sibling. */
  public static int shrinkLimit(PageRef leaf) {
    return NodeLayout.used(leaf) - TreeMerge.THRESHOLD;
  }

  /**
   * Applies the changes in order. The page always gets a new LSN. Throws {@code Corruption}, with
   * the page unchanged, if they might not fit.
   */
  public static void applyAll(List<LeafChange> changes, Mtr mtr, PageRef leaf) {
    int growth = 0;
    for (LeafChange change : changes) {
      growth += change.kind == Kind.PUT ? change.bytes() : 0;
    }
    if (growth > growthLimit(leaf)) {
      throw new EngineException.Corruption(
          "the buffered changes of page " + PageId.toString(leaf.pageId()) + " do not fit into it");
    }
    mtr.putLong(leaf, NodeLayout.STATE, leaf.getLong(NodeLayout.STATE));
    changes.forEach(change -> change.apply(mtr, leaf));
  }

  private void apply(Mtr mtr, PageRef leaf) {
    int slot = NodeSearch.find(leaf, key);
    if (kind == Kind.REMOVE_IF_EQUAL) {
      if (slot >= 0 && Arrays.equals(NodeLayout.storedValue(leaf, slot), value)) {
        NodeEdit.remove(mtr, leaf, slot);
      }
    } else if (slot >= 0) {
      NodeEdit.replace(mtr, leaf, slot, value, false);
    } else {
      NodeEdit.insert(mtr, leaf, -slot - 1, key, value, false);
    }
  }
}
