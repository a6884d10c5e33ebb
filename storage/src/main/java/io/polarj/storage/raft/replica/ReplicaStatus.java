package io.polarj.storage.raft.replica;

/**
 * A replica's own view of its state.
 *
 * @param serving whether it is the leader and serves clients
 * @param leaderHint the leader's replica ID, or 0 if unknown
 * @param committed the prefix that is committed and held
 * @param applied the prefix that is applied
 * @param trimmed the prefix that has been removed from the log
 */
public record ReplicaStatus(
    Role role,
    boolean serving,
    long term,
    int leaderHint,
    long barrierTerm,
    long last,
    long committed,
    long applied,
    long trimmed,
    long epoch) {

  /** The replica's role. It is not stored. */
  public enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER,
    FAILED
  }
}
