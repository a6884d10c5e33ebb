package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.config.MoveSettings;
import io.polarj.polarctrl.view.PlanView;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas that shared a rack or host during an outage are separated again. */
@Tag("heavy")
final class SpreadTest {
  private static final int CHUNKS = 8;
  private final MoveBench bench = new MoveBench(6);
  private long volume;

  /** Two nodes in each failure domain. */
  private void places(String first, String second, String third) {
    List<String> places = List.of(first, first, second, second, third, third);
    for (int node = 1; node <= 6; node++) {
      String place = places.get(node - 1);
      bench.servers.node(node).domain = place.endsWith("/") ? place + node : place;
    }
  }

  private int together() {
    int together = 0;
    for (int chunk = 0; chunk < CHUNKS; chunk++) {
      List<Integer> voters = bench.voters(volume, chunk);
      assertThat(voters).hasSize(3);
      together += 3 - (int) voters.stream().map(node -> (node - 1) / 2).distinct().count();
    }
    return together;
  }

  private void loseDomainOfNodes(int one, int other) {
    assertThat(together()).isZero();
    bench.loseByOrder(one);
    bench.loseByOrder(other);
    bench.runSeconds(300);
    assertThat(together()).isEqualTo(CHUNKS);
    int repairs = bench.all().size();
    bench.runSeconds(300);
    assertThat(bench.all()).as("plans while there is no free place").hasSize(repairs);
  }

  private void comesBack(int one, int other) {
    bench.servers.restart(one);
    bench.servers.restart(other);
    bench.plane.operator().recommission(one);
    bench.plane.operator().recommission(other);
  }

  private void assertSpreadOnce() {
    for (int second = 0; second < 600; second++) {
      bench.runSeconds(1);
      assertThat(bench.open().size()).as("plans at a time").isLessThanOrEqualTo(1);
    }
    assertThat(together()).isZero();
    assertThat(bench.all()).extracting(PlanView::kind).filteredOn("SPREAD"::equals).hasSize(CHUNKS);
    int plans = bench.all().size();
    bench.runSeconds(600);
    assertThat(bench.all()).hasSize(plans);
  }

  @Test
  void replicasLeaveTheRackTheyShareWhenTheirOwnIsBack() {
    places("a/", "b/", "c/");
    bench.withRebalance(true);
    volume = bench.volume("db", CHUNKS);
    loseDomainOfNodes(5, 6);
    comesBack(5, 6);
    assertSpreadOnce();
  }

  @Test
  void replicasLeaveTheHostTheyShareWhenTheirOwnIsBack() {
    places("rack/a", "rack/b", "rack/c");
    bench.with(new MoveSettings(60_000, 2, 4, true, true, true, 0, 5, 1_000, 60_000));
    volume = bench.volume("db", CHUNKS);
    loseDomainOfNodes(3, 4);
    comesBack(3, 4);
    assertSpreadOnce();
  }

  @Test
  void nothingIsSpreadWhileAReplicaIsDown() {
    places("a/", "b/", "c/");
    bench.withRebalance(true);
    volume = bench.volume("db", CHUNKS);
    loseDomainOfNodes(5, 6);
    int before = bench.all().size();
    bench.servers.node(1).up = false;
    bench.servers.node(2).up = false;
    bench.runSeconds(10);
    comesBack(5, 6);
    bench.runSeconds(60);
    assertThat(bench.all()).hasSize(before);
    bench.servers.restart(1);
    bench.servers.restart(2);
    assertSpreadOnce();
  }
}
