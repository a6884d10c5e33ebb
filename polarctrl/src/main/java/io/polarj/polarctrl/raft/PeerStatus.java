package io.polarj.polarctrl.raft;

import java.util.Optional;

/**
 * The report of an instance about itself.
 *
 * @param member its member ID; empty if its directory cannot be read
 * @param group the group that it has joined
 * @param externalDatabase whether it is configured with an external database
 * @param eligible whether it has the state and hears a majority of the storage hosts
 * @param appliedIndex the last log entry that it has applied
 * @param failure why it cannot take part, or empty
 */
record PeerStatus(
    String member,
    Optional<StoreGroup> group,
    Role role,
    boolean externalDatabase,
    boolean eligible,
    long appliedIndex,
    String failure) {
  /** The state of its Raft server. The names are sent. */
  enum Role {
    STOPPED,
    FOLLOWER,
    LEADER
  }

  /** Whether it is certain that the instance holds no part of any store. */
  boolean blank() {
    return !member.isEmpty() && group.isEmpty() && failure.isEmpty();
  }

  boolean runsIn(StoreGroup other) {
    return role != Role.STOPPED && group.filter(own -> own.id() == other.id()).isPresent();
  }
}
