package io.polarj.storage.raft.replica;

import io.polarj.storage.raft.copy.CopySender;
import io.polarj.storage.raft.message.RaftMessage;

/** What the leader knows of one other member. */
final class Progress {
  /** The log is no longer retained for a lagging follower that makes no progress for this long. */
  private static final long STALL_TIMEOUT_NANOS = 5_000_000_000L;

  final int replica;
  final int ordinal;
  long barrierTerm = -1;
  long closeBallot;
  long committed;
  long applied;
  long round;
  long heardNanos;
  CopySender copy;

  /**
   * Whether the member needs the copy despite its commit index, because it cannot apply its log.
   */
  boolean stuck;

  private long advancedNanos;

  Progress(int replica, int ordinal, long nowNanos) {
    this.replica = replica;
    this.ordinal = ordinal;
    this.heardNanos = nowNanos;
    this.advancedNanos = nowNanos;
  }

  void update(RaftMessage.Status status, long ownDecided, long nowNanos) {
    if (status.barrierTerm() == 0 && barrierTerm > 0) { // a learner that has been recreated
      barrierTerm = 0;
      closeBallot = 0;
      committed = 0; // a copy in progress continues; the new replica requests it from the start
    }
    heardNanos = nowNanos;
    if (status.committed() > committed || status.committed() >= ownDecided) {
      advancedNanos = nowNanos;
    }
    barrierTerm = Math.max(barrierTerm, status.barrierTerm());
    closeBallot = Math.max(closeBallot, status.closeBallot());
    committed = Math.max(committed, status.committed());
    applied = status.applied();
    round = Math.max(round, status.round());
  }

  /** Records that the member was running and had the whole log at that time. */
  void wasCurrentAt(long nanos) {
    heardNanos = Math.max(heardNanos, nanos);
    advancedNanos = heardNanos;
  }

  /** Records progress of a full copy to this member. */
  void copied(long nowNanos) {
    advancedNanos = nowNanos;
  }

  boolean copying() {
    return copy != null && !copy.finished();
  }

  /** Whether the member responds and makes progress, so that the log must be retained for it. */
  boolean keepsUp(long nowNanos, long silenceNanos) {
    return nowNanos - heardNanos < silenceNanos && nowNanos - advancedNanos < STALL_TIMEOUT_NANOS;
  }
}
