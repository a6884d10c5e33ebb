package io.polarj.storage.raft.replica;

import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.raft.log.HardState;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs an election: a pre-vote that leaves the term unchanged, then a vote in a new term.
 *
 * <p>The pre-vote is skipped if the election cannot disrupt a leader: when the leader itself starts
 * a term to change the membership, and in a leadership transfer.
 *
 * <p>INV-RAFT-14: after the loss of a majority, the first leader needs the votes of all survivors.
 */
final class Candidate {
  private final Core core;
  private final Voter voter;
  private final Membership next;
  private final boolean transferred;
  private final List<RaftMessage.VoteReply> granted = new ArrayList<>();
  private RaftMessage.VoteRequest request;

  /**
   * Creates a candidate.
   *
   * @param next the membership of the new term, or null to keep the current one
   */
  Candidate(Core core, Voter voter, Membership next, boolean transferred) {
    this.core = core;
    this.voter = voter;
    this.next = next;
    this.transferred = transferred;
  }

  void start() {
    ask(core.term() + 1, next == null && !transferred);
  }

  private void ask(long term, boolean preVote) {
    HardState hard = core.journal.hard();
    granted.clear();
    request =
        new RaftMessage.VoteRequest(
            core.group,
            core.self,
            term,
            preVote,
            hard.barrierTerm(),
            core.journal.committed(),
            transferred);
    RaftMessage.VoteRequest asked = request;
    if (preVote) {
      broadcast(asked);
      count(voter.reply(asked, true));
    } else {
      core.journal.save(
          hard.withTerm(term, core.self),
          () -> {
            if (request == asked && core.roles.candidate() == this) {
              broadcast(asked);
              count(voter.reply(asked, true));
            }
          });
    }
  }

  void onReply(RaftMessage.VoteReply reply) {
    if (reply.granted()
        && core.members().votes(reply.from())
        && reply.forTerm() == request.term()
        && reply.preVote() == request.preVote()) {
      count(reply);
    }
  }

  private void count(RaftMessage.VoteReply reply) {
    for (RaftMessage.VoteReply known : granted) {
      if (known.from() == reply.from()) {
        return;
      }
    }
    granted.add(reply);
    boolean recovering = core.journal.hard().recovering();
    if (recovering ? !allHaveGranted() : !core.members().majority(this::hasGranted)) {
      return;
    }
    if (request.preVote()) {
      ask(core.term() + 1, false);
    } else {
      // The survivors are a new membership, which needs the number of its own barrier.
      Membership members = recovering && next == null ? core.members() : next;
      core.roles.lead(new ArrayList<>(granted), request.committed(), members);
    }
  }

  private boolean allHaveGranted() {
    return core.members().voters().stream().allMatch(member -> hasGranted(member.node()));
  }

  private boolean hasGranted(int node) {
    for (RaftMessage.VoteReply reply : granted) {
      if (reply.from() == node) {
        return true;
      }
    }
    return false;
  }

  private void broadcast(RaftMessage message) {
    for (GroupMember voter : core.members().voters()) {
      if (voter.node() != core.self) {
        core.send(voter.node(), message);
      }
    }
  }
}
