package io.polarj.engine.btree;

import io.polarj.engine.btree.TreeSearch.Leaf;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.OutdatedPageException;
import io.polarj.engine.mtr.PageRef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * Works through a list of keys leaf by leaf. Consecutive keys of one leaf share a descent, a latch
 * and a redo group. A change that needs a split or an overflow chain is left to {@link TreeWrite}.
 * Not thread-safe.
 */
final class TreeBatch {
  /** Bounds the time for which a leaf is latched, and the size of a redo group. */
  private static final int MAX_CHANGES_PER_MTR = 256;

  private final TreeContext tree;
  private final TreeSearch search;
  private final List<byte[]> keys;
  private final KeysAhead ahead;

  /** The position of the first key that is not done. */
  private int next;

  /** The slot after that of the previous key. */
  private int likelySlot;

  TreeBatch(TreeContext tree, TreeSearch search, List<byte[]> keys) {
    this.tree = tree;
    this.search = search;
    this.keys = keys;
    this.ahead = new KeysAhead(keys);
  }

  private Leaf nextLeaf(Mtr mtr, Latch latch) {
    return search.leafFrom(mtr, keys.get(next), latch, ahead.at(next));
  }

  private boolean nextIsIn(Leaf leaf) {
    return next < keys.size()
        && (leaf.low() == null || Arrays.compareUnsigned(keys.get(next), leaf.low()) >= 0)
        && (leaf.high() == null || Arrays.compareUnsigned(keys.get(next), leaf.high()) < 0);
  }

  private int find(PageRef leaf, byte[] key) {
    int slot = NodeSearch.find(leaf, key, likelySlot);
    likelySlot = slot >= 0 ? slot + 1 : -slot;
    return slot;
  }

  void read(ObjIntConsumer<byte[]> values) {
    while (next < keys.size()) {
      try (LatchedLeaf leaf = LatchedLeaf.open(tree, mtr -> nextLeaf(mtr, Latch.SHARED))) {
        do {
          int slot = leaf.find(keys.get(next));
          if (slot >= 0) {
            values.accept(leaf.value(slot), next);
          }
          next++;
        } while (nextIsIn(leaf.fenced()));
      } catch (OutdatedPageException _) {
        Thread.onSpinWait(); // The next descent is for the same key.
      }
    }
  }

  /** Continues with the first change that is not done. The list may be shorter than the keys. */
  int modify(List<? extends KeyChange> changes) {
    while (next < changes.size()) {
      if (!modifyLeaf(changes)) {
        new TreeWrite(tree, search, keys.get(next), changes.get(next)).run();
        next++;
      }
      if (changes.get(next - 1).endsBatch()) {
        return next - 1;
      }
    }
    return next;
  }

  /** Returns false if it stopped at a change that does not fit into the leaf. */
  private boolean modifyLeaf(List<? extends KeyChange> changes) {
    try (Mtr mtr = tree.mtrs().begin()) {
      Leaf leaf = nextLeaf(mtr, Latch.EXCLUSIVE);
      int end = Math.min(changes.size(), next + MAX_CHANGES_PER_MTR);
      boolean fits;
      do {
        fits = modifyRecord(mtr, leaf.page(), changes.get(next));
      } while (fits && !changes.get(next++).endsBatch() && next < end && nextIsIn(leaf));
      mtr.commit();
      return fits;
    }
  }

  private boolean modifyRecord(Mtr mtr, PageRef leaf, KeyChange change) {
    Overwrite known = change.overwrite();
    int inspected = known == null ? Integer.MAX_VALUE : known.inspectedBytes();
    int slot;
    byte[] current;
    byte[] wanted;
    try {
      slot = find(leaf, change.key());
      if (slot >= 0 && NodeLayout.overflow(leaf, NodeLayout.record(leaf, slot))) {
        return false;
      }
      current = slot >= 0 ? NodeLayout.storedPrefix(leaf, slot, inspected) : null;
      change.positioned(leaf.pageId(), slot >= 0 ? slot : -slot - 1);
      wanted = change.apply(current);
    } catch (RuntimeException e) {
      mtr.commit(); // The earlier changes are complete and cannot be undone.
      throw e;
    }
    if (wanted == current) {
      return true;
    }
    if (known != null) {
      NodeEdit.overwrite(mtr, leaf, slot, wanted, known);
      change.afterChange(mtr);
      return true;
    }
    boolean stored =
        wanted != null
            && wanted.length <= NodeLayout.MAX_INLINE
            && (slot >= 0
                ? NodeEdit.replace(mtr, leaf, slot, current, wanted, false)
                : TreeWrite.storeInLeaf(tree, mtr, leaf, slot, change.key(), wanted, false));
    if (stored) {
      change.afterChange(mtr);
    }
    return stored;
  }

  void remove(IndexStore.RemovalTest test) {
    List<Integer> withChains = new ArrayList<>();
    while (next < keys.size()) {
      byte[] first = keys.get(next);
      if (removeFromLeaf(test, withChains)) {
        new TreeMerge(tree, search).shrink(first);
      }
    }
    for (int position : withChains) {
      tree.mtrs().awaitSpaceToContinue();
      Modifier removal = value -> value != null && test.removes(position, value) ? null : value;
      new TreeWrite(tree, search, keys.get(position), removal).run();
    }
  }

  /** Returns whether the leaf should be merged. */
  private boolean removeFromLeaf(IndexStore.RemovalTest test, List<Integer> withChains) {
    try (Mtr mtr = tree.mtrs().begin()) {
      Leaf leaf = nextLeaf(mtr, Latch.EXCLUSIVE);
      PageRef page = leaf.page();
      BitSet slots = new BitSet();
      do {
        int slot = find(page, keys.get(next));
        if (slot >= 0 && NodeLayout.overflow(page, NodeLayout.record(page, slot))) {
          withChains.add(next);
        } else if (slot >= 0 && test.removes(next, NodeLayout.storedValue(page, slot))) {
          slots.set(slot);
        }
        next++;
      } while (nextIsIn(leaf));
      if (slots.isEmpty()) {
        return false;
      }
      int before = NodeLayout.used(page);
      NodeEdit.removeAll(mtr, page, slots);
      for (int slot = slots.length() - 1; slot >= 0; slot = slots.previousSetBit(slot - 1)) {
        tree.listener().removed(page.pageId(), slot);
      }
      boolean merge =
          page.pageId() != tree.root() && TreeMerge.crossed(before, NodeLayout.used(page));
      mtr.commit();
      return merge;
    }
  }
}
