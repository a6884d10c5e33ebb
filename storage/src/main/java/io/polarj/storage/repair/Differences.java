package io.polarj.storage.repair;

import io.polarj.storage.raft.log.Membership;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The leader's record of blocks that are intact but differ between members.
 *
 * <p>The identification of a divergent voter holds for one term and one membership, because a
 * member that left and rejoined has new data. A write can only remove a difference, so a block that
 * cannot be compared at the moment keeps its last result. Confined to one event loop.
 */
final class Differences {
  /**
   * The difference in one block.
   *
   * @param members the members that differ from the leader; never empty
   * @param outlier the voter that differs while all others agree, or 0
   */
  record Difference(NavigableSet<Integer> members, int outlier) {}

  private final NavigableMap<Integer, Difference> byBlock = new TreeMap<>();
  private long term;
  private Membership members = Membership.NONE;

  /** Resets the divergent voters if the term or membership has changed. Call before comparing. */
  void renew(long newTerm, Membership newMembers) {
    if (holds(newTerm, newMembers)) {
      return;
    }
    term = newTerm;
    members = newMembers;
    byBlock.replaceAll((block, old) -> new Difference(old.members, 0));
    byBlock.values().forEach(one -> one.members.removeIf(node -> !isMember(node)));
    byBlock.values().removeIf(one -> one.members.isEmpty());
  }

  private boolean isMember(int node) {
    return members.votes(node) || members.learns(node);
  }

  private boolean holds(long nowTerm, Membership nowMembers) {
    return term == nowTerm && members.equals(nowMembers);
  }

  void clear() {
    byBlock.clear();
  }

  /** Returns null if the block is not known to differ. */
  Difference at(int block) {
    return byBlock.get(block);
  }

  /** The first block at or after the given one that is known to differ, or -1. */
  int next(int block) {
    Integer found = byBlock.ceilingKey(block);
    return found == null ? -1 : found;
  }

  /** Records the result for a block. An empty set removes the block. */
  void put(int block, NavigableSet<Integer> differing, int outlier) {
    if (differing.isEmpty()) {
      byBlock.remove(block);
    } else {
      byBlock.put(block, new Difference(differing, outlier));
    }
  }

  int blocks() {
    return byBlock.size();
  }

  /** The voter that is the divergent one in every differing block, or 0. */
  int outlier(long nowTerm, Membership nowMembers) {
    if (byBlock.isEmpty() || !holds(nowTerm, nowMembers)) {
      return 0;
    }
    int outlier = byBlock.firstEntry().getValue().outlier;
    return byBlock.values().stream().allMatch(one -> one.outlier == outlier) ? outlier : 0;
  }

  /**
   * Returns the voter whose digest differs from those of all other members, provided that they
   * agree and form a majority without it. Returns 0 if there is none, or if a digest is missing.
   */
  static int outlier(Membership members, Map<Integer, Integer> digests) {
    for (int node : members.nodes()) {
      if (!digests.containsKey(node)) {
        return 0;
      }
    }
    for (int suspect : members.nodes()) {
      NavigableSet<Integer> others = new TreeSet<>();
      for (int node : members.nodes()) {
        if (node != suspect) {
          others.add(digests.get(node));
        }
      }
      if (members.votes(suspect)
          && members.majority(node -> node != suspect)
          && others.size() == 1
          && !others.contains(digests.get(suspect))) {
        return suspect;
      }
    }
    return 0;
  }
}
