package io.polarj.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.polarj.server.cluster.TestPorts;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class ClientGateTest {
  @Test
  void onlyAClientThatAwaitsItsGreetingWakesTheInstance() throws Exception {
    int port = TestPorts.freeBase();
    InetAddress host = InetAddress.getLoopbackAddress();
    EventLoop loop = ClientRouter.newLoops(1).next();
    Semaphore wakes = new Semaphore(0);
    ClientGate gate = new ClientGate(loop, wakes::release);
    CompletableFuture<Channel> passed = new CompletableFuture<>();
    try (ClientRouter router =
        new ClientRouter(loop, host.getHostAddress(), gate, Duration.ofMinutes(5))) {
      router.attach((_, client, _, _) -> passed.complete(client));
      router.route(_ -> List.of(new Destination("primary", Endpoint.PRIMARY)), false);
      router.listen(port);
      // On the loop, the probe has ended before the router sees it.
      try (Socket probe =
          loop.submit(
                  () -> {
                    Socket socket = new Socket(host, port);
                    socket.shutdownOutput();
                    return socket;
                  })
              .get()) {
        assertThat(probe.getInputStream().read()).isEqualTo(-1);
      }
      assertThat(gate.hasClients()).isFalse();
      assertThat(wakes.availablePermits()).isZero();

      try (Socket _ = new Socket(host, port)) {
        wakes.acquire();
        assertThat(passed).isNotDone();
        gate.open(true);
        Channel session = passed.get();
        assertThat(gate.hasClients()).isTrue();
        session.unsafe().closeForcibly();
        assertThat(gate.hasClients()).isFalse();
      }
    } finally {
      loop.parent().shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }
}
