package io.polarj.sql.protocol.proxied;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.polarj.engine.api.LogPosition;
import io.polarj.platform.net.ConnectionFailures;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.protocol.link.LinkCodec;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.packet.BlockingChannel;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Serves a node's links from the proxy. One on a socket occupies a thread. A link asserts its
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

  private static final ConnectionFailures FAILURES =
      new ConnectionFailures("serve a link from the proxy");

  private final IoHandlerFactory ioHandlers =
      Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
  private final Supplier<MySqlServer> primary;
  private final Supplier<MySqlServer> replica;
  private final Supplier<LogPosition> commitPosition;

  /**
   * {@code primary} and {@code replica} return null while the node does not serve in that role.
   * {@code commitPosition} answers with a {@link LinkFrame.Position}.
   */
  public LinkServer(
      Supplier<MySqlServer> primary,
      Supplier<MySqlServer> replica,
      Supplier<LogPosition> commitPosition) {
    this.commitPosition = commitPosition;
    this.primary = primary;
    this.replica = replica;
  }

  /** Takes over an unregistered channel. {@code security} precedes the codec in its pipeline. */
  public void serve(Channel accepted, List<ChannelHandler> security) {
    ChannelHandler[] decoders =
        Stream.concat(security.stream(), Stream.of(new LinkCodec())).toArray(ChannelHandler[]::new);
    THREADS.newThread(() -> run(accepted, decoders)).start();
  }

  private void run(Channel accepted, ChannelHandler[] decoders) {
    BlockingChannel<LinkFrame> io;
    try {
      io =
          new BlockingChannel<>(
              accepted, ioHandlers, LinkFrame.class, LinkServer::release, decoders);
    } catch (RuntimeException e) {
      FAILURES.report(e);
      accepted.unsafe().closeForcibly();
      return;
    }
    run(new SocketLinkEnd(io));
  }

  /** Releases the buffer of a frame from the proxy. */
  public static void release(LinkFrame frame) {
    if (frame instanceof LinkFrame.Command command) {
      command.payload().release();
    }
  }

  /** Returns the work for a new link, whose steps the caller runs. */
  public ServedLink accept(LinkEnd io) {
    return new ServedLink(io, primary, replica, commitPosition);
  }

  private void run(LinkEnd io) {
    ServedLink link = accept(io);
    while (link.step()) {
      // Each step waits for its frame.
    }
  }
}
