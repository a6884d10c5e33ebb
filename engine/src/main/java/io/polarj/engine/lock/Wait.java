package io.polarj.engine.lock;

import io.polarj.engine.api.LockReport;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * A queued lock request: a node of the {@link WaitForGraph}. The requesting thread creates it. The
 * graph calls the abstract methods from any thread, without holding a monitor of a lock table.
 */
public abstract class Wait {
  /** Holders come first. With all earlier requests, a queue's report would be quadratic. */
  private static final int MAX_REPORTED_BLOCKERS = 32;

  final LockOwner owner;
  private final Thread thread = Thread.currentThread();
  private final Instant since = Instant.now();
  private volatile boolean granted;
  private volatile boolean victim;

  Wait(LockOwner owner) {
    this.owner = owner;
  }

  /** The other owners that block this request; empty once the request has left its queue. */
  abstract List<LockOwner> blockers();

  /** Removes the request from its queue. Returns false if it was granted first. */
  abstract boolean withdraw();

  abstract LockReport.Lock describe();

  /** The lock with which {@code blocker} blocks this request, or null if it is not reported. */
  LockReport.Lock describeBlocking(LockOwner blocker) {
    return null;
  }

  /** Runs before the waiting thread parks, and returns for how many nanoseconds it may. */
  long poll() {
    return Long.MAX_VALUE;
  }

  /** The cost of aborting this request. The lightest member of a deadlock becomes the victim. */
  long weight() {
    return owner.weight();
  }

  /** Ends the wait. The caller holds the monitor that {@link #withdraw} takes. */
  final void grant() {
    granted = true;
    LockSupport.unpark(thread);
  }

  final boolean granted() {
    return granted;
  }

  final void chooseAsVictim() {
    victim = true;
    LockSupport.unpark(thread);
  }

  final boolean victim() {
    return victim;
  }

  final boolean pending() {
    return !granted && !victim && equals(owner.currentWait);
  }

  /** {@code owners} describes an owner, and can share the result among the waits of a report. */
  final LockReport.Waiter report(Function<LockOwner, LockReport.Owner> owners) {
    List<LockReport.OwnedLock> blockers =
        blockers().stream()
            .distinct()
            .limit(MAX_REPORTED_BLOCKERS)
            .map(blocker ->
                new LockReport.OwnedLock(owners.apply(blocker), describeBlocking(blocker)))
            .toList();
    return new LockReport.Waiter(owners.apply(owner), describe(), since, blockers);
  }
}
