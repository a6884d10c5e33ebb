package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.AcquireWriter;
import io.polarj.polarctrl.protocol.ServiceHeartbeat;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.WriterReply;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.IoCounters;
import io.polarj.storage.protocol.Status;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Leadership is balanced slowly, and only for volumes without other activity. */
@Tag("heavy")
final class LeaderBalancerTest {
  private static final int CHUNKS = 12;
  private final MoveBench bench = new MoveBench(3);

  /** Node 1 leads all chunks, as after a restart in which it started first. */
  private void begin() {
    bench.withRebalance(true);
    bench.volume("db", CHUNKS);
    allLedBy(1);
  }

  private void allLedBy(int node) {
    for (FakeChunkServers.Group group : bench.servers.groups.values()) {
      group.leader = node;
      group.term++;
    }
  }

  private List<Integer> leads() {
    return List.of(1, 2, 3).stream().map(this::leads).toList();
  }

  private int leads(int node) {
    return (int)
        bench.servers.groups.values().stream().filter(group -> group.leader == node).count();
  }

  @Test
  void leadershipIsBalancedOneChunkAtATimeAndThenStays() {
    begin();
    for (int second = 1; leads(1) > 4; second++) {
      assertThat(second).isLessThan(60);
      int before = leads(1);
      bench.runSeconds(1);
      assertThat(leads(1)).isBetween(before - 1, before);
    }
    assertThat(leads()).containsExactly(4, 4, 4);
    int handOvers = bench.servers.handOvers;
    bench.runSeconds(600);
    assertThat(bench.servers.handOvers).isEqualTo(handOvers).isEqualTo(8);
  }

  @Test
  void differenceOfOneIsBalanced() {
    bench.withRebalance(true);
    bench.volume("db", 1);
    bench.runSeconds(600);
    assertThat(bench.servers.handOvers).isZero();
  }

  @Test
  void nothingIsTransferredWhileAReplicaIsDown() {
    begin();
    bench.servers.node(3).up = false;
    bench.runSeconds(10);
    int before = leads(1);
    bench.runSeconds(60);
    assertThat(leads(1)).isEqualTo(before);
    bench.servers.restart(3);
    bench.runSeconds(60);
    assertThat(leads()).containsExactly(4, 4, 4);
  }

  @Test
  void nothingIsTransferredWhileTheVolumeIsMoved() {
    begin();
    bench.servers.learnersCatchUp = false;
    bench.servers.add(4); // Replicas start moving there, but never catch up.
    bench.runSeconds(60);
    assertThat(bench.open()).isNotEmpty();
    assertThat(leads(1)).isEqualTo(CHUNKS);
    bench.servers.learnersCatchUp = true;
    bench.runSeconds(600);
    assertThat(leads()).allMatch(count -> count >= 2 && count <= 4);
  }

  @ParameterizedTest
  @EnumSource(names = {"FULL", "SLOW", "FAILING"})
  void degradedDiskReceivesNoLeadership(DiskState state) {
    begin();
    bench.servers.node(3).disk = state;
    bench.runSeconds(120);
    assertThat(leads()).containsExactly(6, 6, 0);
  }

  @ParameterizedTest
  @EnumSource(names = {"SLOW", "FAILING"})
  void badDiskLeadsNothing(DiskState state) {
    begin();
    bench.servers.node(1).disk = state;
    bench.runSeconds(120);
    assertThat(leads()).containsExactly(0, 6, 6);
    bench.servers.node(1).disk = DiskState.HEALTHY;
    bench.runSeconds(3_500);
    assertThat(leads()).containsExactly(0, 6, 6);
    bench.runSeconds(300);
    assertThat(leads()).containsExactly(4, 4, 4);
  }

  @Test
  void refusedTransferIsFollowedByOtherChunks() {
    begin();
    bench.servers.refuseMoves = Status.BUSY;
    bench.runSeconds(60);
    assertThat(bench.servers.handOvers).isZero();
    assertThat(bench.servers.messages).as("one every five seconds").isLessThan(100);
    bench.servers.refuseMoves = null;
    bench.runSeconds(120);
    assertThat(leads()).containsExactly(4, 4, 4);
  }

  @Test
  void nothingIsTransferredWhenRebalancingIsOff() {
    bench.volume("db", CHUNKS);
    allLedBy(2);
    bench.runSeconds(60);
    assertThat(leads(2)).isEqualTo(CHUNKS);
  }

  /** A new writer on that node's host, which reads the first chunks. */
  private void writerOn(int node, int usedChunks) {
    long volume = bench.servers.groups.firstKey().volume();
    bench.ask(new AcquireWriter(bench.nextRequest(), volume, "writer", true));
    bench.run(1);
    long epoch = ((WriterReply) bench.onlyReply()).epoch();
    bench.ask(
        new ServiceHeartbeat(
            bench.nextRequest(),
            FakeChunkServers.CLUSTER,
            new ServiceInfo(
                "writer",
                ServiceKind.PRIMARY,
                1,
                new Address("h", 0),
                0,
                volume,
                0,
                0,
                epoch,
                "running",
                Map.of(ServiceInfo.WRITER_DOMAIN, bench.servers.node(node).domain))));
    bench.replies.clear();
    bench
        .servers
        .node(2)
        .replicas
        .forEach((chunk, replica) -> {
          if (chunk.index() < usedChunks) {
            replica.io = new IoCounters(epoch, 0, 0, 0, 0, 0);
          }
        });
  }

  @Test
  void chunksInUseFollowEachNewWriterAtOnceAlsoWithANodeDown() {
    begin();
    writerOn(3, CHUNKS);
    bench.runSeconds(2);
    assertThat(leads()).containsExactly(0, 0, CHUNKS);

    bench.servers.node(3).up = false;
    writerOn(2, CHUNKS);
    bench.runSeconds(2);
    assertThat(leads()).containsExactly(0, CHUNKS, 0);
    int handOvers = bench.servers.handOvers;
    bench.servers.restart(3);
    bench.runSeconds(500);
    assertThat(bench.servers.handOvers).isEqualTo(handOvers);
  }

  @Test
  void idleChunksAreLedByTheOtherHosts() {
    begin();
    writerOn(3, 6);
    bench.runSeconds(120);
    assertThat(leads()).containsExactly(3, 3, 6);
    bench.runSeconds(600);
    assertThat(leads()).containsExactly(4, 4, 4);
  }

  @Test
  void writersZoneLeadsWhileItsHostCannot() {
    bench.servers.node(2).domain = "east/host-2";
    bench.servers.node(3).domain = "east/host-3";
    begin();
    bench.servers.node(3).disk = DiskState.FULL;
    writerOn(3, CHUNKS);
    bench.runSeconds(60);
    assertThat(leads()).containsExactly(0, CHUNKS, 0);
  }

  @Test
  void leadershipReturnsEverMoreRarelyToANodeThatGivesItAway() {
    bench.withRebalance(true);
    bench.volume("db", 1);
    writerOn(3, 1);
    for (int second = 0; second < 500; second++) {
      bench.runSeconds(1);
      if (leads(3) > 0) {
        allLedBy(1);
      }
    }
    assertThat(bench.servers.handOvers).isBetween(3, 8);
  }
}
