package io.polarj.storage.raft.message;

import io.polarj.platform.net.Message;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.raft.log.LogEntry;
import io.polarj.storage.raft.log.Membership;

/**
 * The messages between the replicas of a group. Each carries the group (chunk), and the sender's
 * replica ID and term.
 */
public sealed interface RaftMessage extends Message {
  /** The approximate size of a message or an entry, excluding payloads. */
  int SMALL_BYTES = 256;

  ChunkId group();

  int from();

  long term();

  /** The approximate size on the wire. */
  default int roughBytes() {
    return SMALL_BYTES;
  }

  private static int roughBytes(LogEntry[] entries) {
    int bytes = SMALL_BYTES;
    for (LogEntry entry : entries) {
      bytes += SMALL_BYTES + entry.payload().length;
    }
    return bytes;
  }

  /**
   * Requests a vote, or a pre-vote, in {@code term}.
   *
   * @param barrierTerm the term of the candidate's barrier
   * @param committed the candidate's committed prefix; the voter reports its entries above it
   * @param transferred whether the leader requested this election and has ended its lease, so that
   *     recent contact with it is no reason to refuse
   */
  record VoteRequest(
      ChunkId group,
      int from,
      long term,
      boolean preVote,
      long barrierTerm,
      long committed,
      boolean transferred)
      implements RaftMessage {}

  /**
   * Grants or refuses a vote, and lists the voter's entries of the candidate's segment.
   *
   * @param forTerm the term of the request
   * @param closeBallot the ballot of the voter's recorded segment end, or 0
   * @param indices the voter's entries above the candidate's committed prefix
   * @param ballots the ballot of each entry, or {@link Long#MAX_VALUE} if it is known to be
   *     committed
   * @param empty whether each entry is a no-op
   */
  record VoteReply(
      ChunkId group,
      int from,
      long term,
      long forTerm,
      boolean preVote,
      boolean granted,
      long barrierTerm,
      long closeBallot,
      long closeEnd,
      long[] indices,
      long[] ballots,
      boolean[] empty)
      implements RaftMessage {}

  /**
   * The leader's heartbeat, sent from its election on.
   *
   * @param round numbers the heartbeats of the term; the reply repeats it
   * @param start the first index of the term's segment once the previous one is closed, otherwise 0
   * @param members the membership from that barrier on
   * @param serving whether a majority has stored the barrier, which makes it final
   * @param last the leader's last index
   * @param committed the leader's committed prefix
   * @param committedBits the committed entries above it: bit b of word w is {@code committed + 1 +
   *     64 w + b}
   * @param awaited whether a request waits for the reply, so that neither may be delayed for
   *     batching
   */
  record Heartbeat(
      ChunkId group,
      int from,
      long term,
      long round,
      long start,
      Membership members,
      boolean serving,
      long last,
      long committed,
      long[] committedBits,
      boolean awaited)
      implements RaftMessage {}

  /** Asks the receiver to campaign at once. The sender has stepped down. */
  record TakeOver(ChunkId group, int from, long term) implements RaftMessage {}

  /**
   * A follower's state, sent in reply to a heartbeat and after changes that the leader waits for.
   * Reports only durable state, except for {@code applied}.
   *
   * @param round the newest heartbeat round received in this term
   * @param applied the follower's applied prefix
   * @param awaited whether the leader is waiting for this message
   */
  record Status(
      ChunkId group,
      int from,
      long term,
      long round,
      long barrierTerm,
      long closeBallot,
      long committed,
      long applied,
      boolean awaited)
      implements RaftMessage {}

  /**
   * Asks the follower to close the segment under ballot {@code term}. The segment ends at {@code
   * end}. The indexes in {@code empty} hold no-ops, and the others above {@link #base} hold the
   * entries of the segment's leader.
   *
   * @param served the prefix committed while the segment's leader was serving; any entry of the
   *     segment that a follower holds in it is the committed one
   * @param trimmed the committed prefix that the sender has removed from its log
   */
  record Close(
      ChunkId group,
      int from,
      long term,
      long segment,
      long segmentStart,
      Membership segmentMembers,
      long served,
      long trimmed,
      long end,
      long[] empty)
      implements RaftMessage {

    /** The committed prefix whose entries this message does not describe. */
    public long base() {
      return Math.max(Math.max(served, trimmed), segmentStart - 1);
    }
  }

  /**
   * New entries of the leader's term, or entries that the follower requested.
   *
   * @param committed as in {@link Heartbeat}
   */
  record Append(
      ChunkId group,
      int from,
      long term,
      long start,
      long last,
      long committed,
      long[] committedBits,
      LogEntry[] entries)
      implements RaftMessage {
    @Override
    public int roughBytes() {
      return RaftMessage.roughBytes(entries);
    }
  }

  /** These entries of segment {@code term} are durable at the sender under ballot {@code term}. */
  record AppendAck(ChunkId group, int from, long term, long[] indices) implements RaftMessage {}

  /**
   * Requests missing entries from the leader or, during a merge, from a voter. An empty request
   * asks the leader for a full copy.
   */
  record Need(ChunkId group, int from, long term, long[] indices) implements RaftMessage {}

  /** Entries for a merging leader. */
  record Supply(ChunkId group, int from, long term, LogEntry[] entries) implements RaftMessage {
    @Override
    public int roughBytes() {
      return RaftMessage.roughBytes(entries);
    }
  }

  /**
   * A piece of a full copy.
   *
   * @param snapshot the index that the copy represents; the same in all pieces of a round
   * @param since the round sends the changes above this index, which is that of the previous round
   *     or the receiver's applied prefix; 0 to send everything; {@link #ASKS} until the receiver
   *     has reported its state
   * @param era the era whose content is sent: that of a snapshot, and finally the current one
   * @param before the newest earlier era that has a snapshot and must be preserved, or 0
   * @param start the end of the previous piece
   * @param same whether the receiver already has the content from {@code start} to {@code offset},
   *     from era {@code before} or from {@code since}; otherwise that range is unwritten
   * @param last whether the piece ends the copy; its era is one above the last
   * @param offset the position of the bytes; the chunk's size in the last piece
   * @param length the length of the data
   * @param bytes the data, or empty if a digest is sent instead
   * @param digest the SHA-256 with which the receiver compares its own data, or empty
   * @param state the Raft snapshot's state in the last piece, otherwise empty
   * @param written in the first piece of an era, a little-endian bitmap of the 64 KiB blocks that
   *     hold data, of at least one byte; otherwise empty. Bits beyond the chunk are ignored.
   */
  record CopyPiece(
      ChunkId group,
      int from,
      long term,
      long snapshot,
      long since,
      int era,
      int before,
      long start,
      boolean same,
      boolean last,
      long offset,
      int length,
      byte[] bytes,
      int crc,
      byte[] digest,
      byte[] state,
      byte[] written)
      implements RaftMessage {
    public static final long ASKS = -1;

    @Override
    public int roughBytes() {
      return SMALL_BYTES + bytes.length + state.length;
    }

    public boolean asks() {
      return since == ASKS;
    }

    public boolean compares() {
      return digest.length > 0;
    }
  }

  /**
   * Requests the piece of an era that starts at {@code next}. The receiver has everything before
   * it, so position 0 may also restart the copy.
   *
   * @param since the index that a round can build on, or 0
   * @param era the lowest incomplete era
   * @param held whether the receiver has data at that position and wants the digest first
   * @param installed whether the copy is complete and durable
   */
  record CopyAck(
      ChunkId group,
      int from,
      long term,
      long snapshot,
      long since,
      int era,
      long next,
      boolean held,
      boolean installed)
      implements RaftMessage {}
}
