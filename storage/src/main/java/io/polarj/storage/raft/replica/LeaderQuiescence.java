package io.polarj.storage.raft.replica;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides when a serving leader may stop its heartbeats: clients have left the group alone, and
 * every member has either applied the whole log or stopped answering. The read lease then expires
 * as usual, so quiescence cannot affect safety (INV-RAFT-8).
 */
final class LeaderQuiescence {
  /** A member is absent if it has answered none of this many heartbeats. */
  private static final int ABSENT_ROUNDS = 4;

  private final Core core;
  private final Quorum quorum;
  private List<Integer> followers = List.of();

  /** Answers up to this round predate the start of service or the last quiescence. */
  private long staleRound;

  LeaderQuiescence(Core core, Quorum quorum) {
    this.core = core;
    this.quorum = quorum;
  }

  /** Called when serving starts. Only a later heartbeat says that the membership is final. */
  void open(long round) {
    staleRound = round;
  }

  /** Asks the followers to quiesce if the group may. {@code round} is the last heartbeat's. */
  boolean begin(NodeWatch watch, long round) {
    long last = core.journal.last();
    if (core.applies.applied() < last || !quorum.members().learners().isEmpty()) {
      return false;
    }
    List<Integer> current = new ArrayList<>();
    for (Progress peer : quorum.peers()) {
      if (isCurrent(peer, last) && watch.watches(peer.replica)) {
        current.add(peer.replica);
      } else if (!isAbsent(peer, round)) {
        return false;
      }
    }
    if (current.size() < quorum.neededFollowers()) {
      return false;
    }
    followers = List.copyOf(current);
    staleRound = round;
    watch.quiesced(followers, core.term(), last);
    return true;
  }

  private boolean isCurrent(Progress peer, long last) {
    return quorum.active(peer) && peer.round > staleRound && peer.applied == last;
  }

  private boolean isAbsent(Progress peer, long round) {
    return !peer.copying() && round - Math.max(peer.round, staleRound) >= ABSENT_ROUNDS;
  }

  boolean hasAbsentMember() {
    return followers.size() < quorum.peers().size();
  }

  /** Counts contact with the followers' nodes as contact with them, and wakes them. */
  void end(NodeWatch watch) {
    followers.forEach(node -> quorum.peer(node).wasCurrentAt(watch.heardNanos(node)));
    watch.woke(followers);
  }
}
