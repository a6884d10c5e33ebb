package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.state.repair.DivergentReplicas;
import io.polarj.polarctrl.view.PlanView;
import io.polarj.storage.protocol.ChunkId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Only a replica that differs from all others is rebuilt automatically. */
final class DivergentReplicasTest {
  private final MoveBench bench = new MoveBench(3);
  private final long volume = bench.volume("db", 2);
  private final ChunkId chunk = new ChunkId(volume, 0);

  private void differ(ChunkId id, int outlier) {
    bench.servers.group(id).divergent = 3;
    bench.servers.group(id).outlier = outlier;
    bench.servers.remade.add(id);
  }

  private List<PlanView> rebuilds() {
    return bench.all().stream().filter(plan -> plan.kind().equals("ODD_REPLICA")).toList();
  }

  private long generation(ChunkId id, int node) {
    return bench.servers.node(node).replicas.get(id).generation;
  }

  @Test
  void divergentReplicaIsRebuiltEvenIfItLeads() {
    for (ChunkId id : List.of(chunk, new ChunkId(volume, 1))) {
      int outlier =
          id.equals(chunk) ? bench.servers.group(id).leader : bench.voters(volume, 1).get(1);
      long before = generation(id, outlier);
      differ(id, outlier);
      bench.runSeconds(25);
      assertThat(generation(id, outlier))
          .as("rebuilt before the reports have settled")
          .isEqualTo(before);
      bench.runSeconds(40);
      assertThat(bench.voters(volume, id.index())).containsExactlyInAnyOrder(1, 2, 3);
      assertThat(generation(id, outlier)).isGreaterThan(before);
      assertThat(rebuilds()).extracting("from").contains(outlier);
      assertThat(bench.open()).isEmpty();
    }
    assertThat(rebuilds()).hasSize(2);
  }

  @Test
  void nothingIsRebuiltWithoutASingleDivergentReplicaOrWhenDisabled() {
    differ(chunk, 0);
    bench.runSeconds(120);
    assertThat(bench.all()).isEmpty();
    bench.withRebuildDivergent(false);
    differ(chunk, 2);
    bench.runSeconds(120);
    assertThat(bench.all()).isEmpty();
    assertThat(bench.plane.operator().cluster().differing()).isOne();
  }

  @Test
  void waitsForAllOtherReplicas() {
    bench.servers.node(1).up = false;
    bench.runSeconds(10);
    differ(chunk, 2);
    bench.runSeconds(120);
    assertThat(bench.all()).isEmpty();
    bench.servers.restart(1);
    bench.runSeconds(60);
    assertThat(rebuilds()).extracting("from").containsExactly(2);
  }

  @Test
  void oneAtATimeAndNoChunkTwiceADay() {
    ChunkId other = new ChunkId(volume, 1);
    differ(chunk, 2);
    differ(other, 2);
    bench.servers.learnersCatchUp = false;
    bench.runSeconds(60);
    assertThat(rebuilds()).extracting("chunk").containsExactly(chunk.toString());
    assertThat(bench.voters(volume, 0)).hasSize(2);
    bench.servers.learnersCatchUp = true;
    bench.runSeconds(60);
    assertThat(rebuilds()).hasSize(2);
    differ(chunk, 2);
    bench.runSeconds(120);
    bench.restart();
    bench.runSeconds(120);
    assertThat(rebuilds()).hasSize(2);
    bench.clock.pass(DivergentReplicas.COOLDOWN_MILLIS);
    bench.runSeconds(60);
    assertThat(rebuilds()).hasSize(3);
  }
}
