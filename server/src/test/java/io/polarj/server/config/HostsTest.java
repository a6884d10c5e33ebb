package io.polarj.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
final class HostsTest {
  @ParameterizedTest
  @CsvSource({"POLARFS, format=1, format=2", "LOG, format=3, format=3"})
  void identityFilesKeepTheirReleasedForm(
      StorageMode mode, String one, String several, @TempDir Path data) throws IOException {
    assertThat(stored(new ClusterIdentity(0xf00d, "127.0.0.1", 4100, 3).withMode(mode), data))
        .containsExactly(
            "chunkservers=3",
            "cluster.id=f00d",
            one,
            "internal.host=127.0.0.1",
            "internal.port=4100");
    ClusterIdentity host = TopologyFile.parse(data, TopologyFileTest.TOPOLOGY).identity("b");
    assertThat(stored(host.withMode(mode), data))
        .containsExactly("cluster.id=f00d", several, "host.id=7", "host.name=b", "port=4000");
  }

  private static String[] stored(ClusterIdentity identity, Path data) throws IOException {
    identity.write(data);
    return Files.readAllLines(data.resolve(ClusterIdentity.FILE)).stream()
        .filter(line -> !line.startsWith("#"))
        .toArray(String[]::new);
  }
}
