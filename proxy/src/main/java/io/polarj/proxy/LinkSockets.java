package io.polarj.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ImmediateExecutor;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.DeadPeerWatch;
import io.polarj.platform.net.HostNames;
import io.polarj.platform.net.IoLoops;
import io.polarj.platform.net.Listeners;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.sql.protocol.link.LinkCodec;
import io.polarj.sql.protocol.proxied.LinkServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sockets between the proxy and the nodes. A link can act as any account, so both ends verify
 * their peer: by its user ID on one host, where links are Unix sockets, and by mutual TLS across
 * hosts. A node's link address follows from its replication address.
 */
public final class LinkSockets {
  private static final Logger LOG = LoggerFactory.getLogger(LinkSockets.class);
  private static final int PORT_AFTER_REPLICATION = 19;

  /** Null on one host. */
  private final MutualTls tls;

  private final int ownUserId;
  private final String instance;

  /** Links use TCP with {@code tls}, and Unix sockets without it. */
  public LinkSockets(Optional<MutualTls> tls) {
    this(tls, "");
  }

  /**
   * The links of one instance, whose ID is empty for the default one. The ID is part of a Unix
   * socket's name, and {@code tls} must be {@linkplain MutualTls#within confined} to it.
   */
  public LinkSockets(Optional<MutualTls> tls, String instance) {
    this.instance = instance;
    this.tls = tls.orElse(null);
    try {
      ownUserId = (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read this process's user ID from /proc", e);
    }
  }

  /** The TCP port of a node's links in a cluster of several hosts. */
  public static int port(Address replicationAddress) {
    return replicationAddress.port() + PORT_AFTER_REPLICATION;
  }

  /** Further instances have only ten ports each. */
  private int linkPort(Address replicationAddress) {
    return instance.isEmpty() ? port(replicationAddress) : replicationAddress.port() + 1;
  }

  private SocketAddress unixAddress(Address replicationAddress) {
    return new DomainSocketAddress("\0polarj/link/" + instance + replicationAddress);
  }

  /** Passes the node's incoming links to the server. Returns the action that stops listening. */
  public Runnable listen(Address replicationAddress, String bindHost, LinkServer server)
      throws IOException {
    EventLoopGroup group =
        new IoLoops(
            1, new DefaultThreadFactory("link-acceptor", true), EpollIoHandler.newFactory());
    Runnable stop = () -> group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    Channel listener =
        (tls == null ? Listeners.UNIX : Listeners.EPOLL)
            .open("the socket for the proxy's links", link -> accept(group.next(), link, server));
    group.register(listener).awaitUninterruptibly();
    SocketAddress address =
        tls == null
            ? unixAddress(replicationAddress)
            : new InetSocketAddress(bindHost, linkPort(replicationAddress));
    ChannelFuture bound = listener.bind(address).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      stop.run();
      throw new IOException(
          "cannot listen for the proxy on " + address + ": " + bound.cause().getMessage(),
          bound.cause());
    }
    return stop;
  }

  /** Connects to a node. The future fails unless the peer is trusted. */
  ChannelFuture connect(EventLoop loop, Address replicationAddress, ChannelHandler handler) {
    Channel channel = tls == null ? new EpollDomainSocketChannel() : new EpollSocketChannel();
    var _ = loop.register(channel);
    if (tls != null) {
      channel
          .pipeline()
          .addLast(tls.clientHandler(replicationAddress.host(), ImmediateExecutor.INSTANCE));
    }
    channel.pipeline().addLast(new LinkCodec(), handler);
    ChannelPromise trusted = channel.newPromise();
    ChannelPromise attempt =
        channel
            .newPromise()
            .addListener(connected -> {
              if (!connected.isSuccess()) {
                trusted.setFailure(connected.cause());
              } else if (admit(loop, channel)) {
                trusted.setSuccess();
              } else {
                trusted.setFailure(new IOException("the peer is not trusted"));
              }
            });
    Consumer<SocketAddress> connect =
        address -> {
          var _ = channel.connect(address, attempt);
        };
    if (tls == null) {
      connect.accept(unixAddress(replicationAddress));
    } else {
      Address node = new Address(replicationAddress.host(), linkPort(replicationAddress));
      HostNames.SYSTEM.resolve(node, loop, connect::accept);
    }
    return trusted;
  }

  /** A TCP peer is verified later, by the TLS handshake. */
  private boolean admit(EventLoop loop, Channel channel) {
    if (!(channel instanceof EpollDomainSocketChannel unix)) {
      DeadPeerWatch.start(loop, channel);
      return true;
    }
    try {
      int userId = unix.peerCredentials().uid();
      if (userId != ownUserId) {
        LOG.warn("refused a proxy link with user ID {}; all roles must run as one user", userId);
      }
      return userId == ownUserId;
    } catch (IOException e) {
      LOG.debug("a proxy link closed before its peer was verified", e);
      return false;
    }
  }

  private void accept(EventLoop loop, Channel link, LinkServer server) {
    if (admit(loop, link)) {
      server.serve(link, tls == null ? List.of() : List.of(tls.serverHandler(SslHandler::new)));
    } else {
      link.unsafe().closeForcibly();
    }
  }
}
