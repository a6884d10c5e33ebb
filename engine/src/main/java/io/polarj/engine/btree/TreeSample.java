package io.polarj.engine.btree;

import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads evenly spaced leaves of a tree. Each page divides its budget of leaves among its children,
 * so a tree that fits the budget is read completely. No latch is held between two leaves;
 * concurrent splits only add to the sampling error. Stateless.
 */
public final class TreeSample {
  /** A record. A value in overflow pages is not read: {@code value} is then null. */
  public record Entry(byte[] key, byte[] value, int overflowPages) {}

  /** A leaf that represents {@code weight} leaves of the tree. */
  public record Leaf(double weight, List<Entry> entries) {}

  private final TreeContext tree;
  private final TreeSearch search;

  TreeSample(TreeContext tree, TreeSearch search) {
    this.tree = tree;
    this.search = search;
  }

  List<Leaf> leaves(int budget) {
    List<Leaf> leaves = new ArrayList<>();
    for (int ordinal = 0; ordinal < budget; ordinal++) {
      int next = ordinal;
      long stamp = tree.latch().readLock();
      try {
        tree.mtrs().read(mtr -> descend(mtr, next, budget)).ifPresent(leaves::add);
      } finally {
        tree.latch().unlockRead(stamp);
      }
    }
    return leaves;
  }

  /** The leaf with this ordinal in the budget, unless that part of the budget is unused. */
  private Optional<Leaf> descend(Mtr mtr, int ordinal, int budget) {
    PageRef node = mtr.fix(tree.root(), Latch.SHARED);
    int level = NodeLayout.level(node);
    search.check(node, level);
    double weight = 1;
    while (level > 0) {
      int children = NodeLayout.count(node);
      int slot;
      if (children <= budget) {
        budget /= children;
        slot = ordinal / budget;
        ordinal %= budget;
      } else {
        slot = (int) ((ordinal + 0.5) * children / budget);
        weight *= (double) children / budget;
        budget = 1;
        ordinal = 0;
      }
      if (slot >= children) {
        return Optional.empty();
      }
      PageRef child = mtr.fix(tree.page(NodeLayout.child(node, slot)), Latch.SHARED);
      mtr.release(node);
      node = child;
      search.check(node, --level);
    }
    return ordinal == 0 ? Optional.of(new Leaf(weight, entries(node))) : Optional.empty();
  }

  private static List<Entry> entries(PageRef leaf) {
    List<Entry> entries = new ArrayList<>();
    for (int slot = 0; slot < NodeLayout.count(leaf); slot++) {
      byte[] key = NodeLayout.key(leaf, slot);
      byte[] value = NodeLayout.storedValue(leaf, slot);
      entries.add(
          NodeLayout.overflow(leaf, NodeLayout.record(leaf, slot))
              ? new Entry(
                  key, null, Math.ceilDiv(OverflowChain.length(value), OverflowChain.PAGE_DATA))
              : new Entry(key, value, 0));
    }
    return entries;
  }
}
