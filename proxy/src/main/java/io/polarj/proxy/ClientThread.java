package io.polarj.proxy;

import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import io.polarj.sql.protocol.packet.OwnedLoop;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The thread of one client of a proxy that shares its process with nodes. It runs the client's
 * event loop, and also the session's instance on the primary, which drives that loop whenever it
 * waits. A command for the primary is therefore read, routed, executed and answered on one thread.
 * While it executes, the proxy does nothing else for this client.
 */
final class ClientThread implements LinkThread {
  private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final OwnedLoop loop = new OwnedLoop(EpollIoHandler.newFactory());
  private final ArrayDeque<Runnable> links = new ArrayDeque<>();

  EventLoop eventLoop() {
    return loop.eventLoop();
  }

  /** Serves the client, and then waits briefly for the last frames of its other links. */
  void run(BooleanSupplier clientClosed, BooleanSupplier linksClosed) {
    try {
      while (!clientClosed.getAsBoolean() || !links.isEmpty()) {
        if (links.isEmpty()) {
          loop.run(IDLE_NANOS);
        } else {
          links.remove().run();
        }
      }
    } finally {
      loop.shutDown(linksClosed);
    }
  }

  /** A session closes its link to one primary before it opens the next. */
  @Override
  public void start(Runnable work) {
    links.add(work);
  }

  @Override
  public void await(long nanos) {
    loop.run(nanos);
  }

  @Override
  public void wakeUp() {
    if (!eventLoop().inEventLoop()) {
      loop.wakeUp();
    }
  }
}
