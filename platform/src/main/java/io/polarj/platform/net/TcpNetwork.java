package io.polarj.platform.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.tls.MutualTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's network over TCP, or over {@link HostSockets} within a host. It uses Netty's epoll
 * transport on the node's own loop ({@link LoopSockets}). Without epoll, it uses NIO on a separate
 * thread, and only TCP. Messages that arrive together are delivered together. {@link Frames}
 * defines the wire format.
 */
public final class TcpNetwork implements Network {
  private static final Logger LOG = LoggerFactory.getLogger(TcpNetwork.class);

  /** Large enough for a frame of a 16 KiB page; Netty's adaptive one reads in small pieces. */
  private static final int RECEIVE_BYTES = 64 << 10;

  private final ThreadLoop loop;
  private final CodecRegistry codecs;
  private final TcpSettings settings;
  private final Optional<TlsChannels> tls;
  private final boolean epoll;
  private final LoopSockets shared;
  private final EventLoopGroup group;
  private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  private final AtomicLong dropped = new AtomicLong();
  private final Frames encoder;
  private volatile Address bound;
  private volatile boolean closed;

  public TcpNetwork(ThreadLoop loop, CodecRegistry codecs, TcpSettings settings) {
    this(loop, codecs, settings, Optional.empty());
  }

  /** With {@code tls}, every connection is authenticated and encrypted, also within a host. */
  public TcpNetwork(
      ThreadLoop loop, CodecRegistry codecs, TcpSettings settings, Optional<MutualTls> tls) {
    this(loop, codecs, settings, tls, Epoll.isAvailable());
  }

  TcpNetwork(ThreadLoop loop, CodecRegistry codecs, TcpSettings settings, boolean epoll) {
    this(loop, codecs, settings, Optional.empty(), epoll);
  }

  private TcpNetwork(
      ThreadLoop loop,
      CodecRegistry codecs,
      TcpSettings settings,
      Optional<MutualTls> tls,
      boolean epoll) {
    this.tls = tls.map(TlsChannels::new);
    this.epoll = epoll;
    this.loop = loop;
    this.codecs = codecs;
    this.settings = settings;
    this.encoder = new Frames(codecs);
    this.shared = epoll ? LoopSockets.of(loop) : null;
    this.group = epoll ? shared.eventLoop() : nioThread();
  }

  private static EventLoopGroup nioThread() {
    return new IoLoops(1, new DefaultThreadFactory("tcp", true), NioIoHandler.newFactory());
  }

  @Override
  public void listen(Address address, MessageHandler handler) {
    ServerBootstrap tcp =
        server(handler)
            .channelFactory(Listeners.tcp(epoll).factory(address.toString()))
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true);
    InetSocketAddress here =
        (InetSocketAddress)
            bind(tcp, new InetSocketAddress(address.host(), address.port()), address);
    bound = new Address(address.host(), here.getPort());
    if (usesHostSockets()) {
      ServerBootstrap named =
          server(handler)
              .channelFactory(Listeners.UNIX.factory("the Unix socket of " + address))
              .childOption(ChannelOption.SO_SNDBUF, HostSockets.SEND_BYTES);
      bind(named, HostSockets.name(here), address);
    }
  }

  private boolean usesHostSockets() {
    return epoll && settings.hostSockets();
  }

  private ServerBootstrap server(MessageHandler handler) {
    return new ServerBootstrap()
        .group(group)
        .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
        .childOption(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(RECEIVE_BYTES))
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                accepted(channel, handler);
              }
            });
  }

  private SocketAddress bind(ServerBootstrap server, SocketAddress at, Address address) {
    ChannelFuture bind = server.bind(at);
    await(bind);
    if (!bind.isSuccess()) {
      throw new UncheckedIOException("cannot listen on " + address, new IOException(bind.cause()));
    }
    channels.add(bind.channel());
    return bind.channel().localAddress();
  }

  /** The address of the last {@link #listen}, with the port that was assigned for port 0. */
  public Address localAddress() {
    return bound;
  }

  /** The number of messages dropped because there was no connection or the peer did not read. */
  public long droppedMessages() {
    return dropped.get();
  }

  @Override
  public boolean encodesAtOnce() {
    return true;
  }

  @Override
  public Link connect(Address peer, MessageHandler answers) {
    int count = settings.connectionsPerPeer();
    return count == 1
        ? new TcpCallerLink(this, null, peer, answers, group.next())
        : new TcpMultiLink(this, peer, count, answers, group);
  }

  @Override
  public void close() {
    closed = true;
    await(channels.close());
    if (shared == null) {
      group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }

  private void await(Future<?> end) {
    if (shared == null) {
      end.awaitUninterruptibly();
    } else {
      shared.await(end);
    }
  }

  boolean closed() {
    return closed;
  }

  TcpSettings settings() {
    return settings;
  }

  Outbox outbox(io.netty.channel.EventLoop socketLoop, Runnable drain) {
    return new Outbox(
        socketLoop, socketLoop::isTerminated, settings.queuedBytesPerConnection(), dropped, drain);
  }

  void send(Outbox outbox, Message message) {
    send(frame -> outbox, message);
  }

  /** {@code chooseOutbox} chooses the outbox for the encoded message, on the loop. */
  void send(Function<ByteBuf, Outbox> chooseOutbox, Message message) {
    if (!loop.inLoop()) {
      loop.execute(() -> send(chooseOutbox, message));
    } else if (closed) {
      dropped.incrementAndGet();
    } else {
      ByteBuf frame = encoder.encode(message, PooledByteBufAllocator.DEFAULT);
      chooseOutbox.apply(frame).offer(frame);
    }
  }

  /** The peer's socket addresses, in order of preference. */
  List<SocketAddress> addressesOf(InetSocketAddress tcp) {
    return usesHostSockets() && HostSockets.isOfThisHost(tcp)
        ? List.of(HostSockets.name(tcp), tcp)
        : List.of(tcp);
  }

  ChannelFuture connectChannel(
      SocketAddress address,
      Link link,
      MessageHandler answers,
      io.netty.channel.EventLoop socketLoop,
      Runnable onHello) {
    Bootstrap bootstrap =
        new Bootstrap()
            .group(socketLoop)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, settings.connectTimeoutMillis())
            .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
            .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(RECEIVE_BYTES))
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    initPipeline(channel, link, answers, onHello);
                  }
                });
    if (address instanceof DomainSocketAddress) {
      bootstrap
          .channel(EpollDomainSocketChannel.class)
          .option(ChannelOption.SO_SNDBUF, HostSockets.SEND_BYTES);
    } else {
      bootstrap
          .channel(epoll ? EpollSocketChannel.class : NioSocketChannel.class)
          .option(ChannelOption.TCP_NODELAY, true)
          .option(ChannelOption.SO_KEEPALIVE, true);
    }
    return bootstrap.connect(address);
  }

  private void accepted(Channel channel, MessageHandler handler) {
    LOG.debug("accepted {}", channel);
    initPipeline(channel, new TcpAnswerLink(this, channel), handler, () -> greet(channel));
  }

  /** The listening side reveals its cluster ID only to peers that have sent it. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failed write reaches the pipeline.
  private void greet(Channel channel) {
    channel.writeAndFlush(
        Frames.hello(channel.alloc(), settings.clusterId()), channel.voidPromise());
  }

  private void initPipeline(Channel channel, Link link, MessageHandler handler, Runnable onHello) {
    channels.add(channel);
    if (channel instanceof EpollSocketChannel tcp) {
      SocketTuning.apply(tcp, settings);
    }
    tls.ifPresent(security -> security.secure(channel, link.remote()));
    channel
        .pipeline()
        .addLast(new FrameDecoder(codecs, settings.clusterId(), onHello))
        .addLast(new Delivery(loop, link, handler, () -> closed));
  }
}
