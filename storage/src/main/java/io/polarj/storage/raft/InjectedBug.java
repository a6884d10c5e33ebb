package io.polarj.storage.raft;

/** Bugs that a {@link BugInjector} switches on to verify that the checkers detect them. */
public enum InjectedBug {
  /** A merge accepts entries of any segment, and leaves holes that a later replica can fill. */
  REVIVE_GHOST,
  /** Overlapping entries are applied in arrival order. */
  APPLY_OVERLAPPING_OUT_OF_ORDER,
  /** Writes with a fenced epoch are accepted. */
  ACCEPT_OLD_EPOCH,
  /** Reads are served without lease or quorum. */
  READ_WITHOUT_LEASE,
  /** A retried write is treated as a new one. */
  FORGET_REQUEST_IDS,
  /** A read does not wait for committed writes that are not applied yet. */
  READ_AROUND_UNAPPLIED,
  /** A replica votes twice in a term. */
  VOTE_TWICE,
  /** A candidate reports itself as the leader until its next event. */
  LEAD_FOR_AN_EVENT,
  /** The leader commits an entry that only it holds. */
  COMMIT_WITHOUT_MAJORITY,
  /** A vote reply lists only the first few entries. */
  CAP_VOTE_REPORT,
  /** Proposals are logged in batches, and a retry of one not yet logged is acknowledged. */
  ACKNOWLEDGE_UNLOGGED_COPY,
  /** Proposals are logged in batches, whose entries are missing from each other's conflict sets. */
  BLIND_BATCHES,
  /** Sectors read from the disk are not verified. */
  TRUST_CORRUPT_BLOCK,
  /** A vote is sent before it is durable. */
  VOTE_BEFORE_DURABLE,
  /** A restarted replica forgets its vote, and may vote again at once. */
  FORGET_VOTE,
  /** A restarted replica forgets the term that it promised. */
  FORGET_TERM,
  /** A follower acknowledges an entry before it is durable. */
  ACKNOWLEDGE_BEFORE_DURABLE,
  /** A voter that has lost its disk participates normally. */
  WIPED_VOTER_TAKES_PART,
  /** Acknowledgements from learners count towards a majority. */
  LEARNERS_COUNT,
  /** A lease starts when the reply arrives instead of when the heartbeat was sent. */
  LEASE_FROM_ANSWER,
  /** A replica votes although it has recently heard from a leader. */
  VOTE_DESPITE_LEADER,
  /** A restarted replica votes at once, ignoring any lease that it granted. */
  VOTE_RIGHT_AFTER_START,
  /** A leader stores its barrier before a majority has closed the segment. */
  BARRIER_BEFORE_CLOSE,
  /** A full copy is installed before its blocks are durable. */
  COPY_BEFORE_DURABLE,
  /** The log is trimmed before the blocks are durable. */
  TRIM_BEFORE_DURABLE,
  /** A new leader forgets the fencing epoch. */
  FORGET_EPOCH,
  /** A read is confirmed by a heartbeat round that began before it. */
  READ_BY_OLD_ROUND,
  /** The WAL confirms records before they are flushed. */
  LOG_BEFORE_FLUSH,
  /** A checkpoint takes effect before the blocks that it covers are flushed. */
  CHECKPOINT_BEFORE_FLUSH,
  /** A repair accepts a peer's data regardless of its age. */
  REPAIR_FROM_STALE_PEER,
  /** A write that carries a newer snapshot number does not start the next era. */
  SNAPSHOT_AFTER_NEWER_WRITE,
  /** A write overwrites the content of a snapshot. */
  SKIP_COPY_ON_WRITE,
  /** A clone starts while its base data is durable only in the log. */
  CLONE_BEFORE_DURABLE,
  /** A short-circuit read accepts whatever the local disk has. */
  TRUST_LOCAL_COPY,
  /** A client keeps its read indexes across a refresh. */
  KEEP_READ_INDEX,
  /** A follower compares the read index with its last entry instead of its applied prefix. */
  READ_BEYOND_APPLIED_PREFIX,
  /** A client assumes that its overlapping writes were logged in the order of their calls. */
  IGNORE_WRITE_ORDER,
  /** PolarCtrl returns leadership to a slow disk on the writer's host. */
  LEAD_ON_SLOW_DISK
}
