package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.GroupMember;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A planned stop of a ChunkServer, in virtual time. */
@NullMarked
final class DepartureTest {
  private static final long LIMIT = 5 * SECOND;

  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void everyChunkHasAnotherLeaderWhenTheNodeStops(int quiesceMillis) {
    VirtualCluster cluster =
        new VirtualCluster(8 << 20, 1 << 20, builder -> builder.quiesceMillis = quiesceMillis);
    List<GroupMember> members = cluster.servers[1].replica(CHUNK).members().voters();
    List<ChunkId> chunks = IntStream.range(0, 48).mapToObj(i -> new ChunkId(99, i)).toList();
    for (GroupMember member : members) {
      chunks.forEach(chunk ->
          cluster.links[member.node()].send(new CreateChunk(1, chunk, 1 << 20, 1, members)));
    }
    cluster.loop.advance(3 * SECOND);
    for (int node = 1; node <= VirtualCluster.NODES; node++) {
      ChunkServer leaving = cluster.servers[node];
      assertThat(chunks).anyMatch(chunk -> leaving.replica(chunk).leads());
      depart(cluster, node);
      assertThat(chunks)
          .allMatch(chunk ->
              Arrays.stream(cluster.servers)
                  .filter(Objects::nonNull)
                  .anyMatch(server -> server.replica(chunk).status().serving()));
      cluster.start(node);
      cluster.loop.advance(SECOND);
    }
  }

  @Test
  void aChunkThatIsBalancedBackIsTransferredAgain() {
    VirtualCluster cluster = new VirtualCluster(_ -> {});
    int leaving = cluster.leader();
    AtomicBoolean done = new AtomicBoolean();
    cluster.servers[leaving].handOverLeadership(LIMIT, () -> done.set(true));
    cluster.loop.advance(SECOND / 20);
    int successor = cluster.leader();
    assertThat(successor).isNotEqualTo(leaving);
    assertThat(done).isFalse();
    long term = cluster.servers[successor].replica(CHUNK).status().term();
    cluster.servers[successor].replica(CHUNK).transfer(leaving, _ -> {});
    cluster.loop.advance(SECOND);
    assertThat(done).isTrue();
    assertThat(cluster.leader()).isNotEqualTo(leaving);
    assertThat(cluster.servers[leaving].replica(CHUNK).status().term()).isGreaterThan(term);
  }

  @Test
  void theLastNodeDoesNotWaitForItsLimit() {
    VirtualCluster cluster = new VirtualCluster(_ -> {});
    int leader = cluster.leader();
    cluster.stop(cluster.follower(0));
    cluster.stop(cluster.follower(0));
    assertThat(depart(cluster, leader)).isLessThan(LIMIT / 4);
  }

  /** Returns the nanoseconds until the node has stopped. */
  private static long depart(VirtualCluster cluster, int node) {
    long startNanos = cluster.loop.clock().nanoTime();
    AtomicBoolean done = new AtomicBoolean();
    cluster.servers[node].handOverLeadership(LIMIT, () -> done.set(true));
    for (int step = 0; step < 1000 && !done.get(); step++) {
      cluster.loop.advance(LIMIT / 500);
    }
    assertThat(done).isTrue();
    cluster.stop(node);
    return cluster.loop.clock().nanoTime() - startNanos;
  }
}
