package io.polarj.server.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.storage.disk.DiskGeometry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovery from an interrupted first start of a ChunkServer. */
final class ChunkServerRoleTest {
  @TempDir Path data;
  private Path logs;
  private Settings settings;
  private ClusterIdentity cluster;

  @BeforeEach
  void settings() throws IOException {
    logs = data.resolve("logs");
    Properties properties = new Properties();
    properties.setProperty("disk.size", "256M");
    properties.setProperty("disk.wal.size", "16M");
    properties.setProperty("disk.wal.directory", logs.toString());
    settings = Settings.of(properties);
    cluster = new ClusterIdentity(1, "127.0.0.1", TestPorts.freeBase(), 3);
  }

  private ChunkServerRole start() {
    return ChunkServerRole.start(
        data, cluster, 1, settings, Networks.together(cluster, settings), null);
  }

  private void assertServes() {
    try (ChunkServerRole role = start()) {
      assertThat(role.refusal()).isEmpty();
    }
  }

  @Test
  void failedDiskCreationIsRetriedAtTheNextStart() throws IOException {
    Files.createFile(logs);
    assertThatThrownBy(this::start).isInstanceOf(StartException.class);
    Files.delete(logs);
    assertServes();
  }

  @Test
  void largeDiskCanBeFilledWithDefaultSizeChunks() {
    long disk = 16L << 40;
    long replicas = ChunkServerRole.chunkStateBytes(disk) / DiskGeometry.PAGE_BYTES;
    assertThat(replicas * settings.chunkBytes()).isGreaterThanOrEqualTo(disk);
  }

  @Test
  void walWithATemporaryNameIsAdopted() throws IOException {
    assertServes();
    Path log = settings.walFile(1);
    Files.move(log, log.resolveSibling(log.getFileName() + ".new"));
    assertServes();
  }
}
