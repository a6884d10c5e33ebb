package io.polarj.storage.raft;

import io.polarj.platform.loop.Timer;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Leads one term: merges and closes the older segment, raises the barrier, then serves.
 *
 * <p>Order of the phases (INV-RAFT-5): a majority has durably closed the old segment, then a
 * majority has durably stored the barrier, then everything below it is applied here, and only then
 * a client is served. INV-RAFT-6: an entry is decided when a majority acknowledged it under this
 * term's ballot, in whatever order.
 *
 * <p>What a client writes comes in through {@link Proposals} and goes out to the others through
 * {@link Feed}.
 */
final class Leader {
  /**
   * So many entries become decided before that is recorded, unless a heartbeat comes first. What is
   * not recorded at a crash has to be closed again by the next leader.
   */
  static final int RECORD_EVERY = 32;

  /** A leader that gets no further gives way to another after so long. */
  private static final int STANDSTILL_BEATS = 20;

  /** Where the leader stands between election and service. */
  enum Phase {
    MERGING,
    CLOSING,
    BARRIER,
    CATCHING_UP,
    SERVING
  }

  private final Core core;
  private final Quorum quorum;
  private final Merge merge;
  private final Feed feed;
  private final Proposals proposals;
  private final LeaderReads reads;
  private final Succession succession;
  private Phase phase = Phase.MERGING;
  private Timer timer;
  private long start;
  private long progress;
  private int standstillBeats;
  private boolean ended;

  /** Entries were decided and not tried to be applied yet. */
  private boolean decidedNews;

  /**
   * @param next the members from this term's barrier on, null when they stay as they are
   */
  Leader(Core core, List<RaftMessage.VoteReply> reports, long base, Membership next) {
    this.core = core;
    Membership former = core.members();
    Membership members = next == null ? former : next.numbered(core.term());
    this.quorum = new Quorum(core, former, members);
    this.merge = new Merge(core, reports, base, this::selfClosed);
    this.feed = new Feed(core, quorum);
    this.proposals = new Proposals(core, this::replicate);
    this.reads = new LeaderReads(core, members.voters().size() == 1, () -> beat(true));
    this.succession = new Succession(core, quorum);
  }

  void begin() {
    merge.start();
    tick();
  }

  void end() {
    ended = true;
    if (timer != null) {
      timer.cancel();
    }
    proposals.close();
    feed.end();
    succession.end();
    reads.end();
  }

  Membership members() {
    return quorum.members();
  }

  Quorum quorum() {
    return quorum;
  }

  boolean serving() {
    return phase == Phase.SERVING;
  }

  /** Null when the older segment is merged. */
  Merge merge() {
    return phase == Phase.MERGING ? merge : null;
  }

  /** The log above this must not be trimmed. */
  long trimLimit(boolean urgent) {
    return feed.trimLimit(urgent);
  }

  // ---- clients

  /** Takes what changes the chunk, once this leader serves. */
  Proposals proposals() {
    return proposals;
  }

  /** Takes reads, once this leader serves. */
  LeaderReads reads() {
    return reads;
  }

  /**
   * Ends the term in favour of one with other members, or of another leader, once all is decided.
   */
  void change(Reconfiguration wanted) {
    Outcome refusal = serving() ? succession.refusal(wanted) : Outcome.NOT_LEADER;
    if (refusal != null) {
      wanted.end(refusal);
      return;
    }
    succession.ask(wanted, beat(true));
    changeIfConfirmed();
  }

  private void changeIfConfirmed() {
    Reconfiguration wanted = succession.confirmed();
    if (wanted != null) {
      proposals.pause();
      succession.begin(wanted);
    }
  }

  /** A voter fit to lead in place of this replica, or 0. */
  int successor(IntPredicate suitable) {
    return succession.successor(peer -> quorum.active(peer) && suitable.test(peer.replica));
  }

  // ---- heartbeats

  private void tick() {
    if (ended) {
      return;
    }
    if (!quorumHeard()) {
      core.roles.stepDown();
      return;
    }
    int successor = standsStill() ? whoIsFurtherOn() : 0;
    if (successor != 0) {
      core.loop.reached(RaftProbe.LEADER_AT_A_STANDSTILL);
      core.roles.giveWay(successor);
      return;
    }
    core.journal.record(1);
    beat(false);
    if (phase == Phase.MERGING) {
      merge.tick();
    }
    if (phase == Phase.CLOSING) {
      sendClose();
    }
    feed.tick();
    changeIfConfirmed();
    timer = core.delays.schedule(core.settings.heartbeatMillis() * 1_000_000L, this::tick);
  }

  /**
   * Whether for long it has applied nothing although it has to: it has lost the next entry, or its
   * disk has no room for it. Or whether, for as long, it has got nothing of what it lacks for the
   * merge: who reported it has gone, or can not read it any more.
   */
  private boolean standsStill() {
    boolean merging = phase == Phase.MERGING;
    long before = progress;
    progress = merging ? -merge.missing() : core.applies.applied();
    boolean waits = merging ? merge.missing() > 0 : progress < core.journal.decided();
    standstillBeats = waits && progress == before ? standstillBeats + 1 : 0;
    return standstillBeats > STANDSTILL_BEATS;
  }

  private int whoIsFurtherOn() {
    return phase == Phase.MERGING ? merge.holder() : succession.successorFurtherOn();
  }

  private boolean quorumHeard() {
    long limit = core.settings.electionMaxMillis() * 1_000_000L + core.delays.allowanceNanos();
    Predicate<Progress> heard = peer -> core.now() - peer.heardNanos < limit;
    return serving() ? quorum.majority(heard) : quorum.bothMajorities(heard);
  }

  private long beat(boolean awaited) {
    long round = reads.nextRound();
    RaftMessage.Heartbeat beat =
        new RaftMessage.Heartbeat(
            core.group,
            core.self,
            core.term(),
            round,
            start,
            quorum.members(),
            serving(),
            core.journal.last(),
            core.journal.decided(),
            core.decidedBits(),
            awaited);
    quorum.peers().forEach(peer -> core.send(peer.replica, beat));
    return round;
  }

  void onStatus(RaftMessage.Status status) {
    Progress peer = quorum.peer(status.from());
    if (peer == null) {
      return;
    }
    peer.update(status, core.journal.decided(), core.now());
    reads.answered(quorum.answeredRound());
    checkClosed();
    checkBarrier();
    reads.release();
    feed.advanced(peer);
    changeIfConfirmed();
  }

  // ---- from election to service

  private void selfClosed() {
    phase = Phase.CLOSING;
    sendClose();
    checkClosed();
  }

  private void sendClose() {
    for (Progress peer : quorum.peers()) {
      if (!hasClosed(peer)) {
        core.send(peer.replica, merge.request());
      }
    }
  }

  private boolean hasClosed(Progress peer) {
    return peer.closeBallot == core.term() || peer.barrierTerm == core.term();
  }

  private void checkClosed() {
    boolean agreed =
        quorum.formerMajority(this::hasClosed) || core.plants(PlantedBug.BARRIER_BEFORE_CLOSE);
    if (phase != Phase.CLOSING || !agreed) {
      return;
    }
    phase = Phase.BARRIER;
    start = merge.end() + 1;
    feed.open(start);
    for (long i = core.journal.decided() + 1; i < start; i++) {
      core.journal.decide(i);
    }
    core.journal.advance();
    Invariant.check(core.journal.decided() == start - 1, "INV-RAFT-5", "closed segment has a hole");
    core.journal.save(
        core.journal.hard().withBarrier(core.term(), start, quorum.members()),
        () -> {
          if (!ended) {
            checkBarrier();
          }
        });
    core.applies.poke();
    beat(true);
  }

  private void checkBarrier() {
    if (phase == Phase.BARRIER) {
      boolean own = core.journal.durableHard().barrierTerm() == core.term();
      if (own && quorum.bothMajorities(peer -> peer.barrierTerm == core.term())) {
        phase = Phase.CATCHING_UP;
      }
    }
    if (phase == Phase.CATCHING_UP && core.applies.applied() >= start - 1) {
      phase = Phase.SERVING;
      quorum.leaveFormer();
      proposals.open(start);
      core.roles.serving();
    }
  }

  // ---- entries

  private void replicate(LogEntry entry) {
    core.journal.append(
        entry,
        () -> {
          if (!ended) {
            acknowledged(entry.index(), 0);
            settle();
          }
        });
    feed.add(entry);
  }

  void onAck(RaftMessage.AppendAck ack) {
    Progress peer = heard(ack);
    if (peer != null) {
      for (long index : ack.indices()) {
        acknowledged(index, peer.ordinal);
      }
      settle();
    }
  }

  /** Who sent it, or null when that is no member. */
  private Progress heard(RaftMessage message) {
    Progress peer = quorum.peer(message.from());
    if (peer != null) {
      peer.heardNanos = core.now();
    }
    return peer;
  }

  private void acknowledged(long index, int ordinal) {
    Slot slot = core.journal.slot(index);
    if (slot == null || index < start || start == 0 || slot.header.ballot() != core.term()) {
      return;
    }
    slot.acknowledged |= 1L << ordinal;
    if (!slot.decided && !core.settings.inOrder() && isMajority(slot)) {
      decide(index, slot);
    }
  }

  private boolean isMajority(Slot slot) {
    return quorum.decides(slot.acknowledged) || core.plants(PlantedBug.COMMIT_WITHOUT_MAJORITY);
  }

  private void decide(long index, Slot slot) {
    slot.decided = true;
    decidedNews = true;
    proposals.decided(index, slot.header);
  }

  /** After acknowledgements: moves everything that follows from them. */
  private void settle() {
    if (core.settings.inOrder()) {
      Slot slot = core.journal.slot(core.journal.decided() + 1);
      while (slot != null && isMajority(slot)) {
        decide(slot.header.index(), slot);
        core.journal.advance();
        slot = core.journal.slot(core.journal.decided() + 1);
      }
    }
    if (decidedNews) {
      decidedNews = false;
      core.journal.advance();
      core.journal.record(RECORD_EVERY);
      core.applies.poke();
    }
    proposals.advanced();
    proposals.drain();
    succession.endWhenQuiet();
  }

  /** Entries were applied here. */
  void applied() {
    checkBarrier();
    if (serving()) {
      proposals.advanced();
    }
  }

  // ---- what others lack or supply

  void onNeed(RaftMessage.Need need) {
    Progress peer = heard(need);
    if (peer != null) {
      feed.supply(peer, need.indices(), phase == Phase.CLOSING ? merge.end() : 0);
    }
  }

  void onSupply(RaftMessage.Supply supply) {
    if (phase == Phase.MERGING) {
      merge.onSupply(supply);
    }
  }

  void onCopyAck(RaftMessage.CopyAck ack) {
    Progress peer = heard(ack);
    if (peer != null) {
      feed.onCopyAck(peer, ack);
    }
  }
}
