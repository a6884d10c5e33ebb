package io.polarj.platform.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Creates the server channels of all of PolarJ's Netty listeners. A channel stops accepting for a
 * moment after a failure, because the pending connection would make it fail again at once.
 */
@NullMarked
public enum Listeners {
  EPOLL(EpollServerSocketChannel::new),
  NIO(NioServerSocketChannel::new),
  /** Needs epoll. */
  UNIX(EpollServerDomainSocketChannel::new);

  @SuppressWarnings("ImmutableEnumChecker") // The constructors have no state.
  private final ChannelFactory<ServerChannel> constructor;

  Listeners(ChannelFactory<ServerChannel> constructor) {
    this.constructor = constructor;
  }

  public static Listeners tcp(boolean epoll) {
    return epoll ? EPOLL : NIO;
  }

  /** For a {@code ServerBootstrap}. {@code place} names the listener in the log. */
  public ChannelFactory<ServerChannel> factory(String place) {
    return () -> {
      ServerChannel channel = constructor.newChannel();
      channel.pipeline().addLast(new Backoff(place));
      return channel;
    };
  }

  /**
   * An unregistered channel that passes each unregistered connection to {@code acceptor}. If that
   * throws, the connection is closed.
   */
  public ServerChannel open(String place, Consumer<Channel> acceptor) {
    ServerChannel channel = constructor.newChannel();
    channel.pipeline().addLast(new Handover(acceptor), new Backoff(place));
    return channel;
  }

  private static final class Handover extends ChannelInboundHandlerAdapter {
    private final Consumer<Channel> acceptor;

    Handover(Consumer<Channel> acceptor) {
      this.acceptor = acceptor;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      Channel accepted = (Channel) message;
      try {
        acceptor.accept(accepted);
      } catch (RuntimeException | OutOfMemoryError e) {
        accepted.unsafe().closeForcibly();
        context.fireExceptionCaught(e);
      }
    }
  }

  private static final class Backoff extends ChannelInboundHandlerAdapter {
    private final ConnectionFailures failures;

    Backoff(String place) {
      failures = new ConnectionFailures("accept a connection on " + place);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      failures.report(cause);
      ChannelConfig config = context.channel().config();
      if (config.isAutoRead()) {
        config.setAutoRead(false);
        var _ =
            context
                .executor()
                .schedule(
                    () -> config.setAutoRead(true),
                    ConnectionFailures.PAUSE.toNanos(),
                    TimeUnit.NANOSECONDS);
      }
    }
  }
}
