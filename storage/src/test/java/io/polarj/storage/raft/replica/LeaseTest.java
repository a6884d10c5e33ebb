package io.polarj.storage.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.fixture.StepLoop;
import io.polarj.storage.raft.RaftSettings;
import org.junit.jupiter.api.Test;

class LeaseTest {
  private final StepLoop loop = new StepLoop();

  @Test
  void leaseBeginsWithTheRoundThatAMajorityHasAnswered() {
    Lease lease = new Lease(loop.clock(), RaftSettings.DEFAULT, false);
    long round = lease.nextRound();
    assertThat(lease.valid()).isFalse();
    loop.advance(300_000_000L);
    lease.confirmed(round);
    assertThat(lease.valid()).isTrue();
    loop.advance(100_000_000L);
    assertThat(lease.valid()).isFalse();
  }

  /** Without other voters no reply arrives, and unconfirmed rounds would accumulate forever. */
  @Test
  void singleVoterConfirmsEachRoundAtOnce() {
    Lease lease = new Lease(loop.clock(), RaftSettings.DEFAULT, true);
    assertThat(lease.nextRound()).isEqualTo(1);
    assertThat(lease.quorumRound()).isEqualTo(1);
    assertThat(lease.nextRound()).isEqualTo(2);
    assertThat(lease.quorumRound()).isEqualTo(2);
    assertThat(lease.valid()).isTrue();
  }
}
