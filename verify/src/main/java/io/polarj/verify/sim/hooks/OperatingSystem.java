package io.polarj.verify.sim.hooks;

import org.jspecify.annotations.NullMarked;

/** The services that the JVM and the kernel otherwise give to Java code. */
@NullMarked
public interface OperatingSystem {
  /** The timeout of a wait that has none. */
  long FOREVER = Long.MAX_VALUE;

  /** Whether the caller is part of the simulation, and not one of the JVM's own threads. */
  boolean runsCaller();

  long events();

  long nanoTime();

  long wallMillis();

  long randomLong();

  long nextThreadId();

  void start(Thread thread);

  Thread.State state(Thread thread);

  void park(long timeoutNanos);

  void unpark(Thread thread);

  /** Ends any wait of a thread whose interrupt status has just been set. */
  void interrupted(Thread thread);

  /** Lets the other threads run, unless the caller cannot be suspended. */
  void yieldThread();

  /** May suspend the caller. Returns the number of preemption points until the next call. */
  int preempt();

  void enter(Object monitor);

  void exit(Object monitor);

  void await(Object monitor, long timeoutNanos) throws InterruptedException;

  void signal(Object monitor, boolean all);

  /** Returns the calling process's value of a static field. */
  Object staticField(Class<?> owner, String name);

  void setStaticField(Object value, Class<?> owner, String name);

  /** Fails the run, because the caller has done something that no seed could repeat. */
  Error escaped(String what);
}
