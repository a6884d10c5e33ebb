package io.polarj.verify.storage.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.message.RaftMessage;
import io.polarj.verify.storage.mutant.InjectedBug;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Scripted histories on real replicas, each isolating one rule of voting or leases. With the rule's
 * injected bug, a term has two leaders or a read is stale. Also checks pre-vote and check-quorum.
 */
class ElectionHistoryTest {
  private static final int A = 1;
  private static final int B = 2;
  private static final int C = 3;
  private static final int X = 0;

  // ---- votes are durable

  @Test
  void restartedVoterKeepsToItsVote() {
    RaftScript script = votesAndRestarts();
    assertThat(script.replica(A).leads()).isTrue();
    assertThat(script.replica(C).leads()).isFalse();
  }

  @Test
  void forgottenVoteMakesTwoLeadersOfOneTerm() {
    InjectedBug.FORGET_VOTE.run(() -> {
      RaftScript script = votesAndRestarts();
      assertThat(script.replica(A).leads()).isTrue();
      assertThat(script.replica(C).leads()).isTrue();
      assertThat(script.replica(C).status().term()).isEqualTo(script.replica(A).status().term());
    });
  }

  /**
   * A and C are candidates in the same term. B votes for A, restarts, and gets C's request much
   * later.
   */
  private static RaftScript votesAndRestarts() {
    RaftScript script = new RaftScript(16);
    List<RaftScript.Sent> late = new ArrayList<>();
    script.pass(700);
    script.fire(A);
    script.fire(C);
    script.exchange(sent -> {
      boolean real = sent.message() instanceof RaftMessage.VoteRequest vote && !vote.preVote();
      if (real && sent.from() == C && sent.to() == B) {
        late.add(sent);
        return false;
      }
      boolean election =
          sent.message() instanceof RaftMessage.VoteRequest
              || sent.message() instanceof RaftMessage.VoteReply;
      return election && (sent.from() == B || sent.to() == B);
    });
    assertThat(late).as("C is a candidate too").hasSize(1);
    script.restart(B);
    script.pass(400); // long enough for any leader's lease to expire
    script.deliver(late.getFirst());
    script.exchange(sent -> sent.from() == B && sent.to() == C);
    return script;
  }

  // ---- a restarted voter has forgotten the lease that it granted

  @Test
  void restartedVoterDoesNotEndTheLease() {
    RaftScript script = restartUnderLease();
    assertThat(script.replica(C).leads()).isFalse();
    assertThat(script.read(A, X, A, B)).isEqualTo(1);
  }

  @Test
  void voteRightAfterRestartBreaksTheLease() {
    InjectedBug.VOTE_RIGHT_AFTER_START.run(() -> {
      RaftScript script = restartUnderLease();
      assertThat(script.replica(C).status().serving()).isTrue();
      writeByC(script);
      assertThat(script.read(A, X, A)).as("stale").isEqualTo(1);
    });
  }

  /** C has not heard from A for a long time. B just has, but restarts. */
  private static RaftScript restartUnderLease() {
    RaftScript script = ledByA();
    for (int i = 0; i < 14; i++) {
      script.beat(A, A, B);
    }
    script.restart(B);
    script.fire(C);
    script.exchange(B, C);
    for (int i = 0; i < 3 && script.replica(C).leads(); i++) {
      script.beat(C, B, C);
    }
    return script;
  }

  // ---- a lease starts when the heartbeat is sent

  @Test
  void lateAnswerGivesNoLease() {
    RaftScript script = answeredLate();
    assertThat(script.read(A, X, A)).as("nobody confirms it").isEqualTo(-2);
  }

  @Test
  void leaseFromTheAnswerOutlivesTheLeader() {
    InjectedBug.LEASE_FROM_ANSWER.run(() -> {
      RaftScript script = answeredLate();
      assertThat(script.read(A, X, A)).as("stale").isEqualTo(1);
    });
  }

  /** The replies to A's last heartbeat arrive when B and C may already have another leader. */
  private static RaftScript answeredLate() {
    RaftScript script = ledByA();
    List<RaftScript.Sent> late = new ArrayList<>();
    script.pass(50);
    script.fire(A);
    script.exchange(sent -> {
      if (sent.to() == A) {
        late.add(sent);
      }
      return sent.from() == A;
    });
    script.pass(650);
    late.forEach(script::deliver);
    script.fire(C);
    script.exchange(B, C);
    for (int i = 0; i < 3 && !script.replica(C).status().serving(); i++) {
      script.beat(C, B, C);
    }
    assertThat(script.replica(C).status().serving()).isTrue();
    writeByC(script);
    return script;
  }

  // ---- an isolated replica neither disrupts the group nor remains leader

  @Test
  void replicaThatWasCutOffComesBackWithoutAnElection() {
    RaftScript script = ledByA();
    long term = script.replica(A).status().term();
    for (int i = 0; i < 60; i++) {
      script.beat(A, A, B);
      script.fire(C); // repeats its pre-vote
      script.exchange(C);
    }
    assertThat(script.replica(C).status().term()).isEqualTo(term);
    for (int i = 0; i < 3; i++) {
      script.fire(C);
      script.beat(A, A, B, C);
    }
    assertThat(script.replica(A).status().serving()).isTrue();
    assertThat(script.replica(A).status().term()).isEqualTo(term);
  }

  @Test
  void leaderWithoutAQuorumStepsDown() {
    RaftScript script = ledByA();
    for (int i = 0; i < 10; i++) {
      script.beat(A, A);
    }
    assertThat(script.replica(A).leads()).as("after 500 of 600 ms").isTrue();
    for (int i = 0; i < 5; i++) {
      script.beat(A, A);
    }
    assertThat(script.replica(A).leads()).isFalse();
  }

  // ---- a pause counts against leases, but not against peers

  @Test
  void sharedPauseEndsTheLeaseButNotTheTerm() {
    RaftScript script = ledByA();
    long term = script.replica(A).status().term();
    script.pause(5_000);
    assertThat(script.read(A, X, A)).as("no majority confirms it").isEqualTo(-2);
    for (int pause = 0; pause < 5; pause++) {
      script.beat(A, A, B, C);
      script.pause(5_000);
      script.fire(B);
      script.fire(C);
      script.exchange(B, C);
    }
    assertThat(script.read(A, X, A, B, C)).isEqualTo(1);
    assertThat(script.replica(A).status().term()).isEqualTo(term);
  }

  private static RaftScript ledByA() {
    RaftScript script = new RaftScript(16);
    List<Outcome> answers = new ArrayList<>();
    script.elect(A, B, C);
    script.write(A, 1, 1, X, 1, answers);
    script.exchange(A, B, C);
    script.beat(A, A, B, C);
    assertThat(answers).containsExactly(Outcome.OK);
    return script;
  }

  private static void writeByC(RaftScript script) {
    List<Outcome> answers = new ArrayList<>();
    script.write(C, 2, 1, X, 2, answers);
    script.exchange(B, C);
    assertThat(answers).as("acknowledged").containsExactly(Outcome.OK);
  }
}
