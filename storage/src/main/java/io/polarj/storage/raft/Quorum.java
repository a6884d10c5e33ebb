package io.polarj.storage.raft;

import io.polarj.storage.protocol.GroupMember;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The other members as their leader knows them, and whether enough of them agree. The leader itself
 * always does; only a voter leads.
 *
 * <p>INV-RAFT-10: as long as the term's barrier is not final, the members before it must agree too.
 */
final class Quorum {
  /** A follower that has missed so many heartbeats is not counted on. */
  private static final long SILENT_BEATS = 3;

  private final Core core;
  private final int self;
  private final Membership former;
  private final Membership members;
  private final TreeMap<Integer, Progress> peers = new TreeMap<>();
  private final long voterBits;

  /**
   * @param former the members before the term's barrier
   * @param members those since then
   */
  Quorum(Core core, Membership former, Membership members) {
    this.core = core;
    this.self = core.self;
    this.former = former;
    this.members = members;
    for (Membership some : List.of(former, members)) {
      for (GroupMember member : some.all()) {
        int node = member.node();
        if (node != self && !peers.containsKey(node)) {
          peers.put(node, new Progress(node, peers.size() + 1, core.now()));
        }
      }
    }
    long mask = 1;
    for (GroupMember voter : members.voters()) {
      mask |= voter.node() == self ? 1 : 1L << peers.get(voter.node()).ordinal;
    }
    voterBits = core.plants(PlantedBug.LEARNERS_COUNT) ? -1 : mask;
  }

  Membership members() {
    return members;
  }

  /** All other members, voters or not. */
  Collection<Progress> peers() {
    return peers.values();
  }

  /** Null when the node is no member. */
  Progress peer(int node) {
    return peers.get(node);
  }

  /** The barrier is final: who was a member only before it hears nothing more. */
  void leaveFormer() {
    peers.keySet().removeIf(node -> !members.votes(node) && !members.learns(node));
  }

  /** Whether a majority of the members since the barrier is such. */
  boolean majority(Predicate<Progress> such) {
    return majority(members, such);
  }

  boolean formerMajority(Predicate<Progress> such) {
    return majority(former, such);
  }

  boolean bothMajorities(Predicate<Progress> such) {
    return majority(members, such) && majority(former, such);
  }

  private boolean majority(Membership some, Predicate<Progress> such) {
    return some.majority(node -> node == self || is(node, such));
  }

  List<Progress> otherVoters() {
    return peers.values().stream().filter(peer -> members.votes(peer.replica)).toList();
  }

  /** How many followers a majority needs besides the leader. */
  int neededFollowers() {
    return members.voters().size() / 2;
  }

  long silenceNanos() {
    return SILENT_BEATS * core.settings.heartbeatMillis() * 1_000_000L;
  }

  /** Whether the follower answers and takes new entries into its log. */
  boolean active(Progress peer) {
    return peer.barrierTerm == core.term()
        && !peer.copying()
        && core.now() - peer.heardNanos < silenceNanos();
  }

  /** See {@link RaftReplica#hasQuorum}. Runs for every write. */
  boolean hasQuorum(IntPredicate ready) {
    int active = 0;
    int activeAndReady = 0;
    boolean allReady = true;
    for (GroupMember voter : members.voters()) {
      if (voter.node() != self) {
        boolean isReady = ready.test(voter.node());
        allReady &= isReady;
        if (active(peers.get(voter.node()))) {
          active++;
          activeAndReady += isReady ? 1 : 0;
        }
      }
    }
    return active >= neededFollowers() ? activeAndReady >= neededFollowers() : allReady;
  }

  boolean othersFormMajority(IntPredicate ready) {
    return members.majority(node -> is(node, this::active) && ready.test(node));
  }

  long appliedByOthers() {
    return reachedBy(1, peer -> active(peer) ? peer.applied : 0);
  }

  /** The highest value that so many other voters have reached; 0 if there are fewer, or none. */
  long reachedBy(int count, ToLongFunction<Progress> value) {
    long[] values = otherVoters().stream().mapToLong(value).sorted().toArray();
    return count == 0 || count > values.length ? 0 : values[values.length - count];
  }

  /** Whether the node is a member, and such. */
  boolean is(int node, Predicate<Progress> such) {
    Progress peer = peers.get(node);
    return peer != null && such.test(peer);
  }

  /**
   * Whether an entry is decided.
   *
   * @param acknowledged bit by {@link Progress#ordinal}, 0 for the leader
   */
  boolean decides(long acknowledged) {
    return Long.bitCount(acknowledged & voterBits) > members.voters().size() / 2;
  }

  /** The newest round of heartbeats that a majority has answered; 0 for none, or without others. */
  long answeredRound() {
    return reachedBy(neededFollowers(), peer -> peer.round);
  }
}
