package io.polarj.verify.sim.os;

import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.verify.sim.hooks.Hooks;
import io.polarj.verify.sim.hooks.OperatingSystem;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs all threads of a JVM with rewritten classes as events of one {@link SimScheduler}, on the
 * real thread that creates it. A thread runs until it blocks, or until the seed preempts it. Other
 * events, such as those of sans-I/O code, run on no simulated thread and must not block.
 */
@NullMarked
public final class SimOs implements OperatingSystem {
  /** The options that its JVM needs besides those of the rewritten classes. */
  public static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=dontinline," + Coroutine.class.getName() + "::resume");

  /** Above the identifiers of the JVM's own threads, whose number varies. */
  private static final long FIRST_THREAD_ID = 1000;

  private static final long MICRO = 1000;

  /** The first reason why a run has failed. */
  public record Failure(String reason, Optional<Throwable> cause) {
    @Override
    public String toString() {
      return (reason + cause.map(error -> ": " + error).orElse("")).replace('\n', ' ');
    }
  }

  private static long nextThreadId = FIRST_THREAD_ID;

  private final Thread carrier = Thread.currentThread();
  private final SimScheduler scheduler;
  private final RandomStream random;
  private final RandomStream entropy;
  private final int meanPointsPerPreemption;
  private final Monitors monitors = new Monitors();
  private final Map<Long, SimThread> threads = new LinkedHashMap<>();
  private final BitSet started = new BitSet();

  /** Owns the threads of the pools that all processes share. It is never killed. */
  private final SimProcess shared;

  private long nextPid = 1;
  private Thread running = carrier;
  private @Nullable SimThread current;
  private @Nullable Failure failure;
  private boolean finished;

  /** Creates the operating system of this JVM. It replaces any earlier one when it runs. */
  public SimOs(long seed) {
    scheduler = new SimScheduler(seed);
    random = new RandomStream(seed).split("threads");
    entropy = new RandomStream(seed).split("entropy");
    meanPointsPerPreemption = 100 << random.nextInt(6);
    shared = new Machine(this, "jvm", "").start("shared");
    // These start service threads of the JDK, which must be real ones.
    var _ = ByteBuffer.allocateDirect(1);
    var _ = Thread.ofVirtual().unstarted(() -> {});
  }

  /** Runs the task on a thread of the process, and all events until it ends or the run fails. */
  public Optional<Failure> run(SimProcess process, Runnable main) {
    shared
        .loop()
        .execute(() -> {
          Hooks.install(this);
          process.spawn(
              "main",
              () -> {
                main.run();
                finished = true;
              });
        });
    try {
      while (!finished && failure == null) {
        if (!scheduler.step()) {
          fail("all threads wait forever", null);
        }
      }
    } catch (RuntimeException | Error e) {
      fail("an event of " + scheduler.latest().name() + " failed", e);
    }
    return Optional.ofNullable(failure);
  }

  /** Ends the run after the current event. */
  public void fail(String reason, @Nullable Throwable cause) {
    if (failure == null) {
      failure = new Failure(reason, Optional.ofNullable(cause));
    }
  }

  @Override
  public Error escaped(String what) {
    Error error = new Error(Thread.currentThread().getName() + " " + what);
    fail("code has escaped from the simulation", error);
    return error;
  }

  public SimScheduler scheduler() {
    return scheduler;
  }

  /** The process of the calling thread. */
  public SimProcess process() {
    return current == null ? shared : current.process();
  }

  /** The caller's process, and its thread if it has one. */
  public String caller() {
    return scheduler.latest().name() + (current == null ? "" : " " + running.getName());
  }

  /** Reports the stack of every thread. Call after the run. */
  public void dumpThreads(Consumer<String> lines) {
    for (SimThread thread : threads.values()) {
      lines.accept(thread.process().loop().name() + " " + thread.thread().getName());
      thread.stack().stream()
          .filter(frame -> !frame.getClassName().matches("jdk\\..*|.*\\.sim\\.(os|hooks)\\..*"))
          .forEach(frame -> lines.accept("\tat " + frame));
    }
  }

  long nextPid() {
    return nextPid++;
  }

  void start(Thread thread, SimProcess process) {
    SimThread added = new SimThread(this, process, thread);
    threads.put(thread.threadId(), added);
    started.set(Math.toIntExact(thread.threadId()));
    added.runAfter(wakeUpNanos());
  }

  void giveTurn(SimThread thread) {
    current = thread;
    running = thread.thread();
    scheduler.trace(running.threadId());
    try {
      thread.resume(carrier);
    } finally {
      current = null;
      running = carrier;
    }
  }

  void ended(SimThread thread) {
    threads.remove(thread.thread().threadId());
    monitors.signal(thread.thread(), true);
  }

  /** The threads are never resumed, so none of their {@code finally} blocks runs. */
  void killed(SimProcess process) {
    threads.values().removeIf(thread -> thread.process() == process);
    monitors.forget(process);
  }

  long wakeUpNanos() {
    return random.nextLong(20 * MICRO);
  }

  private SimThread blockingCaller() {
    if (current == null || !runsCaller()) {
      throw escaped("blocked outside a simulated thread");
    }
    return current;
  }

  @Override
  public boolean runsCaller() {
    return Thread.currentThread() == running;
  }

  @Override
  public long events() {
    return scheduler.delivered();
  }

  @Override
  public long nanoTime() {
    return scheduler.latest().clock().nanoTime();
  }

  @Override
  public long wallMillis() {
    return scheduler.latest().clock().wallMillis();
  }

  @Override
  public long randomLong() {
    return entropy.nextLong();
  }

  @Override
  public long nextThreadId() {
    return nextThreadId++;
  }

  @Override
  public void start(Thread thread) {
    boolean pooled =
        thread instanceof ForkJoinWorkerThread
            || thread.getName().contains("delayScheduler")
            || thread.getName().startsWith("globalEventExecutor");
    start(thread, pooled ? shared : process());
  }

  @Override
  public Thread.State state(Thread thread) {
    if (threads.containsKey(thread.threadId()) || thread.threadId() < FIRST_THREAD_ID) {
      return Thread.State.RUNNABLE;
    }
    return started.get((int) thread.threadId()) ? Thread.State.TERMINATED : Thread.State.NEW;
  }

  @Override
  public void park(long timeoutNanos) {
    blockingCaller().park(timeoutNanos);
  }

  @Override
  public void unpark(Thread thread) {
    SimThread target = threads.get(thread.threadId());
    if (target != null) {
      target.unpark();
    }
  }

  @Override
  public void interrupted(Thread thread) {
    unpark(thread);
  }

  @Override
  public void yieldThread() {
    if (current != null) {
      current.pause(wakeUpNanos());
    }
  }

  /**
   * Most preemptions are short, and a few last milliseconds, as on a busy machine. A thread in a
   * monitor is spared, because the monitor may guard a static field of all processes.
   */
  @Override
  public int preempt() {
    if (!runsCaller()) {
      throw escaped("is a real thread that runs simulated code");
    }
    if (current != null && !monitors.holdsAny(current)) {
      current.pause(random.nextLong(random.chance(0.02) ? 5000 * MICRO : 50 * MICRO));
    }
    return random.nextInt(2 * meanPointsPerPreemption);
  }

  @Override
  public void enter(Object monitor) {
    if (current != null) {
      monitors.enter(monitor, current);
    } else if (monitors.owner(monitor) != null) {
      throw escaped("needed a thread's monitor outside a simulated thread");
    }
  }

  @Override
  public void exit(Object monitor) {
    if (current != null) {
      monitors.exit(monitor);
    }
  }

  @Override
  public void await(Object monitor, long timeoutNanos) throws InterruptedException {
    monitors.await(monitor, blockingCaller(), timeoutNanos);
  }

  @Override
  public void signal(Object monitor, boolean all) {
    monitors.signal(monitor, all);
  }

  @Override
  public Object staticField(Class<?> owner, String name) {
    return process().staticField(owner, name);
  }

  @Override
  public void setStaticField(Object value, Class<?> owner, String name) {
    process().setStaticField(value, owner, name);
  }
}
