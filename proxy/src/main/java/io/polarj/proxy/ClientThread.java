package io.polarj.proxy;

import io.netty.channel.EventLoop;
import io.polarj.sql.protocol.loop.ConnectionThreads;
import io.polarj.sql.protocol.loop.MovableLoop;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of one client of a proxy that shares its process with nodes. It alternates between the
 * client's event loop and <em>jobs</em>, which are the nodes' work for this client. A command is
 * therefore read, routed, executed and answered on one thread, whichever node runs it.
 *
 * <p>A long job must not hold up a KILL, a disconnect or another node's drain. Its thread is then
 * <em>replaced</em>: a new one takes over the loop, and the old one leaves after its job. An idle
 * client has no thread. Thread-safe.
 */
final class ClientThread {
  private static final Logger LOG = LoggerFactory.getLogger(ClientThread.class);
  private static final long LINGER_SECONDS = 5;

  /** The first tick may come at any moment, so a whole period takes two. */
  private static final int FULL_PERIOD = 2;

  /** The state of the client's connections. Called on the loop. */
  interface Client {
    boolean disconnected();

    boolean linksClosed();

    /** Whether the client is logged in and has no command in progress. */
    boolean awaitsCommand();

    /** See {@link MovableLoop#releaseThread}. */
    boolean holdsState();
  }

  private final MovableLoop loop = new MovableLoop();
  private final Queue<Runnable> jobs = new ConcurrentLinkedQueue<>();

  /** The thread that has left the loop for a job. Clearing this grants the loop. */
  private final AtomicReference<Thread> away = new AtomicReference<>();

  /** Since the last event of a socket or the start of the last job, up to {@link #FULL_PERIOD}. */
  private final AtomicInteger ticks = new AtomicInteger();

  private volatile boolean hasThread;

  // Confined to the loop.
  private Client client;
  private boolean lingering;
  private boolean lingerEnded;

  EventLoop eventLoop() {
    return loop;
  }

  /** Opens the client on the loop, and serves it until its connections have closed. */
  void start(Supplier<Client> open) {
    ConnectionThreads.start(() -> {
      loop.enter();
      try {
        client = open.get();
      } catch (RuntimeException | Error e) {
        loop.terminate();
        throw e;
      }
      drive();
    });
  }

  /** Work that no socket has caused, such as a move to another node, does not retain the thread. */
  private void drive() {
    loop.enter();
    hasThread = true;
    boolean hadEvent = false;
    while (!jobs.isEmpty() || !finished()) {
      if (!jobs.isEmpty()) {
        if (!runJob(jobs.remove())) {
          return;
        }
      } else if (runLoop(/* waits= */ hadEvent || !client.awaitsCommand())) {
        hadEvent = true;
        ticks.set(0);
      } else if ((!hadEvent || ticks.get() == FULL_PERIOD)
          && jobs.isEmpty()
          && client.awaitsCommand()) {
        hasThread = false;
        loop.releaseThread(
            client.holdsState(), () -> !jobs.isEmpty() || client.disconnected(), this::drive);
        return;
      }
    }
    loop.terminate();
    jobs.forEach(Runnable::run); // Closing the last channels may have ended links.
  }

  /** Returns whether a socket had an event. A {@link #tick} ends the wait of an idle client. */
  private boolean runLoop(boolean waits) {
    return waits ? loop.run() : loop.run(0);
  }

  /** After the client has gone, its links get a moment to send their last frames. */
  private boolean finished() {
    if (!lingering && client.disconnected()) {
      lingering = true;
      var _ = loop.schedule(() -> lingerEnded = true, LINGER_SECONDS, TimeUnit.SECONDS);
    }
    return lingering && (lingerEnded || client.linksClosed());
  }

  /** Returns false if this thread was replaced meanwhile. */
  private boolean runJob(Runnable job) {
    ticks.set(0);
    leaveLoop();
    job.run();
    return reenterLoop();
  }

  private void leaveLoop() {
    loop.leave();
    away.set(Thread.currentThread());
  }

  private boolean reenterLoop() {
    boolean granted = away.compareAndSet(Thread.currentThread(), null);
    if (granted) {
      loop.enter();
    }
    return granted;
  }

  void submit(Runnable job) {
    jobs.add(job);
    loop.wakeUp();
  }

  /** For a job: runs the loop's tasks and then this one. Returns false on a replaced thread. */
  boolean tryRunOnLoop(Runnable task) {
    if (!reenterLoop()) {
      return false;
    }
    try {
      loop.runTasks();
      task.run();
      return true;
    } finally {
      leaveLoop();
    }
  }

  /**
   * For a job that must wait: handles the loop's next events, and waits at most that long for them.
   * Returns false on a replaced thread.
   */
  boolean tryAwaitEvents(long nanos) {
    if (!jobs.isEmpty()) {
      replace(Thread.currentThread());
    }
    if (!reenterLoop()) {
      return false;
    }
    try {
      loop.run(nanos);
      return true;
    } finally {
      leaveLoop();
    }
  }

  /** Ends the current wait for events, or else the next one. */
  void wakeUp() {
    loop.wakeUp();
  }

  /**
   * Replaces a thread whose job has run since the previous tick, and lets an idle one leave. Only
   * one thread may call this.
   */
  void tick() {
    if (hasThread && (ticks.get() == FULL_PERIOD || ticks.incrementAndGet() == FULL_PERIOD)) {
      replaceIfBusy();
      loop.wakeUp();
    }
  }

  void replaceIfBusy() {
    replace(away.get());
  }

  private void replace(Thread busy) {
    if (busy != null && away.compareAndSet(busy, null)) {
      try {
        ConnectionThreads.start(this::drive);
      } catch (OutOfMemoryError e) {
        away.set(busy); // The next tick tries again.
        LOG.warn("the proxy cannot start a thread; raise the limit on threads", e);
      }
    }
  }
}
