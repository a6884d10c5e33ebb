package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.NODES;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.random.RandomStream;
import io.polarj.storage.block.ChunkBlocks;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.ScrubDisk;
import io.polarj.storage.repair.ScrubSettings;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Work on a chunk of 1 TiB skips its empty parts, and misses none of its data. */
final class SparseChunkTest {
  private static final ChunkId LARGE = new ChunkId(9, 0);
  private static final long BYTES = 1L << 40;
  private static final long BLOCK = 64 << 10;

  private final VirtualCluster cluster =
      new VirtualCluster(builder -> builder.scrub = ScrubSettings.OFF);
  private final RandomStream random = new RandomStream(3);

  @BeforeEach
  void createChunk() {
    List<GroupMember> members =
        IntStream.rangeClosed(1, NODES)
            .mapToObj(node -> new GroupMember(node, VirtualCluster.address(node)))
            .toList();
    members.forEach(
        member -> cluster.links[member.node()].send(new CreateChunk(77, LARGE, BYTES, 1, members)));
    cluster.loop.advance(10 * SECOND);
  }

  @Test
  void comparisonFindsBlocksThatOnlyOneMemberHas() {
    assertThat(divergentAfterScrub()).isZero();
    assertThat(cluster.copies.comparedBlocks).as("one per follower of two chunks").isEqualTo(4);
    for (int i = 0; i < 12; i++) {
      writeAnywhere(1 + i % NODES);
    }
    assertThat(divergentAfterScrub()).isEqualTo(12);
    assertThat(cluster.copies.comparedBlocks).isLessThan(2 * 14 * 256);

    for (int node = 1; node <= NODES; node++) {
      blocks(node).discard(0, BYTES, error -> {});
    }
    assertThat(divergentAfterScrub()).isZero();
  }

  @Test
  void searchForDataAgreesWithASortedSet() {
    TreeSet<Long> written = new TreeSet<>(List.of(BYTES));
    for (int round = 0; round < 100; round++) {
      written.add(writeAnywhere(1));
      long from = randomOffset();
      long end = Math.min(BYTES, from + BYTES / 16);
      blocks(1).discard(from, end - from, error -> {});
      written.subSet(from, end).clear();
      long at = randomOffset();
      assertThat(blocks(1).nextWritten(at)).isEqualTo(written.ceiling(at));
      assertThat(blocks(1).allocatedBlocks()).isEqualTo(written.size() - 1);
    }
  }

  private long randomOffset() {
    return random.nextLong(BYTES / BLOCK) * BLOCK;
  }

  private long writeAnywhere(int node) {
    long offset = randomOffset();
    blocks(node).write(offset, VirtualCluster.page(1, 4096), error -> {});
    return offset;
  }

  private ChunkBlocks blocks(int node) {
    return cluster.servers[node].disk().replica(LARGE).blocks();
  }

  private long divergentAfterScrub() {
    for (int node = 1; node <= NODES; node++) {
      cluster.links[node].send(new ScrubDisk(node));
    }
    cluster.loop.advance(2 * SECOND);
    return IntStream.rangeClosed(1, NODES)
        .mapToLong(node -> cluster.servers[node].reports().getLast().health().divergent())
        .sum();
  }
}
