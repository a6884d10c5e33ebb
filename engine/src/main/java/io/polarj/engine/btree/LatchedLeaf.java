package io.polarj.engine.btree;

import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import java.util.function.Function;

/**
 * A leaf that is latched in shared mode until it is closed. Its slots are stable meanwhile. The
 * holder must not wait for a lock or use any tree before closing it. Not thread-safe.
 */
public final class LatchedLeaf implements AutoCloseable {
  /** A leaf as it was at one LSN. Its key range cannot change without changing the page. */
  public record Bookmark(long pageId, long lsn, byte[] lowFence, byte[] highFence) {}

  private final TreeContext tree;
  private final Mtr mtr;
  private final TreeSearch.Leaf leaf;

  private LatchedLeaf(TreeContext tree, Mtr mtr, TreeSearch.Leaf leaf) {
    this.tree = tree;
    this.mtr = mtr;
    this.leaf = leaf;
  }

  /** Returns null if {@code search} finds no leaf. */
  static LatchedLeaf open(TreeContext tree, Function<Mtr, TreeSearch.Leaf> search) {
    Mtr mtr = tree.mtrs().read();
    TreeSearch.Leaf leaf = null;
    try {
      leaf = search.apply(mtr);
      return leaf == null ? null : new LatchedLeaf(tree, mtr, leaf);
    } finally {
      if (leaf == null) {
        mtr.commit();
      }
    }
  }

  TreeSearch.Leaf fenced() {
    return leaf;
  }

  /** Lets the caller return to this leaf without a descent: see {@link BTree#latchUnchanged}. */
  public Bookmark bookmark() {
    return new Bookmark(pageId(), leaf.page().lsn(), leaf.low(), leaf.high());
  }

  public long pageId() {
    return leaf.page().pageId();
  }

  public int count() {
    return NodeLayout.count(leaf.page());
  }

  /** The slot of the key, or {@code -(insertion slot) - 1}. */
  public int find(byte[] key) {
    return NodeSearch.find(leaf.page(), key);
  }

  /** The first slot whose key is at least {@code key}, or the count. */
  public int lowerBound(byte[] key) {
    return NodeSearch.lowerBound(leaf.page(), key);
  }

  public byte[] key(int slot) {
    return NodeLayout.key(leaf.page(), slot);
  }

  public byte[] value(int slot) {
    PageRef page = leaf.page();
    byte[] stored = NodeLayout.storedValue(page, slot);
    return NodeLayout.overflow(page, NodeLayout.record(page, slot))
        ? new OverflowChain(tree).read(mtr, stored, pageNo -> {})
        : stored;
  }

  /** The fence key at which this leaf begins; null for the first leaf. */
  public byte[] lowFence() {
    return leaf.low();
  }

  /** The fence key at which the next leaf begins; null for the last leaf. */
  public byte[] highFence() {
    return leaf.high();
  }

  @Override
  public void close() {
    mtr.commit();
  }
}
