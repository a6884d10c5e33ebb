package io.polarj.sql.session.monitor;

import io.polarj.engine.api.PageReadTime;
import io.polarj.sql.session.cpu.CpuMeter;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Measures the {@link StatementTimes} of a session's statements. It reads no clock for a statement
 * that is short and does not wait. Used by the session's thread, except for {@link #runAsWorker}.
 */
@NullMarked
public final class StatementTimer {
  /** The waits that their callers measure. */
  public enum Wait {
    ROW_LOCK,
    METADATA_LOCK,
    COMMIT,
    QUEUE
  }

  private final long[] waitNanos = new long[Wait.values().length];
  private final AtomicLong workerCpuNanos = new AtomicLong();
  private final AtomicLong workerPageReadNanos = new AtomicLong();
  private long startNanos;
  private long pageReadsBefore;
  private long workerCpuBefore;
  private long workerPageReadsBefore;

  void begin(long nowNanos) {
    startNanos = nowNanos;
    Arrays.fill(waitNanos, 0);
    pageReadsBefore = PageReadTime.ofCurrentThread().nanos();
    workerCpuBefore = workerCpuNanos.get();
    workerPageReadsBefore = workerPageReadNanos.get();
    CpuMeter.ofCurrentThread().begin(nowNanos);
  }

  public void waited(Wait wait, long nanos) {
    waitNanos[wait.ordinal()] += nanos;
  }

  /** Counts the duration of {@code work} as a wait. */
  public void measure(Wait wait, Runnable work) {
    long start = System.nanoTime();
    try {
      work.run();
    } finally {
      waited(wait, System.nanoTime() - start);
    }
  }

  /** Runs a part of the current statement on another thread. */
  <T> T runAsWorker(Supplier<T> part) {
    CpuMeter meter = CpuMeter.ofCurrentThread();
    PageReadTime reads = PageReadTime.ofCurrentThread();
    long readsBefore = reads.nanos();
    long start = System.nanoTime();
    meter.begin(start);
    try {
      return part.get();
    } finally {
      long now = System.nanoTime();
      long readNanos = reads.nanos() - readsBefore;
      workerPageReadNanos.addAndGet(readNanos);
      workerCpuNanos.addAndGet(meter.end(now, Math.max(0, now - start - readNanos)));
    }
  }

  StatementTimes end(long nowNanos) {
    long pageReads = PageReadTime.ofCurrentThread().nanos() - pageReadsBefore;
    long active = nowNanos - startNanos - pageReads;
    for (long wait : waitNanos) {
      active -= wait;
    }
    long cpu = CpuMeter.ofCurrentThread().end(nowNanos, Math.max(0, active));
    return new StatementTimes(
        cpu + workerCpuNanos.get() - workerCpuBefore,
        pageReads + workerPageReadNanos.get() - workerPageReadsBefore,
        waitNanos[Wait.ROW_LOCK.ordinal()],
        waitNanos[Wait.METADATA_LOCK.ordinal()],
        waitNanos[Wait.COMMIT.ordinal()],
        waitNanos[Wait.QUEUE.ordinal()]);
  }
}
