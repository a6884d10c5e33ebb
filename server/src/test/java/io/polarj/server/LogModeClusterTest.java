package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.Address;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Embedded clusters with {@code storage.mode = log}, through SQL and the command line. */
@Tag("heavy")
@Tag("nightly")
class LogModeClusterTest {
  private static final String LOG_MODE = "storage.mode = log\nlognode.size = 64M\n";
  private static final String CHECKSUM =
      "SELECT CONCAT(COUNT(*), ' ', SUM(CRC32(CONCAT(id, note)))) FROM app.t";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @TempDir Path root;

  @ParameterizedTest
  @ValueSource(strings = {"--direct", "--no-direct"})
  void aBackupAndItsArchiveAreRestoredIntoLogMode(String method) throws Exception {
    BackupClusterTest.restoreBeforeDrop(root, root.resolve("target").toString(), LOG_MODE, method);
  }

  @Test
  void theProxyAndTheMonitoringWork() throws Exception {
    Path data = root.resolve("data");
    try (ProxiedCluster cluster =
            new ProxiedCluster(data, 1, false, LOG_MODE + "drain.timeout = 5m\n");
        SqlSession session = cluster.open("mysql", "");
        CtlClient admin = CtlClient.local(data)) {
      String primary = session.run("/* FORCE_PRIMARY */ SELECT @@server_id");
      session.run("CREATE TABLE x (id INT PRIMARY KEY) ENGINE = XENGINE");
      Set<String> readers = new HashSet<>();
      for (int id = 1; id <= 20; id++) {
        session.run("INSERT INTO x VALUES (" + id + ")", id == 10 ? "OPTIMIZE TABLE x" : "DO 0");
        String[] read =
            session.run("SELECT CONCAT(COUNT(*), ' ', @@server_id) FROM x").split(" ", -1);
        assertThat(read[0]).isEqualTo(String.valueOf(id));
        readers.add(read[1]);
      }
      assertThat(readers).anyMatch(reader -> !reader.equals(primary));
      try (ProxiedLoad load = new ProxiedLoad(cluster)) {
        load.awaitProgress();
        cluster.tool("switchover").done();
        load.awaitProgress();
      }
      assertThat(cluster.tool("host", "wait").done().out()).contains("healthy");
      assertThat(admin.text("/metrics").lines())
          .anyMatch(line -> line.startsWith("polarj_log_node_used_ratio{member=\"lognode-6\""))
          .filteredOn(line -> line.matches("polarj_log_member_serving.* 1.0"))
          .hasSize(9);
    }
  }

  @Test
  void lostMembersAreReplacedAndCopiesOfTheDatabaseAreComplete() throws Exception {
    Path data = configure("data", LOG_MODE + "lognode.loss = 3\n");
    String target = root.resolve("target").toString();
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data);
        SqlSession sql = SqlSession.open(cluster.jdbcUrl("app"))) {
      sql.run(
          "CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, note VARCHAR(40), KEY (note))",
          "INSERT INTO t (note) VALUES (UUID())");
      for (int i = 0; i < 10; i++) {
        sql.run("INSERT INTO t (note) SELECT UUID() FROM t");
      }
    }
    for (String lost : List.of("lognode-1", "lognode-2", "pageserver-1", "lognode-3")) {
      Directories.delete(data.resolve(lost));
    }

    String rows;
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data);
        SqlSession sql = SqlSession.open(cluster.jdbcUrl("app"))) {
      sql.run("INSERT INTO t (note) VALUES ('after the loss')");
      rows = sql.run(CHECKSUM);
      assertThat(rows).startsWith("1025 ");
      await()
          .atMost(LIMIT)
          .until(() ->
              tool(data, "status")
                      .out()
                      .lines()
                      .filter(line -> line.matches("(lognode|pageserver).* serving, .*"))
                      .count()
                  == 9);
      assertThat(tool(data, "check").done().out()).contains("all is well");
      tool(data, "backup", "create", "--to", target).done();

      int port = cluster.port() + 50;
      tool(data, "branch", "create", "trial", "--port", "" + port).done();
      assertThat(onPort(port, CHECKSUM)).isEqualTo(rows);
      onPort(port, "DELETE FROM app.t");
      assertThat(sql.run(CHECKSUM)).isEqualTo(rows);
      assertThat(tool(data, "ctl", "snapshot", "restore", "db", "1").err())
          .contains("storage.mode = log");
      tool(data, "branch", "delete", "trial").done();
      assertStandbyFollows(cluster, sql);
    }

    Path restored = configure("restored", "");
    tool(restored, "restore", "--from", target).done();
    String defaultTarget = root.resolve("default-target").toString();
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(restored)) {
      assertThat(onPort(cluster.port(), CHECKSUM)).isEqualTo(rows);
      tool(restored, "backup", "create", "--to", defaultTarget).done();
    }
    assertRestoresIntoLogMode(defaultTarget, rows);
    Directories.delete(data.resolve("polarctrl"));
    tool(data, "ctl", "recover", "--yes").done();
    Files.writeString(data.resolve("lognode-6/member"), "damaged");
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data);
        CtlClient admin = CtlClient.local(data)) {
      assertThat(onPort(cluster.port(), CHECKSUM)).startsWith("1025 ");
      await()
          .atMost(LIMIT)
          .until(() -> admin.text("/v1/history").contains("lognode-6 does not serve"));
      await()
          .atMost(LIMIT)
          .until(() ->
              tool(data, "host", "wait", "--timeout", "0").err().contains("of the 9 log nodes"));
    }
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL);
    assertThatThrownBy(() -> EmbeddedPolarJ.start(data))
        .hasMessageContaining("the cluster has storage.mode = log");
  }

  @Test
  void pageServersLeaveTheHeadroomOfOtherInstances() throws Exception {
    Path data = configure("data", LOG_MODE);
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data);
        SqlSession sql = SqlSession.open(cluster.jdbcUrl("app"))) {
      sql.run(
          "CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, note MEDIUMTEXT)",
          "CREATE TABLE dropped (id INT PRIMARY KEY)");
      Files.createDirectories(new InstanceDirectory(data, "shop").path());
      Path headroom = KnownDisks.diskFile(data, 1).resolveSibling("headroom");
      PrivateFiles.write(headroom, 8 * Files.getFileStore(data).getTotalSpace() + "\n");

      String insert = "INSERT INTO t (note) VALUES (REPEAT('x', 50000))";
      AtomicInteger rows = new AtomicInteger();
      await()
          .atMost(LIMIT)
          .until(() -> {
            try (Statement statement = sql.connection().createStatement()) {
              statement.execute(insert);
              rows.incrementAndGet();
              return false;
            } catch (SQLException e) {
              assertThat(e.getErrorCode()).isEqualTo(1114);
              assertThat(e.getMessage()).contains("page servers: their disks are full");
              return true;
            }
          });
      sql.run("DROP TABLE dropped");

      Files.delete(headroom);
      await().atMost(LIMIT).untilAsserted(() -> sql.run(insert));
      assertThat(sql.run(CHECKSUM)).startsWith((rows.get() + 1) + " ");
    }
  }

  private void assertRestoresIntoLogMode(String target, String rows) throws Exception {
    Path data = configure("back-in-log-mode", LOG_MODE);
    tool(data, "restore", "--from", target).done();
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data)) {
      assertThat(onPort(cluster.port(), CHECKSUM)).isEqualTo(rows);
    }
  }

  private void assertStandbyFollows(EmbeddedPolarJ source, SqlSession sql) throws Exception {
    int port = source.port() + 50;
    StandbySetup setup = new StandbySetup(new Address("127.0.0.1", source.port()), false, _ -> {});
    try (Cluster _ =
        new ClusterStart(configure("standby", ""), 0, port, false, Optional.of(setup))
            .run(_ -> {})) {
      sql.run("UPDATE t SET note = 'shipped' WHERE id < 100");
      String rows = sql.run(CHECKSUM);
      await().atMost(LIMIT).ignoreExceptions().until(() -> onPort(port, CHECKSUM).equals(rows));
    }
  }

  private static String onPort(int port, String statement) throws SQLException {
    try (SqlSession sql = SqlSession.open("jdbc:mariadb://127.0.0.1:" + port + "/?user=root")) {
      return sql.run(statement);
    }
  }

  private Path configure(String name, String settings) throws IOException {
    Path data = Files.createDirectory(root.resolve(name));
    PrivateFiles.write(data.resolve(Settings.FILE), Tool.SMALL + settings);
    return data;
  }

  private static Tool tool(Path data, String... line) {
    return Tool.run(line, "--data", data.toString());
  }
}
