package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.DeleteChunk;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.ReadRequest;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.raft.replica.RaftReplica;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class QuiescenceTest {
  private VirtualCluster cluster = new VirtualCluster(builder -> builder.quiesceMillis = 500);

  private List<RaftReplica> replicas() {
    return Arrays.stream(cluster.servers)
        .filter(Objects::nonNull)
        .map(server -> server.replica(CHUNK))
        .filter(Objects::nonNull)
        .toList();
  }

  private void assertStaysQuiescent() {
    cluster.loop.advance(3 * SECOND);
    for (int i = 0; i < 100; i++) {
      assertThat(replicas()).allMatch(RaftReplica::quiescent);
      cluster.loop.advance(SECOND / 20);
    }
  }

  private void assertLeaderWithinASecond() {
    cluster.loop.advance(SECOND);
    assertThat(replicas()).filteredOn(replica -> replica.status().serving()).hasSize(1);
  }

  @Test
  void requestsWakeTheGroupWithoutAnElection() {
    long term = replicas().getFirst().status().term();
    assertStaysQuiescent();
    cluster.write(0, VirtualCluster.page(1, 4096));
    assertStaysQuiescent();
    assertThat(cluster.read(0, 4096, SECOND / 1000).status()).isEqualTo(Status.OK);
    assertStaysQuiescent();
    assertThat(replicas()).allMatch(replica -> replica.status().term() == term);
  }

  @Test
  void stoppedLeaderIsReplacedAndCatchesUpWhenItReturns() {
    int leader = cluster.leader();
    cluster.stop(leader);
    assertLeaderWithinASecond();
    cluster.write(0, VirtualCluster.page(1, 4096));
    assertStaysQuiescent();
    cluster.start(leader);
    assertStaysQuiescent();
    assertThat(replicas()).allMatch(replica -> replica.applied() == 1);
  }

  @Test
  void deletedLeaderIsReplacedAlthoughItsNodeRuns() {
    cluster.links[cluster.leader()].send(new DeleteChunk(9, CHUNK, Long.MAX_VALUE));
    assertLeaderWithinASecond();
    assertStaysQuiescent();
  }

  @Test
  void leaderOnAFailedDiskIsReplaced() {
    cluster.servers[cluster.leader()].disk().fail(new IOException("injected"));
    assertLeaderWithinASecond();
  }

  @Test
  void quiescentLeaderHasNoLease() {
    int leader = cluster.leader();
    cluster.stop(cluster.follower(0));
    cluster.stop(cluster.follower(0));
    cluster.answers.clear();
    cluster.links[leader].send(new ReadRequest(CHUNK, 1, 0, 4096));
    cluster.loop.advance(2 * SECOND);
    assertThat(((ReadReply) cluster.answers.getFirst()).status()).isEqualTo(Status.NOT_LEADER);
  }

  @Test
  void leaderWithoutAMajorityStepsDown() {
    cluster.stop(cluster.follower(0));
    cluster.stop(cluster.follower(0));
    cluster.loop.advance(SECOND);
    assertThat(replicas()).noneMatch(RaftReplica::leads);
  }

  @Test
  void memberThatIgnoresOffersKeepsTheHeartbeatsRunning() {
    for (int node = 1; node <= VirtualCluster.NODES; node++) {
      int older = node;
      cluster =
          new VirtualCluster(builder -> builder.quiesceMillis = builder.node == older ? 0 : 1);
      assertThat(replicas()).noneMatch(RaftReplica::quiescent);
    }
  }

  @Test
  void manyGroupsStartGraduallyAndAllGetALeader() {
    int count = 300;
    cluster = new VirtualCluster(8 << 20, 2 << 20, builder -> builder.quiesceMillis = 500);
    List<ChunkId> chunks = IntStream.range(0, count).mapToObj(i -> new ChunkId(5, i)).toList();
    List<GroupMember> members = replicas().getFirst().members().voters();
    for (GroupMember member : members) {
      chunks.forEach(chunk ->
          cluster.links[member.node()].send(new CreateChunk(1, chunk, 1 << 20, 1, members)));
    }
    cluster.loop.advance(SECOND / 100);
    assertThat(chunks).anyMatch(chunk -> cluster.servers[1].replica(chunk).quiescent());
    cluster.loop.advance(10 * SECOND);
    cluster.stop(3);
    cluster.loop.advance(10 * SECOND);
    for (ChunkId chunk : chunks) {
      assertThat(List.of(cluster.servers[1].replica(chunk), cluster.servers[2].replica(chunk)))
          .allMatch(RaftReplica::quiescent)
          .anyMatch(RaftReplica::leads);
    }
  }
}
