package io.polarj.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.security.CertificateAuthority;
import io.polarj.sql.protocol.MySqlServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A router that relays to a node which greets with the endpoint and address, and then echoes. */
final class RelayTest {
  private static final String HOST = "127.0.0.1";
  private static final String CLIENT = "127.0.0.7";

  @TempDir Path directory;
  private final EventLoopGroup sessions =
      new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
  private int port;
  private RelayListener node;
  private RelayListener foreign;
  private ClientRouter router;

  private final class Echo extends ChannelInboundHandlerAdapter implements ClientAcceptor {
    @Override
    public boolean accepts(Endpoint endpoint) {
      return endpoint != Endpoint.PRIMARY_READ_ONLY;
    }

    @Override
    public void accept(Endpoint endpoint, Channel client, Runnable onClose) {
      EventLoop loop = sessions.next();
      loop.execute(() -> {
        var _ = loop.register(client);
        client.pipeline().addLast(new Echo());
        String greeting =
            endpoint + " " + client.attr(MySqlServer.RELAYED_CLIENT).get().getHostAddress();
        var _ = client.writeAndFlush(Unpooled.copiedBuffer(greeting, StandardCharsets.US_ASCII));
      });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      var _ = context.writeAndFlush(bytes);
    }
  }

  @BeforeEach
  void start() throws IOException {
    port = TestPorts.freeBase();
    MutualTls tls = certificate("own");
    Map<String, Address> nodes =
        Map.of(
            "node",
            new Address(HOST, port + 1),
            "foreign",
            new Address(HOST, port + 2),
            "down",
            new Address(HOST, port + 3));
    node = new RelayListener(nodes.get("node"), tls, new Echo());
    foreign = new RelayListener(nodes.get("foreign"), certificate("foreign"), new Echo());
    router =
        new ClientRouter(
            HOST,
            new RelayHandoff(
                Handoff.inProcess(_ -> null), name -> Optional.ofNullable(nodes.get(name)), tls));
    router.listen(port);
  }

  private MutualTls certificate(String authority) throws IOException {
    return new MutualTls(
        new CertificateAuthority(directory.resolve(authority))
            .issue("h", List.of(), Duration.ofDays(1)));
  }

  @AfterEach
  void stop() {
    router.close();
    node.close();
    foreign.close();
    sessions.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  @Test
  void aClientPassesEveryNodeThatCannotServeIt() throws Exception {
    route(
        false,
        new Destination("down", Endpoint.PRIMARY),
        new Destination("foreign", Endpoint.PRIMARY),
        new Destination("local", Endpoint.PRIMARY),
        new Destination("node", Endpoint.PRIMARY_READ_ONLY),
        new Destination("node", Endpoint.REPLICA));
    byte[] bytes = new byte[2 << 20];
    new Random(1).nextBytes(bytes);
    try (Socket client = connect(Endpoint.REPLICA);
        ExecutorService sender = Executors.newSingleThreadExecutor()) {
      Future<?> sent =
          sender.submit(() -> {
            client.getOutputStream().write(bytes);
            return null;
          });
      assertThat(client.getInputStream().readNBytes(bytes.length)).isEqualTo(bytes);
      sent.get();
    }
  }

  @Test
  void aNewPrimaryDisconnectsOnlyTheClientsOfTheOldOne() throws IOException {
    route(false, new Destination("node", Endpoint.PRIMARY));
    try (Socket writer = connect(Endpoint.PRIMARY)) {
      route(false, new Destination("node", Endpoint.REPLICA));
      try (Socket reader = connect(Endpoint.REPLICA)) {
        route(true);
        assertThat(writer.getInputStream().read()).isEqualTo(-1);
        reader.getOutputStream().write(7);
        assertThat(reader.getInputStream().read()).isEqualTo(7);
      }
    }
  }

  @Test
  void aRouterPassesANodeOfAnotherInstance() throws IOException {
    MutualTls host = certificate("pool");
    Map<String, Address> nodes =
        Map.of("successor", new Address(HOST, port + 4), "own", new Address(HOST, port + 5));
    router.close();
    router =
        new ClientRouter(
            HOST,
            new RelayHandoff(
                Handoff.inProcess(_ -> null),
                name -> Optional.ofNullable(nodes.get(name)),
                host.within("1")));
    router.listen(port);
    try (RelayListener _ = new RelayListener(nodes.get("successor"), host.within("2"), new Echo());
        RelayListener _ = new RelayListener(nodes.get("own"), host.within("1"), new Echo())) {
      route(
          false,
          new Destination("successor", Endpoint.PRIMARY),
          new Destination("own", Endpoint.REPLICA));
      connect(Endpoint.REPLICA).close();
    }
  }

  private void route(boolean primaryChanged, Destination... destinations) {
    router.route(_ -> List.of(destinations), primaryChanged);
    router.stopListening(port); // Waits for the router's loop, and so for the new routes.
    router.listen(port);
  }

  private Socket connect(Endpoint expected) throws IOException {
    Socket socket = new Socket(HOST, port, InetAddress.getByName(CLIENT), 0);
    socket.setSoTimeout(60_000);
    String greeting = expected + " " + CLIENT;
    assertThat(socket.getInputStream().readNBytes(greeting.length()))
        .asString()
        .isEqualTo(greeting);
    return socket;
  }
}
