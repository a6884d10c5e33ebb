package io.polarj.platform.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.polarj.platform.loop.ThreadLoop;
import java.net.InetSocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The contract over TCP only, and connections between nodes with and without {@link HostSockets}.
 */
final class HostSocketsTest extends NetworkContract {
  private static final TcpSettings SETTINGS = TcpSettings.forCluster(77);
  private final CodecRegistry codecs = new CodecRegistry(new Ping.Codec());
  private final BlockingQueue<Address> callers = new LinkedBlockingQueue<>();

  @BeforeEach
  void needsEpoll() {
    assumeTrue(Epoll.isAvailable(), "no epoll here");
  }

  @Override
  protected Network network(ThreadLoop loop) {
    return new TcpNetwork(loop, codecs, SETTINGS.withHostSockets(false));
  }

  /** The address under which a server sees its client. */
  private Address caller(boolean serverUses, boolean clientUses) throws Exception {
    try (TcpNetwork server =
            new TcpNetwork(serverLoop, codecs, SETTINGS.withHostSockets(serverUses));
        TcpNetwork client =
            new TcpNetwork(clientLoop, codecs, SETTINGS.withHostSockets(clientUses))) {
      Address address = listen(server, null, (from, message) -> callers.add(from.remote()));
      send(client.connect(address, (from, message) -> {}), new Ping(1, new byte[0]));
      return callers.poll(60, TimeUnit.SECONDS);
    }
  }

  @Test
  void processesOfOneHostDoNotUseTcp() throws Exception {
    assertThat(caller(true, true))
        .isEqualTo(new Address("process", (int) ProcessHandle.current().pid()));
  }

  @Test
  void tcpIsUsedIfEitherSideHasNoHostSockets() throws Exception {
    assertThat(caller(false, true).host()).isEqualTo("127.0.0.1");
    assertThat(caller(true, false).host()).isEqualTo("127.0.0.1");
  }

  /** Otherwise local peers would connect to the process that holds the name. */
  @Test
  void socketNameInUseIsAnErrorThatNamesTheAddress() throws Exception {
    MultiThreadIoEventLoopGroup loops =
        new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    try (TcpNetwork server = new TcpNetwork(serverLoop, codecs, SETTINGS)) {
      Address free = listen(open(clientLoop), null, NetworkContract::echo);
      Address address = new Address("127.0.0.2", free.port());
      new ServerBootstrap()
          .group(loops)
          .channel(EpollServerDomainSocketChannel.class)
          .childHandler(new ChannelInboundHandlerAdapter())
          .bind(HostSockets.name(new InetSocketAddress(address.host(), address.port())))
          .sync();
      assertThatThrownBy(() -> listen(server, address, NetworkContract::echo))
          .hasMessageContaining("cannot listen on " + address);
    } finally {
      loops.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
    }
  }
}
