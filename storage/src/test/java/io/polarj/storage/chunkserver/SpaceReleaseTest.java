package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK_BYTES;
import static io.polarj.storage.chunkserver.VirtualCluster.NODES;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static io.polarj.storage.chunkserver.VirtualCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.random.RandomStream;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.repair.ScrubSettings;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Unused blocks, and only those, are released to the host file system. */
@Tag("slow")
class SpaceReleaseTest {
  private static final int BLOCK = 65536;
  private static final int BLOCKS = (int) (CHUNK_BYTES / BLOCK);

  @Test
  void discardedBlocksAreReleasedToTheHostOnceIdle() {
    VirtualCluster cluster = new VirtualCluster(builder -> builder.scrub = ScrubSettings.OFF);
    cluster.loop.advance(200 * SECOND);
    for (int block = 0; block < BLOCKS; block++) {
      cluster.write((long) block * BLOCK, page(block, BLOCK));
    }
    cluster.settle();
    final long before = cluster.host.freeBytes();
    assertThat(cluster.discard(BLOCK, 8 * BLOCK).status()).isEqualTo(Status.OK);
    cluster.settle();
    assertThat(cluster.host.freeBytes()).isEqualTo(before);
    cluster.loop.advance(200 * SECOND);
    assertThat(cluster.host.freeBytes()).isEqualTo(before + NODES * 8L * BLOCK);
    assertThat(cluster.read(0, BLOCK, SECOND / 10).payload()).isEqualTo(page(0, BLOCK));
    assertThat(cluster.read(BLOCK, 8 * BLOCK, SECOND / 10).payload()).containsOnly(0);
    cluster.write(BLOCK, page(77, BLOCK));
    cluster.settle();
    assertThat(cluster.read(BLOCK, BLOCK, SECOND / 10).payload()).isEqualTo(page(77, BLOCK));
  }

  @Test
  void idleDiskReleasesDiscardedBlocksWithoutFurtherWrites() {
    VirtualCluster cluster = filledCluster();
    long before = cluster.host.freeBytes();

    cluster.discard(0, BLOCKS * BLOCK);
    cluster.loop.advance(130 * SECOND);

    assertThat(cluster.host.freeBytes()).isEqualTo(before + NODES * CHUNK_BYTES);
  }

  @Test
  void orderlyStopReleasesWhatWasJustDiscarded() {
    VirtualCluster cluster = filledCluster();
    long before = cluster.host.freeBytes();

    cluster.discard(0, BLOCKS * BLOCK);
    for (int node : List.of(cluster.leader(), cluster.follower(0), cluster.follower(1))) {
      cluster.servers[node].releaseSpace(() -> cluster.stop(node));
      cluster.loop.advance(SECOND / 2);
      assertThat(cluster.servers[node]).isNull();
    }

    assertThat(cluster.host.freeBytes()).isEqualTo(before + NODES * CHUNK_BYTES);
  }

  /** Another program has taken the last byte of the host. */
  @Test
  void fullHostAllowsTheSmallWriteAndTheDiscardOfADeletion() {
    VirtualCluster cluster =
        new VirtualCluster(68 << 20, builder -> builder.scrub = ScrubSettings.OFF);
    cluster.write(0, page(1, 2 * BLOCK));
    cluster.write(2 * BLOCK, page(2, 2 * BLOCK));
    cluster.settle();
    cluster.host.takeAway(cluster.host.freeBytes());
    cluster.loop.advance(SECOND);

    assertThat(tryWrite(cluster, 8 * BLOCK, 16 << 10)).isEqualTo(Status.NO_SPACE);
    assertThat(tryWrite(cluster, 8 * BLOCK, 4096)).isEqualTo(Status.OK);
    assertThat(cluster.discard(0, 4 * BLOCK).status()).isEqualTo(Status.OK);
    cluster.loop.advance(10 * SECOND);

    for (int node = 1; node <= NODES; node++) {
      assertThat(cluster.servers[node].disk().dirtyBytes()).isZero();
      assertThat(cluster.servers[node].disk().hasDiscardedBlocks()).isFalse();
    }
    assertThat(cluster.read(8 * BLOCK, 4096, SECOND / 10).payload()).isEqualTo(page(3, 4096));
    assertThat(IntStream.range(9, BLOCKS).mapToObj(block -> tryWrite(cluster, block * BLOCK, 4096)))
        .as("the reserve is bounded")
        .endsWith(Status.NO_SPACE);
  }

  private static Status tryWrite(VirtualCluster cluster, int offset, int length) {
    cluster.answers.clear();
    cluster.writeSlowly(offset, page(3, length), SECOND / 10);
    return ((WriteReply) cluster.answers.getFirst()).status();
  }

  private static VirtualCluster filledCluster() {
    VirtualCluster cluster = new VirtualCluster(builder -> builder.scrub = ScrubSettings.OFF);
    for (int block = 0; block < BLOCKS; block++) {
      cluster.write((long) block * BLOCK, page(block, BLOCK));
    }
    cluster.settle();
    return cluster;
  }

  @Test
  void blocksStayFreeOnAHostWithoutHolePunching() {
    VirtualCluster cluster = new VirtualCluster(builder -> builder.scrub = ScrubSettings.OFF);
    cluster.host.keepSpace();
    long free = cluster.servers[1].disk().freeBlocks();
    cluster.loop.advance(200 * SECOND);
    assertThat(cluster.servers[1].disk().freeBlocks()).isEqualTo(free);
    assertThat(cluster.servers[1].metrics().events()).doesNotContainKey("space_given_back");
    cluster.write(0, page(1, BLOCK));
  }

  @Test
  void reusedBlocksAreNeverReleasedWhileInUse() {
    VirtualCluster cluster =
        new VirtualCluster(builder -> {
          builder.scrub = ScrubSettings.OFF;
          builder.disk = builder.disk.withIdleMillis(100);
        });
    // On a nearly full host, recently freed blocks are reused first.
    cluster.host.takeAway(cluster.host.freeBytes() - (69 << 20));
    RandomStream random = new RandomStream(7);
    int[] content = new int[BLOCKS];
    for (int round = 1; round <= 400; round++) {
      int block = random.nextInt(BLOCKS);
      if (random.chance(0.5)) {
        cluster.write((long) block * BLOCK, page(round, BLOCK));
        content[block] = round;
      } else {
        assertThat(cluster.discard((long) block * BLOCK, BLOCK).status()).isEqualTo(Status.OK);
        content[block] = 0;
      }
      if (random.chance(0.3)) {
        cluster.settle();
      }
      cluster.loop.advance(random.nextLong(SECOND / 4));
    }
    cluster.settle(); // so that the reads come from the disks
    for (int block = 0; block < BLOCKS; block++) {
      byte[] expected = content[block] == 0 ? new byte[BLOCK] : page(content[block], BLOCK);
      assertThat(cluster.read((long) block * BLOCK, BLOCK, SECOND / 10).payload())
          .isEqualTo(expected);
    }
    assertThat(cluster.servers[1].metrics().events().get("space_given_back")).isGreaterThan(20);
  }
}
