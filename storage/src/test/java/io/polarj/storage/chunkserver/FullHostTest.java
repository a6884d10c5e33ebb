package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK;
import static io.polarj.storage.chunkserver.VirtualCluster.NODES;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static io.polarj.storage.chunkserver.VirtualCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.disk.NoSpaceException;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.repair.ScrubSettings;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The file system that holds all three disks fills up, and later has free space again. */
class FullHostTest {
  private static final int BLOCK = 65536;
  private final VirtualCluster cluster =
      new VirtualCluster(builder -> builder.scrub = ScrubSettings.OFF);

  @Test
  void allocatingWritesAreRefusedUntilTheHostHasSpace() {
    cluster.write(0, page(1, BLOCK));
    cluster.settle();
    cluster.host.takeAway(cluster.host.freeBytes() - (32 << 20));
    cluster.loop.advance(SECOND / 10);
    WriteReply refused = writeNew(1);
    assertThat(refused.status()).isEqualTo(Status.NO_SPACE);
    assertThat(cluster.servers[cluster.leader()].metrics().events())
        .containsEntry("no_space", 1L)
        .containsEntry("leader_serves", 1L);
    allAre(DiskState.FULL);
    assertThat(cluster.servers[1].disk().describeFullness())
        .contains("/small, which holds the disk, has 32 MiB left");
    cluster.write(4096, page(2, 8192));
    same(cluster.read(4096, 8192, SECOND / 10).payload(), page(2, 8192));

    cluster.host.takeAway(-(1L << 30));
    cluster.loop.advance(SECOND / 10);
    allAre(DiskState.HEALTHY);
    assertThat(writeNew(1).status()).isEqualTo(Status.OK);
    cluster.settle();
    assertThat(cluster.host.refusals()).isZero();
  }

  @Test
  void discardedBlocksAreReusedOnAFullHost() {
    for (int block = 0; block < 12; block++) {
      cluster.write((long) block * BLOCK, page(block, BLOCK));
    }
    assertThat(cluster.discard(0, 10 * BLOCK).status()).isEqualTo(Status.OK);
    cluster.settle();
    cluster.host.takeAway(cluster.host.freeBytes());
    cluster.loop.advance(SECOND / 10);
    assertThat(cluster.servers[1].disk().freeBlocks()).isEqualTo(10);
    for (int block = 0; block < 6; block++) {
      assertThat(writeNew(block).status()).isEqualTo(Status.OK);
    }
    cluster.settle();
    assertThat(cluster.host.refusals()).isZero();
    assertThat(writeNew(7).status()).isEqualTo(Status.NO_SPACE);
  }

  @Test
  void blockWithoutHostSpaceWaitsInMemoryAndInTheLog() {
    cluster.write(0, page(1, BLOCK));
    cluster.settle();
    long taken = cluster.host.freeBytes();
    cluster.host.takeAway(taken);
    cluster.host.pretend(taken);
    cluster.write(BLOCK, page(2, BLOCK));
    cluster.write(2 * BLOCK, page(3, 16384));
    cluster.write(0, page(4, 4096));
    for (int node = 1; node <= NODES; node++) {
      cluster.servers[node].disk().sync(error -> assertThat(error).isNull());
    }
    cluster.loop.advance(3 * SECOND);
    allAre(DiskState.FULL);
    assertThat(cluster.host.refusals()).isPositive();
    assertThat(writeNew(5).status()).isEqualTo(Status.NO_SPACE);
    cluster.write(BLOCK + 4096, page(5, 4096)); // overwrites part of a waiting block
    assertThat(cluster.discard(2 * BLOCK, BLOCK).status()).isEqualTo(Status.OK);

    int restarted = cluster.follower(0);
    cluster.stop(restarted);
    cluster.start(restarted);
    cluster.loop.advance(5 * SECOND);
    same(cluster.read(BLOCK, 4096, SECOND / 10).payload(), page(2, 4096));

    cluster.host.takeAway(-taken);
    cluster.host.pretend(0);
    cluster.settle();
    allAre(DiskState.HEALTHY);
    for (int node = 1; node <= NODES; node++) {
      assertThat(cluster.servers[node].disk().dirtyBytes()).isZero();
      byte[] expected = page(2, BLOCK);
      System.arraycopy(page(5, 4096), 0, expected, 4096, 4096);
      same(cluster.raw(node, BLOCK, BLOCK), expected);
      same(cluster.raw(node, 0, 4096), page(4, 4096));
      assertThat(cluster.servers[node].disk().replica(CHUNK).blocks().isAllocated(2)).isFalse();
    }
    assertThat(writeNew(5).status()).isEqualTo(Status.OK);
  }

  @Test
  void walWriteThatRunsOutOfSpaceFailsTheDisk() {
    cluster.write(0, page(1, 4096));
    cluster.settle();
    cluster.host.takeAway(cluster.host.freeBytes());
    cluster.host.copyOnWrite();
    cluster.answers.clear();
    cluster.writeSlowly(0, page(2, 4096), SECOND);
    assertThat(cluster.answers)
        .noneMatch(answer -> answer instanceof WriteReply reply && reply.status() == Status.OK);
    int leader = failed();
    assertThat(cluster.servers[leader].disk().failure()).isInstanceOf(NoSpaceException.class);
  }

  private int failed() {
    for (int node = 1; node <= NODES; node++) {
      if (cluster.servers[node].diskState() == DiskState.FAILED) {
        return node;
      }
    }
    throw new AssertionError("no disk has failed");
  }

  private WriteReply writeNew(int block) {
    cluster.answers.clear();
    cluster.writeSlowly((long) block * BLOCK, page(block, BLOCK), SECOND / 10);
    assertThat(cluster.answers).hasSize(1);
    return (WriteReply) cluster.answers.getFirst();
  }

  private void allAre(DiskState state) {
    for (int node = 1; node <= NODES; node++) {
      assertThat(cluster.servers[node].diskState()).as("node %d", node).isEqualTo(state);
    }
  }

  private static void same(byte[] found, byte[] expected) {
    assertThat(Arrays.mismatch(found, expected)).isEqualTo(-1);
  }

  @Test
  void disksOnOneFileSystemReportAShareOfItsFreeSpace() {
    VirtualCluster shared =
        new VirtualCluster(builder -> builder.disk = builder.disk.withHostSharers(NODES));
    shared.host.takeAway(shared.host.freeBytes() - (64 << 20) - 30 * BLOCK);
    shared.loop.advance(SECOND / 10);
    assertThat(shared.servers[1].disk().freeBlocks()).isEqualTo(30);
    assertThat(shared.servers[1].disk().freeShareBlocks()).isEqualTo(10);
  }
}
