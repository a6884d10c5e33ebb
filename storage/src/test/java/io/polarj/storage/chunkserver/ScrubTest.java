package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK;
import static io.polarj.storage.chunkserver.VirtualCluster.NODES;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static io.polarj.storage.chunkserver.VirtualCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.ChangeMembers;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.ScrubDisk;
import io.polarj.storage.repair.ScrubSettings;
import io.polarj.storage.repair.Scrubber;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Data is verified and compared even if no client reads it. */
class ScrubTest {
  private final VirtualCluster cluster =
      new VirtualCluster(builder -> builder.scrub = new ScrubSettings(5_000, 1 << 20));

  @Test
  void damageOnEveryNodeIsFoundAndRepairedWithoutAnyRead() {
    for (int block = 0; block < 9; block++) {
      cluster.write(block * 65536L, page(block, 65536));
    }
    cluster.settle();
    for (int block = 0; block < 9; block++) {
      cluster.rot(1 + block % NODES, block * 65536L + 9000);
    }
    cluster.loop.advance(12 * SECOND);
    cluster.settle();
    for (int node = 1; node <= NODES; node++) {
      assertThat(health(node).damaged()).isEqualTo(3);
      assertThat(health(node).repaired()).isEqualTo(3);
      assertThat(health(node).open()).isZero();
      assertThat(health(node).passes()).isGreaterThanOrEqualTo(2);
      assertThat(health(node).scrubbed()).isGreaterThanOrEqualTo(18);
      assertThat(health(node).divergent()).isZero();
      for (int block = 0; block < 9; block++) {
        byte[] found = cluster.raw(node, block * 65536L, 65536);
        assertThat(Arrays.mismatch(found, page(block, 65536))).isEqualTo(-1);
      }
    }
  }

  @Test
  void followersYieldToClientsAsTheLeaderDoes() {
    VirtualCluster busy =
        new VirtualCluster(builder -> builder.scrub = new ScrubSettings(60_000, 1 << 20));
    // The second pass begins after a minute, and would take under a second at the rate limit.
    busy.loop.advance(57 * SECOND - busy.loop.clock().nanoTime());
    for (int i = 0; busy.loop.clock().nanoTime() < 65 * SECOND; i++) {
      busy.writeSlowly(i % 9 * 65536L, page(i, 4096), SECOND / 50);
    }
    for (int node = 1; node <= NODES; node++) {
      assertThat(busy.servers[node].scrubber().progressPermille()).isLessThan(500);
    }
  }

  @Test
  void aRepairIsOnDiskAsSoonAsItIsCounted() {
    cluster.write(0, page(1, 65536));
    cluster.settle();
    cluster.rot(1, 9000);

    for (int step = 0; step < 120_000 && health(1).repaired() == 0; step++) {
      assertThat(health(1).open()).isEqualTo(health(1).damaged());
      cluster.loop.advance(SECOND / 10_000);
    }

    assertThat(health(1).repaired()).isEqualTo(1);
    assertThat(Arrays.mismatch(cluster.raw(1, 0, 65536), page(1, 65536))).isEqualTo(-1);
  }

  @Test
  void divergentBlocksAreReportedAndNotOverwritten() {
    cluster.write(0, page(1, 8192));
    cluster.write(65536, page(2, 8192));
    cluster.settle();
    int other = cluster.follower(0);
    byte[] wrong = page(3, 4096);
    cluster.servers[other].disk().replica(CHUNK).blocks().write(4096, wrong, error -> {});
    cluster.settle();
    cluster.loop.advance(12 * SECOND);
    assertThat(health(cluster.leader()).divergent()).isEqualTo(1);
    assertThat(Arrays.mismatch(cluster.raw(other, 4096, 4096), wrong)).isEqualTo(-1);
    assertThat(health(other).damaged()).isZero();
    cluster.write(4096, page(4, 4096)); // makes them equal again
    cluster.loop.advance(12 * SECOND);
    assertThat(health(cluster.leader()).divergent()).isZero();
  }

  private void diverge(int node, int block) {
    byte[] old = page(77, 4096);
    cluster.servers[node].disk().replica(CHUNK).blocks().write(block * 65536L, old, error -> {});
  }

  @Test
  void singleDivergentMemberIsIdentifiedEvenIfItLeads() {
    for (int block = 0; block < 4; block++) {
      cluster.write(block * 65536L, page(block, 8192));
    }
    cluster.settle();
    int leader = cluster.leader();
    for (int outlier : List.of(cluster.follower(0), leader)) {
      diverge(outlier, 0);
      diverge(outlier, 2);
      cluster.loop.advance(12 * SECOND);
      assertThat(cluster.leader()).isEqualTo(leader);
      assertThat(health(leader).divergent()).isEqualTo(2);
      assertThat(health(leader).outlier()).isEqualTo(outlier);
      assertThat(health(cluster.follower(0)).outlier()).isZero();
      cluster.write(0, page(5, 8192));
      cluster.write(2 * 65536L, page(6, 8192));
      cluster.loop.advance(12 * SECOND);
      assertThat(health(leader).divergent()).isZero();
      assertThat(health(leader).outlier()).isZero();
    }
  }

  @Test
  void noMemberIsIdentifiedIfTwoDivergeOrOneIsUnreachable() {
    for (int block = 0; block < 4; block++) {
      cluster.write(block * 65536L, page(block, 8192));
    }
    cluster.settle();
    int leader = cluster.leader();
    int away = cluster.follower(1);
    cluster.stop(away);
    diverge(cluster.follower(0), 0);
    cluster.loop.advance(12 * SECOND);
    assertThat(health(leader).divergent()).isEqualTo(1);
    assertThat(health(leader).outlier()).isZero();
    cluster.start(away);
    cluster.loop.advance(30 * SECOND);
    assertThat(cluster.leader()).isEqualTo(leader);
    assertThat(health(leader).outlier()).isEqualTo(cluster.follower(0));
    diverge(away, 2);
    cluster.loop.advance(12 * SECOND);
    assertThat(health(leader).divergent()).isEqualTo(2);
    assertThat(health(leader).outlier()).isZero();
  }

  @Test
  void differencesOfARemovedReplicaAreForgotten() {
    cluster.write(0, page(1, 8192));
    cluster.settle();
    int other = cluster.follower(0);
    cluster.servers[other].disk().replica(CHUNK).blocks().write(4096, page(3, 4096), error -> {});
    cluster.loop.advance(12 * SECOND);
    int leader = cluster.leader();
    assertThat(health(leader).divergent()).isEqualTo(1);
    List<GroupMember> left =
        IntStream.rangeClosed(1, NODES)
            .filter(node -> node != other)
            .mapToObj(node -> new GroupMember(node, VirtualCluster.address(node)))
            .toList();
    cluster.links[leader].send(new ChangeMembers(8, CHUNK, left, List.of()));
    cluster.loop.advance(12 * SECOND);
    assertThat(cluster.leader()).isEqualTo(leader);
    assertThat(health(leader).divergent()).isZero();
  }

  @Test
  void laggingMemberIsNotReportedAsDivergent() {
    cluster.write(0, page(1, 8192));
    cluster.settle();
    int away = cluster.follower(0);
    cluster.stop(away);
    for (int i = 2; i < 40; i++) {
      cluster.write(0, page(i, 8192));
    }
    cluster.start(away);
    for (int i = 40; i < 80; i++) {
      cluster.write(i % 3 * 4096L, page(i, 8192));
    }
    cluster.loop.advance(20 * SECOND);
    for (int node = 1; node <= NODES; node++) {
      assertThat(health(node).divergent()).isZero();
      assertThat(health(node).damaged()).isZero();
      assertThat(health(node).passes()).isPositive();
    }
  }

  @Test
  void passFollowsItsPeriodUnderLoadAndItsRateLimitWhenIdle() {
    for (int block = 0; block < 16; block++) {
      cluster.write(block * 65536L, page(block, 65536));
    }
    int leader = cluster.leader();
    cluster.loop.advance(5 * SECOND); // a new pass has begun meanwhile and found sixteen blocks
    long before = cluster.servers[leader].scrubber().scrubbed();
    for (int i = 0; i < 10; i++) {
      cluster.read(0, 4096, SECOND / 10);
    }
    assertThat(cluster.servers[leader].scrubber().scrubbed() - before).isLessThanOrEqualTo(16);
    long begun = cluster.servers[leader].scrubber().passes();
    cluster.loop.advance(50 * SECOND);
    long passes = cluster.servers[leader].scrubber().passes() - begun;
    assertThat(passes).isBetween(9L, 10L);
  }

  @Test
  void operatorNeedNotWaitForThePeriod() {
    ScrubSettings[] choices = {new ScrubSettings(86_400_000, 1 << 20), ScrubSettings.OFF};
    for (ScrubSettings settings : choices) {
      VirtualCluster idle = new VirtualCluster(builder -> builder.scrub = settings);
      for (int block = 0; block < 16; block++) {
        idle.write(block * 65536L, page(block, 65536));
      }
      idle.settle();
      int node = idle.follower(0);
      Scrubber scrubber = idle.servers[node].scrubber();
      long passes = scrubber.passes();
      idle.rot(node, 15 * 65536L);
      idle.loop.advance(60 * SECOND);
      assertThat(scrubber.passes()).isEqualTo(passes);
      idle.links[node].send(new ScrubDisk(node));
      idle.loop.advance(SECOND / 50);
      assertThat(scrubber.progressPermille()).isLessThan(1000);
      idle.links[node].send(new ScrubDisk(node)); // does not restart the pass
      for (int i = 0; i < 20; i++) {
        idle.write(i * 4096L, page(i, 4096)); // client load does not slow it down
      }
      idle.loop.advance(SECOND);
      assertThat(scrubber.passes()).isEqualTo(passes + 1);
      assertThat(scrubber.progressPermille()).isEqualTo(1000);
      assertThat(idle.servers[node].metrics().repairedSectors()).isEqualTo(1);
      idle.loop.advance(60 * SECOND);
      assertThat(scrubber.passes()).isEqualTo(passes + 1);
    }
  }

  private ChunkReport.Health health(int node) {
    return cluster.servers[node].reports().getFirst().health();
  }
}
