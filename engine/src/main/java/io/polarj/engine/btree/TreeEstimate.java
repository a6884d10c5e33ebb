package io.polarj.engine.btree;

import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.PageRef;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Estimates the number of records in a range. A dive to each bound counts the subtrees between the
 * two paths, and a few dives into those subtrees estimate their size. The pages on the paths
 * themselves are no sample: inserts begin new pages, and purge empties old ones, at the ends of a
 * range. Stateless.
 */
final class TreeEstimate {
  private static final int INNER_DIVES = 3;

  /** A page on a dive: the slot taken, or in a leaf the bound's position, and the slot count. */
  private record Step(long pageId, int slot, int count) {}

  /** Adjacent subtrees within the range, which are children of the path's page at that depth. */
  private record Run(List<Step> path, int depth, int firstSlot, int subtrees) {}

  private interface Route {
    int slot(PageRef node, int depth);
  }

  private static final Comparator<Run> BY_SIZE =
      Comparator.comparingInt(Run::depth).reversed().thenComparingInt(Run::subtrees);

  private final TreeContext tree;
  private final TreeSearch search;

  TreeEstimate(TreeContext tree, TreeSearch search) {
    this.tree = tree;
    this.search = search;
  }

  long records(byte[] low, byte[] high) {
    long stamp = tree.latch().readLock();
    try {
      List<Step> left;
      List<Step> right;
      do {
        left = dive((node, _) -> low == null ? 0 : slotOf(node, low));
        right = dive((node, _) -> high == null ? lastSlot(node) : slotOf(node, high));
      } while (left.size() != right.size()); // A replica's latch does not fix the height.
      return between(left, right);
    } finally {
      tree.latch().unlockRead(stamp);
    }
  }

  private static int slotOf(PageRef node, byte[] key) {
    return NodeLayout.level(node) == 0
        ? NodeSearch.lowerBound(node, key)
        : NodeSearch.childSlot(node, key);
  }

  private static int lastSlot(PageRef node) {
    return NodeLayout.count(node) - (NodeLayout.level(node) == 0 ? 0 : 1);
  }

  private long between(List<Step> left, List<Step> right) {
    int leaf = left.size() - 1;
    int fork = 0;
    while (fork < leaf
        && left.get(fork).pageId() == right.get(fork).pageId()
        && left.get(fork).slot() == right.get(fork).slot()) {
      fork++;
    }
    int distance = right.get(fork).slot() - left.get(fork).slot();
    if (fork == leaf || distance <= 0) {
      return Math.max(0, distance);
    }
    List<Run> runs = new ArrayList<>();
    runs.add(new Run(left, fork, left.get(fork).slot() + 1, distance - 1));
    for (int depth = fork + 1; depth < leaf; depth++) {
      int next = left.get(depth).slot() + 1;
      runs.add(new Run(left, depth, next, left.get(depth).count() - next));
      runs.add(new Run(right, depth, 0, right.get(depth).slot()));
    }
    runs.removeIf(run -> run.subtrees() == 0);
    return left.getLast().count() - left.getLast().slot() + right.getLast().slot() + within(runs);
  }

  /** The dives into the largest run pass every level that the other runs have. */
  private long within(List<Run> runs) {
    if (runs.isEmpty()) {
      return 0;
    }
    Run largest = Collections.max(runs, BY_SIZE);
    int dives = Math.min(INNER_DIVES, largest.subtrees());
    double records = 0;
    for (int i = 0; i < dives; i++) {
      List<Step> sample = diveInto(largest, (int) ((i + 0.5) * largest.subtrees() / dives));
      for (Run run : runs) {
        records +=
            sample.stream()
                .skip(run.depth() + 1)
                .mapToDouble(Step::count)
                .reduce(run.subtrees(), (a, b) -> a * b);
      }
    }
    return Math.round(records / dives);
  }

  /** Dives to the middle of a subtree. A page may have lost slots since the run was counted. */
  private List<Step> diveInto(Run run, int subtree) {
    return dive((node, depth) -> {
      if (depth > run.depth()) {
        return NodeLayout.count(node) / 2;
      }
      int slot = depth == run.depth() ? run.firstSlot() + subtree : run.path().get(depth).slot();
      return Math.min(slot, lastSlot(node));
    });
  }

  private List<Step> dive(Route route) {
    return tree.mtrs()
        .read(mtr -> {
          List<Step> path = new ArrayList<>();
          PageRef node = mtr.fix(tree.root(), Latch.SHARED);
          int level = NodeLayout.level(node);
          search.check(node, level);
          while (true) {
            int slot = route.slot(node, path.size());
            path.add(new Step(node.pageId(), slot, NodeLayout.count(node)));
            if (level == 0) {
              return path;
            }
            PageRef child = mtr.fix(tree.page(NodeLayout.child(node, slot)), Latch.SHARED);
            mtr.release(node);
            node = child;
            level--;
            search.check(node, level);
          }
        });
  }
}
