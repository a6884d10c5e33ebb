package io.polarj.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.net.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TopologyFileTest {
  static final String TOPOLOGY =
      """
      cluster.id = f00d
      port = 4000
      max.connections = 10
      drain.timeout = 10s

      [host a]
      id = 1
      address = 192.0.2.1
      roles = storage

      [host b]  # behind address translation
      id = 7
      address = 192.0.2.2
      bind = 0.0.0.0
      rack = r1
      disk.1 = /mnt/one
      disk.3 = three
      max.connections = 20

      [host c]
      id = 3
      address = 127.0.0.3
      """;

  @TempDir Path data;

  @Test
  void aHostsDirectoryYieldsItsAddressesAndSettings() throws IOException {
    Files.writeString(
        data.resolve(Settings.FILE), "drain.timeout = 1s\nslow.query.log = on\nchunkservers = 5");
    install("b");

    ClusterIdentity cluster = ClusterIdentity.read(data);
    assertThat(cluster.clusterId()).isEqualTo(0xf00d);
    assertThat(cluster.bindHost()).isEqualTo("0.0.0.0");
    assertThat(cluster.polarCtrlInstances())
        .containsExactly(new Address("192.0.2.2", 4100), new Address("127.0.0.3", 4100));
    assertThat(cluster.localChunkServers()).containsExactly(701, 703);
    assertThat(cluster.chunkServer(703)).isEqualTo(new Address("192.0.2.2", 4103));
    assertThat(cluster.diskDirectory(data, 701)).isEqualTo(Path.of("/mnt/one"));
    assertThat(cluster.diskDirectory(data, 703)).isEqualTo(data.resolve("three"));
    assertThat(cluster.hosts().founder().name()).isEqualTo("b");

    Settings settings = Settings.read(data);
    assertThat(settings.get(ClientKeys.MYSQL_HOST)).isEqualTo("0.0.0.0");
    assertThat(settings.sqlHost()).isEqualTo("192.0.2.2");
    assertThat(settings.failureDomain(701))
        .isEqualTo(settings.failureDomain(703))
        .isEqualTo("r1/b");
    assertThat(settings.maxConnections()).isEqualTo(20);
    assertThat(settings.get(FailoverKeys.DRAIN_TIMEOUT)).hasSeconds(10);
    assertThat(settings.get(LogKeys.SLOW_QUERY_LOG)).isTrue();
    assertThat(settings.warnings()).singleElement().asString().contains("chunkservers: replaced");
  }

  @Test
  void reportReplicasMustBeNodesThatTheClusterCanHave() throws IOException {
    Path file = data.resolve(TopologyFile.FILE);
    String setting = "proxy.report.replicas = ";
    TopologyFile.parse(file, setting + "node-7, NODE-3\n" + TOPOLOGY);
    for (String name : List.of("node-1", "node-2", "replica-1", "primary")) {
      assertThatThrownBy(() -> TopologyFile.parse(file, setting + name + "\n" + TOPOLOGY))
          .hasMessageEndingWith("named '" + name + "'; choose from node-7, node-3");
    }
    assertThatThrownBy(() -> TopologyFile.parse(file, setting + "b\n" + TOPOLOGY))
        .hasMessageContaining("such as replica-2");

    Hosts oneHost = OneHost.at("127.0.0.1", 3);
    assertThat(oneHost.reportReplicas(List.of("primary", "replica-15"))).hasSize(2);
    for (String name : List.of("replica-0", "replica-01", "replica-17", "node-1")) {
      assertThatThrownBy(() -> oneHost.reportReplicas(List.of(name))).hasMessageContaining(name);
    }
  }

  @Test
  void theLocalHostIsTheOneWithAnAddressOfThisMachine() throws IOException {
    // Virtual machines use the documentation range, but not the reserved one.
    String topology = TOPOLOGY.replace("192.0.2.", "240.0.0.");
    assertThat(read(topology).localHostName()).isEqualTo("c");
    assertThatThrownBy(read(topology.replace("240.0.0.1", "127.0.0.1"))::localHostName)
        .hasMessageContaining("[a, c]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cluster.id = f00d   | ''                  | add this line at the top: cluster.id =
          cluster.id = f00d   | cluster.id = shop   | line 1: cluster.id: 'shop' must be
          [host a]            | [a]                 | line 6: [a]: a section must be [host NAME]
          [host a]            | [host c]            | two hosts have the name c
          id = 7              | id = 1              | two hosts have the id 1
          id = 7              | id = 100            | 1 to 99
          id = 7              | ''                  | id is missing
          rack = r1           | id = 8              | id: given twice
          192.0.2.2           | 192.0.2.1           | two hosts have the address
          192.0.2.2           | 0.0.0.0             | that other hosts can reach
          roles = storage     | roles = database    | at least 3 hosts need the role storage
          roles = storage     | roles = storge      | some of polarctrl, storage
          rack = r1           | roles = database    | disks need the role storage
          rack = r1           | disk.49 = /mnt      | line 15: disk.49: unknown setting
          rack = r1           | port = 5000         | line 15: port: unknown setting
          drain.timeout = 10s | chunkservers = 4    | the [host] sections determine this setting
          """)
  void aMistakeIsRefusedWithItsPlace(String from, String to, String message) {
    assertThatThrownBy(() -> read(TOPOLOGY.replace(from, to)))
        .isInstanceOf(StartException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"f00d, beef", "id = 7, id = 8", "4000, 5000"})
  void aDirectoryRefusesAnotherIdentity(String from, String to) throws IOException {
    install("b");
    ClusterIdentity changed = read(TOPOLOGY.replace(from, to)).identity("b");
    assertThatThrownBy(() -> changed.requireMatches(data))
        .hasMessageContaining("belongs to host b (id 7) of cluster f00d");
  }

  @Test
  void aOneHostDirectoryCannotJoin() throws IOException {
    new ClusterIdentity(0xf00d, "127.0.0.1", 4100, 3).write(data);
    assertThatThrownBy(() -> read(TOPOLOGY).identity("c").requireMatches(data))
        .hasMessageContaining("a one-host cluster");
  }

  private void install(String host) throws IOException {
    TopologyFile topology = read(TOPOLOGY);
    topology.copyTo(data);
    topology.identity(host).write(data);
  }

  private TopologyFile read(String text) throws IOException {
    return TopologyFile.read(Files.writeString(data.resolve("given.conf"), text));
  }
}
