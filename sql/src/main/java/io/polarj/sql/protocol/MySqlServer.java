package io.polarj.sql.protocol;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.polarj.platform.net.IoLoops;
import io.polarj.platform.net.Listeners;
import io.polarj.sql.protocol.loop.ConnectionThreads;
import io.polarj.sql.session.move.DrainPhase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts MySQL clients. The thread that starts the node calls {@link #listen} and {@link #close}.
 * Everything else runs on the accept thread or a connection's thread.
 */
public final class MySqlServer implements AutoCloseable {
  /** On a channel from a trusted relay: the client's address, which selects its account. */
  public static final AttributeKey<InetAddress> RELAYED_CLIENT =
      AttributeKey.valueOf("relayed-client");

  private static final Logger LOG = LoggerFactory.getLogger(MySqlServer.class);
  private static final int BACKLOG = 512;
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);
  private static final Duration WORK_POLL = Duration.ofMillis(5);

  /** Sessions get this long to suspend their transactions, even after the drain's limit. */
  private static final Duration SUSPEND_LIMIT = Duration.ofSeconds(1);

  /** The end of a connection's work. */
  private interface End {
    /** Returns whether the work has ended within the limit. */
    boolean await(Duration limit) throws InterruptedException;
  }

  private final ServerContext context;
  private final boolean epoll = Epoll.isAvailable();
  private final EventLoopGroup acceptLoop =
      new IoLoops(
          1,
          new DefaultThreadFactory("client-acceptor"),
          epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  private final List<Channel> listening = new ArrayList<>();
  private final Map<ServedConnection, End> connections = new ConcurrentHashMap<>();
  private volatile boolean closing;
  private volatile boolean shedsWork;

  public MySqlServer(ServerContext context) {
    this.context = context;
  }

  /** Opens a port and returns its number. If it is in use, the IOException names the port. */
  @SuppressWarnings("FutureReturnValueIgnored") // The bind error is the one to report.
  public int listen(Listener listener) throws IOException {
    ServerChannel server =
        Listeners.tcp(epoll)
            .open(
                "port " + listener.port(), client -> serve(client, listener.readOnly(), () -> {}));
    server.config().setOption(ChannelOption.SO_BACKLOG, BACKLOG);
    server.config().setOption(ChannelOption.SO_REUSEADDR, true);
    try {
      acceptLoop.register(server).syncUninterruptibly();
      server.bind(new InetSocketAddress(listener.host(), listener.port())).syncUninterruptibly();
    } catch (Exception e) { // Netty throws the checked bind exception without declaring it.
      server.close();
      throw new IOException(
          "cannot listen on " + listener.host() + ":" + listener.port() + ": " + e.getMessage(), e);
    }
    listening.add(server);
    return ((InetSocketAddress) server.localAddress()).getPort();
  }

  /**
   * Serves an unregistered channel that was accepted elsewhere. Runs {@code onClose} at its end.
   */
  public void adopt(Channel accepted, boolean readOnly, Runnable onClose) {
    serve(accepted, readOnly || context.services().engine().readOnly(), onClose);
  }

  private synchronized void serve(Channel accepted, boolean readOnly, Runnable onClose) {
    if (closing) {
      accepted.unsafe().closeForcibly();
      onClose.run();
      return;
    }
    accepted.config().setOption(ChannelOption.TCP_NODELAY, true);
    accepted.config().setOption(ChannelOption.SO_KEEPALIVE, true);
    Connection connection = new Connection(accepted, context, readOnly);
    Runnable unregister = register(connection).orElseThrow();
    try {
      ConnectionThreads.start(() ->
          connection.run(() -> {
            try {
              onClose.run();
            } finally {
              unregister.run();
            }
          }));
    } catch (OutOfMemoryError e) {
      unregister.run();
      throw e;
    }
  }

  /** Runs the body of a connection that has a thread already, unless new clients are refused. */
  public void runOnThisThread(ServedConnection connection, Runnable body) {
    register(connection)
        .ifPresent(unregister -> {
          try {
            body.run();
          } finally {
            unregister.run();
          }
        });
  }

  /** Admits a connection, unless the server is closing. Run the result when it has ended. */
  public synchronized Optional<Runnable> register(ServedConnection connection) {
    if (closing) {
      return Optional.empty();
    }
    CountDownLatch ended = new CountDownLatch(1);
    connections.put(connection, limit -> ended.await(limit.toNanos(), TimeUnit.NANOSECONDS));
    return Optional.of(() -> {
      connections.remove(connection);
      ended.countDown();
    });
  }

  /**
   * Ends the other links of a proxied session, but not its client's connection: a delayed link can
   * arrive after its replacement. Returns whether there was one.
   */
  public boolean closeOtherLinks(ServedConnection link) {
    return link.sessionKey() != 0
        && closeEach(other -> other != link && other.sessionKey() == link.sessionKey());
  }

  /** Ends the links of a session that its proxy has given up. Returns whether there was one. */
  public boolean closeLinksOf(long sessionKey) {
    return sessionKey != 0 && closeEach(link -> link.sessionKey() == sessionKey);
  }

  private boolean closeEach(Predicate<ServedConnection> filter) {
    List<ServedConnection> found = connections.keySet().stream().filter(filter).toList();
    found.forEach(ServedConnection::close);
    return !found.isEmpty();
  }

  /** Whether {@link #finishOpenWork} has ended some work, which must not resume on this node. */
  public boolean shedsWork() {
    return shedsWork;
  }

  public ServerContext context() {
    return context;
  }

  /** Whether no client is connected. */
  public boolean idle() {
    return connections.isEmpty();
  }

  /**
   * Refuses new clients and closes each connection once it is outside a transaction. Returns
   * whether all have ended within the limit.
   */
  public boolean drain(Duration limit) {
    refuseNewClients();
    return endClients(client -> client.drain(DrainPhase.DRAIN), limit);
  }

  /**
   * Like {@link #drain}, but proxied sessions take their transactions to the next primary. They
   * leave last, because work that cannot move may need their locks.
   */
  public boolean handOver(Duration limit) {
    long start = System.nanoTime();
    refuseNewClients();
    DrainPhase phase = announce(DrainPhase.PARK);
    while (phase != DrainPhase.LEAVE) {
      DrainPhase next =
          System.nanoTime() - start < limit.toNanos()
              ? phase.next(clients().keySet().stream().map(ServedConnection::moveState).toList())
              : DrainPhase.LEAVE;
      if (next == phase) {
        LockSupport.parkNanos(WORK_POLL.toNanos());
      } else {
        phase = announce(next);
      }
    }
    Map<ServedConnection, End> leaving = clients();
    leaving.keySet().removeIf(client -> !client.proxied() || client.moveState().inPinnedWait());
    awaitEnd(leaving.values(), SUSPEND_LIMIT);
    return awaitEnd(clients().values(), limit.minusNanos(System.nanoTime() - start));
  }

  private DrainPhase announce(DrainPhase phase) {
    clients().keySet().forEach(client -> client.drain(phase));
    return phase;
  }

  /**
   * Waits for the open statements and transactions that cannot move, and ends the connections of
   * those that outlast the limit. All clients are served meanwhile. Before a {@link #handOver},
   * this keeps a long transaction from pausing the other clients.
   */
  public void finishOpenWork(Duration limit) {
    Map<ServedConnection, BooleanSupplier> open = new HashMap<>();
    clients().keySet().forEach(connection -> open.put(connection, connection.work().ended()));
    long start = System.nanoTime();
    while (true) {
      open.keySet()
          .removeIf(connection ->
              open.get(connection).getAsBoolean()
                  || connection.moveState().inUndoableWait()
                  || !connections.containsKey(connection));
      if (open.isEmpty() || System.nanoTime() - start >= limit.toNanos()) {
        break;
      }
      LockSupport.parkNanos(WORK_POLL.toNanos());
    }
    if (!open.isEmpty()) {
      LOG.warn("closing {} connections whose work has outlasted drain.timeout", open.size());
      shedsWork = true;
      open.keySet().forEach(ServedConnection::close);
    }
  }

  /** Like {@link #drain}, but ends direct connections at once, since they cannot move. */
  public void drainProxied(Duration limit) {
    refuseNewClients();
    Map<ServedConnection, End> clients = clients();
    clients
        .keySet()
        .forEach(client -> {
          if (client.proxied()) {
            client.drain(DrainPhase.DRAIN);
          } else {
            client.close();
          }
        });
    clients.keySet().removeIf(client -> !client.proxied());
    awaitEnd(clients.values(), limit);
  }

  /** Refuses new clients and ends all connections except those that ship redo. */
  public void closeClients() {
    refuseNewClients();
    if (!endClients(ServedConnection::close, CLOSE_LIMIT)) {
      LOG.warn("some client connections did not end in time");
    }
  }

  private Map<ServedConnection, End> clients() {
    Map<ServedConnection, End> clients = new HashMap<>(connections);
    clients.keySet().removeIf(ServedConnection::shipsRedo);
    return clients;
  }

  private boolean endClients(Consumer<ServedConnection> end, Duration limit) {
    Map<ServedConnection, End> clients = clients();
    clients.keySet().forEach(end);
    return awaitEnd(clients.values(), limit);
  }

  /** Refuses new clients and interrupts all connections, without waiting for them. */
  public void disconnect() {
    refuseNewClients();
    connections.keySet().forEach(ServedConnection::close);
  }

  private synchronized void refuseNewClients() {
    closing = true;
  }

  private static boolean awaitEnd(Collection<End> ends, Duration limit) {
    long start = System.nanoTime();
    try {
      for (End end : ends) {
        if (!end.await(limit.minusNanos(System.nanoTime() - start))) {
          return false;
        }
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Stops listening, ends all connections and waits for them. */
  @Override
  public void close() {
    listening.forEach(server -> server.close().awaitUninterruptibly());
    disconnect();
    if (!awaitEnd(connections.values(), CLOSE_LIMIT)) {
      LOG.warn("{} connections did not end in time", connections.size());
    }
    acceptLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
