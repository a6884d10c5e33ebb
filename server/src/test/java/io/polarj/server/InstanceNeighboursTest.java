package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.server.backup.TargetUsers;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.FileAccess;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.PortRange;
import io.polarj.server.config.ReleasedPorts;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks that compare an instance with this host's copies of the other records. */
@NullMarked
final class InstanceNeighboursTest {
  private final ClusterIdentity cluster = new ClusterIdentity(7, "127.0.0.1", 3506, 3);
  private final Path pool;

  InstanceNeighboursTest(@TempDir Path pool) throws IOException {
    this.pool = pool;
    cluster.write(pool);
  }

  private static InstanceRecord instance(String name, int port, Map<String, String> settings) {
    return InstanceRecord.of(
            name,
            port,
            InstanceOrigin.newVolume(port, 0, 0, 0),
            new InstanceSpec(
                List.of("local"), 0, port, 0, false, settings, name.startsWith("branch-")))
        .withRevision(1);
  }

  private InstanceDirectory store(InstanceRecord record) {
    InstanceDirectory directory = new InstanceDirectory(pool, record.name());
    directory.write(record);
    return directory;
  }

  private void checkFiles(String name, Map<String, String> settings) {
    new FileAccess(pool, cluster, Settings.read(pool))
        .requireSeparate(instance(name, 5000, settings));
  }

  @Test
  void aBrokenInstanceStopsNoBackupOrCreationOfAnother() throws IOException {
    Path shop =
        store(instance("shop", 4000, Map.of("volume.size", "8G", "backup.target", "/b/shop")))
            .path();
    Files.writeString(store(instance("torn", 4010, Map.of())).path().resolve("record"), "AAAA");
    Files.writeString(pool.resolve(Settings.FILE), "volume.size = 1G\nvolume.size.max = 2G");
    assertThatThrownBy(() -> Settings.read(shop)).hasMessageContaining("volume.size.max");

    TargetUsers.requireExclusive(pool, pool, "/b/db");
    checkFiles("new", Map.of("secure.file.priv", "/files"));
    assertThatThrownBy(() -> TargetUsers.requireExclusive(pool, pool, "/b/shop"))
        .hasMessageContaining("target of instance shop");
  }

  @Test
  void theDirectoryOfAnInstanceOverlapsNoOtherPath() throws IOException {
    Map<String, String> files = Map.of("secure.file.priv", "/files");
    store(instance("shop", 4000, files));
    checkFiles("shop", files);
    checkFiles("branch-x", Map.of("secure.file.priv", pool.toString()));
    for (String relative : List.of("", ".", "files")) {
      assertThatThrownBy(() -> checkFiles("new", Map.of("secure.file.priv", relative)))
          .hasMessageContaining("absolute");
    }
    assertThatThrownBy(() -> checkFiles("branch-x", Map.of("backup.target", "'/files/b'")))
        .hasMessageContaining("overlaps backup.target of branch-x");
    assertThatThrownBy(
            () -> checkFiles("new", Map.of("secure.file.priv", "/a", "audit.directory", "/a/log")))
        .hasMessageContaining("overlaps audit.directory of new");
    Files.writeString(pool.resolve(Settings.FILE), "backup.target = /files/db");
    assertThatThrownBy(() -> checkFiles("shop", files))
        .hasMessageContaining("overlaps backup.target of db");
  }

  @Test
  void thePortsOfAPurgedInstanceGoToItsNamesakeFirstAndToOthersLast() {
    store(instance("a", 4000, Map.of())).delete();
    store(instance("b", 4010, Map.of())).delete();
    store(instance("c", 4000, Map.of())).delete();
    PortRange range = new PortRange(4000, 4045);
    assertThat(new ReleasedPorts(pool).candidates(range, "a"))
        .containsExactly(4020, 4030, 4010, 4000);
    assertThat(new ReleasedPorts(pool).candidates(range, "c"))
        .containsExactly(4000, 4020, 4030, 4010);
  }
}
