package io.polarj.storage.raft.log;

import io.polarj.storage.protocol.GroupTerm;

/**
 * The durable state of a replica, apart from its entries.
 *
 * @param term the highest term (ballot) that it has promised; a {@link GroupTerm}
 * @param votedFor the replica that it voted for in that term, or 0
 * @param barrierTerm the term of its current segment
 * @param barrierStart the first index of that segment; all lower entries are committed and held
 * @param closeBallot the ballot under which it last agreed to close the segment, or 0
 * @param closeEnd the last index of the segment in that agreement
 * @param committed a lower bound on the prefix that is committed, held, and free of no-ops in the
 *     segment; recorded with every barrier, and periodically while the segment's leader serves
 * @param members the membership since that barrier; {@link Membership#NONE} before the first
 */
public record HardState(
    long term,
    int votedFor,
    long barrierTerm,
    long barrierStart,
    long closeBallot,
    long closeEnd,
    long committed,
    Membership members) {
  public static final HardState INITIAL = new HardState(0, 0, 0, 1, 0, 0, 0, Membership.NONE);

  /** The state after forcing the group to continue with the survivors alone. */
  public HardState afterLoss(Membership survivors) {
    return withTerm(GroupTerm.afterLoss(term), 0).withMembers(survivors);
  }

  /**
   * Whether the group has lost its majority and this replica has stored no barrier since. Committed
   * entries may then be on a single survivor.
   */
  public boolean recovering() {
    return GroupTerm.losses(term) > GroupTerm.losses(barrierTerm);
  }

  /**
   * Whether the given term belongs to a group that accepted a loss and continued without this
   * replica, which may hold abandoned writes. A new replica is judged by the first membership that
   * it received.
   */
  public boolean abandonedBy(long otherTerm) {
    long known = GroupTerm.losses(Math.max(term, members.number()));
    return !members.unknown() && GroupTerm.losses(otherTerm) > known;
  }

  public HardState withTerm(long newTerm, int newVote) {
    return new HardState(
        newTerm, newVote, barrierTerm, barrierStart, closeBallot, closeEnd, committed, members);
  }

  public HardState withBarrier(long newTerm, long newStart, Membership newMembers) {
    return new HardState(term, votedFor, newTerm, newStart, 0, 0, committed, newMembers);
  }

  public HardState withClose(long ballot, long end) {
    return new HardState(
        term, votedFor, barrierTerm, barrierStart, ballot, end, committed, members);
  }

  HardState withCommitted(long newDecided) {
    return new HardState(
        term, votedFor, barrierTerm, barrierStart, closeBallot, closeEnd, newDecided, members);
  }

  public HardState withMembers(Membership newMembers) {
    return new HardState(
        term, votedFor, barrierTerm, barrierStart, closeBallot, closeEnd, committed, newMembers);
  }
}
