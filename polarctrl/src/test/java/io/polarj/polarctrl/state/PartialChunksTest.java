package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.protocol.ChunkRoute;
import io.polarj.polarctrl.protocol.GrowVolume;
import io.polarj.polarctrl.protocol.RouteReply;
import io.polarj.polarctrl.protocol.RouteRequest;
import io.polarj.polarctrl.protocol.VolumeReply;
import io.polarj.polarctrl.protocol.WatchRoutes;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.CreateChunk;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A chunk that loses its majority during its creation is recreated. */
final class PartialChunksTest {
  private final MoveBench bench = new MoveBench(7);
  private final long volume = bench.volume("db", 1);
  private final ChunkId chunk = new ChunkId(volume, 1);

  /** The nodes chosen for the new chunk. None has received the request yet. */
  private List<Integer> grow() {
    bench.servers.replicaBlocks = 0;
    bench.ask(new GrowVolume(bench.nextRequest(), "db", 2 * FakeChunkServers.CHUNK_BYTES));
    return bench.servers.inFlight.stream()
        .map(FakeChunkServers.Sent::message)
        .filter(CreateChunk.class::isInstance)
        .map(message -> FakeChunkServers.nodesOf(((CreateChunk) message).members()))
        .findFirst()
        .orElseThrow();
  }

  private void assertGrownWithout(List<Integer> lost) {
    VolumeReply grown = (VolumeReply) bench.onlyReply();
    assertThat(grown.volume().chunks()).isEqualTo(2);
    assertThat(bench.voters(volume, 1).size()).as("before it is used").isGreaterThan(1);
    bench.runSeconds(60);
    assertThat(bench.voters(volume, 1)).hasSize(3).doesNotContainAnyElementsOf(lost);
    assertThat(routes())
        .isNotEmpty()
        .allMatch(
            route -> route.members().stream().noneMatch(member -> lost.contains(member.node())));
  }

  private List<ChunkRoute> routes() {
    bench.ask(new RouteRequest(bench.nextRequest(), volume, 1, 1));
    return ((RouteReply) bench.onlyReply()).routes();
  }

  @Test
  void volumeGrowsThoughTheMajorityDiedBeforeCreatingTheChunk() {
    List<Integer> lost = grow().subList(0, 2);
    lost.forEach(bench::loseByOrder);
    bench.runSeconds(40);
    assertGrownWithout(lost);
  }

  @Test
  void volumeGrowsThoughAllNodesDiedBeforeCreatingTheChunk() {
    List<Integer> lost = grow();
    lost.forEach(bench::loseByOrder);
    bench.runSeconds(50);
    assertGrownWithout(lost);
  }

  @Test
  void replicasOfLostNodesAreDeletedWhenTheyReturn() {
    List<Integer> nodes = grow();
    List<Integer> lost = nodes.subList(0, 2);
    bench.servers.node(nodes.get(2)).up = false;
    bench.runSeconds(2);
    assertThat(bench.voters(volume, 1)).as("a majority has created it").isEqualTo(nodes);
    lost.forEach(bench::loseByOrder);
    bench.servers.restart(nodes.get(2));
    bench.runSeconds(40);
    assertGrownWithout(lost);

    lost.forEach(bench.servers::restart);
    bench.runSeconds(20);
    assertThat(bench.servers.log)
        .contains(
            "delete " + chunk + " on " + lost.get(0), "delete " + chunk + " on " + lost.get(1));
    assertThat(bench.voters(volume, 1)).doesNotContainAnyElementsOf(lost);
  }

  @Test
  void growthResumesAfterARestartOfPolarCtrl() {
    List<Integer> lost = grow().subList(0, 2);
    lost.forEach(bench::loseByOrder);
    for (int i = 0; i < 8; i++) {
      bench.runSeconds(4);
      bench.restart();
    }
    bench.runSeconds(40);
    bench.replies.clear();
    bench.ask(new GrowVolume(bench.nextRequest(), "db", 2 * FakeChunkServers.CHUNK_BYTES));
    assertGrownWithout(lost);
  }

  @Test
  void chunkStaysUnpublishedWhileItsNodesAreSuspect() {
    List<Integer> nodes = grow();
    bench.ask(new WatchRoutes(bench.nextRequest(), volume, false));
    bench.servers.node(nodes.get(0)).up = false;
    bench.runSeconds(40);
    assertThat(bench.servers.log).noneMatch(line -> line.contains("alone"));
    assertThat(bench.voters(volume, 1)).isEqualTo(nodes);
    assertThat(bench.replies)
        .allMatch(
            reply -> ((RouteReply) reply).routes().stream().allMatch(route -> route.chunk() == 0));
    bench.replies.clear();

    bench.servers.restart(nodes.get(0));
    bench.runSeconds(2);
    assertThat(bench.replies)
        .as("now it is published")
        .anyMatch(reply ->
            reply instanceof RouteReply told
                && told.volume().chunks() == 2
                && told.routes().stream().anyMatch(route -> route.chunk() == 1));
  }

  @Test
  void chunkWithDataIsLeftToAnOperator() {
    List<Integer> lost = grow().subList(0, 2);
    bench.servers.replicaBlocks = 1; // an old database was restored: the chunk was in use
    lost.forEach(bench::loseByOrder);
    bench.runSeconds(40);
    assertThat(bench.servers.log).noneMatch(line -> line.contains("alone"));
  }
}
