package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static io.polarj.storage.chunkserver.VirtualCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.protocol.WriteRequest;
import io.polarj.storage.raft.RaftProbe;
import io.polarj.storage.raft.replica.ReplicaStatus;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * One disk is full, and its group has continued without it. After clients discard enough, its
 * replica catches up, although there are no more writes and the other logs still hold its missing
 * entries.
 */
final class FullFollowerTest {
  private static final int BLOCK = 64 << 10;

  /** The free blocks on the full disk. */
  private static final int LEFT = 2;

  private static final ChunkId ELSEWHERE = new ChunkId(9, 0);

  private final VirtualCluster cluster =
      new VirtualCluster(builder -> {
        builder.reserveBlocks = LEFT;
        builder.raft = VirtualCluster.SHORT_LOG.with(raft -> raft.retainedEntries = 1000);
      });

  private int full;

  /** Another chunk fills a follower's disk. The follower is then stopped and misses writes. */
  @BeforeEach
  void fillOneDisk() {
    full = cluster.follower(0);
    GroupMember alone = new GroupMember(full, VirtualCluster.address(full));
    cluster.links[full].send(new CreateChunk(50, ELSEWHERE, 16 << 20, 1, List.of(alone)));
    cluster.loop.advance(5 * SECOND);
    for (int block = 0; cluster.servers[full].disk().freeBlocks() > LEFT; block++) {
      cluster.answers.clear();
      cluster.links[full].send(
          new WriteRequest(
              ELSEWHERE, 1, 9, block + 1, 1, (long) block * BLOCK, page(block, BLOCK)));
      cluster.loop.advance(SECOND / 10);
      assertThat(((WriteReply) cluster.answers.getFirst()).status()).isEqualTo(Status.OK);
    }
    cluster.settle();
    cluster.stop(full);
    cluster.loop.advance(SECOND); // until the leader disregards its free space
  }

  /** A new leader's followers accept earlier committed entries regardless of free space. */
  @Test
  void logThatHoldsMoreThanFitsIsReplacedByACopy() {
    write(0, 2 * LEFT);
    int leader = cluster.leader();
    int next = cluster.follower(0);
    cluster.servers[leader].replica(CHUNK).transfer(next, outcome -> {});
    cluster.loop.advance(5 * SECOND);
    cluster.start(full);
    cluster.loop.advance(5 * SECOND);
    assertThat(status(full).committed()).isEqualTo(status(cluster.leader()).committed());
    assertStalled();

    discard(1, 2 * LEFT);
    assertCatchesUp();
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_IN_PLACE_OF_LOG)).isPositive();
  }

  @Test
  void entriesThatWereRefusedAreReplacedByACopy() {
    write(0, 2 * LEFT);
    cluster.start(full);
    cluster.loop.advance(5 * SECOND);
    assertThat(cluster.loop.reachedSince(RaftProbe.NO_ROOM_FOR_ENTRY)).isPositive();
    assertStalled();

    discard(1, 2 * LEFT);
    assertCatchesUp();
  }

  /** The first entry is rejected. The second overlaps it and reserves all free blocks. */
  @Test
  void spaceReservedForEntriesIsAvailableToTheCopy() {
    cluster.write(0, page(1, (LEFT + 1) * BLOCK));
    cluster.write((long) LEFT * BLOCK + BLOCK / 2, page(2, (LEFT - 1) * BLOCK));
    write(2 * LEFT, 2 * LEFT + 1);
    cluster.start(full);
    cluster.loop.advance(5 * SECOND);
    assertThat(cluster.servers[full].disk().freeBlocks()).isZero();
    assertStalled();

    discard(0, 2 * LEFT);
    assertCatchesUp();
  }

  private void write(int from, int to) {
    for (int block = from; block < to; block++) {
      cluster.write((long) block * BLOCK, page(block, BLOCK));
    }
  }

  private void discard(int from, int to) {
    WriteReply reply = cluster.discard((long) from * BLOCK, (to - from) * BLOCK);
    assertThat(reply.status()).isEqualTo(Status.OK);
  }

  private ReplicaStatus status(int node) {
    return cluster.servers[node].replica(CHUNK).status();
  }

  private void assertStalled() {
    long before = status(full).applied();
    cluster.loop.advance(20 * SECOND);
    assertThat(status(full).applied())
        .isEqualTo(before)
        .isLessThan(status(cluster.leader()).applied());
  }

  private void assertCatchesUp() {
    cluster.loop.advance(15 * SECOND);
    assertThat(status(full).applied()).isEqualTo(status(cluster.leader()).applied());
    var blocks = cluster.servers[full].disk().replica(CHUNK).blocks();
    for (long offset = 0; offset < VirtualCluster.CHUNK_BYTES; offset += BLOCK) {
      byte[][] found = new byte[1][];
      blocks.read(offset, BLOCK, (bytes, error) -> found[0] = bytes);
      cluster.loop.run();
      assertThat(found[0])
          .as("block at %d", offset)
          .isEqualTo(cluster.read(offset, BLOCK, SECOND / 10).payload());
    }
  }
}
