package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.polarj.platform.disk.DiskReader;
import io.polarj.platform.disk.UringDiskReader;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.RoleHosting;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A primary whose table exceeds its pool, while its disks lag behind its writes. */
@NullMarked
@Tag("slow")
final class ShortCircuitReadTest {
  private static final int ROWS = 4096;
  private static final Pattern METRIC =
      Pattern.compile("polarj_db_short_circuit_reads_total\\{.*} (\\S+)");

  private final int[] versions = new int[ROWS];
  private final Random random = new Random(1);

  @Test
  void missesOfDbAndOfItsCloneReadTheLocalDisksAndSeeEveryUpdate(@TempDir Path data)
      throws Exception {
    assumeTrue(readsDirectly(data), "no io_uring or direct I/O here");
    Files.delete(data.resolve("probe"));
    Files.writeString(
        data.resolve(Settings.FILE),
        Tool.SMALL.replaceAll("buffer.pool.size.*", "buffer.pool.size = 8M"));
    int port = TestPorts.freeBase();
    try (Cluster _ =
        new ClusterStart(data, 0, port, false)
            .run(_ -> {}, Optional.empty(), RoleHosting.THREADS)) {
      try (Connection connection = connect(port);
          Statement sql = connection.createStatement()) {
        sql.execute("CREATE DATABASE d");
        sql.execute("CREATE TABLE d.t (id INT PRIMARY KEY, version INT, pad VARCHAR(6000))");
        sql.execute("INSERT INTO d.t VALUES (0, 0, REPEAT('x', 6000))");
        for (int rows = 1; rows < ROWS; rows *= 2) {
          sql.execute("INSERT INTO d.t SELECT id + " + rows + ", 0, pad FROM d.t");
        }
        awaitShortCircuitReads(sql, data);
      }
      Tool.run("instance", "create", "copy", "--from", "db", "--data", data.toString()).done();
      int copyPort = new InstanceDirectory(data, "copy").read().orElseThrow().spec().primaryPort();
      try (Connection connection = connect(copyPort);
          Statement sql = connection.createStatement()) {
        awaitShortCircuitReads(sql, data);
      }
    }
  }

  private static Connection connect(int port) throws SQLException {
    return DriverManager.getConnection("jdbc:mariadb://127.0.0.1:" + port + "/?user=root");
  }

  /** Only the database of the statement is in use. */
  private void awaitShortCircuitReads(Statement sql, Path data) throws IOException {
    double before = shortCircuitReads(data);
    await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(5))
        .until(() -> {
          readAndUpdate(sql);
          return shortCircuitReads(data) > before + 1000;
        });
  }

  private void readAndUpdate(Statement sql) throws SQLException {
    sql.execute("BEGIN");
    for (int i = 0; i < 1000; i++) {
      int id = random.nextInt(ROWS);
      try (ResultSet row = sql.executeQuery("SELECT version FROM d.t WHERE id = " + id)) {
        assertThat(row.next()).isTrue();
        assertThat(row.getInt(1)).as("row %d", id).isEqualTo(versions[id]);
      }
      sql.execute("UPDATE d.t SET version = " + ++versions[id] + " WHERE id = " + id);
    }
    sql.execute("COMMIT");
  }

  private static boolean readsDirectly(Path directory) throws IOException {
    Path file = Files.write(directory.resolve("probe"), new byte[4096]);
    try (DiskReader reader = new UringDiskReader(file, Duration.ofMinutes(1))) {
      return reader.read(0, MemorySegment.ofArray(new byte[4096]));
    }
  }

  private static double shortCircuitReads(Path data) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + ClusterIdentity.read(data).adminPort() + "/metrics");
    try (InputStream body = uri.toURL().openStream()) {
      return METRIC
          .matcher(new String(body.readAllBytes(), StandardCharsets.UTF_8))
          .results()
          .mapToDouble(found -> Double.parseDouble(found.group(1)))
          .sum();
    }
  }
}
