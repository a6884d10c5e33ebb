package io.polarj.server.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.ChunkRoute;
import io.polarj.polarctrl.protocol.NodeStatus;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.GroupMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A disk or an identity that is missing at a start is not silently created again. */
class MissingDiskTest {
  @TempDir Path data;
  @TempDir Path away;
  private int port;
  private ClusterIdentity cluster;

  @BeforeEach
  void formatThreeDisks() throws IOException {
    port = TestPorts.freeBase();
    cluster = new ClusterIdentity(1, "127.0.0.1", port + ClusterIdentity.INTERNAL_PORT_DISTANCE, 3);
    cluster.write(data);
    Files.writeString(data.resolve(Settings.FILE), "disk.size = 256M\ndisk.wal.size = 8M\n");
    for (int node : cluster.localChunkServers()) {
      assertThat(start(node)).isEmpty();
    }
  }

  /** Starts and stops a ChunkServer, and returns its refusal. */
  private String start(int node) {
    Settings settings = Settings.read(data);
    try (ChunkServerRole role =
        ChunkServerRole.start(
            data, cluster, node, settings, Networks.together(cluster, settings), null)) {
      return role.refusal();
    }
  }

  private Path disk(int node) {
    return ChunkServerRole.diskFile(data, node);
  }

  private void unmount(int node) throws IOException {
    Files.move(disk(node).getParent(), away.resolve("mount-" + node));
  }

  @Test
  void absentDirectoryAndEmptyMountPointAreRefusedUntilTheDiskReturns() throws IOException {
    unmount(1);
    assertThat(start(1)).contains(disk(1) + " is missing");
    assertThat(disk(1).getParent()).doesNotExist();

    Files.createDirectory(disk(1).getParent());
    assertThat(start(1)).contains(disk(1) + " is missing");
    assertThat(disk(1).getParent()).isEmptyDirectory();

    Files.delete(disk(1).getParent());
    Files.move(away.resolve("mount-1"), disk(1).getParent());
    assertThat(start(1)).isEmpty();
  }

  @Test
  void formatRequestIsHonouredOnce() throws IOException {
    unmount(1);
    Path request = Files.createDirectory(disk(1).getParent()).resolve(KnownDisks.FORMAT_REQUEST);
    Files.createFile(request);

    assertThat(start(1)).isEmpty();
    assertThat(disk(1)).exists();
    assertThat(request).doesNotExist();
  }

  @Test
  void anAllowedReplacementOutlastsARestartAndStillNeedsAMajority() throws IOException {
    unmount(1);
    new KnownDisks(data, cluster).allowReplacement();

    KnownDisks restarted = new KnownDisks(data, cluster);
    assertThat(restarted.refusal(1)).isEmpty();
    assertThat(restarted.missing(1)).isTrue();
  }

  @Test
  void clusterDoesNotStartWithTwoMovedDiskFiles() throws IOException {
    Files.move(disk(1), away.resolve("1.img"));
    Files.move(disk(2), away.resolve("2.img"));
    assertThatThrownBy(() -> new ClusterStart(data, 0, port, false).run(_ -> {}))
        .hasMessageContainingAll(disk(1) + " is missing, and so is another", disk(2).toString());
    assertThat(List.of(disk(1), disk(2))).noneMatch(Files::exists);
  }

  @Test
  void chunkDoesWithoutADiskOnlyWhileAnotherCopyLeads() {
    assertThat(verdict(2, DiskState.HEALTHY, 100)).isEqualTo(OtherCopies.Verdict.MAJORITY);
    assertThat(verdict(0, DiskState.HEALTHY, 100))
        .as("an empty replacement is healthy, but elects no leader")
        .isEqualTo(OtherCopies.Verdict.UNKNOWN);
    assertThat(verdict(1, DiskState.HEALTHY, 100))
        .as("the missing copy led last")
        .isEqualTo(OtherCopies.Verdict.UNKNOWN);
    assertThat(verdict(2, DiskState.HEALTHY, 4_000))
        .as("the leader is silent")
        .isEqualTo(OtherCopies.Verdict.UNKNOWN);
    assertThat(verdict(3, DiskState.FAILED, 100)).isEqualTo(OtherCopies.Verdict.NO_MAJORITY);
  }

  /** For node 1 of a chunk on nodes 1 to 3, given the disk and heartbeat age of node 2. */
  private OtherCopies.Verdict verdict(int leader, DiskState disk, long ageMillis) {
    Address any = cluster.polarCtrl();
    List<GroupMember> members =
        cluster.localChunkServers().stream().map(node -> new GroupMember(node, any)).toList();
    return OtherCopies.verdict(
        1,
        new ChunkRoute(0, leader, members),
        Map.of(
            2, new NodeStatus(2, any, "b", true, ageMillis, disk, "", 0, 0, 1, 0),
            3, new NodeStatus(3, any, "c", true, 100, DiskState.HEALTHY, "", 0, 0, 1, 0)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clusterOfAnEarlierReleaseDoesNotStartWithoutTwoDisks(boolean processes) throws IOException {
    for (int node : cluster.localChunkServers()) {
      Files.delete(disk(node).resolveSibling(ClusterIdentity.FILE));
    }
    Files.move(data.resolve("known-disks"), away.resolve("known-disks"));
    unmount(1);
    unmount(2);

    assertThatThrownBy(() -> new ClusterStart(data, 0, port, processes).run(_ -> {}))
        .isInstanceOf(StartException.class)
        .hasMessageContainingAll(disk(1).toString(), disk(2).toString());
    assertThat(List.of(disk(1), disk(2))).noneMatch(Files::exists);
  }

  @Test
  void lostIdentityIsNotReplacedAndHasCopies() throws IOException {
    Path identity = data.resolve(ClusterIdentity.FILE);
    Files.delete(identity);

    assertThatThrownBy(() -> new ClusterStart(data, 0, port, false).run(_ -> {}))
        .isInstanceOf(StartException.class)
        .hasMessageContaining(identity + " is missing");
    assertThat(identity).doesNotExist();

    Files.copy(disk(3).resolveSibling(ClusterIdentity.FILE), identity);
    assertThat(ClusterIdentity.read(data)).isEqualTo(cluster);
  }
}
