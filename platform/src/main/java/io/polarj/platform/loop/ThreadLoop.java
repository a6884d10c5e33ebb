package io.polarj.platform.loop;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event loop on one platform thread. It has a thread-safe inbox, timers, and {@link LoopPoller}s
 * for sockets or a completion ring, which it polls and sleeps on. Without a poller, it parks.
 *
 * <p>A task that throws is logged and counted, and the loop continues. That includes an {@link
 * Error}, because a dead loop would hang its node silently. Only running out of memory halts the
 * process: the task may have stopped at any point, so only the state on disk can be trusted.
 *
 * <p>{@link #close} runs the tasks already submitted, drops the timers and ends the thread. Later
 * tasks are dropped and counted.
 */
public final class ThreadLoop implements EventLoop, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ThreadLoop.class);
  private static final int SPINS = 20;
  private static final int YIELDS = 10;

  /** The exit code after a task has run out of memory. */
  static final int OUT_OF_MEMORY = 3;

  /** The number of tasks that run before completions and timers get a turn. */
  private static final int BATCH = 256;

  private static final long LONG_YIELD_NANOS = 50_000;
  private static final long CONTENTION_NANOS = 100_000_000;
  private static final long FAILURE_PAUSE_NANOS = 10_000_000;
  private static final long MAX_SLEEP_NANOS = 1_000_000_000L;

  private static final class LoopThread extends Thread {
    LoopThread(Runnable body, String name) {
      super(body, name);
    }
  }

  private final ManyToOneConcurrentLinkedQueue<Runnable> inbox =
      new ManyToOneConcurrentLinkedQueue<>();
  private final TimerHeap timers = new TimerHeap();
  private final Clock clock;
  private final IdleMode idleMode;
  private final Thread thread;
  private final LongAdder failures = new LongAdder();
  private final LongAdder dropped = new LongAdder();
  private volatile LoopPoller poller;
  private volatile boolean asleep;
  private volatile boolean closing;
  private volatile boolean ended;
  private int idleRounds;
  private long noYieldUntilNanos;

  private ThreadLoop(String name, IdleMode idleMode, Clock clock) {
    this.idleMode = idleMode;
    this.clock = clock;
    this.thread = new LoopThread(this::run, name);
    this.thread.setDaemon(true);
    this.noYieldUntilNanos = clock.nanoTime();
    this.poller = new ParkPoller(thread);
  }

  /** Starts a loop in the default idle mode. */
  public static ThreadLoop start(String name) {
    return start(name, IdleMode.HYBRID);
  }

  public static ThreadLoop start(String name, IdleMode idleMode) {
    return start(name, idleMode, SystemClock.INSTANCE);
  }

  public static ThreadLoop start(String name, IdleMode idleMode, Clock clock) {
    ThreadLoop loop = new ThreadLoop(name, idleMode, clock);
    loop.thread.start();
    return loop;
  }

  /** Whether the caller runs on any loop, and so must not wait for I/O that a loop performs. */
  public static boolean inAnyLoop() {
    return Thread.currentThread() instanceof LoopThread;
  }

  public String name() {
    return thread.getName();
  }

  public IdleMode idleMode() {
    return idleMode;
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public boolean inLoop() {
    return Thread.currentThread() == thread;
  }

  @Override
  public void execute(Runnable task) {
    if (ended) {
      dropped.increment();
      return;
    }
    inbox.offer(task);
    if (asleep && !inLoop()) {
      poller.wakeup();
    }
  }

  @Override
  public Timer schedule(long delayNanos, Runnable task) {
    LoopTimer timer = new LoopTimer(this, clock.nanoTime() + Math.max(0, delayNanos), task);
    if (inLoop()) {
      timers.add(timer);
    } else {
      execute(() -> addUnlessCancelled(timer));
    }
    return timer;
  }

  @Override
  public boolean ended() {
    return ended;
  }

  /** The number of tasks that have thrown. */
  public long failedTasks() {
    return failures.sum();
  }

  /** The number of tasks submitted after the loop had ended. */
  public long droppedTasks() {
    return dropped.sum();
  }

  /**
   * Adds a poller, in which the loop sleeps instead of parking. A second poller must be able to
   * pair with the first. Call on the loop.
   *
   * @throws IllegalStateException if the loop cannot sleep on both
   */
  public void attach(LoopPoller added) {
    if (!inLoop()) {
      throw new IllegalStateException("attach to loop " + name() + " from its own thread");
    }
    LoopPoller both = poller instanceof ParkPoller ? added : PairedPoller.of(poller, added);
    if (both == null) {
      throw new IllegalStateException(
          "loop " + name() + " sleeps on " + poller + " and cannot on " + added + " too");
    }
    poller = both;
  }

  /** The attached poller of that class, or null. */
  public <P extends LoopPoller> P attached(Class<P> kind) {
    LoopPoller now = poller;
    if (now instanceof PairedPoller(DescriptorPoller place, LoopPoller guest)) {
      return kind.isInstance(place)
          ? kind.cast(place)
          : kind.isInstance(guest) ? kind.cast(guest) : null;
    }
    return kind.isInstance(now) ? kind.cast(now) : null;
  }

  /** Ends the loop. Unless called on the loop, waits until it has ended. Idempotent. */
  @Override
  public void close() {
    closing = true;
    poller.wakeup();
    if (inLoop()) {
      return;
    }
    Uninterruptible.join(thread);
  }

  void forget(LoopTimer timer) {
    if (inLoop()) {
      timers.remove(timer);
    } else {
      execute(() -> timers.remove(timer));
    }
  }

  private void addUnlessCancelled(LoopTimer timer) {
    if (!timer.cancelled()) {
      timers.add(timer);
    }
  }

  private void run() {
    while (true) {
      int work = runInbox() + pollSafely() + runTimers();
      if (work > 0) {
        idleRounds = 0;
      } else if (closing) {
        break;
      } else {
        idle();
      }
    }
    end();
  }

  private void end() {
    timers.clear();
    ended = true;
    for (int last = 0; last < 2; last++) {
      while (runInbox() > 0) {
        Thread.onSpinWait();
      }
    }
    try {
      poller.close();
    } catch (RuntimeException e) {
      LOG.error("loop {}: {} did not close", name(), poller, e);
    }
  }

  private int runInbox() {
    int done = 0;
    while (done < BATCH) {
      Runnable task = inbox.poll();
      if (task == null) {
        break;
      }
      runSafely(task);
      done++;
    }
    return done;
  }

  private int pollSafely() {
    try {
      return poller.poll();
    } catch (Throwable e) {
      failed("poll of " + poller, e);
      return 0;
    }
  }

  private int runTimers() {
    if (timers.isEmpty()) {
      return 0;
    }
    long now = clock.nanoTime();
    int done = 0;
    while (!timers.isEmpty() && done < BATCH) {
      LoopTimer timer = timers.first();
      if (timer.deadlineNanos - now > 0) {
        break;
      }
      timers.remove(timer);
      if (!timer.cancelled()) {
        runSafely(timer.task);
      }
      done++;
    }
    return done;
  }

  private void runSafely(Runnable task) {
    try {
      task.run();
    } catch (Throwable e) {
      failed("task", e);
    }
  }

  private void failed(String what, Throwable e) {
    if (e instanceof OutOfMemoryError) {
      haltProcess(e);
    }
    failures.increment();
    LOG.error("loop {}: a {} failed", name(), what, e);
  }

  private void haltProcess(Throwable e) {
    try {
      LOG.error(
          "loop {}: out of memory ({}). The process exits; acknowledged writes are durable."
              + " Give it more memory, for example with -Xmx",
          name(),
          e.getMessage());
    } finally {
      Runtime.getRuntime().halt(OUT_OF_MEMORY);
    }
  }

  /** Does not spin while requests are in flight, since their completions wake the loop. */
  private void idle() {
    idleRounds++;
    if (idleMode == IdleMode.BUSY) {
      Thread.onSpinWait();
    } else if (idleMode == IdleMode.BLOCK || poller.hasRequestsInFlight()) {
      sleep();
    } else if (idleRounds <= SPINS) {
      Thread.onSpinWait();
    } else if (idleRounds <= SPINS + YIELDS) {
      yieldUnlessContended();
    } else {
      sleep();
    }
  }

  /**
   * On a contended core, a yield gives up a whole time slice, whereas a sleeping thread runs again
   * as soon as it is woken. One long yield indicates contention, and the loop then sleeps instead
   * of yielding for a while.
   */
  private void yieldUnlessContended() {
    long before = clock.nanoTime();
    if (before - noYieldUntilNanos < 0) {
      sleep();
      return;
    }
    Thread.yield();
    long after = clock.nanoTime();
    if (after - before > LONG_YIELD_NANOS) {
      noYieldUntilNanos = after + CONTENTION_NANOS;
    }
  }

  /**
   * The loop sets the flag before its last check of the inbox, and a producer reads the flag after
   * adding its task. At least one of them sees the other's write.
   */
  private void sleep() {
    asleep = true;
    try {
      if (inbox.isEmpty() && !closing) {
        long sleepNanos = MAX_SLEEP_NANOS;
        if (!timers.isEmpty()) {
          sleepNanos = Math.min(sleepNanos, timers.first().deadlineNanos - clock.nanoTime());
        }
        if (sleepNanos > 0) {
          poller.await(sleepNanos);
        }
      }
    } catch (Throwable e) {
      failed("wait for " + poller, e);
      LockSupport.parkNanos(FAILURE_PAUSE_NANOS);
    } finally {
      asleep = false;
    }
  }
}
