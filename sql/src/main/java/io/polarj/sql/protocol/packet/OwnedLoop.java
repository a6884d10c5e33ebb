package io.polarj.sql.protocol.packet;

import io.netty.channel.EventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ManualIoEventLoop;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** An event loop that runs only while the thread that created it waits. */
public final class OwnedLoop {
  private static final long NO_BLOCK = -1;
  private static final long SHUTDOWN_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long SHUTDOWN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final ManualIoEventLoop loop;

  public OwnedLoop(IoHandlerFactory ioHandlers) {
    loop = new ManualIoEventLoop(Thread.currentThread(), ioHandlers);
  }

  public EventLoop eventLoop() {
    return loop;
  }

  /** Handles the next events, and waits for them at most that long. */
  public void run(long nanos) {
    loop.run(nanos);
  }

  void runNow() {
    loop.run(NO_BLOCK);
  }

  /** Ends the current {@link #run}, or else the next one. Thread-safe. */
  public void wakeUp() {
    try {
      loop.execute(() -> {}); // Netty forgets a bare wakeup of a loop that is not yet asleep.
    } catch (RejectedExecutionException _) {
      // The owner has shut the loop down and waits no more.
    }
  }

  /**
   * Ends the loop once its channels are closed, or after five seconds. Closing a TLS channel
   * schedules further tasks, which a stopped loop would reject.
   */
  public void shutDown(BooleanSupplier channelsClosed) {
    long deadline = System.nanoTime() + SHUTDOWN_LIMIT_NANOS;
    while (!channelsClosed.getAsBoolean() && System.nanoTime() - deadline < 0) {
      loop.run(SHUTDOWN_POLL_NANOS);
    }
    loop.shutdown();
    do {
      loop.run(SHUTDOWN_POLL_NANOS);
    } while (!loop.isTerminated() && System.nanoTime() - deadline < 0);
  }
}
