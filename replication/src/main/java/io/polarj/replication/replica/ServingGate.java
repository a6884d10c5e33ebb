package io.polarj.replication.replica;

import io.polarj.engine.error.EngineException;
import io.polarj.platform.clock.Clock;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Decides whether a replica may serve reads (R7). It may if its lease is valid and nothing since
 * the start of the transaction could have exposed it to future pages.
 *
 * <p>Each attachment that is not continuous starts a new generation. {@link LeasedTransaction}
 * decides whether it can move to the new one. A reader must check the gate <em>after</em> it has
 * read. Thread-safe.
 */
final class ServingGate {
  private static final long IDLE_NANOS = 1_000_000_000L;

  private record State(long generation, long leaseEndNanos, boolean attached, boolean ready) {}

  private final Clock clock;
  // One object, so that a reader never pairs an old generation with a new lease.
  private volatile State state = new State(0, 0, false, false);

  private volatile long waitNanos;
  private volatile long marginNanos;

  /** A flag, so that concurrent readers rarely write to the same memory. */
  private volatile boolean used = true;

  private long usedNanos;

  ServingGate(Clock clock) {
    this.clock = clock;
  }

  /**
   * Makes readers wait up to {@code waitNanos} for a lease instead of failing. A new transaction
   * also waits while less than {@code marginNanos} of the lease is left, since it would fail if the
   * lease ended under it.
   */
  synchronized void waitForLease(long waitNanos, long marginNanos) {
    this.waitNanos = waitNanos;
    this.marginNanos = marginNanos;
    notifyAll();
  }

  /** Starts a new generation for a new attachment. Reads of earlier generations become invalid. */
  synchronized long begin(long leaseEndNanos) {
    state = new State(state.generation + 1, leaseEndNanos, true, false);
    notifyAll();
    return state.generation;
  }

  /** Extends the lease of the current attachment. */
  synchronized void renew(long leaseEndNanos) {
    State now = state;
    if (now.attached && leaseEndNanos - now.leaseEndNanos > 0) {
      state = new State(now.generation, leaseEndNanos, true, now.ready);
      notifyAll();
    }
  }

  /** Records that pages are consistent as of the applied LSN. */
  synchronized void ready(long generation) {
    State now = state;
    if (now.generation == generation && !now.ready) {
      state = new State(generation, now.leaseEndNanos, now.attached, true);
      notifyAll();
    }
  }

  /** Waits until reads are served. Returns false on timeout. */
  synchronized boolean awaitOpen(long timeoutNanos) throws InterruptedException {
    long deadline = System.nanoTime() + timeoutNanos;
    while (!open()) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return true;
  }

  /** Refuses all reads until the next attachment. */
  synchronized void shut() {
    State now = state;
    state = new State(now.generation + 1, now.leaseEndNanos, false, false);
    notifyAll();
  }

  boolean leaseHeld() {
    State now = state;
    return now.attached && clock.nanoTime() - now.leaseEndNanos < 0;
  }

  boolean ready() {
    return state.ready;
  }

  long generation() {
    return state.generation;
  }

  long leaseRemainingNanos() {
    State now = state;
    return now.attached ? Math.max(0, now.leaseEndNanos - clock.nanoTime()) : 0;
  }

  boolean open() {
    return serves(state, 0);
  }

  /** The current generation, for a single read. Throws {@code NotServing}. */
  long enter() {
    return enter(0);
  }

  private long enter(long neededNanos) {
    State now = state;
    if (!serves(now, neededNanos)) {
      now = await(next -> serves(next, neededNanos));
      require(now, now.generation);
    }
    return now.generation;
  }

  /** The generation that a transaction begins in. Throws {@code NotServing}. */
  long enterTransaction() {
    return enter(marginNanos);
  }

  /** Throws {@code NotServing} unless a transaction of that generation may be served. */
  void check(long generation) {
    if (!used) {
      used = true;
    }
    if (!serves(generation)) {
      require(await(next -> next.generation != generation || serves(next, 0)), generation);
    }
  }

  /** Whether no transaction has begun for a second. Only the link's loop may call this. */
  boolean idle() {
    if (used) {
      used = false;
      usedNanos = clock.nanoTime();
    }
    return clock.nanoTime() - usedNanos > IDLE_NANOS;
  }

  /** Whether a transaction of that generation may be served now. */
  boolean serves(long generation) {
    State now = state;
    return now.generation == generation && serves(now, 0);
  }

  private boolean serves(State now, long neededNanos) {
    return now.ready && now.attached && now.leaseEndNanos - clock.nanoTime() > neededNanos;
  }

  private synchronized State await(Predicate<State> done) {
    long start = clock.nanoTime();
    try {
      for (long left = waitNanos;
          left > 0 && !done.test(state);
          left = waitNanos - (clock.nanoTime() - start)) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return state;
  }

  static EngineException leaseLost() {
    return new EngineException.NotServing("the replica lost its lease during this transaction");
  }

  private void require(State now, long generation) {
    if (now.generation != generation) {
      throw leaseLost();
    }
    if (!now.attached || clock.nanoTime() - now.leaseEndNanos >= 0) {
      throw new EngineException.NotServing("the replica cannot reach the primary and has no lease");
    }
    if (!now.ready) {
      throw new EngineException.NotServing("the replica is still catching up with the primary");
    }
  }
}
