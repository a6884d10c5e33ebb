package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import io.polarj.server.role.ChunkServerRole;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tools and metrics report a cluster that is only partly healthy. */
@Tag("heavy")
final class StatusTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @TempDir Path data;

  @Test
  void aFullVolumeIsNotWritableUntilATableIsDropped() throws Exception {
    configure("volume.size = 64M\nvolume.size.max = 0\nredo.age.max = 8M\n");
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data);
        SqlSession sql =
            SqlSession.open("jdbc:mariadb://127.0.0.1:" + cluster.port() + "/?user=root")) {
      sql.run("CREATE DATABASE d", "CREATE TABLE d.t (b LONGBLOB)");
      await()
          .atMost(LIMIT)
          .pollInterval(Duration.ofMillis(1))
          .until(() -> insertIsRefused(sql) && tool("status").code() == 1);
      assertThat(metrics())
          .contains("# TYPE polarj_disk_errors counter", "# TYPE polarj_node_events counter");
      await()
          .atMost(LIMIT)
          .until(() ->
              insertIsRefused(sql) && metrics().contains("polarj_db_writable{node=\"primary\"} 0"));

      sql.run("DROP TABLE d.t");
      await().atMost(LIMIT).until(() -> tool("status").code() == 0);
    }
  }

  private static boolean insertIsRefused(SqlSession sql) {
    try (Statement statement = sql.connection().createStatement()) {
      statement.execute("INSERT INTO d.t VALUES (REPEAT('x', 500000))");
      return false;
    } catch (SQLException e) {
      assertThat(e.getErrorCode()).as(e.getMessage()).isEqualTo(1114);
      return true;
    }
  }

  @Test
  void metricsShowThePartitionThatTheServerHasArchived() throws Exception {
    configure("");
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data);
        SqlSession sql = SqlSession.open(cluster.jdbcUrl("d"))) {
      sql.run(
          "CREATE TABLE t (id INT) PARTITION BY RANGE (id) (PARTITION a VALUES LESS THAN (2), PARTITION b VALUES LESS THAN (3))",
          "INSERT INTO t VALUES (1), (2)",
          "ALTER TABLE t HOT_PARTITIONS = 1");
      await()
          .atMost(LIMIT)
          .untilAsserted(() ->
              assertThat(metrics())
                  .containsPattern("(?i)xengine_level2_bytes.*} [1-9]")
                  .containsPattern("(?i)xengine_uncompressed_bytes.*} [1-9]")
                  .containsPattern("(?i)xengine_flushed_bytes.*} [1-9]")
                  .containsIgnoringCase("xengine_compacted_bytes")
                  .containsIgnoringCase("xengine_compaction_debt_bytes"));
    }
  }

  @Test
  void checkReportsChunksThatADiskLacks() throws Exception {
    configure("");
    EmbeddedPolarJ.start(data).close();
    tool("check").done();
    Path disk = ChunkServerRole.diskFile(data, 3);
    Path older = data.resolve("older.img");
    Program.run("cp", "--sparse=always", disk.toString(), older.toString());
    try (EmbeddedPolarJ _ = EmbeddedPolarJ.start(data)) {
      tool("ctl", "volume", "create", "more", "--size", "64M", "--chunk-size", "64M").done();
    }
    Files.move(older, disk, StandardCopyOption.REPLACE_EXISTING);

    Tool check = tool("check", "--volume", "more");
    assertThat(check.out()).contains("volume more: 1 chunks have fewer than 3 copies");
    assertThat(check.code()).isEqualTo(1);
  }

  private void configure(String settings) throws IOException {
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL + settings);
  }

  private Tool tool(String... line) {
    return Tool.run(line, "--data", data.toString());
  }

  private String metrics() throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + ClusterIdentity.read(data).adminPort() + "/metrics");
    try (InputStream in = uri.toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
