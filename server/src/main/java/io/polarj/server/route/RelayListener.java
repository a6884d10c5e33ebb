package io.polarj.server.route;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.handler.codec.FixedLengthFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.DeadPeerWatch;
import io.polarj.platform.net.IoLoops;
import io.polarj.platform.net.Listeners;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.server.config.StartException;
import io.polarj.sql.protocol.MySqlServer;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's end of {@link RelayHandoff}. After the TLS handshake and the {@link RelayHeader}, the
 * channel leaves this listener's loop and becomes an ordinary client of the node.
 */
public final class RelayListener implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RelayListener.class);
  private static final int HEADER_TIMEOUT_SECONDS = 10;

  private final EventLoopGroup loop =
      new IoLoops(1, new DefaultThreadFactory("client-relay", true), EpollIoHandler.newFactory());
  private final ClientAcceptor node;

  public RelayListener(Address address, MutualTls tls, ClientAcceptor node) {
    this.node = node;
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channelFactory(Listeners.EPOLL.factory("the relay port " + address))
            .option(ChannelOption.SO_REUSEADDR, true)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    DeadPeerWatch.start(channel.eventLoop(), channel);
                    channel
                        .pipeline()
                        .addLast(tls.serverHandler(SslHandler::new))
                        .addLast(new ReadTimeoutHandler(HEADER_TIMEOUT_SECONDS))
                        .addLast(new FixedLengthFrameDecoder(RelayHeader.BYTES), new Admission());
                  }
                })
            .bind(address.host(), address.port())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close();
      throw new StartException(
          "cannot listen on the relay port " + address + ": " + bound.cause().getMessage(),
          bound.cause());
    }
  }

  private final class Admission extends SimpleChannelInboundHandler<ByteBuf> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes)
        throws UnknownHostException {
      RelayHeader header = RelayHeader.decode(bytes);
      Channel channel = context.channel();
      if (!node.accepts(header.endpoint())) {
        var _ = channel.close();
        return;
      }
      channel.attr(MySqlServer.RELAYED_CLIENT).set(header.client());
      channel.pipeline().remove(this).remove(ReadTimeoutHandler.class);
      channel.pipeline().remove(FixedLengthFrameDecoder.class);
      // The listener runs before the loop has finished with the channel, so it queues a task.
      var _ =
          channel
              .deregister()
              .addListener(
                  _ -> loop.execute(() -> node.accept(header.endpoint(), channel, () -> {})));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      LOG.info(
          "refused a relay connection from {}: {}",
          context.channel().remoteAddress(),
          cause.toString());
      var _ = context.close();
    }
  }

  /** Closes the port. Connections that the node has taken over stay open. */
  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
