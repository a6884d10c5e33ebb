package io.polarj.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslContext;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.proxy.routing.Backend;
import io.polarj.proxy.routing.Backends;
import io.polarj.proxy.routing.ProxySession;
import io.polarj.proxy.routing.SessionIo;
import io.polarj.sql.protocol.link.LinkCodec;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.packet.Compression;
import io.polarj.sql.protocol.packet.CompressionCodec;
import io.polarj.sql.protocol.packet.PacketFramer;
import io.polarj.sql.protocol.packet.PacketFramer.Packet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a {@link ProxySession} to its client's socket and to its links, which all share one
 * event loop. A slow client stops the reading from its node, and a fast one is not read ahead.
 */
final class ClientHandler extends ChannelInboundHandlerAdapter implements SessionIo {
  private static final Logger LOG = LoggerFactory.getLogger(ClientHandler.class);

  /** Drivers send a few commands ahead, and pausing a socket costs a system call. */
  private static final int MAX_BACKLOG = 4;

  private final Channel client;
  private final LinkSockets sockets;
  private final SslContext tls;
  private final ProxySession session;
  private PacketFramer framer = new PacketFramer(PacketFramer.LOGIN_LIMIT_BYTES);
  private CompressionCodec compression;
  private Channel pausedLink;
  private boolean draining;

  /** {@code tls} is null if the proxy offers none. */
  ClientHandler(
      Channel client, LinkSockets sockets, SslContext tls, Backends backends, LongSupplier ids) {
    this.client = client;
    this.sockets = sockets;
    this.tls = tls;
    InetAddress address = ((InetSocketAddress) client.remoteAddress()).getAddress();
    session =
        new ProxySession(
            this,
            backends,
            SystemClock.INSTANCE,
            new ProxySession.Client(address, tls != null, ids));
  }

  void start() {
    client.pipeline().addLast(framer, this);
    tick();
  }

  void tick() {
    session.tick();
    throttle();
  }

  /** The result completes when the client's connection has closed. */
  CompletableFuture<Void> drain() {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    var _ = client.closeFuture().addListener(_ -> closed.complete(null));
    draining = true;
    session.drain();
    return closed;
  }

  private void throttle() {
    if (compression != null) {
      compression.deliver();
    }
    client.config().setAutoRead(wantsPackets());
  }

  private boolean wantsPackets() {
    return session.backlog() < MAX_BACKLOG;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object packet) {
    session.received((Packet) packet);
    throttle();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (client.isWritable() && pausedLink != null) {
      pausedLink.config().setAutoRead(true);
      pausedLink = null;
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    session.clientClosed();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    closeAfter(cause, client);
  }

  private static void closeAfter(Throwable cause, Channel channel) {
    if (cause instanceof IOException || cause instanceof DecoderException) {
      LOG.debug("{} broke", channel, cause);
    } else {
      LOG.error("closing {} after an error", channel, cause);
    }
    var _ = channel.close();
  }

  @Override
  public Link connect(Backend backend) {
    return new NodeLink(backend.member().replicationAddress());
  }

  @Override
  public void sendToClient(ByteBuf bytes) {
    var _ = client.writeAndFlush(bytes, client.voidPromise());
  }

  @Override
  public void startTls() {
    framer = framer.startTls(client.pipeline(), tls);
  }

  @Override
  public void startCompression(Compression chosen) {
    compression =
        CompressionCodec.install(
            client.pipeline(), chosen, () -> client.isActive() && wantsPackets());
  }

  @Override
  public void limitPackets(int bytes) {
    framer.limitBytes(bytes);
  }

  /** A drained client still receives its last reply. The end of the drain bounds that wait. */
  @Override
  public void closeClient() {
    var _ =
        draining
            ? client.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE)
            : client.close();
  }

  private final class NodeLink extends ChannelInboundHandlerAdapter implements Link {
    private final Channel channel;

    /** The frames that wait for the connection; null once it is established. */
    private List<LinkFrame> early = new ArrayList<>();

    NodeLink(Address node) {
      EventLoop loop = client.eventLoop();
      ChannelFuture connected = sockets.connect(loop, node, this);
      channel = connected.channel();
      var _ = connected.addListener(_ -> established(connected));
      var _ = channel.closeFuture().addListener(_ -> loop.execute(() -> session.linkClosed(this)));
    }

    private void established(ChannelFuture connected) {
      if (connected.isSuccess()) {
        List<LinkFrame> frames = early;
        early = null;
        frames.forEach(this::send);
      } else {
        closeAfter(connected.cause(), channel);
      }
    }

    @Override
    public void send(LinkFrame frame) {
      if (early != null) {
        early.add(frame);
      } else {
        LinkCodec.write(channel, frame);
        channel.flush();
      }
    }

    @Override
    public void close() {
      var _ = channel.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
      session.received(this, (LinkFrame) frame);
      if (frame instanceof LinkFrame.Data && client.isActive() && !client.isWritable()) {
        pausedLink = channel;
        channel.config().setAutoRead(false);
      }
      throttle();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      closeAfter(cause, channel);
    }
  }
}
