package io.polarj.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.proxy.routing.Backends;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts the proxy's clients and spreads them over its event loops. Thread-safe. */
public final class ProxyServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyServer.class);
  private static final long TICK_MILLIS = 100;
  private static final int PROCESSORS_PER_LOOP = 2;

  /** Proxied sessions have IDs from here up to twice this, apart from those of direct clients. */
  private static final int FIRST_CONNECTION_ID = 1 << 30;

  public record Counters(long connections, long primaryCommands, long replicaCommands) {
    Counters plus(Counters other) {
      return new Counters(
          connections + other.connections,
          primaryCommands + other.primaryCommands,
          replicaCommands + other.replicaCommands);
    }
  }

  /** An event loop with the sessions and the view of the cluster that are confined to it. */
  private record Shard(EventLoop loop, Backends backends, Set<ClientHandler> clients) {
    void tick() {
      for (ClientHandler client : List.copyOf(clients)) {
        try {
          client.tick();
        } catch (RuntimeException e) {
          LOG.error("closing a client's connection after an error", e);
          client.closeClient();
        }
      }
    }

    /** The result completes when every client has left. */
    CompletableFuture<Void> drain() {
      return CompletableFuture.allOf(
          List.copyOf(clients).stream()
              .map(ClientHandler::drain)
              .toArray(CompletableFuture<?>[]::new));
    }

    Counters counters() {
      return new Counters(clients.size(), backends.primaryCommands(), backends.replicaCommands());
    }
  }

  private final LinkSockets sockets;
  private final SslContext tls;
  private final EventLoopGroup group;
  private final Channel listener;
  private final List<Shard> shards = new ArrayList<>();

  /** The random start separates proxies. The primary refuses an ID that is in use. */
  private final AtomicInteger connections = new AtomicInteger(new SecureRandom().nextInt());

  /** {@code tls} is null to offer none. Commands wait for a primary up to {@code primaryWait}. */
  public ProxyServer(LinkSockets sockets, SslContext tls, Duration primaryWait) {
    this.sockets = sockets;
    this.tls = tls;
    int loops = Math.max(1, Runtime.getRuntime().availableProcessors() / PROCESSORS_PER_LOOP);
    group =
        new MultiThreadIoEventLoopGroup(
            loops, new DefaultThreadFactory("proxy", true), EpollIoHandler.newFactory());
    listener = new EpollServerSocketChannel(); // The group has loaded the native library.
    for (int i = 0; i < loops; i++) {
      Shard shard = new Shard(group.next(), new Backends(primaryWait), new LinkedHashSet<>());
      shards.add(shard);
      var _ =
          shard
              .loop()
              .scheduleWithFixedDelay(shard::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  public void listen(String host, int port) throws IOException {
    listener.pipeline().addLast(new Acceptor());
    group.register(listener).awaitUninterruptibly();
    ChannelFuture bound = listener.bind(new InetSocketAddress(host, port)).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "the proxy cannot listen on %s:%d (%s); choose another port with the setting proxy.port"
              .formatted(host, port, bound.cause().getMessage()),
          bound.cause());
    }
  }

  public void update(TopologyView view) {
    for (Shard shard : shards) {
      shard
          .loop()
          .execute(() -> {
            shard.backends().update(view);
            shard.tick();
          });
    }
  }

  /** Blocks until every loop has answered. */
  public Counters counters() {
    return shards.stream()
        .map(shard -> CompletableFuture.supplyAsync(shard::counters, shard.loop()).join())
        .reduce(Counters::plus)
        .orElseThrow();
  }

  private long nextConnectionId() {
    return FIRST_CONNECTION_ID
        + (long) Math.floorMod(connections.incrementAndGet(), FIRST_CONNECTION_ID);
  }

  private void serve(Shard shard, Channel client) {
    client.config().setOption(ChannelOption.TCP_NODELAY, true);
    client.config().setOption(ChannelOption.SO_KEEPALIVE, true);
    var _ = shard.loop().register(client);
    ClientHandler handler =
        new ClientHandler(client, sockets, tls, shard.backends(), this::nextConnectionId);
    shard.clients().add(handler);
    var _ = client.closeFuture().addListener(_ -> shard.clients().remove(handler));
    handler.start();
  }

  private final class Acceptor extends ChannelInboundHandlerAdapter {
    private int next;

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
      Shard shard = shards.get(Math.floorMod(next++, shards.size()));
      shard.loop().execute(() -> serve(shard, (Channel) accepted));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      LOG.error("the proxy cannot accept a connection", cause);
    }
  }

  /**
   * Closes the port and waits until every session has ended between two transactions. Call after
   * {@link #listen}.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The inner future is composed.
  public void drain(Duration limit) {
    listener.close().awaitUninterruptibly();
    CompletableFuture<?>[] drained =
        shards.stream()
            .map(shard ->
                CompletableFuture.supplyAsync(shard::drain, shard.loop()).thenCompose(done -> done))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(drained)
        .completeOnTimeout(null, limit.toNanos(), TimeUnit.NANOSECONDS)
        .join();
    long left = counters().connections();
    if (left > 0) {
      LOG.warn("closing {} connections whose work has outlasted drain.timeout", left);
    }
  }

  /** Closes the port and all connections. */
  @Override
  public void close() {
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
