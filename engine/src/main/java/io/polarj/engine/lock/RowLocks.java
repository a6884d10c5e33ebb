package io.polarj.engine.lock;

import io.polarj.engine.api.LockMonitor;
import io.polarj.engine.btree.LeafListener;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.Invariant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * The row lock table. Thread-safe.
 *
 * <p><i>Explicit</i> locks are mode bits on the slots of a leaf ({@link LockBits}), for the record
 * and for the gap before it. Each leaf with locks has one {@link PageLocks}, with a wait queue and
 * a monitor. A record that carries the id of an active transaction is also locked
 * <i>implicitly</i>, in exclusive mode and at no cost in memory. The first other transaction to
 * request such a record makes that lock explicit and queues behind it.
 *
 * <p>The states of a request:
 *
 * <pre>
 * From     To         When
 * new      GRANTED    it conflicts with no granted lock and no earlier waiting request
 * new      REFUSED    it conflicts, and the caller does not want to wait
 * new      WAITING    it conflicts; the caller releases the leaf latch and calls await
 * WAITING  GRANTED    the conflicting locks are released
 * WAITING  RESTARTED  its record is purged, or the gap for its insert gains a holder
 * WAITING  WITHDRAWN  timeout, interrupt, or its transaction is chosen as a deadlock victim
 * </pre>
 *
 * <p>After {@link #await} returns, the caller searches for the record again and repeats the
 * request.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Locks are requested under the leaf's latch, so reading a record and locking it are atomic.
 *       A thread never waits for a lock while it holds a latch.
 *   <li>Locks and waiters follow their records through inserts, purge, splits and merges (T2). The
 *       tree reports each movement while it holds the leaves exclusively.
 *   <li>Gap locks block only inserts, and an insert intention blocks nothing.
 *   <li>Requests for a record are granted in arrival order, except that a transaction that already
 *       holds the record overtakes the queue.
 *   <li>A transaction has at most one waiting request. Each new wait runs deadlock detection
 *       ({@link WaitForGraph}).
 *   <li>Locks are released when the commit or rollback has been published. Only locks on unmatched
 *       rows, below REPEATABLE READ, are released earlier.
 * </ul>
 *
 * <p>Lock order: page latch, {@link PageLocks}, {@link RowLockHolder}. Only splits and merges take
 * the monitors of two pages, whose exclusive latches they hold.
 */
public final class RowLocks implements LeafListener {
  /** The result of a request. */
  public enum Outcome {
    /** Granted, and the request added an explicit record lock. */
    ACQUIRED,
    /** Granted without a new record lock. */
    GRANTED,
    BLOCKED
  }

  private enum Intent {
    TRY,
    WAIT,
    TRY_WRITE,
    WRITE;

    boolean writes() {
      return this == TRY_WRITE || this == WRITE;
    }

    boolean queues() {
      return this == WAIT || this == WRITE;
    }
  }

  private final Map<Long, PageLocks> pages = new ConcurrentHashMap<>(1024);
  private final Map<Long, RowLockHolder> writers = new ConcurrentHashMap<>();
  private final WaitForGraph graph;
  private final LongPredicate active;
  private final LongAdder waits = new LongAdder();
  private final LongAdder waitNanos = new LongAdder();
  private final LongAccumulator maxWaitNanos = new LongAccumulator(Math::max, 0);

  /** {@code active} tests whether the transaction with that id has yet to commit or roll back. */
  public RowLocks(WaitForGraph graph, LongPredicate active) {
    this.graph = graph;
    this.active = active;
  }

  /** Gives the holder the implicit locks on all records that carry this transaction id. */
  public void register(RowLockHolder holder, long transactionId) {
    holder.transactionId = transactionId;
    holder.owner.transactionId(transactionId);
    writers.put(transactionId, holder);
  }

  /** The holder that is registered for a transaction id, or null. */
  public RowLockHolder writer(long transactionId) {
    return writers.get(transactionId);
  }

  /** Requests an explicit lock. With {@code queue}, a blocked request must be awaited. */
  public Outcome lock(RowLockHolder holder, LockTarget target, RowLockMode mode, boolean queue) {
    return request(holder, target, mode, queue ? Intent.WAIT : Intent.TRY);
  }

  /**
   * Checks a write under the exclusive leaf latch. No lock is stored, because the written record is
   * locked implicitly. Returns false if the request was queued and must be awaited.
   */
  public boolean mayWrite(RowLockHolder holder, LockTarget target, RowLockMode mode) {
    return request(holder, target, mode, Intent.WRITE) != Outcome.BLOCKED;
  }

  /** As {@link #mayWrite}, but a conflict queues nothing. */
  public boolean mayWriteNow(RowLockHolder holder, LockTarget target, RowLockMode mode) {
    return request(holder, target, mode, Intent.TRY_WRITE) != Outcome.BLOCKED;
  }

  private Outcome request(
      RowLockHolder holder, LockTarget target, RowLockMode mode, Intent intent) {
    boolean implicit =
        (mode.bits & LockBits.RECORD) != 0 && target.writer() != 0 && active.test(target.writer());
    boolean own = implicit && target.writer() == holder.transactionId;
    if (own && (mode.bits & LockBits.GAP) == 0) {
      return Outcome.GRANTED;
    }
    if (intent.writes() && !implicit && !pages.containsKey(target.pageId())) {
      return Outcome.GRANTED;
    }
    while (true) {
      PageLocks page = page(target.pageId(), target.index());
      synchronized (page) {
        if (page.retired()) {
          continue;
        }
        try {
          if (implicit) {
            makeExplicit(page, target);
          }
          return decide(page, holder, target, mode, intent);
        } finally {
          page.retireIfUnused();
        }
      }
    }
  }

  private void makeExplicit(PageLocks page, LockTarget target) {
    RowLockHolder writer = writers.get(target.writer());
    boolean locked = writer != null && page.grant(writer, target.slot(), LockBits.EXCLUSIVE);
    if (!locked && active.test(target.writer())) {
      throw new EngineException.StorageFailure(
          "Transaction "
              + target.writer()
              + " failed to commit or roll back. Restart the server to recover its rows.",
          null);
    }
  }

  private static Outcome decide(
      PageLocks page, RowLockHolder holder, LockTarget target, RowLockMode mode, Intent intent) {
    int missing = mode.bits & ~page.held(holder, target.slot());
    boolean needsRecord = (missing & LockBits.RECORD) != 0;
    if ((needsRecord || mode == RowLockMode.INSERT_INTENTION)
        && page.blocks(holder, target.slot(), mode)) {
      if (intent.queues()) {
        holder.queued = new RowWait(holder, mode, page, target);
        page.enqueue(holder.queued);
      }
      return Outcome.BLOCKED;
    }
    if (intent.writes()) {
      return Outcome.GRANTED;
    }
    page.grant(holder, target.slot(), missing);
    return needsRecord ? Outcome.ACQUIRED : Outcome.GRANTED;
  }

  PageLocks page(long pageId, LockedIndex index) {
    PageLocks page = pages.get(pageId);
    if (page != null) {
      return page;
    }
    PageLocks created = new PageLocks(pages, pageId, index);
    return Objects.requireNonNullElse(pages.putIfAbsent(pageId, created), created);
  }

  /**
   * Waits for the holder's queued request; the caller must hold no latch. The wait also ends,
   * without a lock, if the record is purged. Throws {@code Deadlock}, {@code LockWaitTimeout} or
   * {@code Interrupted}.
   */
  public void await(RowLockHolder holder) {
    RowWait wait = holder.queued;
    Invariant.check(wait != null, "RowLocks", "there is no queued request to wait for");
    holder.queued = null;
    waits.increment();
    long start = System.nanoTime();
    try {
      graph.await(wait, holder.owner.timeoutNanos());
    } finally {
      long elapsed = System.nanoTime() - start;
      waitNanos.add(elapsed);
      holder.owner.waitedForRowLock(elapsed);
      maxWaitNanos.accumulate(elapsed);
    }
  }

  /** Releases one lock, unless the holder has written the record. The leaf is latched. */
  public void unlock(RowLockHolder holder, LockTarget target, RowLockMode mode) {
    if (holder.transactionId == 0 || target.writer() != holder.transactionId) {
      ifLocked(target.pageId(), page -> page.release(holder, target.slot(), mode.bits));
    }
  }

  /** Releases all locks of a transaction, after its commit or rollback has been published. */
  public void releaseAll(RowLockHolder holder) {
    if (holder.queued != null) {
      holder.queued.withdraw();
      holder.queued = null;
    }
    for (LockBits locks : holder.end()) {
      synchronized (locks.page) {
        locks.page.release(locks);
      }
    }
    if (holder.transactionId != 0) {
      writers.remove(holder.transactionId);
    }
  }

  @Override
  public void inserted(long pageId, int slot) {
    ifLocked(pageId, page -> page.recordInserted(slot));
  }

  @Override
  public void removed(long pageId, int slot) {
    ifLocked(pageId, page -> page.recordRemoved(slot));
  }

  @Override
  public void split(long pageId, int slot, long rightPageId) {
    transfer(pageId, rightPageId, (page, right) -> page.split(slot, right));
  }

  @Override
  public void merged(long pageId, long targetPageId, int targetCount) {
    transfer(pageId, targetPageId, (page, target) -> page.mergeInto(target, targetCount));
  }

  private void ifLocked(long pageId, Consumer<PageLocks> action) {
    PageLocks page = pages.get(pageId);
    if (page != null) {
      synchronized (page) {
        action.accept(page);
      }
    }
  }

  private void transfer(long pageId, long targetPageId, BiConsumer<PageLocks, PageLocks> action) {
    ifLocked(
        pageId,
        page -> {
          while (true) {
            PageLocks target = page(targetPageId, page.index);
            synchronized (target) {
              if (!target.retired()) {
                action.accept(page, target);
                return;
              }
            }
          }
        });
  }

  public LockMonitor monitor() {
    return new RowLockMonitor(graph, pages, writers.values());
  }

  /** Whether the leaf has explicit locks or waiters. */
  public boolean hasLocks(long pageId) {
    return pages.containsKey(pageId);
  }

  /** The number of leaves with explicit locks. */
  public int size() {
    return pages.size();
  }

  /** The number of requests that are waiting now. */
  public long waiting() {
    return graph.blocked().filter(RowWait.class::isInstance).count();
  }

  /** Wait statistics under MySQL's status variable names. Times are in milliseconds. */
  public Map<String, Long> counters() {
    long count = waits.sum();
    long millis = TimeUnit.NANOSECONDS.toMillis(waitNanos.sum());
    return Map.of(
        "Innodb_row_lock_waits",
        count,
        "Innodb_row_lock_current_waits",
        waiting(),
        "Innodb_row_lock_time",
        millis,
        "Innodb_row_lock_time_avg",
        millis / Math.max(1, count),
        "Innodb_row_lock_time_max",
        TimeUnit.NANOSECONDS.toMillis(maxWaitNanos.get()),
        "Innodb_deadlocks",
        graph.deadlockCount());
  }
}
