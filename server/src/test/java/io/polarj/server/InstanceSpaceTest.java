package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.RoleHosting;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One instance fills small disks, beside a neighbour that has a table in its recycle bin. */
@Tag("heavy")
@Tag("nightly")
@NullMarked
final class InstanceSpaceTest {
  private static final String BIN_BYTES = "SHOW GLOBAL STATUS LIKE 'Polarj_recycle_bin_bytes'";
  private static final String EVICTIONS = "SHOW GLOBAL STATUS LIKE 'Polarj_recycle_evictions'";
  private static final int ROWS = 128;

  private final Path data;
  private final int port = TestPorts.freeBase();

  InstanceSpaceTest(@TempDir Path data) throws IOException {
    this.data = data;
    PrivateFiles.write(
        data.resolve(Settings.FILE),
        """
        volume.size = 512M
        chunk.size = 128M
        disk.size = 192M
        disk.wal.size = 16M
        disk.slow = 0
        buffer.pool.size = 16M
        redo.file.size = 4M
        redo.age.max = 8M
        recycle.retention = 1d
        loop.idle = block
        tls.generate = never
        proxy = off
        """);
  }

  @Test
  void greedyInstanceIsRefusedAndRecoversWhileItsNeighbourCommits() throws Exception {
    fillAndRecover("instance create greedy", List.of());
  }

  @Test
  void soDoesACloneWithABinaryLogThatRestartsWhileItIsFull() throws Exception {
    fillAndRecover(
        "instance create greedy --from db --set binlog=on",
        List.of("instance stop greedy", "instance start greedy"));
  }

  private void fillAndRecover(String creation, List<String> whileFull) throws Exception {
    try (Cluster _ =
            new ClusterStart(data, 0, port, false)
                .run(_ -> {}, Optional.empty(), RoleHosting.THREADS);
        SqlSession neighbour = connect(port)) {
      run(creation);
      createTables(neighbour);
      int greedyPort =
          new InstanceDirectory(data, "greedy").read().orElseThrow().spec().primaryPort();
      int statements;
      try (SqlSession greedy = connect(greedyPort)) {
        createTables(greedy);
        statements = fill(greedy);
      }

      for (int i = 0; i < 8; i++) {
        neighbour.run(insert("t"));
      }
      assertThat(spareBytes("greedy")).isNegative();

      whileFull.forEach(this::run);

      try (SqlSession greedy = connect(greedyPort)) {
        assertThat(greedy.run("SELECT COUNT(*) FROM app.t")).isEqualTo("" + statements * ROWS);
        greedy.run("DROP TABLE app.t");
        LongWait.until("the return of the space", () -> spareBytes("greedy") > 16 << 20);
        for (int i = 0; i < 16; i++) {
          greedy.run(insert("small"));
        }
        assertThat(greedy.run("SELECT COUNT(*) FROM app.small")).isEqualTo("" + 16 * ROWS);
      }
      assertThat(neighbour.run(EVICTIONS)).isEqualTo("0");
      assertThat(neighbour.run(BIN_BYTES)).isNotEqualTo("0");
    }
  }

  /** Returns the number of statements that have succeeded. */
  private static int fill(SqlSession sql) {
    for (int statements = 0; ; statements++) {
      Optional<String> refusal = tryInsert(sql, "t");
      if (refusal.isPresent()) {
        assertThat(refusal.get()).contains("'greedy' has used up its share", "grow the disks");
        System.out.printf("after %d statements: %s%n", statements, refusal.get());
        return statements;
      }
    }
  }

  private static Optional<String> tryInsert(SqlSession sql, String table) {
    try (Statement statement = sql.connection().createStatement()) {
      statement.execute(insert(table));
      return Optional.empty();
    } catch (SQLException e) {
      assertThat(e.getErrorCode()).as("%s", e).isEqualTo(1114);
      return Optional.of(e.toString());
    }
  }

  /** Half a MiB. */
  private static String insert(String table) {
    return "INSERT INTO app.%s (v) VALUES %s"
        .formatted(table, String.join(",", Collections.nCopies(ROWS, "(@v)")));
  }

  private static void createTables(SqlSession sql) {
    sql.run("CREATE DATABASE app");
    for (String table : List.of("t", "small", "old", "older")) {
      sql.run("CREATE TABLE app." + table + " (id INT AUTO_INCREMENT PRIMARY KEY, v BLOB)");
    }
    sql.run("DROP TABLE app.older", "DROP TABLE app.old");
  }

  private long spareBytes(String instance) throws IOException {
    String status =
        Tool.run("status", "--json", "--instance", instance, "--data", data.toString()).out();
    return new ObjectMapper().readTree(status).findValue("spare_bytes").asLong();
  }

  private void run(String line) {
    Tool.run(line.split(" ", -1), "--data", data.toString()).done();
  }

  private static SqlSession connect(int port) throws SQLException {
    SqlSession sql = SqlSession.open("jdbc:mariadb://127.0.0.1:%d/?user=root".formatted(port));
    sql.run("SET @v = REPEAT('x', 3900)");
    return sql;
  }
}
