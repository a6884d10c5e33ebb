package io.polarj.storage.chunkserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.ChangeSnapshots;
import io.polarj.storage.protocol.ChangeSnapshots.Action;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.ChunkRole;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.DiscardRequest;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.protocol.WriteRequest;
import io.polarj.storage.raft.RaftProbe;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** On disks that fill up, writes are refused in time and no replica stops for lack of a block. */
final class FullDiskTest {
  private static final int CHUNKS = 9;

  /** Concurrent writes per chunk, each to a new block. Together they exceed the free space. */
  private static final int AT_ONCE = 3;

  private static final int LEFT = 12;
  private static final int REWRITTEN = 16;
  private static final long CHUNK_BYTES = 8 << 20;
  private static final int PIECE = 64 << 10;

  private final VirtualCluster cluster =
      new VirtualCluster(builder -> {
        builder.reserveBlocks = 2;
        builder.bundleMicros = 2000;
        builder.raft = VirtualCluster.SHORT_LOG;
      });
  private long sequence;

  @Test
  void leadersThatFillTheSameDisksAtOnceLoseNothing() {
    fill();
    cluster.answers.clear();
    for (int chunk = 0; chunk < CHUNKS; chunk++) {
      for (int more = 0; more < AT_ONCE; more++) {
        write(id(chunk), CHUNK_BYTES / 2 + (long) more * PIECE);
      }
    }
    cluster.loop.advance(5 * VirtualCluster.SECOND);
    assertThat(cluster.answers)
        .hasSize(CHUNKS * AT_ONCE)
        .allSatisfy(answer ->
            assertThat(((WriteReply) answer).status())
                .isIn(Status.OK, Status.BUSY, Status.NO_SPACE));
    assertThat(cluster.answers)
        .anyMatch(answer -> ((WriteReply) answer).status() == Status.NO_SPACE);
    assertEveryGroupServes();

    for (int node = 1; node <= VirtualCluster.NODES; node++) {
      cluster.stop(node);
    }
    for (int node = 1; node <= VirtualCluster.NODES; node++) {
      cluster.start(node);
    }
    cluster.loop.advance(20 * VirtualCluster.SECOND);
    assertEveryGroupServes();
  }

  /** The restore frees each block that it replaces, so a few free blocks suffice. */
  @Test
  void restoreSucceedsWithLessFreeSpaceThanItRewrites() {
    overwriteAfterASnapshotAndFillTheDisks();
    assertThat(restore()).isEqualTo(Status.OK);
    cluster.loop.advance(10 * VirtualCluster.SECOND);
    for (int block = 0; block < REWRITTEN; block++) {
      assertThat(cluster.read((long) block * PIECE, PIECE, VirtualCluster.SECOND / 10).payload())
          .isEqualTo(VirtualCluster.page(block, PIECE));
    }
    assertReplicasHealthyAndCurrent();
  }

  @Test
  void restoreIsRefusedWhenAnotherSnapshotKeepsWhatItReplaces() {
    overwriteAfterASnapshotAndFillTheDisks();
    assertThat(change(Action.TAKE, 2, 2)).isEqualTo(Status.OK);
    assertThat(restore()).isEqualTo(Status.NO_SPACE);
    assertThat(cluster.read(0, PIECE, VirtualCluster.SECOND / 10).payload())
        .isEqualTo(VirtualCluster.page(100, PIECE));
  }

  /**
   * The discarded blocks come after the written ones in the chunk, but a copy must free them first.
   */
  @Test
  void memberThatComesBackToANearlyFullDiskCatchesUp() {
    make(id(0), 16 << 20);
    int block = 255;
    while (cluster.servers[1].disk().freeBlocks() > LEFT) {
      writeSuccessfully(id(0), block--);
    }
    cluster.settle();
    int away = leader(id(0)) % VirtualCluster.NODES + 1;
    cluster.stop(away);
    for (int i = 0; i < 30; i++) {
      sequence++;
      cluster.links[leader(id(0))].send(
          new DiscardRequest(id(0), 1, 8, sequence, sequence, (255L - i) * PIECE, PIECE, 0));
      cluster.loop.advance(VirtualCluster.SECOND / 5);
    }
    cluster.settle();
    for (int i = 0; i < 30; i++) {
      writeSuccessfully(id(0), i);
    }
    cluster.settle();
    cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED);
    cluster.start(away);
    cluster.loop.advance(60 * VirtualCluster.SECOND);
    assertThat(cluster.loop.reachedSince(RaftProbe.COPY_INSTALLED)).isPositive();
    assertReplicasHealthyAndCurrent();
    writeSuccessfully(id(0), 31);
  }

  private void writeSuccessfully(ChunkId chunk, int block) {
    cluster.answers.clear();
    write(chunk, (long) block * PIECE);
    cluster.loop.advance(VirtualCluster.SECOND / 5);
    assertThat(((WriteReply) cluster.answers.getFirst()).status()).isEqualTo(Status.OK);
  }

  private void overwriteAfterASnapshotAndFillTheDisks() {
    for (int block = 0; block < REWRITTEN; block++) {
      cluster.write((long) block * PIECE, VirtualCluster.page(block, PIECE));
    }
    assertThat(change(Action.TAKE, 1, 1)).isEqualTo(Status.OK);
    for (int block = 0; block < REWRITTEN; block++) {
      cluster.write((long) block * PIECE, VirtualCluster.page(100 + block, PIECE));
    }
    fill();
  }

  /** Creates chunks and fills the disks until few blocks are left. */
  private void fill() {
    createChunks();
    long filling = cluster.servers[1].disk().freeBlocks() - LEFT;
    for (int i = 0; i < filling; i++) {
      write(id(i % CHUNKS), (long) (i / CHUNKS) * PIECE);
      cluster.loop.advance(VirtualCluster.SECOND / 5);
    }
    assertThat(cluster.servers[1].disk().freeBlocks()).isEqualTo(LEFT);
  }

  private Status restore() {
    return change(Action.RESTORE, 1, 3);
  }

  private Status change(Action action, int snapshot, int number) {
    cluster.answers.clear();
    cluster.links[cluster.leader()].send(
        new ChangeSnapshots(7, VirtualCluster.CHUNK, action, snapshot, number));
    cluster.loop.advance(5 * VirtualCluster.SECOND);
    assertThat(cluster.answers).hasSize(1);
    return ((ControlReply) cluster.answers.getFirst()).status();
  }

  private void assertEveryGroupServes() {
    assertReplicasHealthyAndCurrent();
    for (int chunk = 0; chunk < CHUNKS; chunk++) {
      assertThat(leader(id(chunk))).as("leader of chunk %s", chunk).isPositive();
    }
  }

  private void assertReplicasHealthyAndCurrent() {
    for (int node = 1; node <= VirtualCluster.NODES; node++) {
      for (ChunkReport report : cluster.servers[node].reports()) {
        assertThat(report.role())
            .as("%s on node %s", report.chunk(), node)
            .isNotEqualTo(ChunkRole.FAILED);
        assertThat(report.appliedIndex()).isEqualTo(report.lastIndex());
      }
    }
  }

  private void createChunks() {
    for (int chunk = 0; chunk < CHUNKS; chunk++) {
      make(id(chunk), CHUNK_BYTES);
    }
    for (int chunk = 0; chunk < CHUNKS; chunk++) {
      int next = chunk % VirtualCluster.NODES + 1;
      cluster.servers[leader(id(chunk))].replica(id(chunk)).transfer(next, outcome -> {});
    }
    cluster.loop.advance(10 * VirtualCluster.SECOND);
  }

  private void make(ChunkId chunk, long bytes) {
    List<GroupMember> members = new ArrayList<>();
    for (int node = 1; node <= VirtualCluster.NODES; node++) {
      members.add(new GroupMember(node, VirtualCluster.address(node)));
    }
    for (int node = 1; node <= VirtualCluster.NODES; node++) {
      cluster.links[node].send(new CreateChunk(100 + node, chunk, bytes, 1, members));
    }
    cluster.loop.advance(3 * VirtualCluster.SECOND);
  }

  private void write(ChunkId chunk, long offset) {
    sequence++;
    byte[] page = VirtualCluster.page((int) sequence, PIECE);
    cluster.links[leader(chunk)].send(new WriteRequest(chunk, 1, 8, sequence, 1, offset, page));
  }

  private static ChunkId id(int chunk) {
    return new ChunkId(9, chunk);
  }

  private int leader(ChunkId chunk) {
    for (int wait = 0; wait < 100 && serving(chunk) == 0; wait++) {
      cluster.loop.advance(VirtualCluster.SECOND / 10);
    }
    return serving(chunk);
  }

  private int serving(ChunkId chunk) {
    for (int node = 1; node <= VirtualCluster.NODES; node++) {
      if (cluster.servers[node] != null
          && cluster.servers[node].replica(chunk).status().serving()) {
        return node;
      }
    }
    return 0;
  }
}
