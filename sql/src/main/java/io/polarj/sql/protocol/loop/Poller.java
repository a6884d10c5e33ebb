package io.polarj.sql.protocol.loop;

import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.ThreadAwareExecutor;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The means by which a thread waits for the sockets of one loop: three descriptors and about 50
 * KiB. A few are kept for reuse, so idle connections can still run when no descriptor is free.
 */
@NullMarked
final class Poller implements ThreadAwareExecutor {
  private static final int DESCRIPTORS = 3;
  private static final int MAX_EVENTS = 16;
  private static final int MAX_SPARE = 32;

  private static final IoHandlerFactory HANDLERS =
      Epoll.isAvailable()
          ? EpollIoHandler.newFactory(MAX_EVENTS, DefaultSelectStrategyFactory.INSTANCE)
          : NioIoHandler.newFactory();

  private static final BlockingQueue<Poller> SPARE = new LinkedBlockingQueue<>(MAX_SPARE);

  private final IoHandler io = HANDLERS.newHandler(this);
  private volatile @Nullable MovableLoop user;

  private Poller() {}

  /** Throws a RuntimeException if none is spare and the process is out of descriptors. */
  static Poller acquire(MovableLoop user) {
    Poller poller = Objects.requireNonNullElseGet(SPARE.poll(), Poller::create);
    poller.user = user;
    return poller;
  }

  private static Poller create() {
    DescriptorReserve.requireFree(DESCRIPTORS);
    return new Poller();
  }

  IoHandler io() {
    return io;
  }

  /** No socket may be registered, and no thread may wake the poller afterwards. */
  void release() {
    user = null;
    if (!SPARE.offer(this)) {
      io.destroy();
    }
  }

  @Override
  public boolean isExecutorThread(Thread thread) {
    MovableLoop loop = user;
    return loop != null && loop.inEventLoop(thread);
  }

  @Override
  public void execute(Runnable task) {
    Objects.requireNonNull(user).execute(task);
  }
}
