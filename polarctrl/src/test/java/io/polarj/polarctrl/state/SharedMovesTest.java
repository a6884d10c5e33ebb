package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.protocol.InstanceRequest;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.NodeHeartbeatReply;
import io.polarj.storage.protocol.StorageMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Moves of replicas respect the headroom of a shared pool. */
@NullMarked
final class SharedMovesTest {
  private final MoveBench bench = new MoveBench(3);
  private final long parent = bench.volume("db", 4);

  private void cloneThrice() {
    bench.plane.operator().createSnapshot("db", "");
    bench.runSeconds(2);
    for (String name : List.of("a", "b", "c")) {
      bench.plane.operator().cloneSnapshot("db", 1, name);
      bench.runSeconds(5);
    }
    bench.servers.headroomBlocks = 100;
  }

  private List<Long> volumesOn(int node) {
    return bench.servers.node(node).replicas.keySet().stream().map(ChunkId::volume).toList();
  }

  private boolean chunkServersAreToldToShare() {
    List<StorageMessage> replies = new ArrayList<>();
    bench.plane.heartbeat(bench.servers.heartbeat(bench.servers.node(1), List.of()), replies::add);
    return ((NodeHeartbeatReply) replies.getFirst()).shared();
  }

  @Test
  void onlyAnInstanceMakesThePoolShared() {
    bench.volume("raw", 1);
    assertThat(chunkServersAreToldToShare()).isFalse();

    InstanceSpec spec = new InstanceSpec(List.of("h"), 0, 4000, 0, false, Map.of());
    bench.ask(
        new InstanceRequest.Create(
            1, InstanceRecord.of("shop", 1, InstanceOrigin.cloneOf("db", parent, 0), spec)));
    assertThat(chunkServersAreToldToShare()).isTrue();
  }

  @Test
  void attachedClonesAreNotRebalanced() {
    cloneThrice();
    bench.withRebalance(true);
    bench.servers.add(4);
    bench.runSeconds(300);

    assertThat(volumesOn(4)).containsOnly(parent);
  }

  @Test
  void cloneIsRepairedOnlyIfItsFullCopyLeavesTheHeadroom() {
    cloneThrice();
    bench.withMaxMoves(1);
    // After the parent's four replicas, a clone's own 4 blocks would fit, but not its parent's too.
    bench.servers.add(4).freeBlocks = 100 + 4 * 4 + 7;
    bench.runSeconds(2);
    bench.loseByOrder(1);
    bench.runSeconds(300);
    assertThat(volumesOn(4)).hasSize(4).containsOnly(parent);

    bench.servers.node(4).freeBlocks = 900;
    bench.runSeconds(300);
    assertThat(volumesOn(4)).hasSize(16);
  }

  @Test
  void diskWithoutCommonSpaceShedsReplicas() {
    bench.withRebalance(true);
    bench.servers.add(4);
    bench.servers.headroomBlocks = 250;
    bench.runSeconds(300);
    bench.servers.node(1).freeBlocks = 245;
    bench.runSeconds(300);

    assertThat(bench.servers.node(1).freeBlocks).isEqualTo(253);
    assertThat(bench.open()).isEmpty();
  }
}
