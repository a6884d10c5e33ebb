package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.storage.protocol.MergeSurvivors;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When PolarCtrl asks the survivors of a chunk with six replicas to merge their logs. */
final class SurvivorMergeRequestTest {
  private final MoveBench bench = new MoveBench(6);

  @BeforeEach
  void createVolume() {
    bench.volume("db", 1, 6);
  }

  private void stop(int... nodes) {
    for (int node : nodes) {
      bench.servers.node(node).up = false;
    }
  }

  private List<String> merge() {
    return bench.plane.operator().mergeSurvivors();
  }

  private List<Integer> askedNodes() {
    return bench.servers.inFlight.stream()
        .filter(sent -> sent.message() instanceof MergeSurvivors)
        .map(FakeChunkServers.Sent::node)
        .toList();
  }

  @Test
  void twoSurvivorsOfSixAreRefused() {
    stop(1, 2, 3, 4);
    bench.runSeconds(10);
    assertThatThrownBy(this::merge).hasMessageContaining("only 2 of 6 replicas");
  }

  @Test
  void mergeIsRefusedUntilTheLostNodesHaveStopped() {
    List.of(1, 2, 3).forEach(node -> bench.plane.operator().lost(node, true));
    bench.runSeconds(10);
    assertThatThrownBy(this::merge).hasMessageContaining("were declared lost but are running");
    assertThat(askedNodes()).isEmpty();
    stop(1, 2, 3);
    bench.runSeconds(10);
    assertThat(merge()).hasSize(1);
    assertThat(askedNodes()).containsExactlyInAnyOrder(4, 5, 6);
  }

  @Test
  void newPolarCtrlWaitsForTheSurvivorsReports() {
    stop(1, 2, 3);
    bench.restart();
    assertThat(merge()).hasSize(1);
    assertThat(askedNodes()).isEmpty();
    bench.runSeconds(10);
    assertThat(merge()).hasSize(1);
    assertThat(askedNodes()).containsExactlyInAnyOrder(4, 5, 6);
  }

  @Test
  void replicasThatHaveNotReportedYetAreNotAbandoned() {
    stop(1, 2, 3);
    bench.restart();
    bench.run(1);
    assertThat(merge()).as("three nodes have sent no heartbeat").hasSize(1);
    for (int node = 1; node <= 3; node++) {
      bench.plane.heartbeat(bench.servers.heartbeat(bench.servers.node(node), List.of()), _ -> {});
    }
    assertThat(merge()).as("their first heartbeats lack the chunk").hasSize(1);
    assertThat(askedNodes()).isEmpty();
  }
}
