package io.polarj.server;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backup, restore and branches of embedded clusters, through SQL and the command line. */
@Tag("heavy")
class BackupClusterTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String SCHEDULER = "SELECT @@event_scheduler";
  private static final String EVENT =
      "CREATE EVENT e ON SCHEDULE AT NOW() + INTERVAL 1 DAY DO DELETE FROM orders";
  private static final String CHECKSUM =
      "SELECT CONCAT(COUNT(*), ' ', SUM(CRC32(CONCAT(id, note)))) FROM app.";

  private static final String GTIDS = "SELECT @@gtid_executed";

  private static final String RULE = "CALL dbms_rule.%s(NULL, 'SELECT 1 FROM app.%s')";
  private static final String REFUSED = "SELECT 1 FROM app.orders";

  @TempDir Path root;

  @Test
  void aDestroyedClusterIsRestoredToJustBeforeADrop() throws Exception {
    restoreBeforeDrop(root, root.resolve("target").toString(), "", "--direct");
  }

  /**
   * {@code access} holds the settings that the target needs, and {@code method} is an option of the
   * restore.
   */
  static void restoreBeforeDrop(Path root, String target, String access, String method)
      throws Exception {
    String cold = "\ncold.target = " + target + "-cold\n";
    Path data =
        configure(root.resolve("data"), access + "binlog = on\nbackup.archive = " + target + cold);
    String gtids;
    Instant beforeDrop;
    String orders;
    String newer;
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data, 1)) {
      backUpUnderLoad(cluster, data);
      tool(data, "switchover").done();
      try (SqlSession sql = SqlSession.open(cluster.jdbcUrl("app"));
          SqlSession open = SqlSession.open(cluster.jdbcUrl("app"))) {
        fill(sql, "newer");
        sql.run(EVENT, RULE.formatted("refuse", "newer"));
        sql.run(
            "ALTER TABLE newer REORGANIZE PARTITION btree INTO (PARTITION a VALUES LESS THAN (700), PARTITION b VALUES LESS THAN (900), PARTITION c VALUES LESS THAN MAXVALUE)",
            "ALTER TABLE newer DROP PARTITION a");
        sql.run("UPDATE orders SET note = 'last' WHERE id < 50");
        open.run("BEGIN", "DELETE FROM newer WHERE id < 9");
        sql.run("INSERT INTO orders (note) VALUES ('very last')");
        orders = sql.run(CHECKSUM + "orders");
        newer = sql.run(CHECKSUM + "newer");
        gtids = sql.run(GTIDS);
        beforeDrop = Instant.now();
        await()
            .atMost(1, MINUTES)
            .until(() -> System.currentTimeMillis() > beforeDrop.toEpochMilli());
        sql.run("ALTER TABLE orders TRUNCATE PARTITION warm", "DROP TABLE orders");
        open.run("COMMIT");
        sql.run(RULE.formatted("allow", "newer"));
      }
      await()
          .atMost(LIMIT)
          .until(
              () -> tool(data, "backup", "list", "--ddl").out(),
              out -> out.matches("(?s).*app.orders +DROP TABLE.*"));
      assertThat(tool(data, "ctl", "snapshot", "list", "db").out()).doesNotContain("backup");
      assertThat(tool(data, "cold", "prune").out()).contains("deleted 0", "kept 2 for backup");
    }
    assertThat(tool(data, "restore").err()).contains("is not empty");
    tool(data, "backup", "prune", "--keep", "1").done();
    tool(data, "backup", "verify").done();
    Directories.delete(data);

    Path restored =
        access.isEmpty()
            ? root.resolve("restored")
            : configure(root.resolve("restored"), access + "binlog = on");
    tool(restored, "restore", "--from", target, "--until", beforeDrop.toString(), method).done();
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(restored, 1);
        SqlSession sql = SqlSession.open(cluster.jdbcUrl("app"));
        SqlSession replica = SqlSession.open(cluster.replicaJdbcUrl(1, "app"))) {
      for (SqlSession node : List.of(sql, replica)) {
        assertThat(node.run(CHECKSUM + "orders")).isEqualTo(orders);
        assertThat(node.run(SCHEDULER)).isEqualTo("OFF");
        node.fails(1227, REFUSED);
        node.fails(1227, "SELECT 1 FROM app.newer");
        assertThat(node.run(CHECKSUM + "newer")).isEqualTo(newer);
        assertThat(node.run("SELECT CONCAT(MIN(id), ' ', COUNT(*)) FROM newer PARTITION (b)"))
            .isEqualTo("700 200");
      }
      sql.run("INSERT INTO orders (note) VALUES ('after the restore')");
      assertForked(gtids, sql.run(GTIDS));
      assertCheckFindsAMisplacedRow(sql, restored);
      sql.run("DROP TABLE newer");
      pruneAfterTheLossOfTheOriginal(restored, target);
    }
    tool(restored, "check", "--volume", "db").done();
  }

  private static void pruneAfterTheLossOfTheOriginal(Path restored, String target) {
    String report = tool(restored, "cold", "prune").out();
    assertThat(report).contains("deleted 0", "kept 2 for cluster");
    String original = report.replaceFirst("(?s).*for cluster (\\w+).*", "$1");
    assertThat(tool(restored, "cold", "forget", "--cluster", "../x").err()).contains("no cluster");
    tool(restored, "cold", "forget", "--cluster", original).done();
    assertThat(tool(restored, "cold", "prune").out()).contains("deleted 0", "kept 2 for backup");
    tool(restored, "cold", "forget", "--target", target).done();
    assertThat(tool(restored, "cold", "prune").out()).contains("deleted 2").doesNotContain("kept");
    assertThat(tool(restored, "cold", "prune").out()).contains("deleted 0").doesNotContain("kept");
  }

  @Test
  void aBackupWithItsColdObjectsOutlivesTheColdStore(@TempDir Path root) throws Exception {
    Path cold = root.resolve("cold");
    String plain = root.resolve("plain").toString();
    String whole = root.resolve("whole").toString();
    Path data = configure(root.resolve("data"), "cold.target = " + cold);
    String orders;
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data);
        SqlSession sql = SqlSession.open(cluster.jdbcUrl("app"))) {
      fill(sql, "orders");
      sql.run(
          "SET GLOBAL polarj_recycle_retention = 3600", "ALTER TABLE orders DROP PARTITION warm");
      orders = sql.run(CHECKSUM + "orders");
      sql.run("DROP DATABASE app");
      tool(data, "backup", "create", "--to", plain).done();
      tool(data, "backup", "create", "--to", whole, "--include-cold").done();
      Directories.delete(cold);
      assertThat(tool(data, "cold", "prune").err()).contains("polarj cold init");
      tool(data, "cold", "init").done();
      assertThat(tool(data, "backup", "list", "--from", plain).err()).contains("lost cold objects");
      assertThat(tool(data, "backup", "verify", "--from", plain).err())
          .contains("extents/", "is missing");
      Path partly = root.resolve("partly");
      assertThat(tool(partly, "restore", "--from", plain).err()).contains("2 of 2 cold objects");
      tool(partly, "restore", "--from", plain, "--allow-missing-cold").done();
      Directories.delete(Path.of(plain));
      assertThat(tool(data, "backup", "create", "--to", plain).err()).contains("--init");
    }
    Directories.delete(cold);
    Path restored = root.resolve("restored");
    tool(restored, "backup", "verify", "--from", whole).done();
    tool(restored, "restore", "--from", whole).done();
    tool(restored, "check").done();
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(restored);
        SqlSession sql = SqlSession.open(cluster.jdbcUrl("app"))) {
      assertThat(sql.run("CALL dbms_recycle.restore_db('app')", CHECKSUM + "orders"))
          .isEqualTo(orders);
      sql.run("DROP TABLE orders");
      assertThat(tool(restored, "cold", "prune").out()).contains("deleted 2");
    }
  }

  private static void assertCheckFindsAMisplacedRow(SqlSession sql, Path data) {
    String exchange = "ALTER TABLE newer EXCHANGE PARTITION b WITH TABLE stray WITHOUT VALIDATION";
    sql.run(
        "CREATE TABLE stray (id INT AUTO_INCREMENT PRIMARY KEY, note VARCHAR(40), KEY (note))",
        "INSERT INTO stray VALUES (950, 'belongs to c')",
        exchange);
    Tool check = tool(data, "check");
    assertThat(check.out()).contains("app.newer: partition b has 1 rows that belong elsewhere");
    assertThat(check.code()).isOne();
    sql.run(exchange);
  }

  /** A copy has the original's GTIDs, and its one new transaction has a UUID of its own. */
  private static void assertForked(String original, String copy) {
    assertThat(copy.split(",\n", -1))
        .hasSize(2)
        .contains(original)
        .anyMatch(set -> set.endsWith(":1"));
  }

  private static void backUpUnderLoad(EmbeddedPolarJ cluster, Path data) throws Exception {
    try (SqlSession sql = SqlSession.open(cluster.jdbcUrl("app"))) {
      fill(sql, "orders");
      sql.run(RULE.formatted("refuse", "orders"));
      CompletableFuture<Void> backups =
          CompletableFuture.runAsync(
              () -> {
                assertThat(tool(data, "backup", "create").done().out()).contains("100%");
                assertThat(tool(data, "backup", "create").done().out()).contains("unchanged");
              },
              work -> Thread.ofPlatform().start(work));
      while (!backups.isDone()) {
        sql.run("INSERT INTO orders (note) VALUES (UUID())");
      }
      backups.join();
    }
  }

  @Test
  void aBranchIsIndependentAndSurvivesARestart() throws Exception {
    Path target = root.resolve("target");
    Path data =
        configure(
            root.resolve("data"),
            Tool.ENCRYPTED
                + "binlog = on\nbackup.archive = "
                + target
                + "\ncold.target = "
                + root.resolve("cold"));
    String port;
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data);
        SqlSession parent = SqlSession.open(cluster.jdbcUrl("app"))) {
      port = String.valueOf(cluster.port() + 50);
      fill(parent, "orders");
      String original = parent.run(CHECKSUM + "orders");
      parent.run(EVENT, RULE.formatted("refuse", "orders"));
      String gtids = parent.run(GTIDS);
      parent.run("BEGIN", "DELETE FROM orders WHERE id > 1");
      tool(data, "branch", "create", "trial", "--port", port).done();
      parent.run("COMMIT");
      assertThat(List.of(parent.run(SCHEDULER), onPort(port, SCHEDULER)))
          .containsExactly("ON", "OFF");
      assertThat(onPort(port, CHECKSUM + "orders")).isEqualTo(original);
      assertThatThrownBy(() -> onPort(port, REFUSED)).cause().hasMessageContaining("refuses");
      onPort(port, RULE.formatted("allow", "orders"));
      assertThat(onPort(port, REFUSED)).startsWith("1");
      parent.fails(1227, REFUSED);
      onPort(port, "UPDATE app.orders SET note = 'branch'");
      assertForked(gtids, onPort(port, GTIDS));
      onPort(port, "ALTER TABLE app.orders ADD KEY (note, id)");
      assertThat(parent.run("SELECT note FROM orders")).isEqualTo("first");
      parent.run("OPTIMIZE TABLE orders");
      assertThat(tool(data, "cold", "prune").out()).contains("deleted 0", "kept 3 for snapshot");

      assertThat(tool(data, "branch", "create", "trial", "--port", port).err()).contains("exists");
      assertThat(tool(data, "branch", "create", "other", "--port", port).err()).contains("taken");
      assertThat(InstanceDirectory.records(data))
          .singleElement()
          .matches(it -> !it.isLocal() && !it.spec().hasBlock(), "takes no further port");
      assertThat(tool(data, "branch", "delete", "..").err()).contains("a branch name");
      assertThat(tool(data, "branch", "list").out())
          .contains("trial", port, "running")
          .doesNotContain("other");
    }
    assertThat(target.resolve("timelines").toFile().list())
        .as("only the parent archives")
        .hasSize(1);
    assertThat(tool(data, "branch", "list").out()).contains("stopped");
    try (EmbeddedPolarJ _ = EmbeddedPolarJ.start(data)) {
      assertThat(onPort(port, "SELECT MAX(note) FROM app.orders")).isEqualTo("branch");
      assertThat(onPort(port, SCHEDULER)).isEqualTo("OFF");
      tool(data, "branch", "delete", "trial").done();
      assertThat(
              tool(data, "ctl", "volumes").out()
                  + tool(data, "ctl", "snapshot", "list", "db").out()
                  + tool(data, "branch", "list").out())
          .doesNotContain("trial");
      assertThat(tool(data, "cold", "prune").out()).contains("deleted 3");
      tool(data, "branch", "create", "trial", "--port", port).done();
      assertThat(onPort(port, "SELECT MAX(note) FROM app.orders")).isEqualTo("first");

      // This is all that PolarCtrl has of a branch whose host was lost before the upgrade.
      tool(data, "branch", "delete", "trial").done();
      try (VolumeAdmin volumes = new VolumeAdmin(data)) {
        volumes.cloneSnapshot(volumes.takeSnapshot("branch-trial").number(), "branch-trial");
      }
      assertThat(tool(data, "branch", "delete", "trial").err()).contains("another host");
      tool(data, "branch", "delete", "trial", "--force").done();
      assertThat(tool(data, "ctl", "volumes").out()).doesNotContain("trial");
    }
  }

  private static String onPort(String port, String statement) throws SQLException {
    try (SqlSession sql = SqlSession.open("jdbc:mariadb://127.0.0.1:" + port + "/?user=root")) {
      return sql.run(statement);
    }
  }

  /** The rows are spread over cold extents, local extents, a memtable and a B+tree. */
  private static void fill(SqlSession sql, String table) {
    sql.run(
        "CREATE TABLE "
            + table
            + " (id INT AUTO_INCREMENT PRIMARY KEY, note VARCHAR(40), KEY (note)) PARTITION BY RANGE (id) (PARTITION cold VALUES LESS THAN (200) ENGINE = XENGINE COLD_STORAGE = 1, PARTITION warm VALUES LESS THAN (400) ENGINE = XENGINE, PARTITION memtable VALUES LESS THAN (600) ENGINE = XENGINE, PARTITION btree VALUES LESS THAN MAXVALUE)",
        "INSERT INTO "
            + table
            + " (note) VALUES ('first')"
            + IntStream.range(0, 1000)
                .mapToObj(i -> ", ('row " + i + "')")
                .collect(Collectors.joining()),
        "ALTER TABLE " + table + " REBUILD PARTITION cold, warm");
  }

  private static Path configure(Path data, String settings) throws IOException {
    PrivateFiles.write(Files.createDirectory(data).resolve(Settings.FILE), Tool.SMALL + settings);
    return data;
  }

  private static Tool tool(Path data, String... line) {
    return Tool.run(line, "--data", data.toString());
  }
}
