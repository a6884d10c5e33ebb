package io.polarj.engine.redo;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * The redo writer. It takes published groups from the {@link LogBuffer} and passes them to a {@link
 * LogAppender}. Thread-safe.
 *
 * <p>Redo passes through these stages, each in LSN order except for publishing:
 *
 * <pre>
 * Stage      Reached by   Meaning
 * RESERVED   reserve      one atomic addition has assigned the group's LSNs
 * PUBLISHED  publish      the group is in the log buffer, where it waits for all earlier groups
 * TAKEN      append       the appender has copied it, and its buffer range is free again
 * DURABLE    the appender the log store has it, and durableLsn has advanced
 * </pre>
 *
 * <p>Group commit needs no dedicated thread. A thread that waits for an LSN while no write is in
 * flight takes {@code writing} and writes everything published, for all waiters. Other waiters
 * park. If some still wait afterwards, it begins an asynchronous write for them, and from then on
 * each completion begins the next write and wakes those whose LSN is durable. Only if the appender
 * cannot continue without blocking is one more waiter woken, which writes next. A background thread
 * writes the redo that no thread waits for. An appender that spaces its writes also has the waiters
 * wake when the next one is due.
 *
 * <p>The states of the log:
 *
 * <pre>
 * From          To            When
 * RUNNING       OUT OF SPACE  a write fails with ENOSPC; the appender keeps it
 * OUT OF SPACE  RUNNING       a retry succeeds ({@link OutOfSpaceState})
 * either        FAILED        any other error, ENOSPC during shutdown, or a call of fail
 * </pre>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The durable LSN never decreases and never passes an unpublished group. It may lie inside a
 *       group.
 *   <li>FAILED is final. No further write begins, and every wait for redo that is not durable
 *       throws.
 * </ul>
 */
public final class LogWriter implements AutoCloseable {
  /**
   * The largest extent of the writes in flight. Recovery relies on it to distinguish a torn end
   * from a damaged log.
   */
  public static final int MAX_WRITE_BYTES = 1 << 20;

  private static final int SPINS = 100;
  private static final long IDLE_WRITE_NANOS = 10_000_000;

  private static final class Waiter {
    final Thread thread = Thread.currentThread();
    final long lsn;
    Waiter next;

    Waiter(long lsn) {
      this.lsn = lsn;
    }
  }

  private final LogAppender appender;
  private final Arena arena = Arena.ofShared();
  private final LogBuffer buffer;
  private final ReentrantLock writing = new ReentrantLock();

  private final AtomicReference<Waiter> waiters = new AtomicReference<>();
  private final List<LongConsumer> listeners = new CopyOnWriteArrayList<>();
  private final BackgroundThreads threads;
  private final BackgroundThread background;
  private final RemoteDurability remote = new RemoteDurability(this::durableLsn);
  private final LongAdder groups = new LongAdder();
  private final LongAdder bufferWaits = new LongAdder();
  private volatile long writes; // Changed under the lock.
  private boolean closed; // Guarded by the lock.
  private volatile long refusedNanos; // When the last write failed with ENOSPC, or 0.

  private volatile boolean idle;

  /** The caller closes the appender, after this writer. */
  public LogWriter(LogAppender appender, int bufferBytes) {
    this.appender = appender;
    this.buffer = new LogBuffer(arena, bufferBytes, RedoFormat.position(appender.durableLsn()));
    this.threads = appender.threads();
    this.background = threads.essential("redo-writer", this::writeIdleRedo);
    threads.onFailure(_ -> {
      remote.abort();
      wakeWaiters();
    });
    appender.onCompletion(this::writeCompleted);
    background.start();
  }

  /**
   * The listener receives the durable LSN after each write, on the writing thread. It must not
   * block.
   */
  public void addListener(LongConsumer listener) {
    listeners.add(listener);
  }

  public long newestLsn() {
    return RedoFormat.lsn(buffer.reserved());
  }

  public long durableLsn() {
    return appender.durableLsn();
  }

  /** Durability on synchronous standbys. All other methods concern the local volume only. */
  public RemoteDurability remote() {
    return remote;
  }

  public long epoch() {
    return appender.epoch();
  }

  /** The number of writes, each of which is made durable. */
  public long writes() {
    return writes;
  }

  /** The status variables of the log buffer. */
  public Map<String, Long> counters() {
    return Map.of("Innodb_log_write_requests", groups.sum(), "Innodb_log_waits", bufferWaits.sum());
  }

  /** The out-of-space state of the whole engine, not only of the log. */
  public OutOfSpaceState outOfSpaceState() {
    return appender.outOfSpaceState();
  }

  /** Why the log has failed, or null. */
  public Throwable failure() {
    return threads.failure();
  }

  /** The node's background threads. The node and its log fail together. */
  public BackgroundThreads threads() {
    return threads;
  }

  /** Reserves a group's range. The same thread must publish it soon, because later groups wait. */
  public long reserve(int length) {
    return buffer.reserve(length);
  }

  /** Copies a finished group to its reserved range, waiting while the buffer is full. */
  public void publish(long position, byte[] group, int length) {
    groups.increment();
    if (!buffer.isFree(position, length)) {
      bufferWaits.increment();
    }
    while (!buffer.isFree(position, length)) {
      requireNotFailed();
      if (!writeSome()) {
        LockSupport.parkNanos(20_000);
      }
    }
    buffer.publish(position, group, length);
    if (idle) {
      idle = false;
      background.wake();
    }
  }

  /** Returns when all redo below the LSN is durable. Throws {@code StorageFailure}. */
  public void waitDurable(long lsn) {
    waitDurable(lsn, () -> false);
  }

  /**
   * Also throws if {@code cancelled} becomes true while storage has no space for the redo, or is
   * stalled.
   */
  public void waitDurable(long lsn, BooleanSupplier cancelled) {
    if (lsn > newestLsn()) {
      throw new IllegalArgumentException("LSN " + lsn + " is not reserved yet");
    }
    buffer.markAwaited(lsn);
    for (int spins = 0; durableLsn() < lsn; spins++) {
      requireNotFailed();
      if (writeSome()) {
        continue;
      }
      if (spins < SPINS && !appender.inFlight()) {
        Thread.onSpinWait();
        continue;
      }
      if (refusedNanos != 0 && cancelled.getAsBoolean()) {
        throw new EngineException.StorageFailure(
            "the connection was killed while storage had no space for its redo; the outcome is unknown",
            null);
      }
      appender.stall().ifPresent(stall -> giveUpIfEnding(stall, cancelled));
      Waiter waiter = new Waiter(lsn);
      push(waiter);
      // The holder of the lock checks the waiters after releasing it, and so finds this one.
      if (durableLsn() < lsn && (writing.isLocked() || appender.inFlight()) && failure() == null) {
        LockSupport.parkNanos(this, Math.min(1_000_000_000L, appender.nanosUntilWritable(lsn)));
      } else if (backingOff()) {
        LockSupport.parkNanos(this, IDLE_WRITE_NANOS);
      } else {
        Thread.yield(); // An earlier group is reserved but not yet published.
      }
    }
  }

  private void giveUpIfEnding(String stall, BooleanSupplier cancelled) {
    if (outOfSpaceState().closing()) {
      fail(new IOException(stall));
    } else if (cancelled.getAsBoolean()) {
      throw new EngineException.StorageFailure(
          "the connection was killed while its redo waited, so the outcome is unknown: " + stall,
          null);
    }
  }

  private void push(Waiter waiter) {
    do {
      waiter.next = waiters.get();
    } while (!waiters.compareAndSet(waiter.next, waiter));
  }

  /** Writes the published redo unless another thread is writing. Returns whether it wrote any. */
  private boolean writeSome() {
    if (!tryLock()) {
      return false;
    }
    long before = durableLsn();
    boolean wrote;
    try {
      wrote = writeRound(true);
      if (wrote && !appender.inFlight()) {
        writeRound(false);
      }
    } finally {
      writing.unlock();
    }
    boolean advanced = durableLsn() > before;
    if (advanced || !appender.inFlight()) {
      wakeWaiters();
    }
    if (advanced) {
      notifyListeners();
    }
    return wrote;
  }

  private void writeCompleted() {
    if (tryLock()) {
      try {
        writeRound(false);
      } finally {
        writing.unlock();
      }
    }
    wakeWaiters();
    notifyListeners();
  }

  /** A write may complete on the thread that begins it, which must not begin another then. */
  private boolean tryLock() {
    return !backingOff() && !writing.isHeldByCurrentThread() && writing.tryLock();
  }

  private void notifyListeners() {
    long lsn = durableLsn();
    for (LongConsumer listener : listeners) {
      listener.accept(lsn);
    }
  }

  /** Whether it is too early to retry a write that failed with ENOSPC. */
  private boolean backingOff() {
    long refused = refusedNanos;
    return refused != 0 && System.nanoTime() - refused < OutOfSpaceState.PAUSE_MILLIS * 1_000_000;
  }

  /**
   * Repeats if a write has completed meanwhile, because its thread may have found the list empty.
   */
  private void wakeWaiters() {
    long lsn;
    do {
      lsn = durableLsn();
      wakeUpTo(lsn);
    } while (lsn != durableLsn());
  }

  /** Also wakes one more waiter to do the next write, unless a completion will begin that. */
  private void wakeUpTo(long durableLsn) {
    Waiter waiter = waiters.getAndSet(null);
    boolean writerWoken = appender.inFlight();
    while (waiter != null) {
      Waiter next = waiter.next;
      if (waiter.lsn <= durableLsn || failure() != null) {
        LockSupport.unpark(waiter.thread);
      } else if (!writerWoken) {
        writerWoken = true;
        LockSupport.unpark(waiter.thread);
      } else {
        push(waiter);
      }
      waiter = next;
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // One thread writes at a time.
  private boolean writeRound(boolean mayBlock) {
    if (closed || failure() != null) {
      return false;
    }
    try {
      if (!(mayBlock ? appender.append(buffer) : appender.appendAsync(buffer))) {
        return false;
      }
    } catch (IOException | RuntimeException e) {
      if (outOfSpaceState().recordIfRetryable(WriteKind.REDO, e)) {
        refusedNanos = System.nanoTime() | 1;
      } else {
        fail(e);
      }
      return false;
    }
    if (refusedNanos != 0) {
      refusedNanos = 0;
      outOfSpaceState().ended(WriteKind.REDO);
    }
    writes++;
    return true;
  }

  private long writeIdleRedo() {
    if (newestLsn() == durableLsn()) {
      idle = true;
      if (newestLsn() == durableLsn() && !background.stopping()) {
        awaitRedo();
      }
      idle = false;
    }
    LockSupport.parkNanos(this, IDLE_WRITE_NANOS);
    while (writeSome()) {
      Thread.onSpinWait();
    }
    return 0;
  }

  /** On full disks the wait is bounded, because an idle appender must probe them too. */
  private void awaitRedo() {
    if (outOfSpaceState().isRefused(WriteKind.EMERGENCY_REDO)) {
      LockSupport.parkNanos(this, OutOfSpaceState.PAUSE_MILLIS * 1_000_000);
    } else {
      LockSupport.park(this);
    }
  }

  private void requireNotFailed() {
    Throwable cause = failure();
    if (cause != null) {
      throw new EngineException.StorageFailure(
          "redo could not be written; nothing after LSN "
              + durableLsn()
              + " is durable; restart the engine when storage works again",
          cause);
    }
  }

  /** Fails the log and its node. Nothing is written afterwards. */
  public void fail(Throwable cause) {
    threads.fail(cause);
  }

  /**
   * Stops without writing the remaining redo. Waits for a blocking write, which may be that of a
   * committing thread. The log must have failed or be unused, so that no other write begins.
   */
  @Override
  public void close() {
    background.close();
    writing.lock();
    try {
      closed = true;
      arena.close();
    } finally {
      writing.unlock();
    }
  }
}
