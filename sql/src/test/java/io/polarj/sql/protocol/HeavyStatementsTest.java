package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More statements that never end than the machine has processors. */
@Tag("slow")
@NullMarked
class HeavyStatementsTest {
  private static final int INTERRUPTED = 1317;
  private static final int CLIENTS = 2 * Runtime.getRuntime().availableProcessors() + 8;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT a.id, SUM(a.id ^ b.id ^ c.id ^ d.id) FROM t a, t b, t c, t d GROUP BY a.id",
        "SELECT BENCHMARK(1e15, id + 1) FROM t",
        "CALL spin()"
      })
  void mostOfThemQueueWhileAnotherClientCommitsAndKillsThem(String heavy, @TempDir Path directory)
      throws IOException, SQLException {
    try (ServerFixture server = ServerFixture.start(directory);
        Connection connection = connect(server);
        Statement other = connection.createStatement();
        ExecutorService threads = Executors.newCachedThreadPool()) {
      other.execute("CREATE DATABASE h");
      other.execute("USE h");
      other.execute("CREATE TABLE written (id INT PRIMARY KEY)");
      other.execute(
          "CREATE TABLE t AS WITH RECURSIVE n (id) AS"
              + " (SELECT 1 UNION ALL SELECT id + 1 FROM n WHERE id < 1000) SELECT id FROM n");
      other.execute("CREATE PROCEDURE spin() BEGIN DECLARE n INT; LOOP SET n = 1; END LOOP; END");
      List<Future<Integer>> errors = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        errors.add(threads.submit(() -> errorOf(server, heavy)));
      }
      String running = "db = 'h' AND command = 'Query' AND id <> CONNECTION_ID()";
      try {
        Awaitility.await()
            .atMost(Duration.ofMinutes(2))
            .until(() -> sessions(other, "state = 'Waiting for a processor'").size() > CLIENTS / 2);
        assertThat(other.executeUpdate("INSERT INTO written VALUES (1)")).isEqualTo(1);
      } finally {
        while (!errors.stream().allMatch(Future::isDone)) {
          for (long id : sessions(other, running + " AND info NOT LIKE 'USE%'")) {
            kill(other, id);
          }
        }
      }
      assertThat(errors).extracting(Future::resultNow).containsOnly(INTERRUPTED);
    }
  }

  private static Connection connect(ServerFixture server) throws SQLException {
    return DriverManager.getConnection(server.mysqlUrl("allowPublicKeyRetrieval=true"));
  }

  private static int errorOf(ServerFixture server, String sql) throws SQLException {
    try (Connection connection = connect(server);
        Statement statement = connection.createStatement()) {
      statement.execute("USE h");
      try {
        statement.execute(sql);
        return 0;
      } catch (SQLException e) {
        return e.getErrorCode();
      }
    }
  }

  private static void kill(Statement statement, long id) {
    try {
      statement.execute("KILL QUERY " + id);
    } catch (SQLException e) {
      assertThat(e.getErrorCode()).as("the client has left since its last KILL").isEqualTo(1094);
    }
  }

  private static List<Long> sessions(Statement statement, String condition) throws SQLException {
    List<Long> ids = new ArrayList<>();
    try (ResultSet rows =
        statement.executeQuery(
            "SELECT id FROM information_schema.processlist WHERE " + condition)) {
      while (rows.next()) {
        ids.add(rows.getLong(1));
      }
    }
    return ids;
  }
}
