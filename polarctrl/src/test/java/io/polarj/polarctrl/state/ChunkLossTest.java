package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.polarctrl.view.ChunkState;
import io.polarj.storage.protocol.ChunkId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** On an operator's command, a chunk that has lost its majority continues with a survivor. */
final class ChunkLossTest {
  private final MoveBench bench = new MoveBench(5);
  private final long volume = bench.volume("db", 1);
  private final String chunk = new ChunkId(volume, 0).toString();
  private final List<Integer> voters = List.copyOf(bench.voters(volume, 0));

  private Operator operator() {
    return bench.plane.operator();
  }

  @Test
  void survivorContinuesAndIsReplicatedAgain() {
    int left = voters.get(1);
    bench.loseByOrder(voters.get(0));
    bench.loseByOrder(voters.get(2));
    bench.runSeconds(60);
    assertThat(operator().cluster().unavailable()).isOne();
    assertThat(bench.all()).as("nothing can be repaired without a majority").isEmpty();
    assertThat(operator().acceptLoss(chunk).leader()).isZero();
    bench.runSeconds(60);
    assertThat(bench.servers.log).contains(left + " goes on with " + chunk + " alone");
    assertThat(operator().acceptLoss(chunk).state()).isEqualTo(ChunkState.HEALTHY);
    List<Integer> now = new ArrayList<>(bench.voters(volume, 0));
    assertThat(now).hasSize(3).contains(left).doesNotContain(voters.get(0), voters.get(2));

    bench.servers.restart(voters.get(0));
    bench.runSeconds(20);
    assertThat(bench.servers.log)
        .as("a node that returns loses its replica")
        .last()
        .isEqualTo("delete " + chunk + " on " + voters.get(0));
  }

  @Test
  void lossIsRefusedWhileAReplicaMayReturn() {
    bench.servers.node(voters.get(0)).up = false;
    bench.runSeconds(10);
    assertThat(operator().acceptLoss(chunk).leader()).as("two of three work").isPositive();
    bench.loseByOrder(voters.get(1));
    bench.runSeconds(10);
    assertThatThrownBy(() -> operator().acceptLoss(chunk))
        .hasMessageContaining("[" + voters.get(0) + "] may come back");
    assertThat(bench.servers.log).noneMatch(line -> line.contains("alone"));
    assertThat(bench.voters(volume, 0)).isEqualTo(voters);
  }

  @Test
  void lossOfOneRunningVoterOfTwoIsRefusedAndRecommissioningRepairsTheChunk() {
    ChunkId id = new ChunkId(volume, 0);
    FakeChunkServers.Group group = bench.servers.group(id);
    group.voters = voters.subList(0, 2);
    group.commit++;
    group.configIndex = group.commit;
    bench.servers.node(voters.get(2)).replicas.remove(id);
    int declared = voters.get(1);
    operator().lost(declared, true);
    bench.runSeconds(10);
    assertThatThrownBy(() -> operator().acceptLoss(chunk))
        .hasMessageContainingAll("[" + declared + "] were declared lost", "ctl recommission");
    assertThat(bench.servers.inFlight).isEmpty();

    operator().recommission(declared);
    bench.runSeconds(60);
    assertThat(operator().chunks("db").getFirst().state()).isEqualTo(ChunkState.HEALTHY);
  }

  @Test
  void lossIsAcceptedOnceTheLostNodesHaveStopped() {
    List<Integer> declared = voters.subList(0, 2);
    declared.forEach(node -> operator().lost(node, true));
    for (int node : declared) {
      assertThatThrownBy(() -> operator().acceptLoss(chunk)).hasMessageContaining("stop them");
      bench.servers.node(node).up = false;
      bench.runSeconds(10);
    }
    operator().acceptLoss(chunk);
    bench.runSeconds(60);
    assertThat(bench.voters(volume, 0)).hasSize(3).doesNotContainAnyElementsOf(declared);
  }

  @Test
  void chunkWithoutAnyReplicaStaysLost() {
    voters.forEach(bench::loseByOrder);
    bench.runSeconds(10);
    assertThatThrownBy(() -> operator().acceptLoss(chunk)).hasMessageContaining("is left");
  }
}
