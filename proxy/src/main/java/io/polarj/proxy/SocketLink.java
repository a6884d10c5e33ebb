package io.polarj.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.ConnectionFailures;
import io.polarj.proxy.routing.SessionIo;
import io.polarj.sql.protocol.link.LinkCodec;
import io.polarj.sql.protocol.link.LinkFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A link to a node in another process. Confined to its loop. */
@NullMarked
final class SocketLink extends ChannelInboundHandlerAdapter implements SessionIo.Link {
  private static final ConnectionFailures FAILURES =
      new ConnectionFailures("connect the proxy to a node");

  private BiConsumer<SocketLink, LinkFrame> received;
  private Consumer<SocketLink> closed;

  /** Null if no socket could be opened. */
  private final @Nullable Channel channel;

  /** The frames that wait for the connection; null once it is established. */
  private @Nullable List<LinkFrame> early = new ArrayList<>();

  SocketLink(
      LinkSockets sockets,
      EventLoop loop,
      Address node,
      BiConsumer<SocketLink, LinkFrame> received,
      Consumer<SocketLink> closed) {
    this.received = received;
    this.closed = closed;
    channel = connect(sockets, loop, node);
    if (channel == null) {
      loop.execute(() -> this.closed.accept(this));
    } else {
      var _ = channel.closeFuture().addListener(_ -> loop.execute(() -> this.closed.accept(this)));
    }
  }

  private @Nullable Channel connect(LinkSockets sockets, EventLoop loop, Address node) {
    try {
      ChannelFuture connected = sockets.connect(loop, node, this);
      return connected.addListener(_ -> established(connected)).channel();
    } catch (ChannelException e) {
      FAILURES.report(e);
      return null;
    }
  }

  private void established(ChannelFuture connected) {
    if (!connected.isSuccess()) {
      ClientHandler.closeAfter(connected.cause(), connected.channel());
    } else if (early != null) {
      List<LinkFrame> frames = early;
      early = null;
      frames.forEach(this::send);
    }
  }

  /** Passes a link that has carried no frame to its user. */
  void assign(BiConsumer<SocketLink, LinkFrame> newReceived, Consumer<SocketLink> newClosed) {
    received = newReceived;
    closed = newClosed;
  }

  boolean established() {
    return early == null;
  }

  void reading(boolean value) {
    if (channel != null) {
      channel.config().setAutoRead(value);
    }
  }

  @Override
  public void send(LinkFrame frame) {
    if (early != null) {
      early.add(frame);
    } else if (channel != null) {
      LinkCodec.write(channel, frame);
      channel.flush();
    }
  }

  @Override
  public void close() {
    if (channel != null) {
      var _ = channel.close();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object frame) {
    received.accept(this, (LinkFrame) frame);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    ClientHandler.closeAfter(cause, context.channel());
  }
}
