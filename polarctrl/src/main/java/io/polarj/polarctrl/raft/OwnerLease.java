package io.polarj.polarctrl.raft;

import io.polarj.platform.clock.Clock;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Ensures that two instances never answer clients at the same time. Raft fences the writes of a
 * deposed leader, but PolarCtrl also answers from memory, and those answers renew the lease of the
 * database's primary. Ratis' own lease is not sufficient: it also counts rejections as
 * acknowledgements, and a restarted follower votes at once.
 *
 * <p>A member that grants the lease of one term promises to grant no other for {@link
 * #PROMISE_NANOS}. The leader holds the lease while a majority has granted a request that it sent
 * less than {@link #LEASE_NANOS} ago. No clocks are compared, and nothing is stored: a member that
 * has just started assumes that it has made a promise. Thread-safe.
 */
final class OwnerLease {
  static final long LEASE_NANOS = TimeUnit.MILLISECONDS.toNanos(1_000);

  /** Outlasts the lease even if the rates of two clocks differ by 20%. */
  static final long PROMISE_NANOS = LEASE_NANOS * 6 / 5;

  private final Clock clock;
  private long promisedTerm;
  private long promiseEndNanos;
  private long releasedTerm;
  private long requestedTerm;
  private final Map<String, Long> grantedNanos = new HashMap<>();

  OwnerLease(Clock clock) {
    this.clock = clock;
    this.promiseEndNanos = clock.nanoTime() + PROMISE_NANOS;
  }

  /** Decides on a request. {@code ownTerm} is this member's durable Raft term. */
  synchronized boolean grant(long term, long ownTerm) {
    long now = clock.nanoTime();
    if (term != ownTerm || term <= releasedTerm || term < promisedTerm) {
      return false;
    }
    if (term != promisedTerm && promiseEndNanos - now > 0) {
      return false;
    }
    promisedTerm = term;
    promiseEndNanos = now + PROMISE_NANOS;
    return true;
  }

  /** Ends the promise to an owner that has stopped answering. */
  synchronized void release(long term) {
    releasedTerm = Math.max(releasedTerm, term);
    if (term == promisedTerm) {
      promiseEndNanos = clock.nanoTime();
    }
  }

  /** Records that a member has granted the request that this one sent at {@code sentNanos}. */
  synchronized void granted(long term, String member, long sentNanos) {
    if (term > requestedTerm) {
      requestedTerm = term;
      grantedNanos.clear();
    }
    if (term == requestedTerm) {
      grantedNanos.merge(member, sentNanos, (known, sent) -> sent - known > 0 ? sent : known);
    }
  }

  synchronized boolean held(long term, Collection<String> members) {
    long now = clock.nanoTime();
    long grants =
        members.stream()
            .map(grantedNanos::get)
            .filter(sent -> sent != null && now - sent < LEASE_NANOS)
            .count();
    return term == requestedTerm && grants * 2 > members.size();
  }
}
