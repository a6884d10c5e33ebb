package io.polarj.platform.net;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
final class IoLoopsTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shutdownThatBeginsDuringATaskClosesTheChannels(boolean epoll) throws Exception {
    IoLoops loops =
        new IoLoops(
            1,
            new DefaultThreadFactory("test", true),
            epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    Channel listener = Listeners.tcp(epoll).open("the test's port", _ -> {});
    loops.register(listener).sync();
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).sync();

    loops.execute(() -> {
      var _ = loops.shutdownGracefully(0, 1, SECONDS);
    });

    assertThat(loops.awaitTermination(1, MINUTES)).isTrue();
    assertThat(listener.isOpen()).isFalse();
  }
}
