package io.polarj.storage.raft.replica;

import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.log.Membership;
import java.util.Comparator;
import java.util.function.Predicate;

/**
 * Ends a leader's term for a {@link Reconfiguration}: checks that it may begin, then waits until
 * all entries are committed.
 *
 * <p>The members that the change relies on must answer a heartbeat sent after the request. Older
 * information about a member may date from before it lost its disk.
 */
final class PlannedStepDown {
  private final Core core;
  private final Quorum quorum;
  private Reconfiguration asked;
  private long askedRound;
  private long askedApplied;
  private long askedNanos;
  private Reconfiguration change;
  private boolean ended;

  PlannedStepDown(Core core, Quorum quorum) {
    this.core = core;
    this.quorum = quorum;
  }

  /**
   * Returns why the change cannot begin, {@link Outcome#OK} if it is a no-op, or null if it can.
   */
  Outcome refusal(Reconfiguration wanted) {
    if (!idle()) {
      return Outcome.BUSY;
    }
    Membership members = quorum.members();
    int candidate = wanted.successor();
    if (wanted.members() != null) {
      if (members.sameNodes(wanted.members())) {
        return Outcome.OK;
      }
      if (!wanted.basedOn(members)) {
        return Outcome.CONFLICT;
      }
      candidate = members.added(wanted.members());
      boolean learned = candidate == 0 || members.learns(candidate);
      if (!members.mayBecome(wanted.members()) || !learned) {
        return Outcome.INVALID;
      }
      if (!wanted.members().votes(core.self)) {
        return Outcome.BUSY; // leadership must be transferred first
      }
      if (!wanted.members().majority(node -> node == core.self || caughtUp(node))) {
        return Outcome
            .BUSY; // a voter that lost its disk cannot vote, so the election might never end
      }
    } else if (candidate == core.self) {
      return Outcome.OK;
    } else if (!members.votes(candidate)) {
      return Outcome.INVALID;
    } else if (!quorum.is(candidate, peer -> !peer.copying() && peer.applied >= askedApplied)) {
      return Outcome.BUSY; // it would lose the election, or be slow to serve
    }
    return candidate == 0 || caughtUp(candidate) ? null : Outcome.BUSY;
  }

  boolean idle() {
    return change == null && asked == null;
  }

  /** Holds the request until the members that it relies on have answered the heartbeat round. */
  void ask(Reconfiguration wanted, long round) {
    asked = wanted;
    askedRound = round;
    askedApplied = core.applies.applied();
    askedNanos = core.now();
  }

  /**
   * Returns the request if it may begin now, otherwise null. Fails a request that has timed out.
   */
  Reconfiguration confirmed() {
    Reconfiguration wanted = asked;
    if (wanted == null) {
      return null;
    }
    asked = null;
    Outcome refusal = refusal(wanted);
    boolean patient = core.now() - askedNanos < core.settings.electionMinMillis() * 1_000_000L;
    if (refusal == Outcome.BUSY && patient) {
      asked = wanted;
      return null;
    }
    askedRound = 0;
    askedApplied = 0;
    if (refusal != null) {
      wanted.end(refusal);
      return null;
    }
    return wanted;
  }

  /** Whether the node has stored the barrier and lags by at most the accept window. */
  private boolean caughtUp(int node) {
    long least = core.journal.committed() - core.settings.acceptWindow();
    return quorum.is(
        node,
        peer ->
            peer.barrierTerm == core.term() && peer.committed >= least && peer.round >= askedRound);
  }

  /** Returns a successor that has applied more than this replica, or 0. */
  int successorAhead() {
    return successor(peer -> peer.applied > core.applies.applied());
  }

  /** Returns the caught-up voter with the highest applied index that passes the filter, or 0. */
  int successor(Predicate<Progress> predicate) {
    return quorum.otherVoters().stream()
        .filter(peer -> caughtUp(peer.replica) && predicate.test(peer))
        .max(Comparator.comparingLong(peer -> peer.applied))
        .map(peer -> peer.replica)
        .orElse(0);
  }

  /** Ends the term once all entries are committed. The caller has paused the proposals. */
  void begin(Reconfiguration wanted) {
    change = wanted;
    endWhenDrained();
  }

  void endWhenDrained() {
    if (change != null && !ended && core.journal.committed() == core.journal.last()) {
      Reconfiguration begun = change;
      change = null;
      core.loop.execute(() -> {
        if (!ended) {
          core.roles.reconfigure(begun);
        } else {
          begun.end(Outcome.UNKNOWN);
        }
      });
    }
  }

  /** Fails any pending request when leadership ends. */
  void end() {
    ended = true;
    if (asked != null) {
      asked.end(Outcome.NOT_LEADER);
    }
    if (change != null) {
      change.end(Outcome.UNKNOWN);
    }
  }
}
