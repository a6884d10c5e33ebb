package io.polarj.engine.btree;

import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.OutdatedPageException;
import io.polarj.engine.mtr.PageRef;
import java.util.function.Function;

/**
 * A page of a B+tree, latched in shared mode until it is closed. On a replica, the read of a long
 * value can throw {@link OutdatedPageException}. Not thread-safe.
 */
public final class LatchedLeaf implements IndexLeaf {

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
    while (true) {
      Mtr mtr = tree.mtrs().read();
      TreeSearch.Leaf leaf = null;
      try {
        leaf = search.apply(mtr);
        return leaf == null ? null : new LatchedLeaf(tree, mtr, leaf);
      } catch (OutdatedPageException _) {
        Thread.onSpinWait();
      } finally {
        if (leaf == null) {
          mtr.commit();
        }
      }
    }
  }

  public PageRef page() {
    return leaf.page();
  }

  TreeSearch.Leaf fenced() {
    return leaf;
  }

  /** A leaf's key range cannot change without changing the page's LSN. */
  @Override
  public Bookmark bookmark() {
    long pageId = pageId();
    long lsn = leaf.page().lsn();
    return () ->
        open(
            tree,
            again -> {
              PageRef page = again.fix(pageId, Latch.SHARED);
              return page.lsn() == lsn ? new TreeSearch.Leaf(page, leaf.low(), leaf.high()) : null;
            });
  }

  @Override
  public long pageId() {
    return leaf.page().pageId();
  }

  @Override
  public int count() {
    return NodeLayout.count(leaf.page());
  }

  @Override
  public int find(byte[] key) {
    return NodeSearch.find(leaf.page(), key);
  }

  @Override
  public int lowerBound(byte[] key) {
    return NodeSearch.lowerBound(leaf.page(), key);
  }

  @Override
  public byte[] key(int slot) {
    return NodeLayout.key(leaf.page(), slot);
  }

  @Override
  public byte[] value(int slot) {
    return valuePrefix(slot, IndexStore.WHOLE);
  }

  @Override
  public byte[] valuePrefix(int slot, int bytes) {
    PageRef page = leaf.page();
    byte[] stored = NodeLayout.storedValue(page, slot);
    return NodeLayout.overflow(page, NodeLayout.record(page, slot))
        ? new OverflowChain(tree).readPrefix(mtr, stored, bytes)
        : stored;
  }

  public boolean hasEmptyValue(int slot) {
    return NodeLayout.valueLength(leaf.page(), NodeLayout.record(leaf.page(), slot)) == 0;
  }

  @Override
  public byte[] lowFence() {
    return leaf.low();
  }

  @Override
  public byte[] highFence() {
    return leaf.high();
  }

  @Override
  public void close() {
    mtr.commit();
  }
}
