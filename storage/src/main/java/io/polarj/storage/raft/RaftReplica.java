package io.polarj.storage.raft;

import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.StorageLimits;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * One replica of one chunk, as the rest of the server sees it: checks what clients and PolarCtrl
 * want, and gives it to the leader, if this is one ({@link Roles}); takes the other members'
 * messages ({@link Inbox}). Sans-I/O; all methods are called on its loop.
 *
 * <p>In the data path: a client's write enters at {@link #write}, becomes durable for the client
 * when a majority acknowledged it in {@code Leader}, and reaches the blocks through {@code
 * ApplyQueue}.
 */
public final class RaftReplica {
  private final Roles roles;
  private final Core core;
  private final Inbox inbox;

  public RaftReplica(ReplicaSetup setup, RaftListener listener) {
    this.roles = new Roles(setup, listener);
    this.core = roles.core();
    this.inbox = new Inbox(roles, listener);
  }

  /**
   * While that is so, blocks of this replica are damaged: it gives the others time to stand for
   * election first, and stands only when none of them has won.
   */
  public void yieldWhile(BooleanSupplier blocksDamaged) {
    roles.yieldWhile(blocksDamaged);
  }

  /** Begins to take part. */
  public void start() {
    roles.start();
  }

  /** Ends all activity without a trace on disk, as a crash would. */
  public void close() {
    roles.close();
  }

  public void onMessage(RaftMessage message) {
    inbox.take(message);
  }

  // ---- clients

  public void write(WriteRequest request, ReplyCallback done) {
    int length = request.payload().length;
    boolean valid =
        inChunk(request.offset(), length, WriteRequest.MAX_BYTES)
            && request.request().sequence() > 0
            && request.snapshot() >= 0
            && request.request().settledBelow() <= request.request().sequence();
    if (!valid) {
      done.completed(Outcome.INVALID);
    } else {
      propose(proposals -> proposals.write(request, done), done);
    }
  }

  /** Forgets a range, which then reads as zeros; ordered and recognised like a write. */
  public void discard(RequestId request, long epoch, long offset, int length, ReplyCallback done) {
    discard(request, epoch, offset, length, 0, done);
  }

  /** As the other one, by a client that knows of that snapshot. */
  public void discard(
      RequestId request, long epoch, long offset, int length, int snapshot, ReplyCallback done) {
    boolean valid =
        inChunk(offset, length, Integer.MAX_VALUE)
            && request.sequence() > 0
            && request.settledBelow() <= request.sequence()
            && snapshot >= 0;
    if (!valid) {
      done.completed(Outcome.INVALID);
    } else {
      propose(proposals -> proposals.discard(request, epoch, offset, length, snapshot, done), done);
    }
  }

  /** Takes a snapshot. OK when that is applied, also long ago; NO_SNAPSHOT when it was deleted. */
  public void takeSnapshot(int snapshot, ReplyCallback done) {
    changeSnapshots(EntryKind.SNAPSHOT, snapshot, 0, done);
  }

  /** Forgets a snapshot, which can not be taken any more then. OK also when there is none. */
  public void deleteSnapshot(int snapshot, ReplyCallback done) {
    changeSnapshots(EntryKind.DELETE_SNAPSHOT, snapshot, snapshot, done);
  }

  /**
   * Makes what a snapshot shows the present content. OK when that is applied; NO_SNAPSHOT for one
   * that is not there; BUSY while something is written or restored.
   *
   * @param number above those of all snapshots taken so far; done once for each number
   */
  public void restore(int snapshot, int number, ReplyCallback done) {
    changeSnapshots(EntryKind.RESTORE, number, snapshot, done);
  }

  private void changeSnapshots(EntryKind kind, int number, int subject, ReplyCallback done) {
    if (number < 1 || number > StorageLimits.MAX_SNAPSHOT || subject < 0 || subject > number) {
      done.completed(Outcome.INVALID);
    } else {
      propose(proposals -> proposals.snapshot(kind, number, subject, done), done);
    }
  }

  /** Which snapshots there are after what is applied here. */
  public SnapshotSet snapshots() {
    return core.applies.snapshots();
  }

  /** The newest snapshot that has begun here: what is answered now may be later than that. */
  public int newestSnapshot() {
    int known = core.journal.clients().snapshots().newest();
    Leader leader = roles.leader();
    return leader == null ? known : Math.max(known, leader.proposals().newestSnapshot());
  }

  public void read(long offset, int length, ReadReplyCallback done) {
    read(0, offset, length, done);
  }

  /** Reads what a snapshot shows, or the present content when that is 0. */
  public void read(int snapshot, long offset, int length, ReadReplyCallback done) {
    Leader leader = roles.leader();
    if (!inChunk(offset, length, WriteRequest.MAX_BYTES)) {
      done.completed(Outcome.INVALID, null);
    } else if (leader == null || !leader.serving()) {
      done.completed(notLeading(), null);
    } else {
      leader.reads().read(snapshot, offset, length, done);
    }
  }

  /**
   * Tells the chunk an epoch. OK means: every write of a lower epoch that will ever take effect is
   * applied already.
   */
  public void fence(long epoch, ReplyCallback done) {
    propose(proposals -> proposals.fence(epoch, done), done);
  }

  private void propose(Consumer<Proposals> change, ReplyCallback done) {
    Leader leader = roles.leader();
    if (leader == null || !leader.serving()) {
      done.completed(notLeading());
    } else {
      change.accept(leader.proposals());
    }
  }

  private Outcome notLeading() {
    return roles.failed() ? Outcome.FAILED : Outcome.NOT_LEADER;
  }

  private boolean inChunk(long offset, int length, int most) {
    return length > 0
        && length <= most
        && length % WriteRequest.ALIGNMENT == 0
        && offset >= 0
        && offset % WriteRequest.ALIGNMENT == 0
        && offset <= core.store.size() - length;
  }

  // ---- who belongs to the group, and who leads it

  /**
   * Changes the group's members by at most one voter; addresses and learners may change along. Ends
   * with OK when the new ones are final, or are the members already; CONFLICT when the members are
   * not those of the number given (-1 for any); BUSY while another change is under way, a learner
   * that shall vote has not caught up, or this leader would have to go; INVALID for a greater step
   * or a voter that is no learner yet; UNKNOWN when leadership was lost in between.
   */
  public void changeMembers(
      List<GroupMember> voters, List<GroupMember> learners, long basis, ReplyCallback done) {
    if (roles.leader() == null) {
      done.completed(notLeading());
      return;
    }
    Membership wanted;
    try {
      wanted = new Membership(0, voters, learners);
    } catch (IllegalArgumentException malformed) {
      done.completed(Outcome.INVALID);
      return;
    }
    roles.leader().change(Reconfiguration.of(wanted, basis, done));
    int successor = wanted.votes(core.self) ? 0 : successor(node -> true);
    if (successor != 0) {
      transfer(successor, outcome -> {});
    }
  }

  /**
   * Hands leadership to another voter that has caught up. OK says that it was asked to take over,
   * and that this replica leads no more.
   */
  public void transfer(int successor, ReplyCallback done) {
    Leader leader = roles.leader();
    if (leader == null) {
      done.completed(notLeading());
    } else {
      leader.change(Reconfiguration.transfer(successor, done));
    }
  }

  /**
   * Every other voter is gone for good, as an operator says: this one goes on alone with what it
   * has. Writes that only the others had are lost, though acknowledged. OK when it serves, also if
   * it has for long; BUSY while a leader is there or was heard just now; INVALID when this replica
   * is no voter or lacks decided entries itself.
   */
  public void goOnAlone(ReplyCallback done) {
    roles.goOnAlone(done);
  }

  /** The newest members known to be final; {@link Membership#NONE} when none are yet. */
  public Membership finalMembers() {
    return roles.finalMembers();
  }

  // ---- the followers, as their leader sees them

  /**
   * Whether this leader and the active followers that are {@code ready} form a majority. While too
   * few are active for any majority, all other voters must be ready. True on a follower.
   */
  public boolean hasQuorum(IntPredicate ready) {
    return roles.leader() == null || roles.leader().quorum().hasQuorum(ready);
  }

  /** Whether the active followers that are {@code ready} form a majority without this leader. */
  public boolean othersFormMajority(IntPredicate ready) {
    return roles.leader() != null && roles.leader().quorum().othersFormMajority(ready);
  }

  /** The highest index that an active voter other than this leader has applied, or 0. */
  public long appliedByOthers() {
    return roles.leader() == null ? 0 : roles.leader().quorum().appliedByOthers();
  }

  /** The most advanced active voter that is {@code suitable} and could take over now, or 0. */
  public int successor(IntPredicate suitable) {
    return roles.leader() == null ? 0 : roles.leader().successor(suitable);
  }

  // ---- state, for reports and checks

  /** Whether it leads, be it serving already or not. */
  public boolean leads() {
    return roles.leader() != null;
  }

  public ReplicaStatus status() {
    return roles.status();
  }

  /** The members since the newest barrier known here; they may not be final yet. */
  public Membership members() {
    return core.members();
  }

  /** Everything up to here is applied. */
  public long applied() {
    return core.applies.applied();
  }

  /** Which entries the blocks hold, for whoever makes them durable to remember. */
  public AppliedEntries appliedEntries() {
    return core.applies.appliedEntries();
  }

  /** At or above the index of every entry applied so far that touches the range. */
  public long appliedThrough(long offset, int length) {
    return core.applies.appliedThrough(offset, length);
  }

  /** Whether the log holds every index above that one, and none of them touches the range. */
  public boolean untouchedAbove(long index, long offset, int length) {
    return core.applies.untouchedAbove(index, offset, length);
  }

  /** Whether what the log held at the start is applied again: before, blocks may be newer. */
  public boolean replayed() {
    return core.applies.replayed();
  }

  /** The header of a decided entry that is still in the log, else null. */
  public EntryHeader decidedEntry(long index) {
    Slot slot = core.journal.slot(index);
    return slot != null && slot.decided ? slot.header : null;
  }

  /**
   * Trims the log so that only {@code retain} applied entries stay, when the disk runs short of log
   * space. Returns at once; nothing happens while a trim is under way.
   */
  public void trim(int retain) {
    trimUpTo(core.applies.applied() - retain);
  }

  /**
   * Trims the log up to the index, as far as that is applied here and no follower that keeps up
   * still needs it. Returns at once; nothing happens while a trim is under way.
   */
  public void trimUpTo(long wanted) {
    trimUpTo(wanted, false);
  }

  /**
   * @param urgent retain entries only for followers that the majority needs; the others get a copy
   */
  public void trimUpTo(long wanted, boolean urgent) {
    roles.trimmer().trimUpTo(wanted, urgent);
  }
}
