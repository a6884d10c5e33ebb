package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.Address;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Embedded clusters with {@code storage.mode = log}, through SQL and the command line. */
class LogModeClusterTest {
  private static final String LOG_MODE = "storage.mode = log\nlognode.size = 64M\n";
  private static final String CHECKSUM =
      "SELECT CONCAT(COUNT(*), ' ', SUM(CRC32(CONCAT(id, note)))) FROM app.t";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @TempDir Path root;

  @Test
  void aBackupAndItsArchiveAreRestoredIntoLogMode() throws Exception {
    BackupClusterTest.restoreBeforeDrop(root, root.resolve("target").toString(), LOG_MODE);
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
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(restored)) {
      assertThat(onPort(cluster.port(), CHECKSUM)).isEqualTo(rows);
    }
    Directories.delete(data.resolve("polarctrl"));
    tool(data, "ctl", "recover", "--yes").done();
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data)) {
      assertThat(onPort(cluster.port(), CHECKSUM)).startsWith("1025 ");
    }
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL);
    assertThatThrownBy(() -> EmbeddedPolarJ.start(data))
        .hasMessageContaining("the cluster has storage.mode = log");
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
