package io.polarj.server.route;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.ReferenceCountUtil;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes client sockets to node processes over Unix domain sockets, so that queries bypass the
 * router entirely.
 *
 * <p>Each client has its own control connection. The node sends one byte if it accepts, receives
 * the descriptor, and closes the control connection when the session ends. Until then the router
 * keeps its copy of the descriptor, which lets it disconnect the clients of a frozen primary.
 */
public final class DescriptorHandoff implements Handoff {
  private static final Logger LOG = LoggerFactory.getLogger(DescriptorHandoff.class);
  private static final long ACCEPT_TIMEOUT_SECONDS = 3;

  private final ClusterIdentity cluster;
  private final Set<Transfer> toPrimary = new HashSet<>();

  public DescriptorHandoff(ClusterIdentity cluster) {
    if (!Epoll.isAvailable()) {
      throw new StartException(
          "--processes needs Netty's epoll library, which failed to load; omit --processes",
          Epoll.unavailabilityCause());
    }
    this.cluster = cluster;
  }

  /** PolarCtrl's address and the ID of a further instance are each unique on the host. */
  static DomainSocketAddress address(ClusterIdentity cluster, Destination to) {
    String database =
        cluster.instance().isDefault() ? cluster.polarCtrl().toString() : cluster.instance().tag();
    return new DomainSocketAddress("\0polarj/" + database + "/" + to.node() + "/" + to.endpoint());
  }

  @Override
  public void offer(EventLoop loop, Channel client, Destination to, Runnable onDeclined) {
    Transfer transfer = new Transfer(client, onDeclined);
    Channel control = new EpollDomainSocketChannel(); // A bootstrap would hide its failure.
    transfer.control =
        new Bootstrap()
            .group(loop)
            .channelFactory((ChannelFactory<Channel>) () -> control)
            .handler(transfer)
            .connect(address(cluster, to))
            .channel();
    if (to.endpoint() != Endpoint.REPLICA) {
      toPrimary.add(transfer);
    }
    transfer.timeout = loop.schedule(transfer::abort, ACCEPT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    var _ = transfer.control.closeFuture().addListener(_ -> transfer.ended());
  }

  @Override
  public void disconnectPrimaryClients() {
    List.copyOf(toPrimary).forEach(Transfer::abort);
  }

  private final class Transfer extends ChannelInboundHandlerAdapter {
    private final Channel client;
    private final Runnable onDeclined;
    private Channel control;
    private Future<?> timeout;
    private boolean passed;

    Transfer(Channel client, Runnable onDeclined) {
      this.client = client;
      this.onDeclined = onDeclined;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
      ReferenceCountUtil.release(accepted);
      timeout.cancel(false);
      passed = true;
      var _ = context.writeAndFlush(socket(), context.voidPromise());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      LOG.debug("the control connection to a node broke", cause);
      abort();
    }

    private Socket socket() {
      return (Socket) ((UnixChannel) client).fd();
    }

    /** Unlike close(2), shutdown(2) also affects the node's copy of the descriptor. */
    void abort() {
      try {
        if (passed) {
          socket().shutdown();
        }
      } catch (IOException e) {
        LOG.debug("the client had already disconnected", e);
      }
      var _ = control.close();
    }

    void ended() {
      timeout.cancel(false);
      toPrimary.remove(this);
      if (passed) {
        client.unsafe().closeForcibly();
      } else {
        onDeclined.run();
      }
    }
  }
}
