package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.NODES;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static io.polarj.storage.chunkserver.VirtualCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.block.BlockTable;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.WriteReply;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Block metadata takes memory only for written blocks, and is bounded. */
final class BlockMemoryTest {
  private static final int BLOCK = 64 << 10;
  private static final long LARGE_CHUNK_BYTES = 1L << 40;

  /** Per server. A full block map would take 192 MiB for each chunk. */
  private static final int CHUNKS = 15;

  @Test
  void unwrittenLargeChunksTakeNoMemory() {
    VirtualCluster cluster = new VirtualCluster(builder -> {});
    for (int replica = 0; replica < CHUNKS * NODES; replica++) {
      int node = replica % NODES + 1;
      List<GroupMember> alone = List.of(new GroupMember(node, VirtualCluster.address(node)));
      cluster.answers.clear();
      cluster.links[node].send(
          new CreateChunk(replica, new ChunkId(9, replica), LARGE_CHUNK_BYTES, 1, alone));
      cluster.loop.advance(SECOND / 10);
      assertThat(((ControlReply) cluster.answers.getFirst()).status()).isEqualTo(Status.OK);
    }
  }

  @Test
  void diskIsFullWhenBlockMemoryIsExhausted() {
    int blocks = 12;
    VirtualCluster cluster =
        new VirtualCluster(builder ->
            builder.disk =
                builder.disk.withBlockMemory((long) blocks * BlockTable.MEMORY_PER_BLOCK));
    int written = 0;
    Status last = Status.OK;
    while (last == Status.OK && written <= blocks) {
      cluster.answers.clear();
      cluster.writeSlowly((long) written * BLOCK, page(written, BLOCK), SECOND / 10);
      last = ((WriteReply) cluster.answers.getFirst()).status();
      written += last == Status.OK ? 1 : 0;
    }
    assertThat(last).isEqualTo(Status.NO_SPACE);
    assertThat(written).isBetween(1, blocks);
    for (int node = 1; node <= NODES; node++) {
      assertThat(cluster.servers[node].diskState()).isEqualTo(DiskState.FULL);
      assertThat(cluster.servers[node].disk().describeFullness())
          .contains("give the host more memory");
      assertThat(cluster.servers[node].disk().totalBlocks()).isEqualTo(blocks);
    }
    assertThat(cluster.read(0, BLOCK, SECOND / 10).payload()).isEqualTo(page(0, BLOCK));
  }
}
