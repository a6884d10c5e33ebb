package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.polarctrl.view.PlanView;
import io.polarj.storage.protocol.ChunkId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Differences are reported, and the replica that an operator names is rebuilt from the others. */
final class ReplicaRebuildTest {
  private final MoveBench bench = new MoveBench(3);
  private final long volume = bench.volume("db", 1);
  private final ChunkId chunk = new ChunkId(volume, 0);

  private FakeChunkServers.Group group() {
    return bench.servers.group(chunk);
  }

  private Operator operator() {
    return bench.plane.operator();
  }

  @Test
  void differencesAreCountedWithTheirChunkAndNode() {
    assertThat(operator().cluster().differing()).isZero();
    group().divergent = 3;
    bench.run(2);
    assertThat(operator().cluster().differing()).isOne();
    assertThat(operator().chunks("db").getFirst().replicas())
        .filteredOn(replica -> replica.divergentBlocks() == 3)
        .extracting("node")
        .containsExactly(group().leader);
  }

  @Test
  void replicaIsRebuiltInPlaceOnThreeChunkServersEvenIfItLeads() {
    for (int problem : List.of(group().leader, 1, 2, 3)) {
      long before = bench.servers.node(problem).replicas.get(chunk).generation;
      bench.servers.remade.add(chunk);
      PlanView plan = operator().rebuild(chunk.toString(), problem);
      bench.runSeconds(30);
      assertThat(bench.voters(volume, 0)).containsExactlyInAnyOrder(1, 2, 3);
      assertThat(bench.servers.node(problem).replicas.get(chunk).generation)
          .isGreaterThan(plan.id())
          .isGreaterThan(before);
      assertThat(bench.open()).isEmpty();
      assertThat(operator().cluster().healthy()).isOne();
      assertThat(operator().cluster().leftovers()).isZero();
    }
  }

  @Test
  void refusedWhileAnotherReplicaIsDownOrBehind() {
    bench.servers.node(1).up = false;
    bench.runSeconds(10);
    assertThatThrownBy(() -> operator().rebuild(chunk.toString(), 2))
        .hasMessageContaining("node 1 is unhealthy or behind");
    bench.servers.restart(1);
    bench.runSeconds(10);
    bench.servers.slow.add(1);
    bench.runSeconds(10);
    assertThatThrownBy(() -> operator().rebuild(chunk.toString(), 2))
        .hasMessageContaining("node 1 is unhealthy or behind");
    bench.servers.slow.clear();
    bench.runSeconds(10);
    bench.servers.remade.add(chunk);
    operator().rebuild(chunk.toString(), 2);
    assertThatThrownBy(() -> operator().rebuild(chunk.toString(), 3))
        .hasMessageContaining("is changing chunk");
  }

  @Test
  void refusedWithoutATargetForTheNewReplica() {
    assertThatThrownBy(() -> operator().rebuild(chunk.toString(), 9))
        .hasMessageContaining("no node 9");
    operator().decommission(2);
    bench.run(2);
    assertThatThrownBy(() -> operator().rebuild(chunk.toString(), 2))
        .hasMessageContaining("neither node 2 nor another ChunkServer");
    long single = bench.volume("single", 1, 1);
    int only = bench.voters(single, 0).getFirst();
    assertThatThrownBy(() -> operator().rebuild(single + ".0", only))
        .hasMessageContaining("too few replicas");
  }

  @Test
  void refusedWhileACloneReadsTheReplica() {
    operator().createSnapshot("db", "first");
    bench.runSeconds(5);
    operator().cloneSnapshot("db", 1, "copy");
    bench.runSeconds(5);
    assertThatThrownBy(() -> operator().rebuild(chunk.toString(), 2))
        .hasMessageContaining("polarj ctl volume detach copy");
    operator().detach("copy");
    bench.runSeconds(10);
    bench.servers.remade.add(chunk);
    assertThat(operator().rebuild(chunk.toString(), 2).from()).isEqualTo(2);
  }
}
