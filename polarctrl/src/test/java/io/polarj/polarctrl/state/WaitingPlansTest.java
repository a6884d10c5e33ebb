package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.state.repair.PlanStep;
import io.polarj.polarctrl.view.PlanView;
import io.polarj.storage.protocol.ChunkId;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Blocked plans do not delay the repair of other chunks. */
final class WaitingPlansTest {
  private static final int SLOTS = 8;
  private final MoveBench bench = new MoveBench(6);
  private long volume;

  /** The repairs of node 1's replicas occupy all slots, and their learners stall. */
  private List<PlanView> beginRepairs() {
    bench.withMaxMoves(SLOTS);
    volume = bench.volume("db", 24);
    bench.servers.learnersCatchUp = false;
    bench.loseByOrder(1);
    bench.runSeconds(10);
    assertThat(bench.open()).hasSize(SLOTS);
    assertThat(bench.plane.operator().cluster().underReplicated()).isGreaterThan(SLOTS);
    return bench.open();
  }

  @Test
  void repairReplacesATargetWithoutHeartbeats() {
    int target = beginRepairs().getFirst().to();
    bench.servers.node(target).up = false;
    bench.servers.learnersCatchUp = true;
    bench.runSeconds(300);
    assertThat(bench.open()).isEmpty();
    assertThat(bench.plane.operator().cluster().underReplicated()).isZero();
    assertThat(bench.plane.operator().cluster().unavailable()).isZero();
  }

  @Test
  void chunksThatLoseTheirLeaderInMidPlanKeepNoSlots() {
    NavigableMap<ChunkId, FakeChunkServers.Replica> taken = new TreeMap<>();
    for (PlanView plan : beginRepairs()) {
      int index = Integer.parseInt(plan.chunk().substring(plan.chunk().indexOf('.') + 1));
      ChunkId chunk = new ChunkId(volume, index);
      taken.put(chunk, replicas(chunk).remove(chunk));
    }
    bench.servers.learnersCatchUp = true;
    bench.runSeconds(300);
    assertThat(bench.open())
        .hasSize(SLOTS)
        .extracting(PlanView::step)
        .containsOnly(PlanStep.NO_LEADER.text());
    assertThat(bench.plane.operator().cluster().unavailable()).isEqualTo(SLOTS);
    assertThat(bench.plane.operator().cluster().healthy()).isEqualTo(24 - SLOTS);
    taken.forEach((chunk, replica) -> replicas(chunk).put(chunk, replica));
    bench.runSeconds(60);
    assertThat(bench.plane.operator().cluster().healthy()).isEqualTo(24);
  }

  /** The chunks of a running node that also holds this chunk. */
  private NavigableMap<ChunkId, FakeChunkServers.Replica> replicas(ChunkId chunk) {
    return bench.servers.node(Collections.max(bench.voters(volume, chunk.index()))).replicas;
  }
}
