package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK;
import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK_BYTES;
import static io.polarj.storage.chunkserver.VirtualCluster.NODES;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static io.polarj.storage.chunkserver.VirtualCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.ChangeMembers;
import io.polarj.storage.protocol.ChangeSnapshots;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.DeleteChunk;
import io.polarj.storage.protocol.DetachChunk;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.ReadRequest;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import io.polarj.storage.protocol.VolumeLabel;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.protocol.WriteRequest;
import io.polarj.storage.repair.ScrubSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Detaching a clone from its parent, so that the parent can be deleted. */
class DetachTest {
  private static final ChunkId CLONE = new ChunkId(5, 2);
  private static final int BLOCK = 65536;
  private final VirtualCluster cluster =
      new VirtualCluster(builder -> builder.scrub = new ScrubSettings(5_000, 1 << 20));
  private long sequence;

  /** Creates a clone of snapshot 1, writes to it, and returns its expected content. */
  private byte[] makeClone() {
    byte[] expected = new byte[(int) CHUNK_BYTES];
    for (int block = 0; block < 12; block++) {
      cluster.write((long) block * BLOCK, page(block, BLOCK));
      System.arraycopy(page(block, BLOCK), 0, expected, block * BLOCK, BLOCK);
    }
    assertThat(ask(cluster.leader(), snapshot(CHUNK, 1))).isEqualTo(Status.OK);
    cluster.write(0, page(77, BLOCK));
    cluster.settle();
    createClone();
    write(3 * BLOCK + 4096, page(50, 4096), expected);
    write(13 * BLOCK, page(51, BLOCK), expected);
    return expected;
  }

  private void createClone() {
    List<GroupMember> members = new ArrayList<>();
    for (int node = 1; node <= NODES; node++) {
      members.add(new GroupMember(node, VirtualCluster.address(node)));
    }
    for (int node = 1; node <= NODES; node++) {
      CreateChunk create =
          new CreateChunk(
              9,
              CLONE,
              CHUNK_BYTES,
              1,
              members,
              VolumeLabel.UNKNOWN,
              0,
              new CreateChunk.Origin(CHUNK, 1));
      assertThat(ask(node, create)).isEqualTo(Status.OK);
    }
    cluster.loop.advance(5 * SECOND);
  }

  private static ChangeSnapshots snapshot(ChunkId chunk, int number) {
    return new ChangeSnapshots(7, chunk, ChangeSnapshots.Action.TAKE, number, number);
  }

  private int leader() {
    for (int node = 1; node <= NODES; node++) {
      if (cluster.servers[node].replica(CLONE).status().serving()) {
        return node;
      }
    }
    throw new AssertionError("the clone has no leader");
  }

  private Status ask(int node, StorageMessage message) {
    cluster.answers.clear();
    cluster.links[node].send(message);
    cluster.loop.advance(SECOND / 10);
    assertThat(cluster.answers).hasSize(1);
    return ((ControlReply) cluster.answers.getFirst()).status();
  }

  private void write(int offset, byte[] payload, byte[] expected) {
    sequence++;
    cluster.answers.clear();
    cluster.links[leader()].send(
        new WriteRequest(CLONE, 1, 8, sequence, sequence, offset, payload));
    cluster.loop.advance(SECOND / 10);
    assertThat(((WriteReply) cluster.answers.getFirst()).status()).isEqualTo(Status.OK);
    System.arraycopy(payload, 0, expected, offset, payload.length);
  }

  private void assertContent(int snapshot, byte[] expected) {
    cluster.answers.clear();
    cluster.links[leader()].send(new ReadRequest(CLONE, 1, 0, (int) CHUNK_BYTES, snapshot));
    cluster.loop.advance(SECOND);
    ReadReply reply = (ReadReply) cluster.answers.getFirst();
    assertThat(reply.status()).as(reply.message()).isEqualTo(Status.OK);
    assertThat(Arrays.mismatch(reply.payload(), expected)).isEqualTo(-1);
  }

  private void detachAll() {
    for (int node = 1; node <= NODES; node++) {
      assertThat(ask(node, new DetachChunk(3, CLONE))).isEqualTo(Status.BUSY);
    }
    cluster.loop.advance(5 * SECOND);
    for (int node = 1; node <= NODES; node++) {
      assertThat(ask(node, new DetachChunk(4, CLONE))).isEqualTo(Status.OK);
    }
  }

  private void restartAll() {
    cluster.restartAll();
    cluster.loop.advance(10 * SECOND);
  }

  @Test
  void detachedCloneKeepsItsContentWithoutItsParent() {
    byte[] expected = makeClone();
    assertThat(ask(leader(), snapshot(CLONE, 1))).isEqualTo(Status.OK);
    byte[] before = expected.clone();
    write(5 * BLOCK, page(60, BLOCK), expected);
    assertThat(ask(1, new DeleteChunk(2, CHUNK, 1))).isEqualTo(Status.BUSY);
    detachAll();
    assertContent(0, expected);
    assertContent(1, before);
    for (int node = 1; node <= NODES; node++) {
      assertThat(ask(node, new DeleteChunk(2, CHUNK, 1))).isEqualTo(Status.OK);
    }
    cluster.loop.advance(5 * SECOND);
    assertContent(0, expected);
    assertContent(1, before);
    restartAll();
    assertContent(0, expected);
    assertContent(1, before);
    write(5 * BLOCK + 8192, page(61, 4096), expected);
    assertContent(0, expected);
    assertContent(1, before);
    cluster.loop.advance(20 * SECOND);
    for (int node = 1; node <= NODES; node++) {
      assertThat(cluster.servers[node].disk().replica(CHUNK)).isNull();
      assertThat(cluster.servers[node].reports().getFirst().health().divergent()).isZero();
      assertThat(cluster.servers[node].disk().freeBlocks())
          .as("13 blocks of the clone, one of them twice")
          .isEqualTo(cluster.servers[node].disk().totalBlocks() - 14);
    }
  }

  @Test
  void detachSurvivesACrashAtAnyTime() {
    byte[] expected = makeClone();
    for (int node = 1; node <= NODES; node++) {
      assertThat(ask(node, new DetachChunk(3, CLONE))).isEqualTo(Status.BUSY);
    }
    restartAll();
    assertContent(0, expected);
    for (int node = 1; node <= NODES; node++) {
      ask(node, new DetachChunk(4, CLONE));
    }
    cluster.loop.advance(5 * SECOND);
    cluster.settle(); // a checkpoint after the DETACH record
    for (int node = 1; node <= NODES; node++) {
      assertThat(ask(node, new DetachChunk(5, CLONE))).isEqualTo(Status.OK);
      assertThat(ask(node, new DeleteChunk(2, CHUNK, 1))).isEqualTo(Status.OK);
    }
    restartAll();
    assertContent(0, expected);
  }

  /** The node has no replica of the parent, so the clone's log alone is not enough. */
  @Test
  void replicaRebuiltOnAnotherNodeGetsTheClonesBaseData() {
    byte[] expected = makeClone();
    cluster.startSpare();
    CreateChunk create =
        new CreateChunk(
            9, CLONE, CHUNK_BYTES, 1, List.of(), VolumeLabel.UNKNOWN, 1, CreateChunk.Origin.NONE);
    assertThat(ask(VirtualCluster.SPARE, create)).isEqualTo(Status.OK);
    List<GroupMember> all =
        IntStream.rangeClosed(1, VirtualCluster.SPARE)
            .mapToObj(node -> new GroupMember(node, VirtualCluster.address(node)))
            .toList();
    cluster.links[leader()].send(
        new ChangeMembers(8, CLONE, all.subList(0, NODES), all.subList(NODES, all.size())));
    cluster.loop.advance(20 * SECOND);
    byte[][] found = new byte[1][];
    var blocks = cluster.servers[VirtualCluster.SPARE].disk().replica(CLONE).blocks();
    blocks.read(0, (int) CHUNK_BYTES, (bytes, error) -> found[0] = bytes);
    cluster.loop.run();
    assertThat(Arrays.mismatch(found[0], expected)).isEqualTo(-1);
  }

  /** Both replay their logs, possibly the clone first. It must not copy a stale block. */
  @Test
  void cloneOfUncheckpointedDataSurvivesARestart() {
    byte[] expected = new byte[(int) CHUNK_BYTES];
    for (int i = 0; i < 12; i++) {
      cluster.write(3 * BLOCK, page(i, 8192));
    }
    System.arraycopy(page(11, 8192), 0, expected, 3 * BLOCK, 8192);
    assertThat(ask(cluster.leader(), snapshot(CHUNK, 1))).isEqualTo(Status.OK);
    cluster.loop.advance(2 * SECOND);
    createClone();
    write(3 * BLOCK + 16384, page(50, 4096), expected);
    assertContent(0, expected);
    restartAll();
    assertContent(0, expected);
  }

  @Test
  void deletingACloneFreesTheBlocksThatOnlyItUsed() {
    makeClone();
    for (int block = 0; block < 12; block++) {
      cluster.write((long) block * BLOCK, page(100 + block, BLOCK));
    }
    assertThat(ask(cluster.leader(), snapshots(ChangeSnapshots.Action.DELETE)))
        .isEqualTo(Status.OK);
    cluster.loop.advance(SECOND);
    for (int node = 1; node <= NODES; node++) {
      assertThat(ask(node, new DeleteChunk(2, CLONE, Long.MAX_VALUE))).isEqualTo(Status.OK);
    }
    assertUsedBlocks(12);
  }

  @Test
  void restoreFreesTheBlocksThatItReplaces() {
    for (int block = 0; block < 12; block++) {
      cluster.write((long) block * BLOCK, page(block, BLOCK));
    }
    assertThat(ask(cluster.leader(), snapshot(CHUNK, 1))).isEqualTo(Status.OK);
    for (int block = 0; block < 12; block++) {
      cluster.write((long) block * BLOCK, page(100 + block, BLOCK));
    }
    cluster.links[cluster.leader()].send(snapshots(ChangeSnapshots.Action.RESTORE));
    cluster.loop.advance(5 * SECOND);
    assertUsedBlocks(24);
  }

  private static ChangeSnapshots snapshots(ChangeSnapshots.Action action) {
    return new ChangeSnapshots(7, CHUNK, action, 1, 1);
  }

  private void assertUsedBlocks(int count) {
    cluster.settle();
    cluster.settle(); // retired blocks are freed by the next checkpoint
    for (int node = 1; node <= NODES; node++) {
      var disk = cluster.servers[node].disk();
      assertThat(disk.totalBlocks() - disk.freeBlocks()).as("node %d", node).isEqualTo(count);
    }
  }
}
