package io.polarj.storage.raft;

import io.polarj.platform.loop.Timer;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Which role a replica has, and what makes it take another one: a newer term, silence, votes, a
 * request to hand over, a failure. There is one role at a time, and none after a failure or the
 * end.
 */
final class Roles {
  /**
   * So many times longer than others does a replica wait before it stands for election that is
   * damaged, or has just failed to lead.
   */
  private static final int YIELDS = 3;

  private final Core core;
  private final Voter voter;
  private final Trimmer trimmer;
  private final RaftListener listener;
  private Follower follower;
  private Candidate candidate;
  private Leader leader;
  private Timer electionTimer;
  private BooleanSupplier damaged = () -> false;
  private long heardNanos;
  private long stoodNanos = Long.MIN_VALUE / 2;
  private boolean gaveWay;
  private boolean rash;
  private boolean closed;
  private boolean failed;
  private Reconfiguration changing;
  private Membership finalMembers = Membership.NONE;

  Roles(ReplicaSetup setup, RaftListener listener) {
    this.listener = listener;
    Journal journal = new Journal(setup.log(), recovered(setup), setup.members(), this::fail);
    ApplyQueue applies =
        new ApplyQueue(journal, setup.store(), setup.settings(), this::fail, this::onApplied);
    this.core = new Core(this, setup, journal, applies);
    this.voter = new Voter(core);
    this.trimmer = new Trimmer(core);
    if (core.members().number() == 0) {
      finalMembers = core.members();
    }
  }

  private static RecoveredLog recovered(ReplicaSetup setup) {
    RecoveredLog found = setup.recovered();
    HardState hard = found.hardState();
    if (setup.settings().plants(PlantedBug.FORGET_VOTE)) {
      hard = hard.withTerm(hard.term(), 0);
    } else if (setup.settings().plants(PlantedBug.FORGET_TERM)) {
      hard = hard.withTerm(hard.barrierTerm(), 0);
    }
    return new RecoveredLog(hard, found.snapshot(), found.entries(), found.applied());
  }

  void start() {
    boolean forgets =
        core.plants(PlantedBug.VOTE_RIGHT_AFTER_START) || core.plants(PlantedBug.FORGET_VOTE);
    heardNanos = forgets ? Long.MIN_VALUE / 2 : core.now();
    follower = new Follower(core, 0);
    scheduleElection();
    core.applies.poke();
  }

  /** Ends all activity without a trace on disk, as a crash would. */
  void close() {
    if (closed) {
      return;
    }
    endRoles();
    closed = true;
    if (electionTimer != null) {
      electionTimer.cancel();
    }
    core.journal.close();
    core.applies.close();
  }

  void fail(IOException error) {
    if (failed || closed) {
      return;
    }
    failed = true;
    endRoles();
    answerChange(Outcome.FAILED);
    core.journal.close();
    core.applies.close();
    listener.failed(error);
  }

  // ---- what it is

  Core core() {
    return core;
  }

  Voter voter() {
    return voter;
  }

  Trimmer trimmer() {
    return trimmer;
  }

  boolean alive() {
    return !closed && !failed;
  }

  boolean failed() {
    return failed;
  }

  /** Null when it is none; so are the others. */
  Follower follower() {
    return follower;
  }

  Candidate candidate() {
    return candidate;
  }

  Leader leader() {
    return leader;
  }

  /** What a new leader merges now, or null. */
  Merge merging() {
    return leader == null ? null : leader.merge();
  }

  /** The log above this must not be trimmed. */
  long trimLimit(boolean urgent) {
    return leader == null ? Long.MAX_VALUE : leader.trimLimit(urgent);
  }

  /** The newest members known to be final; {@link Membership#NONE} when none are yet. */
  Membership finalMembers() {
    return finalMembers;
  }

  void finalMembers(Membership members) {
    finalMembers = members;
  }

  ReplicaStatus status() {
    return new ReplicaStatus(
        failed ? ReplicaStatus.Role.FAILED : role(),
        leader != null && leader.serving(),
        core.term(),
        leader != null ? core.self : follower != null ? follower.leader() : 0,
        core.journal.hard().barrierTerm(),
        core.journal.last(),
        core.journal.decided(),
        core.applies.applied(),
        core.journal.snapshot().index(),
        core.journal.clients().epoch());
  }

  private ReplicaStatus.Role role() {
    if (leader != null || rash) {
      return ReplicaStatus.Role.LEADER;
    }
    return candidate != null ? ReplicaStatus.Role.CANDIDATE : ReplicaStatus.Role.FOLLOWER;
  }

  // ---- from one to the other

  /** Joins that term (never an older one) behind that leader, or behind none yet. */
  void follow(long term, int newLeader) {
    endRoles();
    answerChange(Outcome.UNKNOWN);
    if (term > core.term()) {
      core.journal.save(core.journal.hard().withTerm(term, 0), () -> {});
    }
    gaveWay &= newLeader == 0;
    follower = new Follower(core, newLeader);
    listener.roleChanged(status());
  }

  void stepDown() {
    follow(core.term(), 0);
    heard();
  }

  private void campaign(Membership next, boolean sanctioned) {
    endRoles();
    answerChange(Outcome.UNKNOWN);
    candidate = new Candidate(core, voter, next, sanctioned);
    listener.roleChanged(status());
    candidate.start();
    if (core.plants(PlantedBug.LEAD_FOR_AN_EVENT)) {
      rash = true;
      core.loop.execute(() -> rash = false);
    }
  }

  void lead(List<RaftMessage.VoteReply> reports, long base, Membership next) {
    endRoles();
    leader = new Leader(core, reports, base, next);
    listener.met(leader.members().all());
    listener.roleChanged(status());
    leader.begin();
  }

  /** The leader's barrier is final, and so are the members that came with it. */
  void serving() {
    core.loop.reached(RaftProbe.LEADER_SERVES);
    trimmer.merged(core.term());
    finalMembers = core.members();
    answerChange(Outcome.OK);
    listener.roleChanged(status());
  }

  private void endRoles() {
    candidate = null;
    if (follower != null) {
      follower.abandon();
      follower = null;
    }
    if (leader != null) {
      Leader former = leader;
      leader = null;
      former.end();
    }
  }

  private void onApplied() {
    if (leader != null) {
      leader.applied();
    }
    trimmer.trimIfLong();
  }

  // ---- elections

  /** See {@link RaftReplica#yieldWhile}. */
  void yieldWhile(BooleanSupplier blocksDamaged) {
    damaged = blocksDamaged;
  }

  /** A leader has sent something, or a candidate got the vote. */
  void heard() {
    heardNanos = core.now();
  }

  /** Whether somebody else than the candidate leads, or was heard leading just now. */
  boolean leaderAlive(RaftMessage.VoteRequest request) {
    if (leader != null) {
      return true;
    }
    if (core.plants(PlantedBug.VOTE_DESPITE_LEADER)) {
      return false;
    }
    boolean ofLeader = follower != null && follower.leader() == request.from();
    return !ofLeader && candidate == null && heardJustNow();
  }

  private boolean heardJustNow() {
    return core.now() - heardNanos < core.settings.electionMinMillis() * 1_000_000L;
  }

  private void scheduleElection() {
    long min = core.settings.electionMinMillis();
    long spread = core.settings.electionMaxMillis() - min;
    long timeout = (min + core.random.nextLong(spread)) * 1_000_000L;
    electionTimer = core.delays.schedule(timeout, () -> electionDue(timeout));
  }

  private void electionDue(long timeoutNanos) {
    if (!alive()) {
      return;
    }
    boolean yields = damaged.getAsBoolean() || gaveWay;
    long patience = (yields ? YIELDS * timeoutNanos : timeoutNanos) + core.delays.allowanceNanos();
    long quiet = core.now() - Math.max(heardNanos, stoodNanos);
    if (leader == null && quiet < patience) {
      electionTimer = core.delays.schedule(patience - quiet, () -> electionDue(timeoutNanos));
      return;
    }
    if (leader == null && eligible()) {
      stoodNanos = core.now();
      campaign(null, false);
    }
    scheduleElection();
  }

  private boolean eligible() {
    return core.members().votes(core.self) && !core.journal.incomplete() && core.journal.whole();
  }

  // ---- terms that begin on request

  void onTakeOver(RaftMessage.TakeOver message) {
    boolean sanctioned =
        message.term() == core.term() && follower != null && follower.leader() == message.from();
    if (sanctioned && eligible() && !damaged.getAsBoolean()) {
      campaign(null, true);
    }
  }

  /** The leader's term ends, for what it was asked to end it for. */
  void reconfigure(Reconfiguration change) {
    core.loop.reached(
        change.members() != null ? RaftProbe.MEMBERS_CHANGED : RaftProbe.LEADERSHIP_HANDED_OVER);
    if (change.members() != null) {
      campaign(change.members(), false);
      changing = change;
    } else {
      handOver(change.successor());
      change.end(Outcome.OK);
    }
  }

  /** Leads no more, and asks that voter to. */
  void handOver(int successor) {
    stepDown();
    core.send(successor, new RaftMessage.TakeOver(core.group, core.self, core.term()));
  }

  /** The same because this replica can not lead: others go first now. */
  void giveWay(int successor) {
    handOver(successor);
    gaveWay = true;
  }

  /** See {@link RaftReplica#goOnAlone}. */
  void goOnAlone(ReplyCallback done) {
    Membership members = core.members();
    if (!alive()) {
      done.completed(Outcome.FAILED);
    } else if (leader != null && members.voters().size() == 1) {
      done.completed(leader.serving() ? Outcome.OK : Outcome.BUSY);
    } else if (leader != null || heardJustNow()) {
      done.completed(Outcome.BUSY);
    } else if (!eligible()) {
      done.completed(Outcome.INVALID);
    } else {
      Membership alone = members.alone(core.self);
      core.journal.save(core.journal.hard().afterLoss(alone), () -> {});
      campaign(alone, false);
      changing = Reconfiguration.of(alone, Reconfiguration.ANY_BASIS, done);
    }
  }

  private void answerChange(Outcome outcome) {
    if (changing != null) {
      Reconfiguration ended = changing;
      changing = null;
      ended.end(outcome);
    }
  }
}
