package io.polarj.server;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.ReferenceCountUtil;
import io.polarj.binlog.MysqlBinlogFormat;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.ReplicaMemory;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Listeners;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.proxy.LinkSockets;
import io.polarj.proxy.LocalNodes;
import io.polarj.proxy.ProxyServer;
import io.polarj.proxy.routing.Locality;
import io.polarj.server.cluster.TestPorts;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.protocol.ServerContext;
import io.polarj.sql.protocol.auth.Accounts;
import io.polarj.sql.protocol.auth.AuthPlugin;
import io.polarj.sql.protocol.proxied.LinkServer;
import io.polarj.sql.session.SessionRegistry;
import io.polarj.sql.session.SessionServices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A primary on local files behind a real proxy. Their link breaks at a chosen frame. */
@NullMarked
final class FaultyLinkNode implements AutoCloseable {
  enum Fault {
    BROKEN_LINK,
    /** The node continues for a moment, unaware that its frames are lost. */
    SILENT_LINK,
    CRASH,
    /** The first successor stops too, after a checkpoint that leaves the commit's redo behind. */
    CRASH_AND_RESTART
  }

  private final Path directory;
  private final int port = TestPorts.freeBase();
  private final Address address = new Address("127.0.0.1", port + 1);
  private final EventLoopGroup acceptor =
      new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
  private final SpillSpace proxySpill = SpillSpace.inSystemDirectory();
  private final ProxyServer proxy;
  private final AtomicInteger framesBeforeFault = new AtomicInteger(-1);
  private final AtomicLong engineNanos = new AtomicLong();
  private final Deque<Channel> accepted = new ConcurrentLinkedDeque<>();
  private volatile Fault fault = Fault.BROKEN_LINK;
  private volatile CompletableFuture<Void> recovery = CompletableFuture.completedFuture(null);
  private volatile PrimaryEngine engine;
  private volatile MySqlServer server;

  FaultyLinkNode(Path directory, FormatLevel level) throws IOException {
    this(directory, level, MemoryPool.ofProcess());
  }

  FaultyLinkNode(Path directory, FormatLevel level, MemoryPool proxyMemory) throws IOException {
    this.directory = directory;
    proxy =
        new ProxyServer(
            new LinkSockets(Optional.empty()),
            new LocalNodes(),
            null,
            Duration.ofMinutes(2),
            Set.of(),
            Locality.ONE_HOST,
            proxyMemory,
            proxySpill);
    engine =
        StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small(), level);
    engine.ddl().createSchema("shop");
    server = serve(engine);
    LinkServer links = new LinkServer(() -> server, () -> server, () -> LogPosition.NONE);
    Channel listener =
        Listeners.UNIX.open(
            "links",
            link -> {
              accepted.add(link);
              links.serve(link, List.of(new Breaker()));
            });
    acceptor.register(listener).syncUninterruptibly();
    listener.bind(new DomainSocketAddress("\0polarj/link/" + address)).syncUninterruptibly();
    proxy.listen("127.0.0.1", port);
    appoint();
  }

  private MySqlServer serve(PrimaryEngine engine) {
    SessionServices services =
        new SessionServices(
            engine,
            new GlobalVariables(),
            new SessionRegistry(),
            SystemClock.INSTANCE,
            0,
            Optional.of(new MysqlBinlogFormat()));
    services.globals().define("secure_file_priv", directory.toString());
    return new MySqlServer(
        new ServerContext(
            services,
            new SqlEngine(engine, ServerInfo.NONE),
            Accounts.of(Map.of("root", "")),
            AuthPlugin.NATIVE,
            null,
            null));
  }

  private void appoint() {
    Member member = new Member("a", Member.Phase.RUNNING, 1, 0, address, address);
    Topology topology = new Topology("db", new Appointment(1, "a", 1, 0), List.of(member));
    proxy.update(new TopologyView(0, 0, topology, 0, 0, false, Map.of("a", MemberState.PRIMARY)));
  }

  SqlSession open(String driver) throws SQLException {
    return SqlSession.open(
        ProxiedCluster.url(driver, port, "&allowMultiQueries=true&useCursorFetch=true"));
  }

  int port() {
    return port;
  }

  SpillSpace proxySpill() {
    return proxySpill;
  }

  PrimaryEngine engine() {
    return engine;
  }

  /** Lets that many frames pass, in either direction, and loses the next. */
  void failAfter(int frames, Fault kind) {
    fault = kind;
    framesBeforeFault.set(frames);
  }

  /** Bypasses the channel, whose event loop does not run while its statement waits. */
  void breakNewestLink() throws IOException {
    new Socket(((UnixChannel) accepted.getLast()).fd().intValue()).shutdown();
  }

  /** Returns whether the fault has happened. */
  boolean disarm() {
    boolean happened = framesBeforeFault.getAndSet(-1) < 0;
    recovery.join();
    return happened;
  }

  /**
   * Each action gets a new engine before it serves. All but the last of them crash instead. Returns
   * whether all sessions left in time.
   */
  boolean switchOver(Duration drainLimit, List<Consumer<PrimaryEngine>> successors) {
    boolean idle = server.handOver(drainLimit);
    server.disconnect();
    engine.halt(idle);
    server.close();
    for (Consumer<PrimaryEngine> action : successors) {
      engine.abandon();
      engine = reopen();
      action.accept(engine);
    }
    MySqlServer successor = serve(engine);
    successor.context().services().sessions().userLocks().beginGrace(Duration.ofDays(1));
    server = successor;
    return idle;
  }

  /** After a switchover, holders can reclaim their user locks until this call. */
  void endUserLockGrace() {
    server.context().services().sessions().userLocks().beginGrace(Duration.ZERO);
  }

  void elapse(Duration time) {
    engineNanos.addAndGet(time.toNanos());
  }

  MySqlServer server() {
    return server;
  }

  /** Returns once the node has stopped, while its successor starts. */
  void crash() {
    server.disconnect();
    engine.halt(false);
    recovery = CompletableFuture.runAsync(this::recover, Thread.ofPlatform()::start);
  }

  private void recover() {
    server.close();
    engine.abandon();
    if (fault == Fault.CRASH_AND_RESTART) {
      reopen().close();
    }
    engine = reopen();
    server = serve(engine);
  }

  private PrimaryEngine reopen() {
    try {
      PrimaryEngine next =
          StoredDatabase.openHeld(
              DatabaseStorage.onVolume(new LocalFileSystem(directory, false)),
              EngineConfig.small(),
              ReplicaMemory.none(),
              new EngineClock());
      next.bounds().flushBound(FlushBound.NONE);
      next.bounds().purgeHorizon(() -> Long.MAX_VALUE);
      next.bounds().releaseStartupRedoHold();
      return next;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A successor's deadlines pass only in {@link #elapse}. */
  private final class EngineClock implements Clock {
    @Override
    public long nanoTime() {
      return engineNanos.get();
    }

    @Override
    public long wallMillis() {
      return SystemClock.INSTANCE.wallMillis();
    }
  }

  private final class Breaker extends ChannelDuplexHandler {
    private boolean broken;

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
      if (passes(context, frame)) {
        context.fireChannelRead(frame);
      }
    }

    @Override
    public void write(ChannelHandlerContext context, Object frame, ChannelPromise promise) {
      if (passes(context, frame)) {
        var _ = context.write(frame, promise);
      } else {
        promise.trySuccess();
      }
    }

    private boolean passes(ChannelHandlerContext context, Object frame) {
      if (!broken && framesBeforeFault.getAndDecrement() == 0) {
        broken = true;
        context.flush();
        if (fault == Fault.CRASH || fault == Fault.CRASH_AND_RESTART) {
          crash();
        }
        Runnable close =
            () -> {
              // The frames that have passed arrive, also if they exceed the socket's buffer.
              var _ =
                  context
                      .writeAndFlush(Unpooled.EMPTY_BUFFER)
                      .addListener(ChannelFutureListener.CLOSE);
            };
        if (fault == Fault.SILENT_LINK) {
          var _ = context.executor().schedule(close, 30, TimeUnit.MILLISECONDS);
        } else {
          close.run();
        }
      }
      if (broken) {
        ReferenceCountUtil.release(frame);
      }
      return !broken;
    }
  }

  @Override
  public void close() {
    var _ = disarm();
    proxy.close();
    acceptor.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    server.close();
    engine.close();
  }
}
