package io.polarj.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.loop.PeriodicTask;
import io.polarj.platform.net.IoLoops;
import io.polarj.platform.net.Listeners;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.proxy.routing.Backend;
import io.polarj.proxy.routing.Backends;
import io.polarj.proxy.routing.CommitPositions;
import io.polarj.proxy.routing.Drain;
import io.polarj.proxy.routing.Locality;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.protocol.UnservedClients;
import io.polarj.sql.protocol.loop.DescriptorReserve;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the proxy's clients. They share a few event loops, unless this process also has nodes:
 * then each client gets a {@link ClientThread}. Thread-safe.
 */
public final class ProxyServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyServer.class);
  private static final long TICK_MILLIS = 100;
  private static final int PROCESSORS_PER_LOOP = 2;

  /** Proxied sessions have IDs from here up to twice this, apart from those of direct clients. */
  private static final int FIRST_CONNECTION_ID = 1 << 30;

  public record Counters(
      long connections,
      long primaryCommands,
      long replicaCommands,
      long reports,
      long reportsElsewhere) {}

  private final ClientHandler.Shared shared;
  private final EventLoopGroup group;
  private final Channel listener;
  private final Set<ClientHandler> clients = ConcurrentHashMap.newKeySet();
  private final Set<ClientThread> threads = ConcurrentHashMap.newKeySet();
  private final Map<EventLoop, ClientHandler.SharedLoop> sharedLoops = new ConcurrentHashMap<>();
  private final AtomicLong tickRounds = new AtomicLong();
  private volatile boolean stopping;

  /** The random start separates proxies. The primary refuses an ID that is in use. */
  private final AtomicInteger connections = new AtomicInteger(new SecureRandom().nextInt());

  /**
   * {@code tls} is null to offer none. Commands wait for a primary up to {@code primaryWait}.
   * Expensive queries go to the nodes in {@code reportReplicas}. A row that exceeds the spare
   * {@code memory} waits in the {@code spillSpace} until it is complete.
   */
  public ProxyServer(
      LinkSockets sockets,
      LocalNodes localNodes,
      SslContext tls,
      Duration primaryWait,
      Set<String> reportReplicas,
      Locality locality,
      MemoryPool memory,
      SpillSpace spillSpace) {
    shared =
        new ClientHandler.Shared(
            sockets,
            localNodes,
            tls,
            new Backends(primaryWait, reportReplicas, locality),
            this::nextConnectionId,
            memory,
            spillSpace);
    int loops = Math.max(1, Runtime.getRuntime().availableProcessors() / PROCESSORS_PER_LOOP);
    group =
        new IoLoops(loops, new DefaultThreadFactory("proxy", true), EpollIoHandler.newFactory());
    listener =
        Listeners.EPOLL.open(
            "the proxy's port",
            client -> accept(client, () -> {})); // The group has loaded the native library.
    PeriodicTask.start(group, this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    long round = tickRounds.incrementAndGet();
    clients.forEach(client -> client.requestTick(round));
    threads.removeIf(thread -> thread.eventLoop().isTerminated());
    threads.forEach(ClientThread::tick);
  }

  public void listen(String host, int port) throws IOException {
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
    boolean primaryChanged = shared.backends().update(view, SystemClock.INSTANCE.nanoTime());
    for (ClientHandler client : clients) {
      if (primaryChanged || !client.idle()) {
        client.requestTick();
      }
    }
  }

  public Counters counters() {
    Backends backends = shared.backends();
    return new Counters(
        clients.size(),
        backends.primaryCommands(),
        backends.replicaCommands(),
        backends.reports(),
        backends.reportsElsewhere());
  }

  private long nextConnectionId() {
    return FIRST_CONNECTION_ID
        + (long) Math.floorMod(connections.incrementAndGet(), FIRST_CONNECTION_ID);
  }

  /** Called on the loop. */
  private ClientHandler serve(
      Channel client, EventLoop loop, ClientThread thread, Runnable onClose) {
    client.config().setOption(ChannelOption.TCP_NODELAY, true);
    client.config().setOption(ChannelOption.SO_KEEPALIVE, true);
    ClientHandler handler =
        new ClientHandler(client, shared, thread, thread == null ? stateOf(loop) : null);
    handler.start(loop);
    clients.add(handler);
    var _ = handler.clientClosed().thenRun(() -> clients.remove(handler)).thenRun(onClose);
    if (stopping) {
      handler.disconnect(); // It was accepted just before the port closed.
    }
    return handler;
  }

  private ClientHandler.SharedLoop stateOf(EventLoop sharedLoop) {
    return sharedLoops.computeIfAbsent(
        sharedLoop,
        loop ->
            new ClientHandler.SharedLoop(
                new CommitPositions(
                    primary -> connectForPositions(loop, primary),
                    loop::execute,
                    SystemClock.INSTANCE),
                new SpareLinks(shared.sockets(), loop)));
  }

  private SocketLink connectForPositions(EventLoop loop, Backend primary) {
    CommitPositions positions = stateOf(loop).positions();
    return new SocketLink(
        shared.sockets(),
        loop,
        primary.member().replicationAddress(),
        positions::received,
        positions::linkClosed);
  }

  private void serveOnSharedLoop(Channel client, Runnable onClose) {
    DescriptorReserve.requireFree(1); // For its link to the primary.
    EventLoop loop = group.next();
    loop.execute(() -> serve(client, loop, null, onClose));
  }

  private void serveOnOwnThread(Channel client, Runnable onClose) {
    ClientThread thread = new ClientThread();
    threads.add(thread);
    thread.start(() -> serve(client, thread.eventLoop(), thread, onClose));
  }

  /** Serves an unregistered channel, which may have been accepted elsewhere. */
  public void accept(Channel client, Runnable onClose) {
    try {
      if (shared.localNodes().isEmpty()) {
        serveOnSharedLoop(client, onClose);
      } else {
        serveOnOwnThread(client, onClose);
      }
    } catch (ChannelException e) {
      UnservedClients.refuse(client, e);
      onClose.run();
    }
  }

  /** Closes the port and waits until every session has ended between two transactions. */
  public void drain(Drain plan, Duration limit) {
    stopping = true;
    if (listener.isRegistered()) {
      listener.close().awaitUninterruptibly();
    } else {
      listener.unsafe().closeForcibly();
    }
    CompletableFuture<?>[] drained =
        clients.stream().map(client -> client.drain(plan)).toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(drained)
        .completeOnTimeout(null, limit.toNanos(), TimeUnit.NANOSECONDS)
        .join();
    long left = Stream.of(drained).filter(client -> !client.isDone()).count();
    if (left > 0) {
      LOG.warn("closing {} connections whose work has outlasted drain.timeout", left);
    }
  }

  /** Closes the port and all connections. */
  @Override
  public void close() {
    stopping = true;
    clients.forEach(ClientHandler::disconnect);
    threads.forEach(ClientThread::replaceIfBusy);
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
