package io.polarj.engine.lock;

import io.polarj.engine.api.LockReport;
import io.polarj.engine.api.QueuePlace;
import io.polarj.engine.error.EngineException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Blocks threads on queued lock requests and detects deadlocks among them. Row locks and metadata
 * locks share one graph, so a cycle through both kinds is detected too.
 *
 * <p>Edges are not stored: every new wait searches the lock queues for a path back to itself. The
 * lightest member of a cycle is the victim, and the new wait loses a tie. A cycle through a {@link
 * QueueWait} has no victim.
 *
 * <p>Thread-safe. Lock order: the detector's monitor, then one monitor of a lock table at a time.
 */
public final class WaitForGraph {
  private final Object detector = new Object();
  private final Set<Wait> waits = ConcurrentHashMap.newKeySet();

  /** Also has the waits that have not passed deadlock detection yet. */
  private final Map<Thread, Wait> waitsByThread = new ConcurrentHashMap<>();

  private final LongAdder deadlocks = new LongAdder();
  private volatile LockReport.Deadlock latestDeadlock;

  /**
   * Blocks until the request is granted. Otherwise withdraws it and throws {@code Deadlock}, {@code
   * Interrupted} or {@code LockWaitTimeout}. The caller must hold no latch or monitor.
   */
  void await(Wait wait, long timeoutNanos) {
    LockOwner owner = wait.owner;
    owner.currentWait = wait;
    owner.beginWait();
    try {
      waitsByThread.put(Thread.currentThread(), wait);
      breakCycles(wait);
      waits.add(wait);
      owner.waitsForLock(true);
      park(wait, System.nanoTime() + timeoutNanos);
    } finally {
      owner.waitsForLock(false);
      waits.remove(wait);
      waitsByThread.remove(Thread.currentThread());
      owner.endWait();
      owner.currentWait = null;
    }
  }

  /** Enters a queue and waits as for a lock, but never throws {@code Deadlock}. */
  public void await(LockOwner owner, QueuePlace place) {
    QueueWait wait = new QueueWait(owner, place, waitsByThread);
    place.enter(wait::grant);
    await(wait, owner.timeoutNanos());
  }

  private void park(Wait wait, long deadline) {
    while (!wait.granted()) {
      if (wait.victim() && wait.withdraw()) {
        throw new EngineException.Deadlock();
      }
      if (wait.owner.takeInterrupt()) {
        if (wait.withdraw()) {
          throw new EngineException.Interrupted();
        }
        wait.owner.interrupt(); // The grant came first: keep the interrupt for the next wait.
      }
      long ofStatement = wait.owner.remainingNanos();
      if (ofStatement <= 0 && wait.withdraw()) {
        throw new EngineException.Interrupted();
      }
      long remaining = deadline - System.nanoTime();
      if (remaining <= 0 && wait.withdraw()) {
        LockReport.Lock lock = wait.describe();
        String kind = lock.isRowLock() ? "a row of " : "metadata of ";
        throw new EngineException.LockWaitTimeout(kind + lock.schema() + "." + lock.table());
      }
      long untilPoll = wait.poll();
      if (!wait.granted()) {
        LockSupport.parkNanos(this, Math.min(untilPoll, Math.min(remaining, ofStatement)));
      }
    }
  }

  private void breakCycles(Wait wait) {
    synchronized (detector) {
      while (wait.pending()) {
        List<Wait> cycle = shortestCycle(wait);
        if (cycle.isEmpty()) {
          return;
        }
        if (isDeadlock(cycle)) {
          cycle.stream()
              .filter(QueueWait.class::isInstance)
              .map(QueueWait.class::cast)
              .findFirst()
              .ifPresentOrElse(QueueWait::admit, () -> abortLightest(cycle));
        }
      }
    }
  }

  /**
   * The search reads one edge at a time, so a blocker may have released its lock before it began
   * the wait that the search then found. An owner's locks do not change while it waits: edges that
   * are read again during the members' waits exist at the same time.
   */
  private static boolean isDeadlock(List<Wait> cycle) {
    Wait blocked = cycle.getLast();
    for (Wait blocker : cycle) {
      if (!blocked.blockers().contains(blocker.owner)) {
        return false;
      }
      blocked = blocker;
    }
    return cycle.stream().allMatch(Wait::pending);
  }

  private void abortLightest(List<Wait> cycle) {
    Wait victim = Collections.min(cycle, Comparator.comparingLong(Wait::weight));
    List<LockReport.Waiter> members = report(cycle.stream());
    latestDeadlock = new LockReport.Deadlock(Instant.now(), members, cycle.indexOf(victim));
    deadlocks.increment();
    victim.chooseAsVictim();
  }

  /** Breadth-first search. The result begins with {@code start}, or is empty. */
  private static List<Wait> shortestCycle(Wait start) {
    Map<Wait, Wait> reachedFrom = new HashMap<>();
    Deque<Wait> frontier = new ArrayDeque<>();
    for (Wait wait = start; wait != null; wait = frontier.poll()) {
      for (LockOwner blocker : wait.blockers()) {
        Wait next = blocker.currentWait;
        if (start.equals(next)) {
          return Stream.iterate(wait, Objects::nonNull, reachedFrom::get).toList().reversed();
        }
        if (next != null && next.pending() && reachedFrom.putIfAbsent(next, wait) == null) {
          frontier.add(next);
        }
      }
    }
    return List.of();
  }

  public long deadlockCount() {
    return deadlocks.sum();
  }

  /** The requests that have passed deadlock detection and are still blocked. */
  Stream<Wait> blocked() {
    return waits.stream().filter(Wait::pending);
  }

  public LockReport report() {
    return new LockReport(report(blocked()), latestDeadlock);
  }

  private static List<LockReport.Waiter> report(Stream<Wait> waits) {
    Map<LockOwner, LockReport.Owner> owners = new HashMap<>();
    return waits
        .map(wait -> wait.report(owner -> owners.computeIfAbsent(owner, LockOwner::describe)))
        .toList();
  }
}
