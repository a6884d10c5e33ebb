package io.polarj.pfs.polarswitch;

import io.polarj.storage.protocol.GroupMember;
import java.util.List;

/**
 * The members of one chunk and its presumed leader.
 *
 * <p>A member that timed out is suspected for a while. During that time hints from PolarCtrl or a
 * follower cannot make it the leader again, because both keep naming a dead leader until they
 * detect the failure. A leader that timed out for another chunk is only doubted: the next request
 * asks another member first, and follows its hint.
 */
final class Route {
  private static final long SUSPICION_NANOS = 1_000_000_000L;

  private List<GroupMember> members;
  private int leader;
  private int cursor;
  private int suspect;
  private long suspectUntilNanos;
  private int doubted;
  private int proven;
  private long confirmations;

  Route(List<GroupMember> members, int leader) {
    this.members = members;
    this.leader = leader;
  }

  /** Applies a route from PolarCtrl. Its leader is less recent than one learned from replies. */
  void update(List<GroupMember> newMembers, int newLeader, long nowNanos) {
    members = newMembers;
    if (leader != 0 && find(leader) == null) {
      leader = 0;
    }
    if (leader == 0 && newLeader != doubted) {
      hinted(newLeader, nowNanos);
    }
  }

  /**
   * Returns the leader if known, otherwise the next member in round-robin order, skipping a
   * suspected member if there is another. Returns null if the chunk has no members.
   */
  GroupMember target(long nowNanos) {
    GroupMember known = leader == 0 ? null : find(leader);
    if (known != null || members.isEmpty()) {
      return known;
    }
    GroupMember next = members.get(Math.floorMod(cursor, members.size()));
    return suspected(next.node(), nowNanos)
        ? members.get(Math.floorMod(cursor + 1, members.size()))
        : next;
  }

  /** Returns a member on that host, or null if there is none or the presumed leader is there. */
  GroupMember followerOn(String host) {
    GroupMember follower = null;
    for (GroupMember member : members) {
      if (member.address().host().equals(host)) {
        if (member.node() == leader) {
          return null;
        }
        follower = member;
      }
    }
    return follower;
  }

  boolean hasLeader() {
    return leader != 0;
  }

  /** Records that a member served a request that only the leader can serve. */
  void confirmed(int node) {
    leader = node;
    doubted = 0;
    if (proven != node) {
      proven = node;
      confirmations++;
    }
    if (suspect == node) {
      suspect = 0;
    }
  }

  /** Returns how many times a new leader has been confirmed. */
  long confirmations() {
    return confirmations;
  }

  /**
   * Returns whether a leader other than {@code node} was confirmed since {@link #confirmations}
   * returned {@code count}.
   */
  boolean provenSince(long count, int node) {
    return confirmations != count && proven != 0 && proven != node;
  }

  /** Records that a member is not the leader. */
  void refused(int node) {
    if (leader == node) {
      leader = 0;
    }
    if (proven == node) {
      proven = 0;
    }
    moveOn(node);
  }

  /** Records that a member did not reply. */
  void silent(int node, long nowNanos) {
    suspect = node;
    suspectUntilNanos = nowNanos + SUSPICION_NANOS;
    refused(node);
  }

  /** Records that a ChunkServer did not reply for another chunk. */
  void doubt(int node) {
    if (leader == node) {
      doubted = node;
      leader = 0;
      moveOn(node);
    }
  }

  /** Applies a leader hint. Returns false if the node is unknown or suspected. */
  boolean hinted(int node, long nowNanos) {
    if (node == 0 || suspected(node, nowNanos) || find(node) == null) {
      return false;
    }
    leader = node;
    return true;
  }

  private boolean suspected(int node, long nowNanos) {
    return node == suspect && nowNanos - suspectUntilNanos < 0;
  }

  boolean knows(int node) {
    return find(node) != null;
  }

  private void moveOn(int node) {
    for (int i = 0; i < members.size(); i++) {
      if (members.get(i).node() == node) {
        cursor = i + 1;
      }
    }
  }

  private GroupMember find(int node) {
    for (GroupMember member : members) {
      if (member.node() == node) {
        return member;
      }
    }
    return null;
  }
}
