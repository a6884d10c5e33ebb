package io.polarj.sql.session.cpu;

import io.polarj.platform.clock.Clock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Grants time slices to threads, a few at a time, so that the operating system's run queue stays
 * short. Thread-safe.
 *
 * <p>A slice expires without any action of its holder, and does not count while the holder is
 * blocked. A holder may therefore wait for a lock, a page or its client: it can neither deadlock
 * with a queued thread nor leave a processor idle. The next thread in line polls for both cases.
 *
 * <p>Short and long statements have a line each, and the lines are served alternately. A short
 * statement thus passes any number of long ones, and neither kind starves.
 */
@NullMarked
final class ProcessorQueue {
  static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** How long a holder still counts after its slice, while it has not reached its next check. */
  static final long MAX_OVERRUN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long HOLDER_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long KILL_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** One thread's place in a line, and then its time slice. */
  static final class Slice {
    private final Thread thread = Thread.currentThread();
    private volatile boolean granted;

    /** The time starts when the granted thread wakes up. Guarded by the queue. */
    private boolean started;

    private long endNanos;

    long endNanos() {
      return endNanos;
    }

    private boolean expired(long nowNanos) {
      return started && nowNanos - endNanos >= MAX_OVERRUN_NANOS;
    }

    private boolean usesProcessor() {
      return !started || thread.getState() == Thread.State.RUNNABLE;
    }
  }

  private final int capacity;
  private final Clock clock;
  private final List<Slice> holders = new ArrayList<>();
  private final SequencedSet<Slice> shortLine = new LinkedHashSet<>();
  private final SequencedSet<Slice> longLine = new LinkedHashSet<>();
  private boolean shortLineIsNext;
  private volatile @Nullable Slice next;

  ProcessorQueue(int capacity, Clock clock) {
    this.capacity = capacity;
    this.clock = clock;
  }

  /**
   * Waits for a slice.
   *
   * @param whileWaiting runs periodically, and may throw to leave the line
   */
  Slice acquire(boolean shortStatement, Runnable whileWaiting) {
    Slice slice = new Slice();
    synchronized (this) {
      (shortStatement ? shortLine : longLine).add(slice);
      grant();
    }
    try {
      await(slice, whileWaiting);
    } catch (RuntimeException | Error e) {
      release(slice);
      throw e;
    }
    synchronized (this) {
      slice.started = true;
      slice.endNanos = clock.nanoTime() + SLICE_NANOS;
    }
    return slice;
  }

  private void await(Slice slice, Runnable whileWaiting) {
    while (!slice.granted) {
      whileWaiting.run();
      LockSupport.parkNanos(this, next == slice ? HOLDER_POLL_NANOS : KILL_POLL_NANOS);
      if (next == slice) {
        grant();
      }
    }
  }

  /** Ends a slice, which may have expired, or leaves the line. */
  synchronized void release(Slice slice) {
    holders.remove(slice);
    shortLine.remove(slice);
    longLine.remove(slice);
    grant();
  }

  private synchronized void grant() {
    long now = clock.nanoTime();
    holders.removeIf(holder -> holder.expired(now));
    long free = capacity - holders.stream().filter(Slice::usesProcessor).count();
    for (; free > 0 && !nextLine().isEmpty(); free--) {
      SequencedSet<Slice> line = nextLine();
      Slice slice = line.removeFirst();
      shortLineIsNext = line == longLine;
      holders.add(slice);
      slice.granted = true;
      wake(slice);
    }
    Slice first = nextLine().isEmpty() ? null : nextLine().getFirst();
    if (first != next) {
      next = first;
      wake(first);
    }
  }

  private SequencedSet<Slice> nextLine() {
    return longLine.isEmpty() || (shortLineIsNext && !shortLine.isEmpty()) ? shortLine : longLine;
  }

  private static void wake(@Nullable Slice slice) {
    if (slice != null && slice.thread != Thread.currentThread()) {
      LockSupport.unpark(slice.thread);
    }
  }
}
