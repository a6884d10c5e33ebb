package io.polarj.storage.repair;

import io.polarj.storage.raft.log.Membership;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a leader knows of blocks that are not the same on all members though each is intact.
 *
 * <p>A verdict on who is odd holds for one term and one membership: a member that left and came
 * back has other bytes. A write can only end a difference, so a block that can not be compared
 * right now keeps the verdict it had. One loop only.
 */
final class Differences {
  /**
   * Of one block.
   *
   * @param members those that differ from the leader; never empty
   * @param odd the voter that is wrong as far as all the others agree, or 0
   */
  record Difference(TreeSet<Integer> members, int odd) {}

  private final TreeMap<Integer, Difference> byBlock = new TreeMap<>();
  private long term;
  private Membership members = Membership.NONE;

  /** Before a comparison: what was found in another term or of other members says less now. */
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

  /** Null when it is the same on all members, as far as it is known. */
  Difference at(int block) {
    return byBlock.get(block);
  }

  /** The first block from there on that is known to differ, or -1. */
  int next(int block) {
    Integer found = byBlock.ceilingKey(block);
    return found == null ? -1 : found;
  }

  /** Replaces what is known of the block; without members that differ there is nothing to know. */
  void put(int block, TreeSet<Integer> differing, int odd) {
    if (differing.isEmpty()) {
      byBlock.remove(block);
    } else {
      byBlock.put(block, new Difference(differing, odd));
    }
  }

  int blocks() {
    return byBlock.size();
  }

  /** The one voter that is odd in every block that differs; 0 when there is none. */
  int odd(long nowTerm, Membership nowMembers) {
    if (byBlock.isEmpty() || !holds(nowTerm, nowMembers)) {
      return 0;
    }
    int odd = byBlock.firstEntry().getValue().odd;
    return byBlock.values().stream().allMatch(one -> one.odd == odd) ? odd : 0;
  }

  /**
   * Who is odd in a block: the voter whose digest differs from those of all other members, which
   * agree with each other and are a majority of the voters without it. 0 when there is none, or
   * when a member's digest is missing.
   */
  static int odd(Membership members, Map<Integer, Integer> digests) {
    for (int node : members.nodes()) {
      if (!digests.containsKey(node)) {
        return 0;
      }
    }
    for (int suspect : members.nodes()) {
      TreeSet<Integer> others = new TreeSet<>();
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
