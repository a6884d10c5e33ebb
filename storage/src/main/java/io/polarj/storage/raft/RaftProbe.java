package io.polarj.storage.raft;

import io.polarj.platform.loop.Probe;

/** Rare places of the consensus code; see {@link Probe}. */
public enum RaftProbe implements Probe {
  /** A merge fetched an entry that the candidate lacked. */
  MERGE_TOOK_ENTRY,
  /** A merge decided that an index stays empty. */
  MERGE_EMPTIED_INDEX,
  /** A merge kept to the end that an earlier, unfinished one had recorded. */
  MERGE_KEPT_RECORDED_END,
  /** A segment was closed by a replica that lacked decided entries below its end. */
  CLOSED_WITH_HOLES,
  /** A read came when the lease was over. */
  LEASE_EXPIRED_WHEN_READING,
  /** A vote for another replica is about to be stored and sent. */
  VOTE_GIVEN,
  /** A vote was refused because a leader was heard just now. */
  VOTE_REFUSED_FOR_LEADER,
  /** A deposed leader's message was answered with the newer term. */
  OLD_LEADER_TOLD,
  COPY_BEGUN,
  /** A copy leaves out what its receiver has applied itself. */
  COPY_OF_CHANGES,
  /** A copy went back to where its receiver was. */
  COPY_RESUMED,
  /** The log did not reach back to where a copy began: what was changed since follows. */
  COPY_ROUND_AGAIN,
  /** A receiver applied new entries during a copy. */
  COPY_REPLAYED_ENTRIES,
  /** A piece left out sectors that such entries had changed. */
  COPY_SKIPPED_REPLAYED,
  /** A round builds on the entries that were applied during the round before. */
  COPY_BUILT_ON_REPLAY,
  /** A receiver had a piece of a copy already. */
  COPY_FOUND_THE_SAME,
  /** A receiver had something else where a piece of a copy goes. */
  COPY_DIFFERS,
  /** A copy was given up because the log had overtaken it. */
  COPY_OVERTAKEN,
  /** A copy was given up because its sender was gone. */
  COPY_ABANDONED,
  /** A copy was given up because the receiver's disk had no room for it. */
  COPY_WITHOUT_ROOM,
  COPY_INSTALLED,
  /** A copy has come in place of entries in the log for which the disk had no room. */
  COPY_IN_PLACE_OF_LOG,
  /** An elected leader begins to serve. */
  LEADER_SERVES,
  LEADERSHIP_HANDED_OVER,
  /** A leader could not apply or merge what another voter has, and left leading to it. */
  LEADER_AT_A_STANDSTILL,
  MEMBERS_CHANGED,
  /** A retry of a write under way waits for it. */
  RETRY_JOINED,
  /** A retry of a write that was done long ago. */
  RETRY_RECOGNISED,
  RETRY_TOO_OLD,
  WRITE_FENCED,
  /** A follower had no room in its log for an entry. */
  ENTRY_REFUSED,
  /** A follower's disk had no block for an entry. */
  NO_ROOM_FOR_ENTRY,
  /** An entry came so far above a follower's decided prefix that it was dropped. */
  ENTRY_TOO_EARLY,
  /** A follower asked for entries that it lacked in the middle. */
  HOLES_REQUESTED
}
