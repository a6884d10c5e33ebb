package io.polarj.replication.standby;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.replication.shipping.ShippingMessage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Gives a loop non-blocking access to a {@link SourceConnection}. Every request gets one reply. */
final class ConnectionLink implements Link {
  private final Address remote;
  private final SourceConnection connection;
  private final EventLoop loop;
  private final MessageHandler replies;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("standby-connection").factory());

  ConnectionLink(
      Address remote, SourceConnection connection, EventLoop loop, MessageHandler replies) {
    this.remote = remote;
    this.connection = connection;
    this.loop = loop;
    this.replies = replies;
  }

  @Override
  public Address remote() {
    return remote;
  }

  @Override
  public synchronized void send(Message request) {
    if (!thread.isShutdown()) {
      thread.execute(() -> deliver(connection.call((ShippingMessage) request)));
    }
  }

  private synchronized void deliver(ShippingMessage reply) {
    if (!thread.isShutdown()) {
      loop.execute(() -> replies.onMessage(this, reply));
    }
  }

  /** Does not wait for a request in flight; its reply is dropped. */
  @Override
  public synchronized void close() {
    if (!thread.isShutdown()) {
      thread.execute(connection::close);
      thread.shutdown();
    }
  }
}
