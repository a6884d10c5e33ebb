package io.polarj.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslContext;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.proxy.routing.Backend;
import io.polarj.proxy.routing.Backends;
import io.polarj.proxy.routing.CommitPositions;
import io.polarj.proxy.routing.Drain;
import io.polarj.proxy.routing.LoginRefusal;
import io.polarj.proxy.routing.ProxySession;
import io.polarj.proxy.routing.SessionIo;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Position;
import io.polarj.sql.protocol.packet.Compression;
import io.polarj.sql.protocol.packet.CompressionCodec;
import io.polarj.sql.protocol.packet.EstablishedTls;
import io.polarj.sql.protocol.packet.PacketFramer;
import io.polarj.sql.protocol.packet.PacketFramer.Packet;
import io.polarj.sql.session.ClientTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a {@link ProxySession} to its client's socket and to its links, on one event loop. A
 * slow client stops the reading from its node, and a fast one is not read ahead.
 */
final class ClientHandler extends ChannelInboundHandlerAdapter
    implements SessionIo, LocalLink.Receiver, ClientThread.Client {
  private static final Logger LOG = LoggerFactory.getLogger(ClientHandler.class);

  private static final SecureRandom SESSION_KEYS = new SecureRandom();

  /** Has threads only while rows are spilled, and then at most one for each such client. */
  private static final Executor SPILL_THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("proxy-spill").daemon().factory());

  /** Drivers send a few commands ahead, and pausing a socket costs a system call. */
  private static final int MAX_BACKLOG = 4;

  /** A session that waits for its client's next command gets only every tenth tick. */
  private static final int IDLE_TICK_INTERVAL = 10;

  /**
   * What the clients of a proxy share.
   *
   * @param tls null if the proxy offers none
   * @param memory apart from the pool of any nodes in this process. Those count the same objects,
   *     and more, so they refuse first, when a session can still continue.
   */
  record Shared(
      LinkSockets sockets,
      LocalNodes localNodes,
      SslContext tls,
      Backends backends,
      LongSupplier connectionIds,
      MemoryPool memory,
      SpillSpace spillSpace) {}

  /** What the clients of one event loop share. */
  record SharedLoop(CommitPositions positions, SpareLinks spares) {}

  private final Channel client;
  private final Shared shared;
  private final ClientThread thread;
  private final CommitPositions positions;
  private final SpareLinks spares;
  private final List<Link> links = new ArrayList<>();
  private final CompletableFuture<Void> clientClosed = new CompletableFuture<>();
  private final AtomicBoolean tickPending = new AtomicBoolean();
  private final ProxySession session;
  private final ConnectionMemory memory;
  private final OutputSpool spool;
  private final LoginRefusal refusal;
  private PacketFramer framer;
  private CompressionCodec compression;

  private boolean draining;
  private volatile boolean idle;

  /**
   * A client has either its own {@code thread}, or a shared {@code loop}, which reaches all nodes
   * through sockets. The other is null.
   */
  ClientHandler(Channel client, Shared shared, ClientThread thread, SharedLoop loop) {
    positions = loop == null ? null : loop.positions();
    spares = loop == null ? null : loop.spares();
    this.client = client;
    this.shared = shared;
    this.thread = thread;
    spool =
        new OutputSpool(client, shared.spillSpace(), SPILL_THREADS, this::post, this::resumeLinks);
    refusal = new LoginRefusal(this, shared.tls() != null);
    memory = new ConnectionMemory(shared.memory());
    framer = new PacketFramer(PacketFramer.LOGIN_LIMIT_BYTES, memory);
    InetAddress address = ((InetSocketAddress) client.remoteAddress()).getAddress();
    session =
        new ProxySession(
            this,
            shared.backends(),
            SystemClock.INSTANCE,
            new ProxySession.Client(
                address,
                shared.tls() != null,
                shared.connectionIds(),
                memory,
                SESSION_KEYS.nextLong() | 1));
  }

  /** Called on the loop. */
  void start(EventLoop loop) {
    client.pipeline().addLast(framer, this);
    var _ = loop.register(client);
    var _ = client.closeFuture().addListener(_ -> clientClosed.complete(null));
    tick();
  }

  /** See {@link ProxySession#idle}. Thread-safe. */
  boolean idle() {
    return idle;
  }

  /** Schedules a tick, unless one is pending. Thread-safe. */
  void requestTick() {
    if (tickPending.compareAndSet(false, true)) {
      post(this::tick);
    }
  }

  /** As {@link #requestTick()}, for the timer's round with that number. Idle clients take turns. */
  void requestTick(long round) {
    if (!idle || (round + hashCode()) % IDLE_TICK_INTERVAL == 0) {
      requestTick();
    }
  }

  private void tick() {
    tickPending.set(false);
    try {
      if (positions != null) {
        positions.tick();
      }
      session.tick();
      refusal.tick(SystemClock.INSTANCE.nanoTime());
      throttle();
    } catch (RuntimeException e) {
      closeAfter(e, client);
    }
  }

  /** The result completes when the client's connection has closed. Thread-safe. */
  CompletableFuture<Void> drain(Drain plan) {
    post(() -> {
      draining = true;
      session.drain(plan);
      throttle();
    });
    return clientClosed;
  }

  /** Closes the client's connection. Thread-safe. */
  void disconnect() {
    post(this::closeNow);
  }

  private void post(Runnable task) {
    try {
      client.eventLoop().execute(task);
    } catch (RejectedExecutionException e) {
      LOG.debug("{} has already ended", client, e);
    }
  }

  CompletableFuture<Void> clientClosed() {
    return clientClosed;
  }

  @Override
  public boolean disconnected() {
    return clientClosed.isDone();
  }

  @Override
  public boolean linksClosed() {
    return links.isEmpty() && !client.isRegistered();
  }

  @Override
  public boolean awaitsCommand() {
    return session.awaitsCommand();
  }

  @Override
  public boolean holdsState() {
    return session.holdsState();
  }

  private void throttle() {
    if (compression != null) {
      compression.deliver();
    }
    client.config().setAutoRead(wantsPackets());
    idle = session.idle();
  }

  private boolean wantsPackets() {
    return session.backlog() < MAX_BACKLOG;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object packet) {
    refusal.received((Packet) packet);
    session.received((Packet) packet);
    throttle();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    spool.advance();
  }

  private void resumeLinks() {
    for (Link link : links) {
      if (link instanceof LocalLink local) {
        local.deliverLater();
      } else if (link instanceof SocketLink socket) {
        socket.reading(true);
      }
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    try (memory) {
      session.clientClosed();
      spool.advance();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    closeAfter(cause, client);
  }

  static void closeAfter(Throwable cause, Channel channel) {
    if (cause instanceof IOException || cause instanceof DecoderException) {
      LOG.debug("{} broke", channel, cause);
    } else {
      LOG.error("closing {} after an error", channel, cause);
    }
    var _ = channel.close();
  }

  @Override
  public Link connect(Backend backend) {
    Address node = backend.member().replicationAddress();
    links.add(
        shared
            .localNodes()
            .find(node)
            .filter(_ -> thread != null)
            .<Link>map(server -> new LocalLink(server, thread, this))
            .orElseGet(() ->
                spares != null && backend.remote()
                    ? spares.connect(node, this::receivedFromSocket, this::closed)
                    : new SocketLink(
                        shared.sockets(),
                        client.eventLoop(),
                        node,
                        this::receivedFromSocket,
                        this::closed)));
    return links.getLast();
  }

  private void receivedFromSocket(SocketLink link, LinkFrame frame) {
    received(link, frame);
    if (frame instanceof LinkFrame.Data && client.isActive() && !spool.ready()) {
      link.reading(false);
    }
  }

  @Override
  public boolean requestCommitPosition(Backend primary) {
    return positions != null && positions.request(primary, this::commitPositionReceived);
  }

  private void commitPositionReceived(Position position) {
    try {
      session.commitPositionReceived(position);
      throttle();
    } catch (RuntimeException e) {
      closeAfter(e, client);
    }
  }

  /** Data for a client that has gone is refused, so that its statement waits and finds out. */
  @Override
  public boolean acceptsData() {
    return spool.ready();
  }

  @Override
  public void received(Link link, LinkFrame frame) {
    try {
      session.received(link, frame);
      throttle();
    } catch (RuntimeException e) {
      closeAfter(e, client);
    }
  }

  @Override
  public void closed(Link link) {
    links.remove(link);
    session.linkClosed(link);
    throttle();
  }

  @Override
  public void sendToClient(ByteBuf bytes) {
    spool.inOrder(() -> {
      var _ = client.writeAndFlush(bytes, client.voidPromise());
    });
  }

  @Override
  public Optional<Held> spill(ByteBuf bytes) {
    return spool.spill(bytes);
  }

  @Override
  public void afterSending(Runnable action) {
    spool.inOrder(() -> {
      var _ = client.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> action.run());
    });
  }

  @Override
  public void refuseLogin(ByteBuf error) {
    refusal.begin(error, SystemClock.INSTANCE.nanoTime());
  }

  @Override
  public void startTls() {
    framer = framer.startTls(client.pipeline(), shared.tls());
  }

  @Override
  public ClientTls tls() {
    return EstablishedTls.of(client.pipeline(), /* relayed= */ false);
  }

  @Override
  public void startCompression(Compression chosen) {
    compression =
        CompressionCodec.install(
            client.pipeline(), chosen, memory, () -> client.isActive() && wantsPackets());
  }

  @Override
  public void limitPackets(int bytes) {
    framer.limitBytes(bytes);
  }

  /** A drained client still receives its last reply. The end of the drain bounds that wait. */
  @Override
  public void closeClient() {
    if (refusal.pending()) {
      return; // It calls again.
    }
    if (draining) {
      afterSending(this::closeNow);
    } else {
      closeNow();
    }
  }

  private void closeNow() {
    var _ = client.close();
  }
}
