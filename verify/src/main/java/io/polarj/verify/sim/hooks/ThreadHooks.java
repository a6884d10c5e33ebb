package io.polarj.verify.sim.hooks;

import static io.polarj.verify.sim.hooks.Hooks.os;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the native methods under {@link Thread} and {@code LockSupport}, whose names these
 * methods have. Rewritten code calls them only while {@link Hooks#active}, so the JVM's own threads
 * stay real.
 */
@NullMarked
public final class ThreadHooks {
  private static final int SPINS_PER_YIELD = 128;

  private static int spins;

  private ThreadHooks() {}

  /** The identifier of a new thread. */
  public static long next() {
    return os().nextThreadId();
  }

  /** Without continuations, the JDK gives a virtual thread the machinery of a platform thread. */
  public static boolean isSupported() {
    return false;
  }

  public static void start0(Thread thread) {
    os().start(thread);
  }

  public static Thread.State threadState(Thread thread) {
    return os().state(thread);
  }

  public static boolean alive(Thread thread) {
    Thread.State state = os().state(thread);
    return state != Thread.State.NEW && state != Thread.State.TERMINATED;
  }

  public static void interrupt0(Thread thread) {
    os().interrupted(thread);
  }

  public static void yield0() {
    os().yieldThread();
  }

  /** Most spins are bounded and end in a park, so only a long one must let other threads run. */
  public static void onSpinWait() {
    if (++spins % SPINS_PER_YIELD == 0) {
      os().yieldThread();
    }
  }

  public static void sleepNanos0(long nanos) throws InterruptedException {
    Object unshared = new Object();
    os().enter(unshared);
    try {
      os().await(unshared, nanos);
    } finally {
      os().exit(unshared);
    }
  }

  public static void park(Object unsafe, boolean absolute, long time) {
    if (absolute) {
      os().park((time - os().wallMillis()) * 1_000_000);
    } else {
      os().park(time == 0 ? OperatingSystem.FOREVER : time);
    }
  }

  public static void unpark(Object unsafe, @Nullable Object thread) {
    if (thread != null) {
      os().unpark((Thread) thread);
    }
  }
}
