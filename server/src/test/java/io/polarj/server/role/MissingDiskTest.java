package io.polarj.server.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
  void movedDiskFileIsReplacedOnlyWhileTheOthersAreThere() throws IOException {
    Files.move(disk(1), away.resolve("1.img"));
    Files.move(disk(2), away.resolve("2.img"));
    assertThat(start(1)).contains("and so is another");
    assertThat(disk(1)).doesNotExist();

    Files.move(away.resolve("2.img"), disk(2));
    assertThat(start(1)).isEmpty();
    assertThat(disk(1)).exists();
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
