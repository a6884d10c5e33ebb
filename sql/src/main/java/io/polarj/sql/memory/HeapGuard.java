package io.polarj.sql.memory;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.loop.Uninterruptible;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backstop for memory that the {@link MemoryPool} does not count. It keeps statements from
 * filling the heap, where an OutOfMemoryError could strike a commit, a lease or storage.
 * Thread-safe.
 *
 * <p>A statement is heavy once it has allocated a share of the heap. Heavy statements sample the
 * heap as they allocate, so that none outruns the guard. When the heap is nearly full, they wait
 * while the guard's thread collects it, as a whole if a young collection is not enough. If the live
 * data is near the limit too, that thread cancels {@link Suspect}s until it is not. If none is
 * left, new heavy statements are refused. Light statements never wait, and are never cancelled.
 * They can still fill a session with more than the pool's estimate, so those of a connection that
 * holds much also sample the heap, and the pool shrinks while the heap {@link #isFull}.
 *
 * <p>The collector's own reports would not do. After a young collection they include old garbage,
 * and the serial collector can go from 70% to an OutOfMemoryError without one.
 */
@NullMarked
public final class HeapGuard {
  private static final Logger LOG = LoggerFactory.getLogger(HeapGuard.class);

  /** The database nodes of one process share it, as they share the heap. */
  public static final HeapGuard PROCESS = new HeapGuard(new JvmHeap(), SystemClock.INSTANCE);

  /** Including garbage. */
  private static final int COLLECT_PERCENT = 92;

  private static final int LIMIT_PERCENT = 85;
  private static final int TARGET_PERCENT = 75;
  private static final int HEAVY_DIVISOR = 128;

  /** A cancelled statement may have a long rollback, or wait for its client. */
  private static final Duration CANCELLATION_WAIT = Duration.ofSeconds(5);

  /** A heap that stays full is collected at most once in this time, and for 5% of the time. */
  private static final Duration MIN_RETRY = Duration.ofSeconds(1);

  private static final int RETRY_PER_COLLECTION_TIME = 20;
  private static final Duration IDLE_TIME = Duration.ofSeconds(10);
  private static final long POLL_MILLIS = 100;

  private final Heap heap;
  private final Clock clock;
  private final long percentBytes;
  private final long heavyBytes;

  /** Each thread's allocation counter when it last reported to a statement. */
  @SuppressWarnings("ThreadLocalUsage") // The counters are those of this guard's heap.
  private final ThreadLocal<long[]> reported = ThreadLocal.withInitial(() -> new long[1]);

  /** In the order of their admission. */
  private final Set<StatementHeap> statements = new LinkedHashSet<>();

  private volatile boolean relieving;
  private volatile boolean disabled;
  private volatile boolean full;
  private boolean watching;
  private long retryNanos;
  private long collections;
  private long cancellations;
  private long refusals;

  HeapGuard(Heap heap, Clock clock) {
    this.heap = heap;
    this.clock = clock;
    this.percentBytes = heap.capacityBytes() / 100;
    this.heavyBytes = heap.capacityBytes() / HEAVY_DIVISOR;
  }

  /** The status variables. */
  public synchronized Map<String, Long> status() {
    return Map.of(
        "Polarj_heap_collections", collections,
        "Polarj_heap_cancellations", cancellations,
        "Polarj_heap_refusals", refusals);
  }

  void skipAllocations() {
    reported.get()[0] = heap.allocatedByThisThread();
  }

  /** What this thread has allocated since it last reported, or 0 while that is below a minimum. */
  long takeAllocations(long minBytes) {
    long[] last = reported.get();
    long bytes = heap.allocatedByThisThread() - last[0];
    if (bytes < minBytes) {
      return 0;
    }
    last[0] += bytes;
    return bytes;
  }

  boolean isHeavy(long allocatedBytes) {
    return allocatedBytes >= heavyBytes && !disabled;
  }

  /** Watches a statement that has become heavy, and interrupts it if the heap is full. */
  synchronized void admit(StatementHeap statement) {
    retryIfFull();
    awaitRelief(statement.owner());
    full = isFull();
    if (statements.add(statement)) {
      statement.becomeHeavy(heap.usedBytes());
      if (full) {
        refusals++;
        statement.interrupt(StatementHeap.Verdict.REFUSED);
      }
      startWatching();
    }
  }

  /** Whether the last collection found the heap nearly full, and it still is. Takes no lock. */
  boolean isFull() {
    return full && heap.usedBytes() >= LIMIT_PERCENT * percentBytes;
  }

  private void retryIfFull() {
    full = isFull();
    if (full && clock.nanoTime() - retryNanos >= 0) {
      beginRelief();
    }
  }

  /** Keeps {@link #isFull} current while no heavy statement runs. It does not wait. */
  void refresh() {
    if (!relieving && (full || heap.usedBytes() >= COLLECT_PERCENT * percentBytes)) {
      synchronized (this) {
        retryIfFull();
        if (!full && heap.usedBytes() >= COLLECT_PERCENT * percentBytes) {
          beginRelief();
        }
      }
    }
  }

  synchronized void remove(StatementHeap statement) {
    statements.remove(statement);
    statement.becomeLight();
    if (relieving) {
      notifyAll();
    }
  }

  /** Returns the heap's usage, and begins a relief if that is high. */
  long sample() {
    long used = heap.usedBytes();
    if (used >= COLLECT_PERCENT * percentBytes && !relieving) {
      relieveIfNearlyFull();
    }
    return used;
  }

  private synchronized void relieveIfNearlyFull() {
    if (heap.usedBytes() >= COLLECT_PERCENT * percentBytes && !running().isEmpty()) {
      beginRelief();
    }
  }

  private void beginRelief() {
    if (!disabled && !relieving) {
      startWatching();
      relieving = true;
      notifyAll();
    }
  }

  void awaitRelief(StatementHeap.Owner owner) {
    if (relieving) {
      waitWhile(() -> {
        owner.checkKilled();
        return relieving;
      });
    }
  }

  private void startWatching() {
    if (!watching) {
      Thread.ofPlatform().daemon().name("heap-guard").start(this::watch);
      watching = true;
    }
  }

  /** It samples too, because a blocked statement keeps its memory. */
  private void watch() {
    while (awaitNeed()) {
      try {
        relieve();
      } catch (RuntimeException | OutOfMemoryError e) {
        LOG.error("the heap could not be relieved", e);
      } finally {
        endRelief();
      }
    }
  }

  /** Returns false, which ends the thread, when there is no statement to watch. */
  private synchronized boolean awaitNeed() {
    long idleAfterNanos = clock.nanoTime() + IDLE_TIME.toNanos();
    waitWhile(() -> {
      relieveIfNearlyFull();
      return !relieving && (!statements.isEmpty() || clock.nanoTime() - idleAfterNanos < 0);
    });
    watching = relieving;
    return relieving;
  }

  private synchronized void endRelief() {
    relieving = false;
    notifyAll();
  }

  /** Each round that is not enough doubles the amount that the next one tries to free. */
  private void relieve() {
    heap.collectYoung();
    if (heap.usedBytes() < LIMIT_PERCENT * percentBytes) {
      return;
    }
    int round = 0;
    while (true) {
      int before = countStatements();
      long startNanos = clock.nanoTime();
      if (!heap.collect()) {
        disabled = true;
        LOG.warn("Statements can fill the heap, because the JVM has -XX:+DisableExplicitGC");
        return;
      }
      long live = heap.usedBytes();
      synchronized (this) {
        collected(live, clock.nanoTime() - startNanos);
        if (!full) {
          return;
        } else if (statements.size() < before) {
          continue; // The measure may include what a statement has released since.
        } else if (running().isEmpty()) {
          LOG.warn(
              "{} of {} MiB of the heap are live, and no statement can be cancelled. Heavy"
                  + " statements are refused. Close idle sessions, or raise the heap.",
              live >> 20,
              heap.capacityBytes() >> 20);
          return;
        }
        cancel(live, (live - TARGET_PERCENT * percentBytes) << Math.min(round++, 10));
      }
    }
  }

  private synchronized int countStatements() {
    return statements.size();
  }

  private void collected(long liveBytes, long nanos) {
    collections++;
    full = liveBytes >= LIMIT_PERCENT * percentBytes;
    retryNanos =
        clock.nanoTime() + Math.max(MIN_RETRY.toNanos(), RETRY_PER_COLLECTION_TIME * nanos);
  }

  private List<StatementHeap> running() {
    return statements.stream().filter(statement -> statement.verdict() == null).toList();
  }

  private void cancel(long liveBytes, long wantedBytes) {
    List<StatementHeap> chosen =
        Suspect.choose(
            running().stream().map(statement -> statement.asSuspect(liveBytes)).toList(),
            wantedBytes);
    chosen.forEach(statement -> statement.interrupt(StatementHeap.Verdict.CANCELLED));
    cancellations += chosen.size();
    notifyAll();
    LOG.warn(
        "{} of {} MiB of the heap are live. Cancelled the statements of the connections {}.",
        liveBytes >> 20,
        heap.capacityBytes() >> 20,
        chosen.stream().map(statement -> statement.owner().connectionId()).toList());
    long deadlineNanos = clock.nanoTime() + CANCELLATION_WAIT.toNanos();
    waitWhile(() ->
        chosen.stream().anyMatch(statements::contains) && clock.nanoTime() - deadlineNanos < 0);
  }

  /** Checks the condition at each notification, and periodically. */
  @SuppressWarnings("WaitNotInLoop") // The loop is in Uninterruptible.
  private synchronized void waitWhile(BooleanSupplier condition) {
    Uninterruptible.waitWhile(condition, () -> wait(POLL_MILLIS));
  }
}
