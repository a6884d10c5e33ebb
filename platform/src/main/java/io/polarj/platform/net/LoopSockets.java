package io.polarj.platform.net;

import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.netty.util.concurrent.Future;
import io.polarj.platform.loop.DescriptorPoller;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The sockets of one loop, served by the loop's own thread. A message thus wakes one thread instead
 * of two, and all messages of a loop iteration are written at its end. The loop sleeps in their
 * epoll instance.
 */
final class LoopSockets implements DescriptorPoller {
  private static final int CLOSE_ROUNDS = 1000;

  /** The time for sockets in each iteration, before tasks and timers run again. */
  private static final long TURN_NANOS = 1_000_000;

  /** Between two checks of the sockets, a loop that can sleep runs only their tasks. */
  private static final long CHECK_INTERVAL_NANOS = 100_000;

  private final ThreadLoop loop;
  private final ManualIoEventLoop sockets;
  private volatile boolean woken;
  private long checkedNanos = System.nanoTime();

  private LoopSockets(ThreadLoop loop) {
    this.loop = loop;
    this.sockets =
        new ManualIoEventLoop(Thread.currentThread(), EpollIoHandler.newFactory()) {
          // Netty forgets a wake-up that arrives before the loop is asleep.
          @Override
          protected boolean canBlock() {
            return !woken;
          }
        };
  }

  /** Returns the loop's sockets, creating them if necessary. Requires epoll. Thread-safe. */
  static LoopSockets of(ThreadLoop loop) {
    if (loop.inLoop()) {
      return onLoop(loop);
    }
    if (loop.ended()) {
      throw new IllegalStateException("loop " + loop.name() + " has ended");
    }
    CompletableFuture<LoopSockets> made = new CompletableFuture<>();
    loop.execute(() -> {
      try {
        made.complete(onLoop(loop));
      } catch (Throwable e) { // the waiting caller must see every failure
        made.completeExceptionally(e);
      }
    });
    return made.join();
  }

  private static LoopSockets onLoop(ThreadLoop loop) {
    LoopSockets present = loop.attached(LoopSockets.class);
    if (present != null) {
      return present;
    }
    LoopSockets made = new LoopSockets(loop);
    try {
      loop.attach(made);
    } catch (IllegalStateException taken) {
      made.close();
      throw taken;
    }
    return made;
  }

  ManualIoEventLoop eventLoop() {
    return sockets;
  }

  /** Waits for an operation on these sockets. May be called on the loop. */
  void await(Future<?> end) {
    if (!loop.inLoop()) {
      end.awaitUninterruptibly();
      return;
    }
    while (!end.isDone()) {
      sockets.run(TURN_NANOS);
    }
  }

  /** A check is a system call, and the next sleep returns at once if a socket is ready. */
  @Override
  public int poll() {
    long now = System.nanoTime();
    if (now - checkedNanos < CHECK_INTERVAL_NANOS && loop.idleMode() != IdleMode.BUSY) {
      return sockets.runNonBlockingTasks(TURN_NANOS);
    }
    checkedNanos = now;
    return sockets.runNow(TURN_NANOS);
  }

  @Override
  public void await(long timeoutNanos) {
    sockets.run(timeoutNanos, TURN_NANOS);
    woken = false; // The loop looks for work before it sleeps again.
    checkedNanos = System.nanoTime();
  }

  /** A peer may write at any time and wakes the loop, so spinning gains nothing. */
  @Override
  public boolean hasRequestsInFlight() {
    return true;
  }

  @Override
  public void wakeup() {
    woken = true;
    sockets.wakeup();
  }

  /** Edge-triggered: each write is a new event, even if earlier ones were not read. */
  @Override
  public void watch(int descriptor) {
    IoRegistration registration =
        sockets.register(new Signal(new FileDescriptor(descriptor))).getNow();
    registration.submit(EpollIoOps.EPOLLIN.with(EpollIoOps.EPOLLET));
  }

  private record Signal(FileDescriptor fd) implements EpollIoHandle {
    /** Waking the loop is the only purpose. */
    @Override
    public void handle(IoRegistration registration, IoEvent event) {}

    /** The descriptor belongs to the guest poller. */
    @Override
    public void close() {}
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The caller drives the shutdown.
  public void close() {
    sockets.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    for (int round = 0; round < CLOSE_ROUNDS && !sockets.isTerminated(); round++) {
      sockets.run(TURN_NANOS);
    }
  }

  @Override
  public String toString() {
    return "its sockets";
  }
}
