package io.polarj.storage.raft;

import java.util.Comparator;
import java.util.function.Predicate;

/**
 * How a leader ends its term on request, in favour of one with other members or of another leader:
 * whether that may begin, and the wait until everything in the log is decided.
 *
 * <p>Who is counted on must answer a heartbeat that is sent after the request: what is known of a
 * silent member may be from before it lost its disk.
 */
final class Succession {
  private final Core core;
  private final Quorum quorum;
  private Reconfiguration asked;
  private long askedRound;
  private long askedApplied;
  private long askedNanos;
  private Reconfiguration change;
  private boolean ended;

  Succession(Core core, Quorum quorum) {
    this.core = core;
    this.quorum = quorum;
  }

  /** Why it can not begin, {@link Outcome#OK} when there is nothing to change, or null. */
  Outcome refusal(Reconfiguration wanted) {
    if (change != null || asked != null) {
      return Outcome.BUSY;
    }
    Membership members = quorum.members();
    int rising = wanted.successor();
    if (wanted.members() != null) {
      if (members.sameNodes(wanted.members())) {
        return Outcome.OK;
      }
      if (!wanted.decidedOn(members)) {
        return Outcome.CONFLICT;
      }
      rising = members.added(wanted.members());
      boolean learned = rising == 0 || members.learns(rising);
      if (!members.mayBecome(wanted.members()) || !learned) {
        return Outcome.INVALID;
      }
      if (!wanted.members().votes(core.self)) {
        return Outcome.BUSY; // another one must lead first
      }
      if (!wanted.members().majority(node -> node == core.self || caughtUp(node))) {
        return Outcome.BUSY; // one that lost its disk may vote in name only: none would lead
      }
    } else if (rising == core.self) {
      return Outcome.OK;
    } else if (!members.votes(rising)) {
      return Outcome.INVALID;
    } else if (!quorum.is(rising, peer -> !peer.copying() && peer.applied >= askedApplied)) {
      return Outcome.BUSY; // it would lose the election, or be slow to serve
    }
    return rising == 0 || caughtUp(rising) ? null : Outcome.BUSY;
  }

  /** Keeps the request until those who matter have answered that round of heartbeats. */
  void ask(Reconfiguration wanted, long round) {
    asked = wanted;
    askedRound = round;
    askedApplied = core.applies.applied();
    askedNanos = core.now();
  }

  /** The request when it may begin now, or null. Ends one that nobody answers for. */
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

  /** Whether it has the barrier and lacks no more than may be under way. */
  private boolean caughtUp(int node) {
    long least = core.journal.decided() - core.settings.acceptWindow();
    return quorum.is(
        node,
        peer ->
            peer.barrierTerm == core.term() && peer.decided >= least && peer.round >= askedRound);
  }

  /** One that has applied what this replica can not, or 0. */
  int successorFurtherOn() {
    return successor(peer -> peer.applied > core.applies.applied());
  }

  /** The voter that has applied most among those that are such and fit to lead, or 0. */
  int successor(Predicate<Progress> such) {
    return quorum.otherVoters().stream()
        .filter(peer -> caughtUp(peer.replica) && such.test(peer))
        .max(Comparator.comparingLong(peer -> peer.applied))
        .map(peer -> peer.replica)
        .orElse(0);
  }

  /** Nothing more goes into the log: the term ends when all that is there is decided. */
  void begin(Reconfiguration wanted) {
    change = wanted;
    endWhenQuiet();
  }

  void endWhenQuiet() {
    if (change != null && !ended && core.journal.decided() == core.journal.last()) {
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

  /** Leadership is over, for whatever reason. */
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
