package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.CHUNK_BYTES;
import static io.polarj.storage.chunkserver.VirtualCluster.NODES;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.ChangeSnapshots;
import io.polarj.storage.protocol.ChangeSnapshots.Action;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.NameSnapshots;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.protocol.SnapshotReport;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The snapshot names that ChunkServers store for PolarCtrl. */
@Tag("slow")
class SnapshotNameTest {
  private static final ChunkId FIRST = new ChunkId(5, 0);

  private final VirtualCluster cluster = new VirtualCluster(builder -> {});

  @BeforeEach
  void createTheVolumesFirstChunk() {
    List<GroupMember> members = new ArrayList<>();
    for (int node = 1; node <= NODES; node++) {
      members.add(new GroupMember(node, VirtualCluster.address(node)));
    }
    for (int node = 1; node <= NODES; node++) {
      assertThat(ask(node, new CreateChunk(1, FIRST, CHUNK_BYTES, 1, members)))
          .isEqualTo(Status.OK);
    }
    cluster.loop.advance(5 * SECOND);
  }

  private Status ask(int node, StorageMessage request) {
    cluster.answers.clear();
    cluster.links[node].send(request);
    cluster.loop.advance(SECOND / 5);
    assertThat(cluster.answers).hasSize(1);
    return ((ControlReply) cluster.answers.getFirst()).status();
  }

  private void change(Action action, int snapshot) {
    for (int node = 1; node <= NODES; node++) {
      if (cluster.servers[node].replica(FIRST).status().serving()) {
        assertThat(ask(node, new ChangeSnapshots(2, FIRST, action, snapshot, snapshot)))
            .isEqualTo(Status.OK);
        cluster.loop.advance(SECOND); // followers learn that it is committed
        return;
      }
    }
    throw new AssertionError("no leader");
  }

  private Status name(int node, SnapshotName... names) {
    return ask(node, new NameSnapshots(3, FIRST, List.of(names)));
  }

  private static SnapshotName named(int number) {
    return new SnapshotName(number, "day " + number, 1_700_000_000_000L + number);
  }

  private SnapshotReport report(int node) {
    return cluster.servers[node].reports().stream()
        .filter(report -> report.chunk().equals(FIRST))
        .findFirst()
        .orElseThrow()
        .snapshots();
  }

  private void restart(int node) {
    cluster.stop(node);
    cluster.start(node);
    cluster.loop.advance(5 * SECOND);
  }

  @Test
  void namesSurviveARestartFromTheLogAndFromACheckpoint() {
    change(Action.TAKE, 1);
    change(Action.TAKE, 2);
    assertThat(report(1).unnamed()).containsExactly(1, 2);
    assertThat(name(1, named(1))).isEqualTo(Status.OK);
    restart(1);
    assertThat(report(1).names()).containsExactly(named(1));
    assertThat(report(1).unnamed()).containsExactly(2);
    assertThat(name(1, named(2))).isEqualTo(Status.OK);
    cluster.settle();
    restart(1);
    assertThat(report(1).names()).containsExactly(named(1), named(2));
    assertThat(report(1).unnamed()).isEmpty();
    assertThat(report(2).unnamed()).as("names are not replicated").hasSize(2);
  }

  @Test
  void nameIsKeptForAsLongAsItsSnapshot() {
    assertThat(name(1, named(1))).isEqualTo(Status.NO_SNAPSHOT);
    change(Action.TAKE, 1);
    assertThat(name(1, named(1))).isEqualTo(Status.OK);
    change(Action.DELETE, 1);
    change(Action.TAKE, 2);
    assertThat(name(1, named(2))).isEqualTo(Status.OK);
    assertThat(report(1).names()).containsExactly(named(2));
  }

  @Test
  void reportsRotateThroughAllNames() {
    SnapshotName[] names = new SnapshotName[SnapshotReport.MAX_NAMES + 2];
    for (int number = 1; number <= names.length; number++) {
      change(Action.TAKE, number);
      names[number - 1] = named(number);
    }
    assertThat(name(2, names)).isEqualTo(Status.OK);
    List<SnapshotName> reported = new ArrayList<>(report(2).names());
    assertThat(reported).hasSize(SnapshotReport.MAX_NAMES);
    reported.addAll(report(2).names());
    assertThat(reported).containsExactly(names);
    assertThat(report(2).names()).as("the rotation starts again").contains(named(1));
  }

  @Test
  void namesThatDoNotFitInACheckpointAreRefused() {
    int taken = 0;
    Status status = Status.OK;
    while (status == Status.OK && taken < 200) {
      taken++;
      change(Action.TAKE, taken);
      status = name(3, new SnapshotName(taken, "x".repeat(SnapshotName.MAX_NAME_BYTES), 1));
    }
    assertThat(status).isEqualTo(Status.NO_SPACE);
    assertThat(report(3).unnamed()).containsExactly(taken);
    cluster.settle();
    assertThat(cluster.servers[3].disk().failure()).isNull();
  }
}
