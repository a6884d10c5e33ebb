package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.Tool;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.HostSizes;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** End to end in one process: commits through JDBC on the primary, and reads on the replicas. */
final class ClusterTest {
  private static final String SMALL =
      Tool.LONG_DEADLINES
          + """
          volume.size = 512M
          chunk.size = 128M
          disk.size = 1G
          disk.wal.size = 32M
          buffer.pool.size = 32M
          replica.buffer.pool.size = 16M
          redo.file.size = 4M
          redo.age.max = 32M
          """;

  @TempDir Path data;
  private int port;

  @BeforeEach
  void settings() throws IOException {
    Files.writeString(data.resolve(Settings.FILE), SMALL);
    port = TestPorts.freeBase();
  }

  private Cluster start(int readers) {
    return new ClusterStart(data, readers, port, false).run(step -> {});
  }

  private Settings settingsAfterStart(Optional<Boolean> dedicated) {
    new ClusterStart(data, TopologySource.options(0, port), false, Optional.empty(), dedicated)
        .run(_ -> {})
        .close();
    return Settings.read(data);
  }

  @Test
  void hostStaysDedicatedUntilAnOptionEndsThat() {
    HostSizes sizes = settingsAfterStart(Optional.of(true)).hostSizes();

    assertThat(sizes.texts()).containsKey("max.connections").doesNotContainKey("buffer.pool.size");
    assertThat(settingsAfterStart(Optional.empty()).hostSizes()).isEqualTo(sizes);
    assertThat(settingsAfterStart(Optional.of(false)).hostSizes()).isEqualTo(HostSizes.NONE);
  }

  private static Connection connect(int port, String schema) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://127.0.0.1:" + port + "/" + schema, "root", "");
  }

  private static long count(int port) throws SQLException {
    try (Connection connection = connect(port, "app");
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT COUNT(*) FROM item")) {
      rows.next();
      return rows.getLong(1);
    } catch (SQLException e) {
      if (e.getErrorCode() == 1049 || e.getErrorCode() == 1146) {
        return -1; // the schema or table has not arrived yet
      }
      throw e;
    }
  }

  @Test
  void committedRowsAreReadOnEveryReplicaAndSurviveARestart() throws SQLException {
    try (Cluster cluster = start(2)) {
      assertThat(cluster.endpoints()).hasSize(1 + 3 + 1 + 2 + 1);
      try (Connection connection = connect(port, "");
          Statement statement = connection.createStatement()) {
        statement.execute("CREATE DATABASE app");
        statement.execute("CREATE TABLE app.item (id INT PRIMARY KEY, name VARCHAR(40))");
        for (int i = 0; i < 100; i++) {
          statement.execute("INSERT INTO app.item VALUES (" + i + ", 'name " + i + "')");
        }
      }
      for (int replica = 1; replica <= 2; replica++) {
        int replicaPort = port + replica;
        Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> count(replicaPort) == 100);
        refusesWrites(replicaPort);
      }
      refusesWrites(port + 3);
      assertThatThrownBy(() -> start(0))
          .isInstanceOf(StartException.class)
          .hasMessageContaining("in use");
    }
    assertThat(DataDirectory.inUse(data)).isFalse();
    try (Cluster again = start(1)) {
      assertThat(count(port)).isEqualTo(100);
      Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> count(port + 1) == 100);
    }
    assertThat(OfflineEngine.check(data, ClusterIdentity.read(data), Settings.read(data)))
        .isEmpty();
  }

  private static void refusesWrites(int port) throws SQLException {
    try (Connection connection = connect(port, "app");
        Statement statement = connection.createStatement()) {
      assertThatThrownBy(() -> statement.execute("INSERT INTO item VALUES (1000, 'x')"))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getErrorCode()).isEqualTo(1290));
      try (ResultSet flags = statement.executeQuery("SELECT @@read_only, @@innodb_read_only")) {
        flags.next();
        assertThat(flags.getInt(1)).isOne();
        assertThat(flags.getInt(2)).isOne();
      }
    }
  }

  @Test
  void takenPortAndDamagedIdentityAreRefusedAndNothingIsHarmed() throws IOException {
    try (ServerSocket taken = new ServerSocket(port + 1, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> start(1))
          .isInstanceOf(StartException.class)
          .hasMessageContaining("port " + taken.getLocalPort());
    }
    assertThat(DataDirectory.inUse(data)).isFalse();
    Files.writeString(data.resolve(ClusterIdentity.FILE), "format = 1\ncluster.id = zz\n");
    assertThatThrownBy(() -> start(0))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("damaged");
    assertThat(data.toFile().list())
        .containsExactlyInAnyOrder(Settings.FILE, ClusterIdentity.FILE, "lock");
  }

  @ParameterizedTest
  @CsvSource({
    "volume.size = 128M;chunk.size = 64M, volume.size = 128M",
    "volume.size = 64M;chunk.size = 64M;volume.size.max = 128M, volume.size.max = 128M",
    "volume.size = 8M;chunk.size = 1M;volume.size.max = 1G, volume.size = 8M",
    "disk.size = 128M, disk.size = 128M"
  })
  void sizesWithoutSpaceForATableAreRefusedBeforeAnythingIsCreated(String lines, String cause)
      throws IOException {
    Files.writeString(data.resolve(Settings.FILE), lines.replace(';', '\n'));
    assertThatThrownBy(() -> start(0))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith(cause + " is too small");
    assertThat(ClusterIdentity.read(data)).isNull();
  }

  @ParameterizedTest
  @CsvSource({"buffer.pool.size, 128T", "replica.buffer.pool.size, 128T", "process.heap, 1M"})
  void memoryThatNoProcessCanHaveIsRefused(String key, String value) throws IOException {
    Files.writeString(data.resolve(Settings.FILE), key + " = " + value);
    assertThatThrownBy(() -> new ClusterStart(data, 1, port, true).run(_ -> {}))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(key);
  }

  @Test
  void anExistingClusterStartsWithSizesThatANewOneMayNotHave() throws IOException {
    start(0).close();
    Files.writeString(data.resolve(Settings.FILE), SMALL + "redo.file.size = 1G\n");
    try (Cluster cluster = start(0)) {
      assertThat(cluster.endpoints()).isNotEmpty();
    }
  }

  @Test
  void insufficientDiskSpaceIsRefusedBeforeAnythingIsCreated() throws IOException {
    Files.writeString(data.resolve(Settings.FILE), "redo.file.size = 1000000G\n");
    assertThatThrownBy(() -> start(0))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("MiB of disk free and a new cluster needs");
    assertThat(data.resolve(ClusterIdentity.FILE)).doesNotExist();
  }

  @Test
  void unknownSettingIsRefusedByName() throws IOException {
    Files.writeString(data.resolve(Settings.FILE), "bufer.pool.size = 1G\n");
    assertThatThrownBy(() -> start(0))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("bufer.pool.size");
  }
}
