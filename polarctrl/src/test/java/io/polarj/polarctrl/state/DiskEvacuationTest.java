package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.view.PlanView;
import io.polarj.storage.protocol.DiskState;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Full, failing and slow disks are evacuated, and no replica moves back. */
@Tag("heavy")
@Tag("nightly")
final class DiskEvacuationTest {
  private static final int CHUNKS = 20;

  /** Longer than the hour for which a degraded disk is avoided. */
  private static final int SETTLED_SECONDS = Boolean.getBoolean("polarj.campaign") ? 7_200 : 3_700;

  private final MoveBench bench = new MoveBench(3);

  private FakeChunkServers.Node node(int number) {
    return bench.servers.node(number);
  }

  private void begin() {
    bench.servers.replicaBlocks = 20;
    bench.volume("db", CHUNKS);
    bench.withRebalance(true);
  }

  /** Why replicas left the node, oldest plan first. */
  private List<String> kindsFrom(int node) {
    return bench.all().stream()
        .filter(plan -> plan.from() == node)
        .sorted(Comparator.comparingLong(PlanView::id))
        .map(PlanView::kind)
        .toList();
  }

  private void nothingMovesFor(int seconds) {
    int plans = bench.all().size();
    bench.runSeconds(seconds);
    assertThat(bench.all()).hasSize(plans);
  }

  @Test
  void fullDiskShedsReplicasOnlyUntilItHasFreeSpace() {
    begin();
    node(1).freeBlocks = 5;
    bench.servers.add(4);
    bench.runSeconds(600);
    assertThat(kindsFrom(1)).startsWith("FULL_DISK", "FULL_DISK", "FULL_DISK", "FULL_DISK");
    assertThat(kindsFrom(1)).filteredOn("FULL_DISK"::equals).hasSize(5);
    assertThat(bench.all()).filteredOn(plan -> plan.kind().equals("FULL_DISK")).hasSize(5);
    assertThat(node(1).freeBlocks).isBetween(100L, 120L);
    assertThat(bench.servers.nodes.values()).allMatch(node -> node.replicas.size() == 15);
    nothingMovesFor(SETTLED_SECONDS);
  }

  @Test
  void emptyNodeRelievesAClusterThatIsFull() {
    begin();
    for (int old = 1; old <= 3; old++) {
      node(old).freeBlocks = 0;
    }
    bench.runSeconds(60);
    assertThat(bench.all()).isEmpty();
    assertThat(bench.plane.operator().cluster().stuck()).isEqualTo(3);
    assertThat(bench.plane.operator().cluster().message())
        .contains("FULL_DISK", "no other ChunkServer");
    bench.servers.add(4);
    bench.runSeconds(600);
    for (int old = 1; old <= 3; old++) {
      assertThat(kindsFrom(old)).contains("FULL_DISK");
      assertThat(node(old).freeBlocks).isGreaterThanOrEqualTo(100);
    }
    assertThat(bench.plane.operator().cluster().stuck()).isZero();
    nothingMovesFor(SETTLED_SECONDS);
  }

  @Test
  void fewFreeBlocksAreEnoughToCountAsFull() {
    begin();
    bench.servers.add(4);
    bench.runSeconds(600);
    node(2).freeBlocks = 30;
    nothingMovesFor(600);
    node(2).freeBlocks = 24;
    bench.runSeconds(600);
    assertThat(kindsFrom(2)).filteredOn("FULL_DISK"::equals).hasSize(4);
    assertThat(node(2).freeBlocks).isEqualTo(104);
    nothingMovesFor(SETTLED_SECONDS);
  }

  @Test
  void failingDiskIsEmptiedAndAvoidedForAnHour() {
    begin();
    node(1).disk = DiskState.FAILING;
    bench.runSeconds(40);
    bench.servers.add(4);
    bench.runSeconds(600);
    assertThat(node(1).replicas).isEmpty();
    assertThat(kindsFrom(1)).hasSize(CHUNKS).containsOnly("FAILING_DISK");
    node(1).disk = DiskState.HEALTHY;
    nothingMovesFor(3_500);
    bench.runSeconds(900);
    assertThat(node(1).replicas).hasSize(15);
    nothingMovesFor(SETTLED_SECONDS);
  }

  @Test
  void drainUsesARecentlyDegradedDiskAsALastResort() {
    bench.servers.add(4);
    begin();
    node(4).disk = DiskState.SLOW;
    bench.runSeconds(40);
    node(4).disk = DiskState.HEALTHY;
    bench.plane.operator().decommission(1);
    bench.runSeconds(600);
    assertThat(node(1).replicas).isEmpty();
  }

  @Test
  void oneFailedReadMovesNothing() {
    begin();
    bench.runSeconds(60);
    bench.servers.add(4).disk = DiskState.SLOW; // It is up, but no target for rebalancing.
    for (int read = 0; read < 5; read++) {
      node(1).disk = DiskState.FAILING;
      bench.runSeconds(10);
      node(1).disk = DiskState.HEALTHY;
      bench.runSeconds(300);
    }
    assertThat(bench.all()).isEmpty();
  }

  @Test
  void slowDiskComesLastAndStopsSheddingWhenItRecovers() {
    begin();
    bench.withMaxMoves(1);
    node(1).disk = DiskState.SLOW;
    node(2).disk = DiskState.FAILING;
    bench.runSeconds(40);
    assertThat(bench.all()).isEmpty();
    bench.servers.add(4);
    bench.servers.add(5);
    bench.runSeconds(5);
    assertThat(kindsFrom(2)).isNotEmpty();
    while (!node(2).replicas.isEmpty()) {
      assertThat(kindsFrom(1)).isEmpty();
      bench.runSeconds(1);
    }
    bench.runSeconds(20);
    assertThat(kindsFrom(1)).isNotEmpty().containsOnly("SLOW_DISK");
    node(1).disk = DiskState.HEALTHY;
    bench.runSeconds(20);
    assertThat(node(1).replicas).isNotEmpty();
  }

  @Test
  void lostReplicasAreRebuiltBeforeAnyDiskIsEvacuated() {
    bench.servers.add(4);
    bench.servers.add(5);
    begin();
    bench.servers.learnersCatchUp = false;
    node(1).disk = DiskState.FAILING;
    bench.runSeconds(60);
    assertThat(kindsFrom(1)).hasSize(2).containsOnly("FAILING_DISK");
    bench.loseByOrder(2);
    bench.servers.learnersCatchUp = true;
    bench.runSeconds(600);
    List<String> kinds =
        bench.all().stream()
            .sorted(Comparator.comparingLong(PlanView::id))
            .skip(2)
            .map(PlanView::kind)
            .toList();
    assertThat(kinds).contains("REPAIR", "FAILING_DISK");
    assertThat(kinds.lastIndexOf("REPAIR")).isLessThan(kinds.indexOf("FAILING_DISK"));
    assertThat(node(1).replicas).isEmpty();
    assertThat(bench.plane.operator().cluster().healthy()).isEqualTo(CHUNKS);
  }

  @Test
  void nothingIsEvacuatedWhenRebalancingIsOff() {
    bench.volume("db", CHUNKS);
    bench.servers.add(4);
    node(1).disk = DiskState.FAILING;
    node(2).freeBlocks = 0;
    bench.runSeconds(600);
    assertThat(bench.all()).isEmpty();
  }
}
