package io.polarj.server.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.ServiceHeartbeat;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class ReporterTest {
  private static final Address CTRL = new Address("ctrl", 1);
  private static final ServiceInfo STATE =
      new ServiceInfo(
          "replica-1",
          ServiceKind.REPLICA,
          1,
          new Address("r", 1),
          0,
          1,
          0,
          0,
          1,
          "serving",
          Map.of());

  @Test
  void reportingContinuesAfterAFailure() {
    CompletableFuture<ServiceInfo> reported = new CompletableFuture<>();
    AtomicBoolean failNext = new AtomicBoolean(true);
    try (ThreadLoop loop = ThreadLoop.start("node", IdleMode.BLOCK)) {
      InProcessNetwork network = new InProcessNetwork(new InProcessHub(), loop);
      network.listen(
          CTRL, (from, message) -> reported.complete(((ServiceHeartbeat) message).service()));
      PolarCtrlClient client = new PolarCtrlClient(loop, network, CTRL, 1);
      try (Reporter _ =
          new Reporter(
              loop,
              client,
              1,
              () -> {
                if (failNext.getAndSet(false)) {
                  throw new IllegalStateException("the node's loop does not answer");
                }
                return List.of(STATE);
              })) {
        assertThat(reported).succeedsWithin(Duration.ofSeconds(60));
        ServiceInfo report = reported.join();
        assertThat(report).usingRecursiveComparison().ignoringFields("details").isEqualTo(STATE);
        assertThat(Reporter.maxFormatLevel(report.details())).isEqualTo(FormatLevel.NEWEST);
      }
      network.close();
    }
  }
}
