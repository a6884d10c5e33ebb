package io.polarj.platform.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * The scheduler's time slice of the calling thread. On a busy machine, a thread with a short slice
 * runs sooner after it wakes. Its share of the CPU stays the same, so it needs no privilege.
 */
public final class TimeSlice {
  private static final long SHORTEST_NANOS = 100_000;

  // struct sched_attr
  private static final int ATTR_BYTES = 48;
  private static final int POLICY = 4;
  private static final int FLAGS = 8;
  private static final int RUNTIME = 24;

  private static final int SCHED_OTHER = 0;
  private static final long RESET_ON_FORK = 1;

  private TimeSlice() {}

  /**
   * Requests the shortest slice, which new threads do not inherit. Returns whether it is in effect.
   * That needs Linux 6.12 and the default scheduling policy.
   */
  public static boolean shorten() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment attr = arena.allocate(ATTR_BYTES, Long.BYTES);
      if (!read(attr) || attr.get(JAVA_INT, POLICY) != SCHED_OTHER) {
        return false;
      }
      attr.set(JAVA_LONG, FLAGS, RESET_ON_FORK);
      attr.set(JAVA_LONG, RUNTIME, SHORTEST_NANOS);
      return Syscall.SCHED_SETATTR.call(0, attr.address(), 0) == 0
          && read(attr)
          && attr.get(JAVA_LONG, RUNTIME) == SHORTEST_NANOS;
    }
  }

  private static boolean read(MemorySegment attr) {
    return Syscall.SCHED_GETATTR.call(0, attr.address(), ATTR_BYTES, 0) == 0;
  }
}
