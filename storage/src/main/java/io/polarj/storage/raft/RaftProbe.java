package io.polarj.storage.raft;

import io.polarj.platform.loop.Probe;

/** Rare events in the consensus code. The names are exported as metrics. See {@link Probe}. */
public enum RaftProbe implements Probe {
  /** A merge fetched an entry that the candidate lacked. */
  MERGE_TOOK_ENTRY,
  /** A merge filled an index with a no-op. */
  MERGE_EMPTIED_INDEX,
  /** A merge kept the segment end that an earlier, unfinished merge had recorded. */
  MERGE_KEPT_RECORDED_END,
  /** A replica closed a segment although it lacked committed entries below its end. */
  CLOSED_WITH_HOLES,
  /** A read arrived after the lease had expired. */
  LEASE_EXPIRED_WHEN_READING,
  /** A vote for another replica is about to be stored and sent. */
  VOTE_GIVEN,
  /** A vote was refused because of recent contact with a leader. */
  VOTE_REFUSED_FOR_LEADER,
  /** A deposed leader's message was answered with the newer term. */
  OLD_LEADER_TOLD,
  COPY_BEGUN,
  /** A copy skipped the blocks that its receiver had up to date. */
  COPY_OF_CHANGES,
  /** A copy moved to its receiver's position. */
  COPY_RESUMED,
  /** The log was trimmed past the start of a copy, so another round follows. */
  COPY_ROUND_AGAIN,
  /** A receiver applied new entries during a copy. */
  COPY_REPLAYED_ENTRIES,
  /** A piece skipped sectors that such entries had changed. */
  COPY_SKIPPED_REPLAYED,
  /** A round built on the entries replayed during the previous round. */
  COPY_BUILT_ON_REPLAY,
  /** A receiver's data matched the digest of a piece. */
  COPY_FOUND_THE_SAME,
  /** A receiver's data differed from the digest of a piece. */
  COPY_DIFFERS,
  /** A copy was abandoned because the log had overtaken it. */
  COPY_OVERTAKEN,
  /** A copy was abandoned because its sender had stopped. */
  COPY_ABANDONED,
  /** A copy was abandoned because the receiver was out of space. */
  COPY_WITHOUT_ROOM,
  COPY_INSTALLED,
  /** A copy replaced log entries that the receiver had no space to apply. */
  COPY_IN_PLACE_OF_LOG,
  /** An elected leader begins to serve. */
  LEADER_SERVES,
  /** The leader of an idle group stopped its heartbeats. */
  GROUP_QUIESCED,
  LEADERSHIP_HANDED_OVER,
  /** A leader that could not apply or merge entries transferred leadership. */
  LEADER_AT_A_STANDSTILL,
  MEMBERS_CHANGED,
  /** A retry joined the original write, which was still in flight. */
  RETRY_JOINED,
  /** A retry of a completed write was detected. */
  RETRY_RECOGNISED,
  RETRY_TOO_OLD,
  WRITE_FENCED,
  /** A follower had no log space for an entry. */
  ENTRY_REFUSED,
  /** A follower had no free block for an entry. */
  NO_ROOM_FOR_ENTRY,
  /** A follower dropped an entry beyond its accept window. */
  ENTRY_TOO_EARLY,
  /** A follower requested the entries for holes in its log. */
  HOLES_REQUESTED
}
