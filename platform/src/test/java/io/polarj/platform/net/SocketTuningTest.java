package io.polarj.platform.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SocketTuningTest {
  private static final TcpSettings SETTINGS = TcpSettings.forCluster(1);

  @Test
  void socketOptionsTakeEffect() throws Exception {
    assumeTrue(Epoll.isAvailable(), "no epoll here");
    MultiThreadIoEventLoopGroup loops =
        new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      EpollSocketChannel channel =
          (EpollSocketChannel)
              new Bootstrap()
                  .group(loops)
                  .channel(EpollSocketChannel.class)
                  .handler(new ChannelInboundHandlerAdapter())
                  .connect(server.getLocalSocketAddress())
                  .sync()
                  .channel();
      SocketTuning.apply(channel, SETTINGS);

      assertThat(channel.config().getOption(EpollChannelOption.TCP_USER_TIMEOUT))
          .isEqualTo(SETTINGS.userTimeoutMillis());
      if (sinceLinux(6, 15)) {
        // the kernel rounds up to its ticks, of 1 to 10 ms
        assertThat(channel.config().getOption(SocketTuning.RESEND_AFTER_MICROS))
            .isBetween(SocketTuning.RESEND_MICROS, SocketTuning.RESEND_MICROS + 10_000);
        assertThat(channel.config().getOption(SocketTuning.ACKNOWLEDGE_WITHIN_MICROS))
            .isBetween(SocketTuning.ACKNOWLEDGE_MICROS, SocketTuning.ACKNOWLEDGE_MICROS + 10_000);
      }
      channel.close().sync();
    } finally {
      loops.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
    }
  }

  private static boolean sinceLinux(int major, int minor) {
    String[] parts = System.getProperty("os.version").split("[^0-9]+", -1);
    int here = Integer.parseInt(parts[0]);
    return here > major || (here == major && Integer.parseInt(parts[1]) >= minor);
  }
}
