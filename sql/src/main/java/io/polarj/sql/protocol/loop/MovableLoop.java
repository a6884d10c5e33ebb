package io.polarj.sql.protocol.loop;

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
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandle;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.AbstractScheduledEventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.netty.util.concurrent.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The event loop of one connection, which runs on the thread that has entered it. Unlike Netty's
 * own loops, it can pass from one thread to another, and can {@linkplain #releaseThread do without
 * one}. The caller ensures that only one thread is inside at a time.
 */
@NullMarked
public final class MovableLoop extends AbstractScheduledEventExecutor implements IoEventLoop {
  /**
   * A connection releases its thread after this long without work. Without epoll, it never does.
   * The handover to the next thread then costs a thousandth of the pause.
   */
  public static final long IDLE_NANOS =
      Epoll.isAvailable() ? TimeUnit.MILLISECONDS.toNanos(100) : TimeUnit.DAYS.toNanos(3650);

  /** Netty's value for the absence of a deadline. */
  static final long NO_DEADLINE = -1;

  static {
    if (Epoll.isAvailable()) {
      IdleWatch.startThreads();
    }
  }

  /** Waits for the loop's events. */
  interface Host extends MovableRegistration.Host {
    /** Makes the host run the loop's tasks. Thread-safe. */
    void wakeUp();
  }

  private record OwnThread(Poller poller) implements Host {
    @Override
    public IoRegistration register(EpollIoHandle handle) throws Exception {
      return poller.io().register(handle);
    }

    @Override
    public boolean admitsEvent() {
      return true;
    }

    @Override
    public void wakeUp() {
      poller.io().wakeup();
    }
  }

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Promise<@Nullable Void> terminated = GlobalEventExecutor.INSTANCE.newPromise();
  private final List<MovableRegistration> sockets = new ArrayList<>(1);
  private volatile @Nullable Thread inside;

  /** Changes under the monitor, which keeps a wake-up from reaching a released poller. */
  private Host host;

  /** Throws a RuntimeException if the process is out of descriptors. */
  public MovableLoop() {
    DescriptorReserve.requireFree(1); // A spare poller would otherwise admit any number of sockets.
    host = new OwnThread(Poller.acquire(this));
  }

  public void enter() {
    inside = Thread.currentThread();
  }

  public void leave() {
    inside = null;
  }

  private Poller poller() {
    return ((OwnThread) host).poller();
  }

  /**
   * Handles the next events and tasks, and waits at most that long for them. Returns whether a
   * socket had an event.
   */
  public boolean run(long nanos) {
    long limit = ticker().nanoTime() + nanos;
    long scheduled = nextDeadline();
    return run(nanos > 0, scheduled == NO_DEADLINE ? limit : Math.min(scheduled, limit));
  }

  /** As {@link #run(long)} without a limit, which saves the kernel a timer for each wait. */
  public boolean run() {
    return run(/* waits= */ true, nextDeadline());
  }

  private boolean run(boolean waits, long deadline) {
    int events =
        poller()
            .io()
            .run(
                new IoHandlerContext() {
                  @Override
                  public boolean canBlock() {
                    return waits && tasks.isEmpty();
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
    runDueTasks();
    return events > 0;
  }

  long nextDeadline() {
    return nextScheduledTaskDeadlineNanos();
  }

  void runDueTasks() {
    fetchFromScheduledTaskQueue(tasks);
    runTasks();
  }

  /** Runs the tasks submitted so far. Later ones wait, so that they cannot starve the sockets. */
  public void runTasks() {
    for (int left = tasks.size(); left > 0; left--) {
      safeExecute(tasks.remove());
    }
  }

  /**
   * Removes the calling thread from the loop permanently. It must not use the connection again.
   * Tasks then run on a shared thread, and must not block. {@code resume} runs inside the loop, on
   * a {@linkplain ConnectionThreads thread of its own}, once a socket has an event, or {@linkplain
   * ResumeQueue in turn} once the tasks have made {@code needsThread} true.
   *
   * @param holdsState whether the session has locks or other state that a switchover must move
   *     within a deadline. It then takes the next turn.
   */
  public void releaseThread(boolean holdsState, BooleanSupplier needsThread, Runnable resume) {
    Poller poller = poller();
    IdleWatch watch = new IdleWatch(this, holdsState, needsThread, resume);
    detachSockets();
    leave();
    host(watch);
    poller.release();
    watch.start();
  }

  /** Throws, and changes nothing, if the process is out of descriptors or threads. */
  void resumeOnOwnThread(Runnable resume) {
    Poller poller = Poller.acquire(this);
    try {
      ConnectionThreads.start(() -> {
        enter();
        host(new OwnThread(poller));
        attachSockets();
        resume.run();
      });
    } catch (OutOfMemoryError e) {
      poller.release();
      throw e;
    }
  }

  private synchronized void host(Host next) {
    host = next;
  }

  void attachSockets() {
    List.copyOf(sockets).forEach(socket -> socket.attachOrClose(host));
  }

  void detachSockets() {
    sockets.forEach(MovableRegistration::detach);
  }

  /** Ends the current wait, or else the next one. Thread-safe. */
  public void wakeUp() {
    if (!inEventLoop()) {
      offer(() -> {});
    }
  }

  @Override
  public void execute(Runnable task) {
    if (!offer(task)) {
      throw new RejectedExecutionException("the connection's event loop has ended");
    }
  }

  private synchronized boolean offer(Runnable task) {
    if (isTerminated()) {
      return false;
    }
    tasks.add(task);
    host.wakeUp();
    return true;
  }

  /** Closes the remaining channels and ends the loop. The caller is inside it. */
  public void terminate() {
    do {
      poller().io().prepareToDestroy();
      runTasks();
    } while (!markTerminatedIfIdle());
    cancelScheduledTasks();
    poller().release();
    leave();
  }

  private synchronized boolean markTerminatedIfIdle() {
    return tasks.isEmpty() && sockets.isEmpty() && terminated.trySuccess(null);
  }

  @Override
  public boolean inEventLoop(Thread thread) {
    return thread == inside;
  }

  /** Channels call this from inside the loop. */
  @Override
  public Future<IoRegistration> register(IoHandle handle) {
    try {
      if (!(handle instanceof EpollIoHandle channel)) {
        return newSucceededFuture(poller().io().register(handle));
      }
      MovableRegistration socket = new MovableRegistration(channel, sockets::remove);
      socket.attach(host);
      sockets.add(socket);
      return newSucceededFuture(socket);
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
    return Epoll.isAvailable()
        ? EpollIoHandle.class.isAssignableFrom(type)
        : NioIoHandle.class.isAssignableFrom(type);
  }

  @Override
  public boolean isIoType(Class<? extends IoHandler> type) {
    return type == (Epoll.isAvailable() ? EpollIoHandler.class : NioIoHandler.class);
  }

  @Override
  public IoEventLoop next() {
    return this;
  }

  @Override
  public @Nullable EventLoopGroup parent() {
    return null;
  }

  @Override
  public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    throw new UnsupportedOperationException("the loop ends with its connection; close that");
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
