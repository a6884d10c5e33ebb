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
 * One disk is full, and the group went on without it. Once clients have given enough back the
 * replica there catches up, though nothing is written any more and the others' logs reach back to
 * where it is.
 */
final class FullFollowerTest {
  private static final int BLOCK = 64 << 10;

  /** Blocks that the full disk has left. */
  private static final int LEFT = 2;

  private static final ChunkId ELSEWHERE = new ChunkId(9, 0);

  private final VirtualCluster cluster =
      new VirtualCluster(draft -> {
        draft.reserveBlocks = LEFT;
        draft.raft = VirtualCluster.SHORT_LOG.with(raft -> raft.retainedEntries = 1000);
      });

  private int full;

  /** Something else fills the disk of a follower, which then misses what the others write. */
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
    cluster.loop.advance(SECOND); // so long a leader minds what is free there
  }

  /** The next leader's followers take what was decided before, whatever room there is. */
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
    assertStandsStill();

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
    assertStandsStill();

    discard(1, 2 * LEFT);
    assertCatchesUp();
  }

  /** The second entry overlaps the first, which is refused, and has all that is free set aside. */
  @Test
  void roomSetAsideForEntriesIsThereForTheCopy() {
    cluster.write(0, page(1, (LEFT + 1) * BLOCK));
    cluster.write((long) LEFT * BLOCK + BLOCK / 2, page(2, (LEFT - 1) * BLOCK));
    write(2 * LEFT, 2 * LEFT + 1);
    cluster.start(full);
    cluster.loop.advance(5 * SECOND);
    assertThat(cluster.servers[full].disk().freeBlocks()).isZero();
    assertStandsStill();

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

  private void assertStandsStill() {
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
