package io.polarj.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.util.concurrent.AbstractScheduledEventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.netty.util.concurrent.Promise;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * An epoll event loop that runs on the thread that has entered it. Unlike Netty's own loops, it can
 * pass from one thread to another. The caller ensures that only one is inside at a time.
 */
final class MovableLoop extends AbstractScheduledEventExecutor implements IoEventLoop {
  /** Netty's value for the absence of a deadline. */
  private static final long NO_DEADLINE = -1;

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Promise<Void> terminated = GlobalEventExecutor.INSTANCE.newPromise();
  private final IoHandler io = EpollIoHandler.newFactory().newHandler(this);
  private volatile Thread inside;

  void enter() {
    inside = Thread.currentThread();
  }

  void leave() {
    inside = null;
  }

  /** Waits for the next events and handles them. */
  void run() {
    runUntil(nextScheduledTaskDeadlineNanos());
  }

  /** As {@link #run()}, but waits at most that long. */
  void run(long nanos) {
    long limit = ticker().nanoTime() + nanos;
    long scheduled = nextScheduledTaskDeadlineNanos();
    runUntil(scheduled == NO_DEADLINE ? limit : Math.min(scheduled, limit));
  }

  private void runUntil(long deadline) {
    io.run(
        new IoHandlerContext() {
          @Override
          public boolean canBlock() {
            return tasks.isEmpty();
          }

          @Override
          public long delayNanos(long systemNanos) {
            return Math.max(0, deadline - ticker().nanoTime());
          }

          @Override
          public long deadlineNanos() {
            return deadline;
          }
        });
    fetchFromScheduledTaskQueue(tasks);
    runTasks();
  }

  /** Runs the tasks submitted so far. Later ones wait, so that they cannot starve the sockets. */
  void runTasks() {
    for (int left = tasks.size(); left > 0; left--) {
      safeExecute(tasks.remove());
    }
  }

  /** Ends the current wait, or else the next one. Thread-safe. */
  void wakeUp() {
    if (!inEventLoop()) {
      offer(() -> {});
    }
  }

  @Override
  public void execute(Runnable task) {
    if (!offer(task)) {
      throw new RejectedExecutionException("the client's event loop has ended");
    }
  }

  /** The monitor keeps a wake-up from writing to a descriptor that has been closed. */
  private synchronized boolean offer(Runnable task) {
    if (isTerminated()) {
      return false;
    }
    tasks.add(task);
    io.wakeup();
    return true;
  }

  /** Closes the remaining channels and ends the loop. The caller is inside it. */
  void terminate() {
    io.prepareToDestroy();
    while (!markTerminatedIfIdle()) {
      runTasks();
    }
    cancelScheduledTasks();
    io.destroy();
  }

  private synchronized boolean markTerminatedIfIdle() {
    return tasks.isEmpty() && terminated.trySuccess(null);
  }

  @Override
  public boolean inEventLoop(Thread thread) {
    return thread == inside;
  }

  /** Channels call this from inside the loop. */
  @Override
  public Future<IoRegistration> register(IoHandle handle) {
    try {
      return newSucceededFuture(io.register(handle));
    } catch (Exception e) {
      return newFailedFuture(e);
    }
  }

  @Deprecated
  @Override
  public ChannelFuture register(Channel channel) {
    return register(channel, new DefaultChannelPromise(channel, this));
  }

  @Deprecated
  @Override
  public ChannelFuture register(ChannelPromise promise) {
    return register(promise.channel(), promise);
  }

  @Deprecated
  @Override
  public ChannelFuture register(Channel channel, ChannelPromise promise) {
    channel.unsafe().register(this, promise);
    return promise;
  }

  @Override
  public boolean isCompatible(Class<? extends IoHandle> type) {
    return io.isCompatible(type);
  }

  @Override
  public boolean isIoType(Class<? extends IoHandler> type) {
    return type.isInstance(io);
  }

  @Override
  public IoEventLoop next() {
    return this;
  }

  @Override
  public EventLoopGroup parent() {
    return null;
  }

  @Override
  public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    throw new UnsupportedOperationException("the loop ends with its client; close that channel");
  }

  @Deprecated
  @Override
  public void shutdown() {
    var _ = shutdownGracefully();
  }

  @Override
  public Future<?> terminationFuture() {
    return terminated;
  }

  @Override
  public boolean isShuttingDown() {
    return isTerminated();
  }

  @Override
  public boolean isShutdown() {
    return isTerminated();
  }

  @Override
  public boolean isTerminated() {
    return terminated.isDone();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return terminated.await(timeout, unit);
  }
}
