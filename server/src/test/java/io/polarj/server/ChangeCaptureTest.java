package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.reference.PrivateReplica;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MySQL 8.4, its client programs, Debezium and ZongJi consume the binary log of a cluster. */
@Tag("system")
@Tag("nightly")
class ChangeCaptureTest {
  @TempDir static Path root;
  private static ProxiedCluster cluster;
  private static PrivateReplica replica;

  @BeforeAll
  static void start() throws Exception {
    cluster = new ProxiedCluster(root.resolve("data"), 1, false, "binlog = on\n");
    replica =
        PrivateReplica.start(
            "--character-set-server=utf8mb4",
            "--collation-server=utf8mb4_0900_ai_ci",
            "--log-bin=binlog",
            "--sync-binlog=0",
            "--binlog-row-metadata=FULL",
            "--log-bin-trust-function-creators");
  }

  @AfterAll
  static void stop() {
    replica.close();
    cluster.close();
  }

  @BeforeEach
  void clear() throws SQLException {
    replica.clear();
    replica.run("DROP USER IF EXISTS clerk", "RESET BINARY LOGS AND GTIDS");
    try (SqlSession sql =
        SqlSession.open("jdbc:mariadb://127.0.0.1:" + cluster.proxyPort() + "/?user=root")) {
      for (String database : List.of("types", "features", "bank")) {
        sql.run("DROP DATABASE IF EXISTS " + database);
      }
      sql.run("DROP USER IF EXISTS clerk", "RESET BINARY LOGS AND GTIDS");
    }
  }

  private static ProcessBuilder client(String program, int port, String... arguments)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                PrivateReplica.program(program).toString(),
                "--no-defaults",
                "-h127.0.0.1",
                "-P" + port,
                "-uroot"));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  private static void runScript(int port, Path script) throws Exception {
    Program.run(
        client("mysql", port, "--default-character-set=utf8mb4").redirectInput(script.toFile()));
  }

  private static Path script(String name) throws URISyntaxException {
    return Path.of(ChangeCaptureTest.class.getResource("/binlog/" + name).toURI());
  }

  private static String printedLog(int port) throws Exception {
    return Program.run(
        client(
            "mysqlbinlog",
            port,
            "--read-from-remote-server",
            "--to-last-log",
            "--verify-binlog-checksum",
            "-vv",
            "--print-table-metadata",
            "binlog.000001"));
  }

  private static List<String> rowsAndMetadata(int port) throws Exception {
    return printedLog(port)
        .lines()
        .filter(line -> line.matches("(###|# Columns|#   |# Primary).*"))
        .toList();
  }

  private static TransferLoad startLoad() throws SQLException {
    return new TransferLoad(
        Collections.nCopies(3, ProxiedCluster.url("mariadb", cluster.proxyPort(), "")));
  }

  @Test
  void everyColumnTypeIsLoggedAsMysqlLogsIt() throws Exception {
    runScript(cluster.proxyPort(), script("column-types.sql"));
    runScript(replica.mysql().port(), script("column-types.sql"));
    try (SqlSession sql = cluster.direct()) {
      sql.run("SHOW BINARY LOG STATUS");
    }
    assertThat(rowsAndMetadata(cluster.proxyPort()))
        .hasSizeGreaterThan(600)
        .isEqualTo(rowsAndMetadata(replica.mysql().port()));
  }

  @Test
  void zongjiReadsTheSameRowsAsFromMysql() throws Exception {
    assertThat(rowsOfZongji(cluster.proxyPort()))
        .hasSize(40)
        .contains("writerows renamed {\"new_name\":2}")
        .isEqualTo(rowsOfZongji(replica.mysql().port()));
  }

  /** NODE_PATH names the directory with the packages of {@code .ci/zongji}. */
  private static List<String> rowsOfZongji(int port) throws Exception {
    runScript(port, script("column-types.sql"));
    Program.run(
        client(
            "mysql",
            port,
            "types",
            "-e",
            "CREATE TABLE last (a INT); CREATE TABLE renamed (old_name INT); INSERT INTO renamed VALUES (1)"));
    return Program.run("node", script("print-rows.js").toString(), String.valueOf(port))
        .lines()
        .toList();
  }

  @Test
  void aReadReplicaWaitsForTheLogsGtidsAndThoseOfASource() throws SQLException {
    String applied = "3e11fa47-71ca-11e1-9e33-c80aa9429562:1-5";
    String wait = "SELECT WAIT_FOR_EXECUTED_GTID_SET('%s', %s)";
    try (SqlSession primary = cluster.direct();
        SqlSession reader =
            SqlSession.open(ProxiedCluster.url("mariadb", cluster.replicaPort(1), ""))) {
      assertThat(reader.run(wait.formatted(applied, 0.01))).isEqualTo("1");
      primary.run("SET GLOBAL gtid_purged = '" + applied + "'", "CREATE DATABASE types");
      String both = applied + "," + primary.run("SELECT @@gtid_executed");
      assertThat(reader.run(wait.formatted(both, 120))).isEqualTo("0");
    }
  }

  @Test
  void aMysqlReplicaAppliesAllFeatures() throws Exception {
    replica.run(
        "CREATE DATABASE shop",
        "CREATE TABLE shop.t (id INT PRIMARY KEY AUTO_INCREMENT, v VARCHAR(200))");
    replica.follow(cluster.proxyPort());
    runScript(cluster.proxyPort(), script("column-types.sql"));
    runScript(cluster.proxyPort(), script("features.sql"));
    assertThat(replica.differences(cluster.port())).isEmpty();
    String login =
        "jdbc:mariadb://127.0.0.1:%d/features?allowPublicKeyRetrieval=true&user=clerk&password=a password that is longer than one block of the digest"
            .formatted(replica.mysql().port());
    try (SqlSession clerk = SqlSession.open(login)) {
      assertThat(clerk.run("SELECT GROUP_CONCAT(id ORDER BY id) FROM parent")).isEqualTo("3,4,6,7");
    }
  }

  @Test
  void aFlashbackReplicatesAndEqualsADumpOfThePast() throws Exception {
    try (SqlSession sql = cluster.open("mariadb", "")) {
      sql.run(
          "SET GLOBAL polarj_flashback_window = 3600",
          "CREATE DATABASE features",
          "USE features",
          "CREATE TABLE p (id INT PRIMARY KEY, u INT UNIQUE)",
          "CREATE TABLE c (p INT, n INT, FOREIGN KEY (p) REFERENCES p (id) ON DELETE CASCADE)",
          "INSERT INTO p VALUES (1, 1), (2, 2), (3, 3)",
          "INSERT INTO c SELECT id, 0 FROM p",
          "CREATE TABLE recycled (n INT)",
          "SET GLOBAL polarj_recycle_retention = 3600",
          "DROP TABLE recycled",
          "SET GLOBAL polarj_recycle_retention = 0");
      String time = sql.run("SELECT CONCAT(NOW(6))");
      String checksum = sql.run("CHECKSUM TABLE p");
      sql.run("DELETE FROM p WHERE id = 1", "UPDATE p SET u = u - 1", "UPDATE c SET n = 1 LIMIT 1");
      Path dump = root.resolve("past.sql");
      Program.run(
          client(
              "mysqldump",
              cluster.proxyPort(),
              "--single-transaction",
              "--set-gtid-purged=OFF",
              "--init-command=SET polarj_as_of_timestamp = '" + time + "'",
              "--result-file=" + dump,
              "features"));
      assertThat(dump)
          .content()
          .contains("(1,1),(2,2),(3,3);", "(1,0),(2,0),(3,0);")
          .doesNotContain("recycled", "__innodb");
      assertThat(sql.run("SET polarj_as_of_timestamp = '" + time + "'", "CHECKSUM TABLE p"))
          .isEqualTo(checksum);
      sql.run("SET polarj_as_of_timestamp = ''");

      sql.run(
          "FLASHBACK TABLE p, c TO TIMESTAMP '" + time + "'",
          "SET GLOBAL polarj_flashback_window = 0");
    }
    replica.follow(cluster.proxyPort());
    replica.catchUp(cluster.proxyPort());
    try (SqlSession sql = SqlSession.open(replica.mysql().url("mariadb"))) {
      assertThat(
              sql.run(
                  "USE features",
                  "SELECT GROUP_CONCAT(id, u, n ORDER BY id) FROM p JOIN c ON p = id"))
          .isEqualTo("110,220,330");
    }
  }

  @Test
  void aDumpAndTheStreamAfterItLoseAndRepeatNothingAcrossSwitchovers() throws Exception {
    TransferLoad load = startLoad();
    try {
      // The second node is a read replica, on which no lock stops the writers.
      for (int port : List.of(cluster.port() + 1, cluster.proxyPort())) {
        load.awaitEveryWriter();
        replica.clear();
        replica.run("RESET BINARY LOGS AND GTIDS");
        Path dump = root.resolve("dump.sql");
        Program.run(
            client(
                "mysqldump",
                port,
                "--single-transaction",
                "--source-data=2",
                "--result-file=" + dump,
                "--databases",
                "bank",
                "shop"));
        assertThat(dump)
            .content()
            .contains("CHANGE REPLICATION SOURCE TO SOURCE_LOG_FILE='binlog.0");
        runScript(replica.mysql().port(), dump);
        replica.follow(port);
        replica.catchUp(cluster.port());
      }
      for (int i = 0; i < 2; i++) {
        cluster.tool("switchover").done();
        load.awaitEveryWriter();
        replica.catchUp(cluster.proxyPort());
      }
    } finally {
      load.stop();
    }
    assertThat(replica.differences(cluster.proxyPort())).isEmpty();
    try (SqlSession sql = SqlSession.open(replica.mysql().url("mariadb"))) {
      assertThat(load.verify(sql)).isPositive();
    }
    String printed = printedLog(cluster.port());
    ProxiedCluster.await().until(() -> printedLog(cluster.port() + 1).equals(printed));
  }

  @Test
  void debeziumTakesASnapshotUnderLoadAndResumesOnAnotherPrimary() throws Exception {
    runScript(cluster.proxyPort(), script("column-types.sql"));
    TransferLoad load = startLoad();
    try (SqlSession sql = cluster.open("mariadb", "")) {
      sql.run(
          "CREATE USER cdc IDENTIFIED BY 'secret'",
          "GRANT SELECT, RELOAD, SHOW DATABASES, LOCK TABLES, REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO cdc");
      try (Debezium debezium = startDebezium()) {
        debezium.await(change -> change.get("op").asText().equals("c"));
        sql.run("DROP DATABASE types");
        runScript(cluster.proxyPort(), script("column-types.sql"));
        runScript(cluster.proxyPort(), script("features.sql"));
        debezium.await(change -> change.at("/source/table").asText().equals("decimals"));
      }
      cluster.tool("switchover").done();
      try (Debezium debezium = startDebezium()) {
        load.stop();
        sql.run("INSERT INTO shop.t (v) VALUES ('last')", "DELETE FROM shop.t");
        List<Long> ledger =
            debezium.await(change -> change.at("/after/v").asText().equals("last")).stream()
                .filter(change -> change.at("/source/table").asText().equals("ledger"))
                .map(change -> change.at("/after/id").asLong())
                .toList();
        assertThat(ledger).doesNotHaveDuplicates();
        assertThat(ledger.size() + " " + ledger.stream().mapToLong(id -> id).sum())
            .isEqualTo(sql.run("SELECT CONCAT(COUNT(*), ' ', SUM(id)) FROM bank.ledger"));
      }
    } finally {
      load.stop();
    }
  }

  private static Debezium startDebezium() throws IOException, URISyntaxException {
    return new Debezium(root.resolve("debezium"), cluster.proxyPort(), "cdc", "secret");
  }
}
