package io.polarj.server.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.platform.net.PeerProbe;
import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Networks;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Two instances with the same name and ports, as when one succeeds the other. */
@NullMarked
final class InstanceIsolationTest {
  private static ClusterIdentity instance(long id, int port) {
    InstanceSpec spec = new InstanceSpec(List.of("local"), 0, port + 200, 0, false, Map.of());
    return new ClusterIdentity(7, "127.0.0.1", port + 100, 3)
        .forInstance(
            InstanceRecord.of("shop", id, InstanceOrigin.cloneOf("db", 1, 0), spec)
                .withRevision(1));
  }

  @Test
  void theirNodesTakeClientsFromDifferentSockets() {
    Destination node = new Destination("primary", Endpoint.PRIMARY);
    assertThat(DescriptorHandoff.address(instance(1, 3406), node))
        .isNotEqualTo(DescriptorHandoff.address(instance(2, 3406), node));
  }

  @Test
  void aReplicationPortAdmitsOnlyItsInstance() throws IOException {
    ClusterIdentity cluster = instance(1, TestPorts.freeBase());
    Address address = cluster.databaseNode(0);
    try (ThreadLoop loop = ThreadLoop.start("node");
        Network network = Networks.separate(cluster, Settings.defaults()).forNode(loop)) {
      CompletableFuture.runAsync(() -> network.listen(address, (_, _) -> {}), loop::execute).join();
      assertThat(new PeerProbe(1, Optional.empty()).maxFormatLevel(address))
          .isEqualTo(FormatLevel.NEWEST);
      for (long other : List.of(2L, cluster.clusterId())) {
        assertThatThrownBy(() -> new PeerProbe(other, Optional.empty()).maxFormatLevel(address))
            .isInstanceOf(IOException.class);
      }
    }
  }
}
