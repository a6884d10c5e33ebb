package io.polarj.engine.btree;

import io.polarj.engine.btree.TreeSearch.Step;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageLayout;
import java.util.Arrays;
import java.util.List;

/**
 * One conditional change of one key. The first attempt latches only the leaf. If the leaf is full,
 * the second also latches its parent. If that is full too, the third excludes all descents and
 * latches the whole path. A long value is written to its chain between two attempts, with no latch
 * held, and used if the next attempt stores the same value. Used once, by one thread.
 */
final class TreeWrite {
  private enum Result {
    DONE,
    PAGE_FULL,
    NEEDS_CHAIN
  }

  /** What an attempt latches. */
  private enum Scope {
    LEAF,
    PARENT,
    TREE
  }

  private final TreeContext tree;
  private final TreeSearch search;
  private final OverflowChain chains;
  private final byte[] key;
  private final Modifier modifier;

  /** The chain written for {@link #chainedValue}, until a record refers to it. */
  private byte[] chain;

  private byte[] chainedValue;
  private byte[] replacedChain;
  private byte[] replacedHead;
  private boolean merge;
  private boolean changed;
  private long commitLsn;

  TreeWrite(TreeContext tree, TreeSearch search, byte[] key, Modifier modifier) {
    this.tree = tree;
    this.search = search;
    this.chains = new OverflowChain(tree);
    this.key = key;
    this.modifier = modifier;
  }

  /** Makes the change and returns its commit LSN, or 0 if nothing had to change. */
  long run() {
    try {
      Scope scope = Scope.LEAF;
      while (true) {
        Result result =
            switch (scope) {
              case LEAF -> tryLeaf();
              case PARENT -> tree.changeLeaves(this::tryParent);
              case TREE -> tree.changeExclusively(mtr -> tryPath(mtr, search.path(mtr, key)));
            };
        if (result == Result.DONE) {
          break;
        }
        if (result == Result.PAGE_FULL) {
          scope = scope == Scope.LEAF ? Scope.PARENT : Scope.TREE;
        } else {
          dropChain();
          chain = chains.write(chainedValue);
        }
      }
    } finally {
      dropChain();
    }
    if (replacedChain != null) {
      chains.free(replacedChain);
    }
    if (replacedHead != null) {
      chains.freeHead(replacedHead);
    }
    if (merge) {
      new TreeMerge(tree, search).shrink(key);
    }
    return commitLsn;
  }

  private void dropChain() {
    if (chain != null) {
      byte[] unused = chain;
      chain = null;
      chains.free(unused);
    }
  }

  private Result tryLeaf() {
    try (Mtr mtr = tree.mtrs().begin()) {
      PageRef leaf = search.leaf(mtr, key, Latch.EXCLUSIVE);
      Result result = change(mtr, leaf, null);
      int next = leaf.getInt(PageLayout.NEXT);
      if (result == Result.PAGE_FULL
          && next != PageLayout.NO_PAGE
          && mtr.needsRead(tree.page(next))) {
        // The split changes the next leaf, and should not read it with the parent latched.
        mtr.release(leaf);
        mtr.fix(tree.page(next), Latch.SHARED);
      }
      finish(mtr, result);
      return result;
    }
  }

  private Result tryParent(Mtr mtr) {
    List<Step> path = search.parentAndLeaf(mtr, key);
    return path != null && TreeSplit.parentTakesSeparator(path, key)
        ? tryPath(mtr, path)
        : Result.PAGE_FULL;
  }

  private Result tryPath(Mtr mtr, List<Step> path) {
    Result result = change(mtr, path.getLast().page(), path);
    finish(mtr, result);
    return result;
  }

  private void finish(Mtr mtr, Result result) {
    boolean effective = result == Result.DONE && changed;
    if (effective) {
      if (replacedChain != null) {
        chains.detach(mtr, replacedChain);
      }
      modifier.afterChange(mtr);
    }
    long lsn = mtr.commit();
    commitLsn = effective ? lsn : 0;
  }

  private Result change(Mtr mtr, PageRef leaf, List<Step> path) {
    int slot = NodeSearch.find(leaf, key);
    byte[] stored = slot >= 0 ? NodeLayout.storedValue(leaf, slot) : null;
    boolean wasLong = slot >= 0 && NodeLayout.overflow(leaf, NodeLayout.record(leaf, slot));
    byte[] current = wasLong ? chains.read(mtr, stored, pageNo -> {}) : stored;
    modifier.positioned(leaf.pageId(), slot >= 0 ? slot : -slot - 1);
    byte[] wanted = modifier.apply(current);
    if (wanted == current) {
      return Result.DONE;
    }
    int before = NodeLayout.used(leaf);
    if (wanted == null) {
      changed = true;
      NodeEdit.remove(mtr, leaf, slot);
      tree.listener().removed(leaf.pageId(), slot);
      replacedChain = wasLong ? stored : null;
      merge = becameSparse(leaf, before);
      return Result.DONE;
    }
    if (wasLong && OverflowChain.sameTail(current, wanted)) {
      NodeEdit.replace(mtr, leaf, slot, chains.replaceHead(mtr, stored, wanted), true);
      changed = true;
      replacedHead = stored;
      return Result.DONE;
    }
    boolean isLong = wanted.length > NodeLayout.MAX_INLINE;
    if (isLong && (chain == null || !Arrays.equals(wanted, chainedValue))) {
      BTree.checkValue(wanted);
      chainedValue = wanted;
      return Result.NEEDS_CHAIN;
    }
    Result result = store(mtr, leaf, path, slot, isLong ? chain : wanted, isLong);
    if (result == Result.DONE) {
      replacedChain = wasLong ? stored : null;
      if (isLong) {
        chains.attach(mtr, chain);
        chain = null;
      }
      // An emptied value is a memtable's tombstone, which is unlikely to grow again.
      merge = slot >= 0 && wanted.length == 0 && becameSparse(leaf, before);
    }
    return result;
  }

  private boolean becameSparse(PageRef leaf, int usedBefore) {
    return leaf.pageId() != tree.root() && TreeMerge.crossed(usedBefore, NodeLayout.used(leaf));
  }

  private Result store(
      Mtr mtr, PageRef leaf, List<Step> path, int slot, byte[] value, boolean isLong) {
    if (storeInLeaf(tree, mtr, leaf, slot, key, value, isLong)) {
      changed = true;
      return Result.DONE;
    }
    if (path == null) {
      return Result.PAGE_FULL;
    }
    TreeSplit split = new TreeSplit(tree);
    changed = true;
    try {
      if (slot >= 0) {
        split.replace(mtr, path, slot, key, value, isLong);
      } else {
        split.insert(mtr, path, -slot - 1, key, value, isLong);
      }
    } catch (EngineException.NoSpace e) {
      // The tree is unchanged, and the allocated pages have been freed.
      changed = false;
      mtr.commit();
      throw e;
    }
    return Result.DONE;
  }

  /** {@code slot} is the result of the search for the key. Returns false if the leaf is full. */
  static boolean storeInLeaf(
      TreeContext tree, Mtr mtr, PageRef leaf, int slot, byte[] key, byte[] value, boolean isLong) {
    if (slot >= 0) {
      return NodeEdit.replace(mtr, leaf, slot, value, isLong);
    }
    if (!NodeEdit.admits(leaf, -slot - 1, key.length, value.length)
        || !NodeEdit.insert(mtr, leaf, -slot - 1, key, value, isLong)) {
      return false;
    }
    tree.listener().inserted(leaf.pageId(), -slot - 1);
    return true;
  }
}
