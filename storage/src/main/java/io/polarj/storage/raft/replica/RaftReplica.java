package io.polarj.storage.raft.replica;

import io.polarj.storage.protocol.FollowerRead;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.GroupTerm;
import io.polarj.storage.protocol.ReadIndexReply;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.ReadReplyCallback;
import io.polarj.storage.raft.ReplyCallback;
import io.polarj.storage.raft.RequestId;
import io.polarj.storage.raft.WriteRequest;
import io.polarj.storage.raft.log.AppliedEntries;
import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.EntryKind;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.log.Slot;
import io.polarj.storage.raft.log.SnapshotSet;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;

/**
 * The public interface of one chunk replica. Validates requests from clients and PolarCtrl and
 * passes them to the leader role ({@link Roles}), and receives the other members' messages ({@link
 * Inbox}). Sans-I/O: all methods are called on the replica's loop.
 *
 * <p>A client's write enters at {@link #write}, is committed in {@code Leader} when a majority has
 * acknowledged it, and reaches the blocks through {@code ApplyQueue}.
 */
public final class RaftReplica {
  private final Roles roles;
  private final Core core;
  private final Inbox inbox;
  private final long firstIncarnation;

  public RaftReplica(ReplicaSetup setup, RaftListener listener) {
    this.roles = new Roles(setup, listener);
    this.core = roles.core();
    this.inbox = new Inbox(roles, listener);
    this.firstIncarnation = 1 + core.random.split("incarnation " + core.now()).nextLong(1L << 62);
  }

  /**
   * Delays this replica's campaigns while its blocks are damaged, so that another voter can win
   * first.
   */
  public void yieldWhile(BooleanSupplier blocksDamaged) {
    roles.yieldWhile(blocksDamaged);
  }

  /** Starts the replica as a follower. */
  public void start() {
    roles.start();
  }

  /** Stops the replica without writing to disk, as a crash would. */
  public void close() {
    roles.close();
  }

  public void onMessage(RaftMessage message) {
    inbox.take(message);
  }

  // ---- quiescence

  /** Lets the replica stop its timers while the group is idle. */
  public void allowQuiescence(NodeWatch watch) {
    roles.allowQuiescence(watch);
  }

  /** Makes a replica that has just started quiescent. The caller must {@link #wake} it later. */
  public void deferElection() {
    roles.suspend();
  }

  /** Quiesces a follower if its log matches its leader's. Returns whether it is quiescent. */
  public boolean quiesce(long term, long lastIndex) {
    return roles.quiesceFollower(term, lastIndex);
  }

  /** Restarts the timers of a quiescent replica. */
  public void wake() {
    roles.wake();
  }

  /** Whether no client uses the replica, while many groups of its node are awake. */
  public boolean inBackground() {
    return roles.inBackground();
  }

  public boolean quiescent() {
    return roles.quiescent();
  }

  // ---- clients

  public void write(WriteRequest request, ReplyCallback done) {
    int length = request.length();
    boolean valid =
        inChunk(request.offset(), length, WriteRequest.MAX_BYTES)
            && request.request().sequence() > 0
            && request.snapshot() >= 0
            && request.request().settledBelow() <= request.request().sequence();
    if (!valid) {
      done.completed(Outcome.INVALID);
    } else {
      roles.used();
      propose(proposals -> proposals.write(request, done), done);
    }
  }

  /** Discards a range, which then reads as zeros. Ordered and deduplicated like a write. */
  public void discard(RequestId request, long epoch, long offset, int length, ReplyCallback done) {
    discard(request, epoch, offset, length, 0, done);
  }

  /** Discards a range for a client that knows of the given snapshot. */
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
      roles.used();
      propose(proposals -> proposals.discard(request, epoch, offset, length, snapshot, done), done);
    }
  }

  /**
   * Takes a snapshot. Replies OK once it is applied, or NO_SNAPSHOT if it has been deleted since.
   */
  public void takeSnapshot(int snapshot, ReplyCallback done) {
    changeSnapshots(EntryKind.SNAPSHOT, snapshot, 0, done);
  }

  /** Deletes a snapshot and retires its number. Replies OK also if it does not exist. */
  public void deleteSnapshot(int snapshot, ReplyCallback done) {
    changeSnapshots(EntryKind.DELETE_SNAPSHOT, snapshot, snapshot, done);
  }

  /**
   * Restores the content of a snapshot. Replies OK once that is applied, NO_SNAPSHOT if the
   * snapshot does not exist, and BUSY while a write or restore is in flight.
   *
   * @param number identifies the restore for deduplication; above all snapshot numbers so far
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

  /** The snapshots that exist as of the applied entries. */
  public SnapshotSet snapshots() {
    return core.applies.snapshots();
  }

  /** The newest snapshot begun here. A request that completes now may be ordered after it. */
  public int newestSnapshot() {
    int known = core.journal.clients().snapshots().newest();
    Leader leader = roles.leader();
    return leader == null ? known : Math.max(known, leader.proposals().newestSnapshot());
  }

  public void read(long offset, int length, ReadReplyCallback done) {
    read(0, offset, length, done);
  }

  /** Reads a snapshot, or the current content if {@code snapshot} is 0. */
  public void read(int snapshot, long offset, int length, ReadReplyCallback done) {
    roles.used();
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
   * Passes an index that no entry committed before this call exceeds, or {@link
   * ReadIndexReply#NO_INDEX} if this replica is not the leader.
   */
  public void readIndex(LongConsumer done) {
    Leader leader = roles.leader();
    if (leader == null || !leader.serving()) {
      done.accept(ReadIndexReply.NO_INDEX);
      return;
    }
    roles.used();
    leader
        .reads()
        .confirm(outcome ->
            done.accept(
                outcome == Outcome.OK ? core.journal.highestCommitted() : ReadIndexReply.NO_INDEX));
  }

  /** Changes with every restart and full copy. 0 until the replay or the copy has ended. */
  public long incarnation() {
    return roles.alive() && core.applies.replayed() && !core.applies.suspended()
        ? firstIncarnation + core.applies.copiesBegun()
        : 0;
  }

  /** Serves the read in any role, or replies BUSY. It does not wake a quiescent group. */
  public void read(FollowerRead request, ReadReplyCallback done) {
    if (!inChunk(request.offset(), request.length(), WriteRequest.MAX_BYTES)) {
      done.completed(Outcome.INVALID, null);
    } else if (!canServe(request)) {
      done.completed(Outcome.BUSY, null);
    } else {
      core.applies.read(
          0,
          request.index(),
          request.offset(),
          request.length(),
          (outcome, bytes) -> {
            if (canServe(request)) {
              done.completed(outcome, bytes);
            } else {
              done.completed(Outcome.BUSY, null); // A full copy has begun meanwhile.
            }
          });
    }
  }

  /** After an accepted loss, an index names different entries on the abandoned replicas. */
  private boolean canServe(FollowerRead request) {
    return request.incarnation() != 0
        && request.incarnation() == incarnation()
        && GroupTerm.losses(request.term()) == GroupTerm.losses(core.journal.hard().barrierTerm())
        && core.applies.applied() >= request.index();
  }

  /**
   * Raises the fencing epoch. OK means that every write of a lower epoch that will ever take effect
   * has been applied.
   */
  public void fence(long epoch, ReplyCallback done) {
    propose(proposals -> proposals.fence(epoch, done), done);
  }

  private void propose(Consumer<Proposals> change, ReplyCallback done) {
    Leader leader = roles.awakeLeader();
    if (leader == null || !leader.serving()) {
      done.completed(notLeading());
    } else {
      change.accept(leader.proposals());
    }
  }

  private Outcome notLeading() {
    return roles.failed() ? Outcome.FAILED : Outcome.NOT_LEADER;
  }

  private boolean inChunk(long offset, int length, int max) {
    return length > 0
        && length <= max
        && length % WriteRequest.ALIGNMENT == 0
        && offset >= 0
        && offset % WriteRequest.ALIGNMENT == 0
        && offset <= core.store.size() - length;
  }

  // ---- membership and leadership

  /**
   * Changes the membership by at most one voter. Addresses and learners may change with it. The
   * outcome is:
   *
   * <ul>
   *   <li>OK when the requested membership is final;
   *   <li>CONFLICT if the current membership's number is not {@code basis} (-1 matches any);
   *   <li>BUSY if another change is in progress, the new voter has not caught up, or this leader
   *       would be removed;
   *   <li>INVALID if more than one voter changes, or the new voter is not a learner;
   *   <li>UNKNOWN if leadership was lost during the change.
   * </ul>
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
    roles.awakeLeader().change(Reconfiguration.of(wanted, basis, done));
    int successor = wanted.votes(core.self) ? 0 : successor(node -> true);
    if (successor != 0) {
      transfer(successor, outcome -> {});
    }
  }

  /**
   * Transfers leadership to a voter that has caught up. OK means that this replica has stepped down
   * and asked the successor to campaign.
   */
  public void transfer(int successor, ReplyCallback done) {
    Leader leader = roles.awakeLeader();
    if (leader == null) {
      done.completed(notLeading());
    } else {
      leader.change(Reconfiguration.transfer(successor, done));
    }
  }

  /**
   * Steps down at once and asks the successor to campaign. Unlike {@link #transfer}, it waits for
   * no peer, and the writes in flight end with {@link Outcome#UNKNOWN}.
   */
  public void yieldTo(int successor) {
    if (leads()) {
      roles.yieldLeadership(successor);
    }
  }

  /**
   * Makes this replica the only member, after an operator has declared all other voters permanently
   * lost. Acknowledged writes that only they had are lost.
   *
   * <p>Replies OK once the replica serves alone, BUSY if there is or recently was a leader, and
   * INVALID if this replica is not a voter or lacks committed entries.
   */
  public void forceSingleMember(ReplyCallback done) {
    roles.forceSingleMember(done);
  }

  /**
   * Makes the survivors the only voters, when the others were half of the group. Once all survivors
   * have been told, they elect a leader that merges their logs. No committed entry is lost.
   *
   * <p>Replies OK once the membership is stored, BUSY if there is or recently was a leader, and
   * INVALID if a majority could have committed an entry without any of the survivors.
   */
  public void mergeSurvivors(List<GroupMember> survivors, ReplyCallback done) {
    roles.mergeSurvivors(survivors, done);
  }

  /** The newest membership known to be final, or {@link Membership#NONE}. */
  public Membership finalMembers() {
    return roles.finalMembers();
  }

  // ---- the leader's view of its followers

  /**
   * Whether this leader and the active followers that are {@code ready} form a majority. While too
   * few are active for any majority, all other voters must be ready. True on a follower.
   */
  public boolean hasQuorum(IntPredicate ready) {
    return roles.leader() == null || roles.awakeLeader().quorum().hasQuorum(ready);
  }

  /** Whether the active followers that are {@code ready} form a majority without this leader. */
  public boolean othersFormMajority(IntPredicate ready) {
    return roles.leader() != null && roles.awakeLeader().quorum().othersFormMajority(ready);
  }

  /** The highest index that an active voter other than this leader has applied, or 0. */
  public long appliedByOthers() {
    return roles.leader() == null ? 0 : roles.awakeLeader().quorum().appliedByOthers();
  }

  /** The most advanced active voter that is {@code suitable} and could take over now, or 0. */
  public int successor(IntPredicate suitable) {
    return roles.leader() == null ? 0 : roles.awakeLeader().successor(suitable);
  }

  // ---- state, for reports and checks

  /** Whether this replica is the leader, even if it is not serving yet. */
  public boolean leads() {
    return roles.leader() != null;
  }

  public ReplicaStatus status() {
    return roles.status();
  }

  /** The membership of the newest local barrier, which may not be final yet. */
  public Membership members() {
    return core.members();
  }

  /** The last index of the applied prefix. */
  public long applied() {
    return core.applies.applied();
  }

  /** The entries applied so far, for a checkpoint to record. */
  public AppliedEntries appliedEntries() {
    return core.applies.appliedEntries();
  }

  /** Returns an upper bound on the indexes of the applied entries that overlap the range. */
  public long appliedThrough(long offset, int length) {
    return core.applies.appliedThrough(offset, length);
  }

  /** Whether the log holds every entry above the index, and none of them overlaps the range. */
  public boolean untouchedAbove(long index, long offset, int length) {
    return core.applies.untouchedAbove(index, offset, length);
  }

  /** Whether the recovered log has been reapplied. Until then, checksums may lag behind blocks. */
  public boolean replayed() {
    return core.applies.replayed();
  }

  /** The header of a committed entry that is still in the log, otherwise null. */
  public EntryHeader committedEntry(long index) {
    Slot slot = core.journal.slot(index);
    return slot != null && slot.committed ? slot.header : null;
  }

  /**
   * Trims the log down to {@code retain} applied entries, to free log space. Asynchronous; does
   * nothing while another trim is in progress.
   */
  public void trim(int retain) {
    trimUpTo(core.applies.applied() - retain);
  }

  /**
   * Trims the log up to the index, except for entries that are not applied here or that a follower
   * which keeps up still needs. Asynchronous; does nothing while another trim is in progress.
   */
  public void trimUpTo(long wanted) {
    trimUpTo(wanted, false);
  }

  /**
   * Like {@link #trimUpTo(long)}.
   *
   * @param urgent whether to retain entries only for the followers that a majority needs; the
   *     others get a full copy
   */
  public void trimUpTo(long wanted, boolean urgent) {
    roles.trimmer().trimUpTo(wanted, urgent);
  }
}
