package io.polarj.server.route;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.polarj.platform.net.ConnectionFailures;
import io.polarj.platform.net.IoLoops;
import io.polarj.platform.net.Listeners;
import io.polarj.server.config.StartException;
import io.polarj.sql.error.SqlError;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/**
 * Listens on the client ports and offers each connection to the port's destinations in order. While
 * none accepts, as during a failover, the client waits for its greeting instead of being refused.
 * Thread-safe.
 */
public final class ClientRouter implements AutoCloseable {
  public static final Duration FAILOVER_WAIT = Duration.ofSeconds(15);

  private static final long RETRY_MILLIS = 250;
  private static final int MAX_WAITING = 4096;

  private record Client(Channel channel, int port, long deadlineNanos) {}

  /** Decides on the loop whether a client may proceed now. It may close one that it holds back. */
  public interface Admission {
    boolean admits(Channel client);
  }

  private final EventLoop loop;
  private final boolean ownsLoop;
  private final String host;
  private final Admission admission;
  private final long waitNanos;
  private final Map<Integer, Channel> listeners = new ConcurrentHashMap<>();

  private final ConnectionFailures failures = new ConnectionFailures("pass a client to a node");

  // Confined to the loop.
  private final List<Client> waiting = new ArrayList<>();
  private IntFunction<List<Destination>> routes = _ -> List.of();

  private Handoff handoff;
  private boolean retryScheduled;
  private boolean closed;

  /** A router with a thread of its own. */
  public ClientRouter(String host, Handoff handoff) {
    this(newLoops(1).next(), true, host, _ -> true, FAILOVER_WAIT);
    attach(handoff);
  }

  /** A router on a shared loop. It has no timer while no client waits. */
  public ClientRouter(EventLoop loop, String host, Admission admission, Duration wait) {
    this(loop, false, host, admission, wait);
    attach(Handoff.NONE);
  }

  private ClientRouter(
      EventLoop loop, boolean ownsLoop, String host, Admission admission, Duration wait) {
    this.loop = loop;
    this.ownsLoop = ownsLoop;
    this.host = host;
    this.admission = admission;
    waitNanos = wait.toNanos();
  }

  public static EventLoopGroup newLoops(int threads) {
    return new IoLoops(
        threads,
        new DefaultThreadFactory("client-router", true),
        Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  }

  /** Replaces the handoff. Clients wait until the next {@link #route}. */
  public void attach(Handoff next) {
    loop.execute(() -> {
      handoff = next;
      routes = _ -> List.of();
    });
  }

  /** Offers the waiting clients again. */
  public void retryNow() {
    loop.execute(this::retry);
  }

  /** Opens a port unless it is open. Throws {@code StartException} if it is taken. */
  public void listen(int port) {
    if (!listeners.containsKey(port)) {
      listeners.put(port, bind(new InetSocketAddress(host, port), port));
    }
  }

  /** Gives {@code work} a temporary loopback port that has the destinations of {@code port}. */
  public void withPrivatePort(int port, IntConsumer work) {
    Channel server = bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), port);
    try {
      work.accept(((InetSocketAddress) server.localAddress()).getPort());
    } finally {
      server.close().awaitUninterruptibly();
    }
  }

  private Channel bind(InetSocketAddress address, int port) {
    Channel server =
        Listeners.tcp(Epoll.isAvailable())
            .open(
                "port " + port,
                client -> offer(new Client(client, port, System.nanoTime() + waitNanos), 0));
    server.config().setOption(ChannelOption.SO_REUSEADDR, true);
    loop.register(server).awaitUninterruptibly();
    ChannelFuture bound = server.bind(address).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      server.close().awaitUninterruptibly();
      throw new StartException(
          "cannot listen on %s:%d (%s); choose another port with --port"
              .formatted(address.getHostString(), address.getPort(), bound.cause().getMessage()),
          bound.cause());
    }
    return server;
  }

  public void stopListening() {
    listeners.keySet().forEach(this::stopListening);
  }

  public void stopListening(int port) {
    Channel server = listeners.remove(port);
    if (server != null) {
      server.close().awaitUninterruptibly();
    }
  }

  /** Replaces the destinations of all ports. */
  public void route(IntFunction<List<Destination>> next, boolean primaryChanged) {
    loop.execute(() -> {
      routes = next;
      if (primaryChanged) {
        handoff.disconnectPrimaryClients();
      }
      retry();
    });
  }

  private void retry() {
    List<Client> clients = List.copyOf(waiting);
    waiting.clear();
    clients.stream()
        .filter(client -> client.channel().isOpen())
        .forEach(client -> offer(client, 0));
  }

  private void retryLater() {
    if (!retryScheduled) {
      retryScheduled = true;
      var _ =
          loop.schedule(
              () -> {
                retryScheduled = false;
                retry();
              },
              RETRY_MILLIS,
              TimeUnit.MILLISECONDS);
    }
  }

  private void offer(Client client, int choice) {
    List<Destination> destinations = routes.apply(client.port());
    if (closed) {
      client.channel().unsafe().closeForcibly();
    } else if (admission.admits(client.channel()) && choice < destinations.size()) {
      try {
        handoff.offer(
            loop, client.channel(), destinations.get(choice), () -> offer(client, choice + 1));
      } catch (ChannelException e) {
        failures.report(e);
        offer(client, destinations.size());
      }
    } else if (System.nanoTime() - client.deadlineNanos() < 0 && waiting.size() < MAX_WAITING) {
      waiting.add(client);
      retryLater();
    } else {
      refuse(client.channel());
    }
  }

  /** Sends MySQL error 1053 in place of the greeting. */
  private void refuse(Channel client) {
    byte[] text =
        "No database node can serve this port now. Retry, or check `polarj status`."
            .getBytes(StandardCharsets.US_ASCII);
    ByteBuf packet = Unpooled.buffer().writeMediumLE(3 + text.length).writeByte(0);
    packet.writeByte(0xff).writeShortLE(SqlError.SERVER_SHUTDOWN.code()).writeBytes(text);
    var _ =
        loop.register(client)
            .addListener(_ -> {
              var _ = client.writeAndFlush(packet).addListener(ChannelFutureListener.CLOSE);
            });
  }

  /** Closes the ports. Connections that nodes have taken over stay open. */
  @Override
  public void close() {
    stopListening();
    if (!loop.isShuttingDown()) {
      loop.submit(
              () -> {
                closed = true;
                retry();
              })
          .awaitUninterruptibly();
    }
    if (ownsLoop) {
      loop.parent().shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }
}
