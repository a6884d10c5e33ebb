package io.polarj.polarctrl.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.polarctrl.admin.AdminServer;
import io.polarj.polarctrl.client.CtrlGroupNetwork;
import io.polarj.polarctrl.client.TopologyClient;
import io.polarj.polarctrl.state.CtrlSettings;
import io.polarj.polarctrl.topology.TopologyAction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two instances on one database, as their clients see them. */
final class CtrlInstanceTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Address FIRST = new Address("first", 1);
  private static final Address SECOND = new Address("second", 1);
  private static final String URL = "jdbc:h2:mem:instances;DB_CLOSE_DELAY=-1";

  private final InProcessHub hub = new InProcessHub();

  @Test
  void aClientContinuesWithTheStandbyAndItsStoredState() throws Exception {
    try (ThreadLoop loop = ThreadLoop.start("ctrl");
        TopologyClient client =
            new TopologyClient(
                loop,
                new CtrlGroupNetwork(new InProcessNetwork(hub, loop), List.of(SECOND, FIRST)),
                SECOND,
                "db",
                1,
                _ -> {})) {
      PolarCtrlServer second = standby(loop, SECOND);
      try (AdminServer admin =
          AdminServer.start(
              second, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), List.of())) {
        assertThat(get(admin).statusCode()).isEqualTo(503);
        CtrlInstance first = CtrlInstance.start(standby(loop, FIRST), FIRST.host(), 0, URL, 1);
        assertThat(client.send(TopologyAction.ADD, "n", 0)).succeedsWithin(LIMIT).isEqualTo("");

        try (CtrlInstance _ = CtrlInstance.start(second, SECOND.host(), 0, URL, 1)) {
          await().atMost(LIMIT).until(() -> second.activeHost().isPresent());
          assertThat(get(admin).headers().firstValue("Location"))
              .contains("//first:" + admin.address().getPort() + "/v1/plans?all=true");
          assertThat(client.answeredBy()).isEqualTo(FIRST);

          first.close();
          assertThat(client.send(TopologyAction.ADD, "n", 0))
              .succeedsWithin(LIMIT)
              .asString()
              .contains("already exists");
          await().atMost(LIMIT).until(() -> SECOND.equals(client.answeredBy()));
          await().atMost(LIMIT).until(() -> get(admin).statusCode() == 200);
        }
      }
    }
  }

  private PolarCtrlServer standby(ThreadLoop loop, Address address) {
    return PolarCtrlServer.startStandby(
            loop, new InProcessNetwork(hub, loop), address, CtrlSettings.forCluster(1))
        .join();
  }

  private static HttpResponse<String> get(AdminServer admin)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + admin.address().getPort() + "/v1/plans?all=true");
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
  }
}
