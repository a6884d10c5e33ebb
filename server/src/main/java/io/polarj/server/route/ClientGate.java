package io.polarj.server.route;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Holds an instance's new clients back while it has no nodes for them, and knows whether any client
 * of this host needs the instance. It begins closed. Thread-safe.
 */
@NullMarked
public final class ClientGate implements ClientRouter.Admission {
  /** A MySQL client waits silently for its greeting. A port probe has left or spoken by now. */
  private static final long PROBE_MILLIS = 50;

  private static final int MIN_PRUNED_SIZE = 64;

  private final EventLoop loop;
  private final Runnable onWaiting;
  private final Set<Channel> unconfirmed = new HashSet<>();

  /** A router keeps its channel open for as long as the session lasts. */
  private final Set<Channel> clients = new HashSet<>();

  private int pruneAtSize = MIN_PRUNED_SIZE;
  private boolean open;

  /** {@code onWaiting} runs on the router's loop when a client has begun to wait. */
  public ClientGate(EventLoop loop, Runnable onWaiting) {
    this.loop = loop;
    this.onWaiting = onWaiting;
  }

  public synchronized void open(boolean now) {
    open = now;
  }

  /** Whether a client is connected or waiting. */
  public synchronized boolean hasClients() {
    prune();
    return !clients.isEmpty();
  }

  private void prune() {
    clients.removeIf(client -> !client.isOpen());
    pruneAtSize = Math.max(MIN_PRUNED_SIZE, 2 * clients.size());
  }

  @Override
  public synchronized boolean admits(Channel client) {
    if (clients.size() >= pruneAtSize) {
      prune();
    }
    if (open) {
      unconfirmed.remove(client);
      clients.add(client);
    } else if (!clients.contains(client) && unconfirmed.add(client)) {
      var _ = loop.schedule(() -> confirm(client), PROBE_MILLIS, TimeUnit.MILLISECONDS);
    }
    return open;
  }

  private synchronized void confirm(Channel client) {
    if (unconfirmed.remove(client) && client.isOpen() && !client.isRegistered()) {
      if (awaitsGreeting(client)) {
        clients.add(client);
        onWaiting.run();
      } else {
        client.unsafe().closeForcibly();
      }
    }
  }

  private static boolean awaitsGreeting(Channel client) {
    try {
      return !(client instanceof UnixChannel socket)
          || socket.fd().read(ByteBuffer.allocateDirect(1), 0, 1) == 0;
    } catch (IOException _) {
      return false; // The peer has reset the connection.
    }
  }
}
