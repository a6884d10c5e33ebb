package io.polarj.sql.protocol.proxied;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.protocol.link.LinkCodec;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Purpose;
import io.polarj.sql.protocol.packet.BlockingChannel;
import io.polarj.sql.protocol.packet.PacketChannel;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a node's links from the proxy, each of which occupies a thread. A link asserts its
 * client's account and address, so the caller must accept only trusted peers. Thread-safe.
 */
public final class LinkServer {
  /** Creates threads whose stacks suffice for any statement. */
  public static final ThreadFactory THREADS =
      Thread.ofPlatform()
          .name("mysql-link-", 1)
          .daemon(true)
          .stackSize(StatementLimits.STACK_BYTES)
          .factory();

  private static final Logger LOG = LoggerFactory.getLogger(LinkServer.class);
  private static final long OPEN_TIMEOUT_SECONDS = 10;

  private final IoHandlerFactory ioHandlers =
      Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
  private final Supplier<MySqlServer> primary;
  private final Supplier<MySqlServer> replica;

  /** Each supplier returns null while the node does not serve in that role. */
  public LinkServer(Supplier<MySqlServer> primary, Supplier<MySqlServer> replica) {
    this.primary = primary;
    this.replica = replica;
  }

  /** Takes over an unregistered channel. {@code security} precedes the codec in its pipeline. */
  public void serve(Channel accepted, List<ChannelHandler> security) {
    ChannelHandler[] decoders =
        Stream.concat(security.stream(), Stream.of(new LinkCodec())).toArray(ChannelHandler[]::new);
    THREADS
        .newThread(() ->
            run(
                new SocketLinkEnd(
                    new BlockingChannel<>(
                        accepted, ioHandlers, LinkFrame.class, LinkServer::release, decoders))))
        .start();
  }

  /** Releases the buffer of a frame from the proxy. */
  public static void release(LinkFrame frame) {
    if (frame instanceof LinkFrame.Command command) {
      command.payload().release();
    }
  }

  /** Serves a link until it ends. The calling thread must come from {@link #THREADS}. */
  public void run(LinkEnd io) {
    try {
      switch (io.read(OPEN_TIMEOUT_SECONDS, () -> false)) {
        case LinkFrame.Open open -> open(io, open);
        case LinkFrame.Cancel cancel -> cancel(cancel.connectionId());
        case LinkFrame other -> {
          release(other);
          LOG.warn("a proxy link began with {}", other.getClass().getSimpleName());
        }
      }
    } catch (PacketChannel.Closed e) {
      if (e.getCause() != null) {
        LOG.warn("refused a proxy link: {}", e.getMessage());
      }
    } finally {
      io.shutDown();
    }
  }

  /** A refused link is just closed, and the proxy tries again or elsewhere. */
  private void open(LinkEnd io, LinkFrame.Open open) {
    MySqlServer server = (open.purpose() == Purpose.OFFLOAD ? replica : primary).get();
    if (server != null) {
      LinkConnection connection = new LinkConnection(io, server.context(), open);
      server.runOnThisThread(connection, connection);
    }
  }

  private void cancel(long connectionId) {
    MySqlServer server = replica.get();
    if (server != null) {
      server.context().services().sessions().cancelOffloaded(connectionId);
    }
  }
}
