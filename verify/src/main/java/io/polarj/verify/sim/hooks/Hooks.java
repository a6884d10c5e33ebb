package io.polarj.verify.sim.hooks;

import java.security.SecureRandomSpi;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replaces clocks, monitors and sources of randomness. Until an operating system is installed, the
 * clocks read zero, which fixes the JDK's salts and seeds. Monitors then do nothing, because only
 * the main thread runs rewritten code.
 */
@NullMarked
public final class Hooks {
  private static final long MILLI = 1_000_000;

  private static @Nullable OperatingSystem installed;
  private static int pointsLeft;

  private Hooks() {}

  public static void install(OperatingSystem os) {
    installed = os;
  }

  /** Whether the caller is part of a simulation. */
  public static boolean active() {
    return installed != null && installed.runsCaller();
  }

  /** The number of events so far. Another thread may see an earlier value. */
  public static long events() {
    return installed == null ? 0 : installed.events();
  }

  public static OperatingSystem os() {
    if (installed == null) {
      throw new IllegalStateException("no simulation runs");
    }
    return installed;
  }

  /** Precedes each access to a volatile field, an atomic variable or a lock in PolarJ's code. */
  public static void preemptionPoint() {
    if (--pointsLeft < 0 && installed != null) {
      pointsLeft = installed.preempt();
    }
  }

  /** Runs a task that must not change the schedule, such as the formatting of a log line. */
  public static void withoutPreemption(Runnable task) {
    int before = pointsLeft;
    pointsLeft = Integer.MAX_VALUE;
    try {
      task.run();
    } finally {
      pointsLeft = before;
    }
  }

  public static long nanoTime() {
    return installed == null ? 0 : installed.nanoTime();
  }

  public static long currentTimeMillis() {
    return installed == null ? 0 : installed.wallMillis();
  }

  public static long getNanoTimeAdjustment(long sinceSeconds) {
    return (currentTimeMillis() - sinceSeconds * 1000) * MILLI;
  }

  public static void engineNextBytes(SecureRandomSpi source, byte[] bytes) {
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) os().randomLong();
    }
  }

  /** The name of a hidden class contains an address. */
  public static int hash(Class<?> type) {
    return type.isHidden() ? 1 : type.getName().hashCode();
  }

  public static void enter(Object monitor) {
    if (active()) {
      os().enter(monitor);
    }
  }

  public static void exit(Object monitor) {
    if (active()) {
      os().exit(monitor);
    }
  }

  public static void await(Object monitor) throws InterruptedException {
    await(monitor, 0, 0);
  }

  public static void await(Object monitor, long millis) throws InterruptedException {
    await(monitor, millis, 0);
  }

  public static void await(Object monitor, long millis, int nanos) throws InterruptedException {
    boolean forever = (millis == 0 && nanos == 0) || millis >= Long.MAX_VALUE / MILLI;
    os().await(monitor, forever ? OperatingSystem.FOREVER : millis * MILLI + nanos);
  }

  public static void signal(Object monitor) {
    if (active()) {
      os().signal(monitor, false);
    }
  }

  public static void signalAll(Object monitor) {
    if (active()) {
      os().signal(monitor, true);
    }
  }

  public static Object staticField(Class<?> owner, String name) {
    return os().staticField(owner, name);
  }

  public static void setStaticField(Object value, Class<?> owner, String name) {
    os().setStaticField(value, owner, name);
  }

  @SuppressWarnings("DoNotCallSuggester") // Only rewritten code calls it.
  public static int socket0(boolean ipv6, boolean stream, boolean reuse, boolean fastLoopback) {
    throw os().escaped("opened a real socket");
  }
}
