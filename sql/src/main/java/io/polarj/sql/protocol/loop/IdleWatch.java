package io.polarj.sql.protocol.loop;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import io.polarj.platform.net.IoLoops;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Watches a loop during one period without a thread. A shared thread runs the loop's tasks and
 * timers. It never reads a socket: the first event ends the period, and the loop's next thread
 * handles it. Confined to the shared thread, except for {@link #start} and {@link #wakeUp}.
 */
@NullMarked
final class IdleWatch implements MovableLoop.Host, ResumeQueue.Waiter {
  private static final int PROCESSORS_PER_THREAD = 8;

  private static final IoEventLoopGroup THREADS =
      new IoLoops(
          Math.ceilDiv(Runtime.getRuntime().availableProcessors(), PROCESSORS_PER_THREAD),
          new DefaultThreadFactory("idle-connections", true),
          EpollIoHandler.newFactory());

  private static final Map<IoEventLoop, ResumeQueue> QUEUES = new ConcurrentHashMap<>();

  private final IoEventLoop thread = THREADS.next();
  private final ResumeQueue queue = QUEUES.computeIfAbsent(thread, ResumeQueue::new);
  private final MovableLoop loop;
  private final boolean holdsState;
  private final BooleanSupplier needsThread;
  private final Runnable resume;
  private final AtomicBoolean runPending = new AtomicBoolean(true);
  private @Nullable Future<?> timer;
  private long timerDeadline = MovableLoop.NO_DEADLINE;
  private boolean ended;

  IdleWatch(MovableLoop loop, boolean holdsState, BooleanSupplier needsThread, Runnable resume) {
    this.loop = loop;
    this.holdsState = holdsState;
    this.needsThread = needsThread;
    this.resume = resume;
  }

  /** Starts the shared threads while their descriptors are still available. */
  static void startThreads() {
    THREADS.forEach(thread -> thread.execute(() -> {}));
  }

  /** The loop must be detached, and no thread may be inside it. */
  void start() {
    thread.execute(() -> {
      loop.enter();
      loop.attachSockets();
      run();
    });
  }

  @Override
  public void wakeUp() {
    if (runPending.compareAndSet(false, true)) {
      thread.execute(this::run);
    }
  }

  private void run() {
    if (ended) {
      return;
    }
    runPending.set(false);
    loop.enter();
    loop.runDueTasks();
    boolean busy = needsThread.getAsBoolean();
    long deadline = loop.nextDeadline();
    loop.leave();
    if (deadline != timerDeadline) {
      setTimer(deadline);
    }
    if (busy) {
      queue.addBackground(this, /* first= */ holdsState);
    }
  }

  private void setTimer(long deadline) {
    if (timer != null) {
      timer.cancel(false);
    }
    timerDeadline = deadline;
    timer =
        deadline == MovableLoop.NO_DEADLINE
            ? null
            : thread.schedule(this::run, deadline - loop.ticker().nanoTime(), TimeUnit.NANOSECONDS);
  }

  @Override
  public IoRegistration register(EpollIoHandle handle)
      throws ExecutionException, InterruptedException {
    return thread.register(handle).get(); // It is complete, because this is the shared thread.
  }

  @Override
  public boolean admitsEvent() {
    end();
    queue.addUrgent(this);
    return false;
  }

  @Override
  public void resume(Runnable done) {
    end();
    loop.resumeOnOwnThread(() -> {
      try {
        resume.run();
      } finally {
        done.run();
      }
    });
  }

  private void end() {
    ended = true;
    setTimer(MovableLoop.NO_DEADLINE);
    loop.detachSockets();
  }
}
