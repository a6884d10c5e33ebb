package io.polarj.sql.session.cpu;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Divides one thread's CPU time among its statements. Reading that time is a system call, so the
 * meter reads it once per {@link #READING_NANOS} of work. A statement that works for less is
 * charged the time in which it did not wait, and a longer one what the thread has used since the
 * last reading, less those charges. Only its thread may use a meter.
 */
@NullMarked
public final class CpuMeter {
  static final long READING_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /** In a longer pause between statements, the thread may have done much other work. */
  static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final ThreadLocal<CpuMeter> OF_THREAD =
      ThreadLocal.withInitial(() -> new CpuMeter(CpuMeter::threadNanos, System.nanoTime()));

  private final LongSupplier cpuNanos;
  private long readingNanos;
  private long chargedNanos;
  private long lastEndNanos;

  CpuMeter(LongSupplier cpuNanos, long nowNanos) {
    this.cpuNanos = cpuNanos;
    this.lastEndNanos = nowNanos;
    read();
  }

  public static CpuMeter ofCurrentThread() {
    return OF_THREAD.get();
  }

  private static long threadNanos() {
    return THREADS.getCurrentThreadCpuTime();
  }

  public void begin(long nowNanos) {
    if (nowNanos - lastEndNanos > MAX_PAUSE_NANOS) {
      read();
    }
  }

  /** Returns the CPU time of a statement that has spent {@code activeNanos} outside known waits. */
  public long end(long nowNanos, long activeNanos) {
    lastEndNanos = nowNanos;
    if (activeNanos >= READING_NANOS) {
      return Math.clamp(read(), 0, activeNanos);
    }
    chargedNanos += activeNanos;
    if (chargedNanos >= READING_NANOS) {
      read();
    }
    return activeNanos;
  }

  /** Returns the CPU time since the previous reading that no statement was charged. */
  private long read() {
    long now = cpuNanos.getAsLong();
    long uncharged = now - readingNanos - chargedNanos;
    readingNanos = now;
    chargedNanos = 0;
    return uncharged;
  }
}
