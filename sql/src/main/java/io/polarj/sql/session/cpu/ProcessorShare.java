package io.polarj.sql.session.cpu;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One session's use of the {@link ProcessorQueue}. A statement queues only after it has computed
 * for a millisecond outside a slice. The measure is the thread's CPU time, so a point statement
 * never queues, however long it waited for a lock or a processor. Only the session's thread calls
 * this.
 */
@NullMarked
public final class ProcessorShare {
  static final long FREE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  static final long SHORT_STATEMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long UNKNOWN = -1;

  /** All nodes of a process share its processors. */
  private static final ProcessorQueue PROCESS_QUEUE =
      new ProcessorQueue(Runtime.getRuntime().availableProcessors(), SystemClock.INSTANCE);

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final ProcessorQueue queue;
  private final Clock clock;
  private final LongSupplier cpuNanos;
  private long nextCheckNanos;
  private long statementStartCpuNanos = UNKNOWN;
  private long freeSinceCpuNanos;
  private ProcessorQueue.@Nullable Slice slice;

  public ProcessorShare() {
    this(PROCESS_QUEUE, SystemClock.INSTANCE, THREADS::getCurrentThreadCpuTime);
  }

  ProcessorShare(ProcessorQueue queue, Clock clock, LongSupplier cpuNanos) {
    this.queue = queue;
    this.clock = clock;
    this.cpuNanos = cpuNanos;
  }

  public void statementStarted() {
    nextCheckNanos = clock.nanoTime() + FREE_NANOS;
    statementStartCpuNanos = UNKNOWN;
  }

  /** Makes the statement queue at its next check, unless it has a slice. */
  public void forfeitFreeTime() {
    if (slice == null) {
      long cpu = cpuNanos.getAsLong();
      statementStartCpuNanos = statementStartCpuNanos == UNKNOWN ? cpu : statementStartCpuNanos;
      freeSinceCpuNanos = cpu - FREE_NANOS;
      nextCheckNanos = clock.nanoTime();
    }
  }

  /** Whether the statement must call {@link #awaitSlice} before it continues. */
  public boolean needsSlice() {
    long now = clock.nanoTime();
    if (now - nextCheckNanos < 0) {
      return false;
    }
    nextCheckNanos = now + FREE_NANOS;
    long cpu = cpuNanos.getAsLong(); // A system call, which most statements end too early to make.
    if (statementStartCpuNanos == UNKNOWN) {
      statementStartCpuNanos = cpu;
      freeSinceCpuNanos = cpu;
    }
    boolean exhausted = cpu - freeSinceCpuNanos >= FREE_NANOS;
    if (!exhausted) {
      release();
    }
    return exhausted;
  }

  /** Waits for a slice. {@code whileWaiting} runs periodically, and may throw to end the wait. */
  public void awaitSlice(Runnable whileWaiting) {
    release();
    boolean isShort = cpuNanos.getAsLong() - statementStartCpuNanos < SHORT_STATEMENT_NANOS;
    ProcessorQueue.Slice granted = queue.acquire(isShort, whileWaiting);
    slice = granted;
    nextCheckNanos = granted.endNanos();
    freeSinceCpuNanos = cpuNanos.getAsLong();
  }

  /** Passes the rest of the current slice, if any, to the next statement. */
  public void release() {
    if (slice != null) {
      queue.release(slice);
      slice = null;
    }
  }
}
