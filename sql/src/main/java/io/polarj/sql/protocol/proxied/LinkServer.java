package io.polarj.sql.protocol.proxied;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.polarj.engine.api.LogPosition;
import io.polarj.platform.net.ConnectionFailures;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.protocol.link.LinkCodec;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.loop.ConnectionThreads;
import io.polarj.sql.protocol.packet.BlockingChannel;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Serves a node's links from the proxy. One on a socket has a thread while it is busy. A link
 * asserts its client's account and address, so the caller must accept only trusted peers.
 * Thread-safe.
 */
public final class LinkServer {
  private static final ConnectionFailures FAILURES =
      new ConnectionFailures("serve a link from the proxy");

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
    ConnectionThreads.start(() -> run(accepted, decoders));
  }

  private void run(Channel accepted, ChannelHandler[] decoders) {
    BlockingChannel<LinkFrame> io;
    try {
      io = new BlockingChannel<>(accepted, LinkFrame.class, LinkServer::release, decoders);
    } catch (RuntimeException e) {
      FAILURES.report(e);
      accepted.unsafe().closeForcibly();
      return;
    }
    drive(io, accept(new SocketLinkEnd(io)));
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

  private static void drive(BlockingChannel<LinkFrame> io, ServedLink link) {
    Runnable resume = () -> drive(io, link);
    while (!io.releaseThreadIfIdle(
            link.timeoutSeconds(), link.holdsState(), link::dismissed, resume)
        && link.step()) {
      // Each step handles a frame.
    }
  }
}
