package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK;
import static io.polarj.storage.chunkserver.VirtualCluster.NODES;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static io.polarj.storage.chunkserver.VirtualCluster.SPARE;
import static io.polarj.storage.chunkserver.VirtualCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.AcceptLoss;
import io.polarj.storage.protocol.ChangeMembers;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.GroupTerm;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.ReadRequest;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import io.polarj.storage.protocol.VolumeLabel;
import io.polarj.storage.raft.replica.ReplicaStatus;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A chunk that has permanently lost its majority continues on the surviving replica. */
class AcceptLossTest {
  private final VirtualCluster cluster = new VirtualCluster(builder -> {});
  private int survivor;

  private void loseTheOthers() {
    cluster.write(0, page(1, 8192));
    cluster.settle();
    survivor = cluster.follower(0);
    for (int node = 1; node <= NODES; node++) {
      if (node != survivor) {
        cluster.stop(node);
      }
    }
  }

  private Status accept(int node) {
    cluster.answers.clear();
    cluster.links[node].send(new AcceptLoss(5, CHUNK));
    cluster.loop.advance(SECOND / 10);
    assertThat(cluster.answers).hasSize(1);
    return ((ControlReply) cluster.answers.getFirst()).status();
  }

  private byte[] readSurvivor(long offset, int length) {
    return read(survivor, offset, length);
  }

  private byte[] read(int node, long offset, int length) {
    cluster.answers.clear();
    cluster.links[node].send(new ReadRequest(CHUNK, 1, offset, length));
    cluster.loop.advance(SECOND / 10);
    ReadReply reply = (ReadReply) cluster.answers.getFirst();
    assertThat(reply.status()).as(reply.message()).isEqualTo(Status.OK);
    return reply.payload();
  }

  @Test
  void survivorServesItsDataAlone() {
    loseTheOthers();
    assertThat(accept(survivor)).as("the leader was heard recently").isEqualTo(Status.BUSY);
    cluster.loop.advance(10 * SECOND);
    assertThat(cluster.servers[survivor].replica(CHUNK).leads()).isFalse();
    assertThat(accept(survivor)).isEqualTo(Status.OK);
    assertThat(readSurvivor(0, 8192)).isEqualTo(page(1, 8192));
    cluster.write(4096, page(2, 4096));
    assertThat(accept(survivor)).as("again").isEqualTo(Status.OK);
    cluster.stop(survivor);
    cluster.start(survivor);
    assertThat(cluster.leader()).isEqualTo(survivor);
    assertThat(readSurvivor(4096, 4096)).isEqualTo(page(2, 4096));
  }

  @Test
  void abandonedReplicasCannotTakeTheChunkBack() {
    loseTheOthers();
    cluster.loop.advance(10 * SECOND);
    assertThat(accept(survivor)).isEqualTo(Status.OK);
    cluster.write(0, page(3, 8192));
    for (int node = 1; node <= NODES; node++) {
      if (node != survivor) {
        cluster.start(node);
      }
    }
    cluster.loop.advance(30 * SECOND);
    assertThat(cluster.servers[survivor].replica(CHUNK).status().serving()).isTrue();
    assertThat(readSurvivor(0, 8192)).isEqualTo(page(3, 8192));
    assertAbandonedReplicasHaveStopped();
  }

  @Test
  void abandonedReplicasCannotTakeTheChunkFromItsNewGroup() {
    loseTheOthers();
    cluster.loop.advance(10 * SECOND);
    assertThat(accept(survivor)).isEqualTo(Status.OK);
    addSecondVoter();
    cluster.write(0, page(3, 8192));
    cluster.settle();
    cluster.stop(survivor);
    for (int node = 1; node <= NODES; node++) {
      if (node != survivor) {
        cluster.start(node);
      }
    }
    cluster.loop.advance(30 * SECOND);
    assertThat(cluster.leader())
        .as("the abandoned replicas have not heard from the new group")
        .isNotEqualTo(survivor);
    cluster.start(survivor);
    cluster.loop.advance(30 * SECOND);
    assertAbandonedReplicasHaveStopped();
    int leader = cluster.servers[survivor].replica(CHUNK).leads() ? survivor : SPARE;
    assertThat(cluster.servers[leader].replica(CHUNK).status().serving()).isTrue();
    assertThat(read(leader, 0, 8192)).isEqualTo(page(3, 8192));
  }

  /** Adds the spare node as a second voter. */
  private void addSecondVoter() {
    cluster.startSpare();
    GroupMember left = new GroupMember(survivor, VirtualCluster.address(survivor));
    GroupMember added = new GroupMember(SPARE, VirtualCluster.address(SPARE));
    ask(
        SPARE,
        new CreateChunk(
            6,
            CHUNK,
            VirtualCluster.CHUNK_BYTES,
            1,
            List.of(),
            VolumeLabel.UNKNOWN,
            1,
            CreateChunk.Origin.NONE));
    ask(survivor, new ChangeMembers(7, CHUNK, List.of(left), List.of(added)));
    cluster.loop.advance(5 * SECOND);
    ask(survivor, new ChangeMembers(8, CHUNK, List.of(left, added), List.of()));
  }

  private void ask(int node, StorageMessage request) {
    cluster.answers.clear();
    cluster.links[node].send(request);
    cluster.loop.advance(SECOND);
    ControlReply reply = (ControlReply) cluster.answers.getFirst();
    assertThat(reply.status()).as(reply.message()).isEqualTo(Status.OK);
  }

  private void assertAbandonedReplicasHaveStopped() {
    for (int node = 1; node <= NODES; node++) {
      if (node != survivor) {
        assertThat(cluster.servers[node].replica(CHUNK).status().role())
            .as("node %d", node)
            .isEqualTo(ReplicaStatus.Role.FAILED);
      }
    }
  }

  @Test
  void groupWithALeaderRefusesToAcceptALoss() {
    cluster.write(0, page(1, 4096));
    assertThat(accept(cluster.follower(0))).isEqualTo(Status.BUSY);
    assertThat(accept(cluster.leader())).isEqualTo(Status.BUSY);
    assertThat(cluster.servers[cluster.leader()].replica(CHUNK).members().voters()).hasSize(3);
  }

  /**
   * PolarCtrl uses this for chunks whose other nodes were lost before they created their replicas.
   */
  @Test
  void replicaWhosePeersWereNeverCreatedContinuesInAHigherTerm() {
    ChunkId partial = new ChunkId(CHUNK.volume(), CHUNK.index() + 1);
    List<GroupMember> members =
        IntStream.rangeClosed(1, NODES)
            .mapToObj(node -> new GroupMember(node, VirtualCluster.address(node)))
            .toList();
    ask(1, new CreateChunk(6, partial, VirtualCluster.CHUNK_BYTES, 1, members));
    cluster.loop.advance(10 * SECOND);
    assertThat(cluster.servers[1].replica(partial).leads()).isFalse();
    ask(1, new AcceptLoss(7, partial));
    ReplicaStatus status = cluster.servers[1].replica(partial).status();
    assertThat(status.serving()).isTrue();
    assertThat(GroupTerm.losses(status.term())).isOne();
  }
}
