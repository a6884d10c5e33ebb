package io.polarj.polarctrl.raft;

import static io.polarj.polarctrl.raft.OwnerLease.LEASE_NANOS;
import static io.polarj.polarctrl.raft.OwnerLease.PROMISE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.clock.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OwnerLeaseTest {
  private static final List<String> MEMBERS = List.of("a", "b", "c");

  private long now = Long.MAX_VALUE - LEASE_NANOS; // nanoTime may overflow
  private final OwnerLease lease =
      new OwnerLease(
          new Clock() {
            @Override
            public long nanoTime() {
              return now;
            }

            @Override
            public long wallMillis() {
              throw new AssertionError("a lease must not depend on the wall clock");
            }
          });

  @Test
  void aRestartedMemberKeepsAPromiseThatItMayHaveMade() {
    now += PROMISE_NANOS - 1;
    assertThat(lease.grant(1, 1)).isFalse();
    now++;
    assertThat(lease.grant(1, 1)).isTrue();
  }

  @Test
  void aNewTermWaitsForThePromiseToTheOldOne() {
    now += PROMISE_NANOS;
    assertThat(lease.grant(1, 1)).isTrue();
    now += PROMISE_NANOS - 1;
    assertThat(lease.grant(2, 2)).isFalse();
    now++;
    assertThat(lease.grant(2, 2)).isTrue();
  }

  @Test
  void aDeposedLeaderIsNotGrantedTheLease() {
    now += PROMISE_NANOS;
    assertThat(lease.grant(1, 2)).isFalse();
  }

  @Test
  void aReleaseEndsOnlyThePromiseToItsOwnTermAndCannotBeUndone() {
    now += PROMISE_NANOS;
    assertThat(lease.grant(2, 2)).isTrue();
    lease.release(1);
    assertThat(lease.grant(3, 3)).isFalse();
    lease.release(2);
    assertThat(lease.grant(2, 2)).isFalse();
    assertThat(lease.grant(3, 3)).isTrue();
  }

  @Test
  void theLeaseNeedsAMajorityOfMembersAndRunsFromTheRequest() {
    long sent = now;
    now += LEASE_NANOS - 1;
    lease.granted(1, "a", now);
    lease.granted(1, "stranger", now);
    assertThat(lease.held(1, MEMBERS)).isFalse();
    lease.granted(1, "b", sent);
    assertThat(lease.held(1, MEMBERS)).isTrue();
    assertThat(lease.held(2, MEMBERS)).isFalse();
    now++;
    assertThat(lease.held(1, MEMBERS)).isFalse();
  }

  @Test
  void grantsOfAnEarlierTermDoNotCount() {
    lease.granted(1, "a", now);
    lease.granted(2, "b", now);
    lease.granted(1, "c", now);
    assertThat(lease.held(2, MEMBERS)).isFalse();
  }
}
