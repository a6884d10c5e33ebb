package io.polarj.server.route;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.DomainSocketReadMode;
import io.netty.channel.unix.FileDescriptor;
import io.netty.channel.unix.UnixChannelOption;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.polarj.platform.net.IoLoops;
import io.polarj.platform.net.Listeners;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.StartException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node process's end of {@link DescriptorHandoff}. */
public final class DescriptorReceiver implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DescriptorReceiver.class);

  private final EventLoopGroup loop =
      new IoLoops(1, new DefaultThreadFactory("client-handoff", true), EpollIoHandler.newFactory());

  public DescriptorReceiver(ClusterIdentity cluster, String name, ClientAcceptor node) {
    for (Endpoint endpoint : Endpoint.values()) {
      ChannelFuture bound =
          new ServerBootstrap()
              .group(loop)
              .channelFactory(Listeners.UNIX.factory("the router's socket of " + name))
              .childOption(
                  UnixChannelOption.DOMAIN_SOCKET_READ_MODE, DomainSocketReadMode.FILE_DESCRIPTORS)
              .childHandler(new Control(node, endpoint))
              .bind(DescriptorHandoff.address(cluster, new Destination(name, endpoint)))
              .awaitUninterruptibly();
      if (!bound.isSuccess()) {
        close();
        throw new StartException(
            name + " cannot receive connections: " + bound.cause(), bound.cause());
      }
    }
  }

  private static final class Control extends ChannelInboundHandlerAdapter {
    private final ClientAcceptor node;
    private final Endpoint endpoint;

    Control(ClientAcceptor node, Endpoint endpoint) {
      this.node = node;
      this.endpoint = endpoint;
    }

    @Override
    public boolean isSharable() {
      return true;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      var _ =
          node.accepts(endpoint)
              ? context.writeAndFlush(Unpooled.copyBoolean(true))
              : context.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      Channel client = new EpollSocketChannel(((FileDescriptor) message).intValue());
      node.accept(
          endpoint,
          client,
          () -> {
            var _ = context.close();
          });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      LOG.debug("the control connection from the router broke", cause);
      var _ = context.close();
    }
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
