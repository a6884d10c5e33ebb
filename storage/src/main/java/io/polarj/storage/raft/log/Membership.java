package io.polarj.storage.raft.log;

import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.StorageLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * The members of a group. The membership is part of a barrier and changes only with one
 * (INV-RAFT-10). It changes by one voter at a time, so that consecutive majorities intersect.
 *
 * @param number the term of the barrier that introduced it; 0 for the initial membership
 * @param voters the members that count towards a majority
 * @param learners the members that only receive the log
 */
public record Membership(long number, List<GroupMember> voters, List<GroupMember> learners) {
  /** The membership of a new replica that has not heard from a leader yet. */
  public static final Membership NONE = new Membership(0, List.of(), List.of());

  public Membership {
    voters = List.copyOf(voters);
    learners = List.copyOf(learners);
    TreeSet<Integer> nodes = new TreeSet<>();
    voters.forEach(member -> nodes.add(member.node()));
    learners.forEach(member -> nodes.add(member.node()));
    int size = voters.size() + learners.size();
    if (nodes.size() != size || size > StorageLimits.MAX_MEMBERS) {
      throw new IllegalArgumentException("members " + voters + ", learners " + learners);
    }
  }

  public static Membership first(List<GroupMember> voters) {
    return new Membership(0, voters, List.of());
  }

  /** A membership with the given node as its only voter and no learners. */
  public Membership alone(int node) {
    return new Membership(number, List.of(find(voters, node)), List.of());
  }

  public Membership numbered(long term) {
    return new Membership(term, voters, learners);
  }

  public boolean unknown() {
    return voters.isEmpty();
  }

  public boolean votes(int node) {
    return find(voters, node) != null;
  }

  public boolean learns(int node) {
    return find(learners, node) != null;
  }

  /** Whether more than half of the voters satisfy the predicate. */
  public boolean majority(IntPredicate predicate) {
    int count = 0;
    for (GroupMember voter : voters) {
      count += predicate.test(voter.node()) ? 1 : 0;
    }
    return count > voters.size() / 2;
  }

  /** Whether every majority of the voters includes one that satisfies the predicate. */
  public boolean everyMajorityIncludes(IntPredicate predicate) {
    return !majority(predicate.negate());
  }

  /** Voters and learners. */
  public List<GroupMember> all() {
    List<GroupMember> members = new ArrayList<>(voters);
    members.addAll(learners);
    return members;
  }

  /** Node numbers of voters and learners. */
  public int[] nodes() {
    return all().stream().mapToInt(GroupMember::node).toArray();
  }

  /** Whether both have the same voters and learners, ignoring addresses. */
  public boolean sameNodes(Membership other) {
    return nodes(voters).equals(nodes(other.voters))
        && nodes(learners).equals(nodes(other.learners));
  }

  /** The voter that is in the other membership but not in this one, or 0. */
  public int added(Membership other) {
    for (GroupMember voter : other.voters) {
      if (!votes(voter.node())) {
        return voter.node();
      }
    }
    return 0;
  }

  /** Whether the other membership may follow this one: at most one voter is added or removed. */
  public boolean mayBecome(Membership other) {
    TreeSet<Integer> difference = nodes(voters);
    for (int node : nodes(other.voters)) {
      if (!difference.remove(node)) {
        difference.add(node);
      }
    }
    return !other.unknown() && difference.size() <= 1;
  }

  private static TreeSet<Integer> nodes(List<GroupMember> members) {
    TreeSet<Integer> nodes = new TreeSet<>();
    members.forEach(member -> nodes.add(member.node()));
    return nodes;
  }

  private static GroupMember find(List<GroupMember> members, int node) {
    for (GroupMember member : members) {
      if (member.node() == node) {
        return member;
      }
    }
    return null;
  }
}
