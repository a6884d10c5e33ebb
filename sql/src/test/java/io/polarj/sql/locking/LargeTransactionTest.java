package io.polarj.sql.locking;

import static io.polarj.sql.locking.ScenarioRunner.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Locks and updates every row of a large table in one transaction. The work runs in a JVM of its
 * own with a limited heap: 10 million rows in 384 MiB in a campaign, and a slice otherwise.
 */
@Tag("heavy")
@Tag("nightly")
class LargeTransactionTest {
  private static final boolean CAMPAIGN = Boolean.getBoolean("polarj.campaign");
  private static final int BATCH = 1000;
  private static final long MAX_LOCK_BYTES_PER_ROW = 8;

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void allRowsAreLockedAndUpdatedInASmallHeap(@TempDir Path directory) throws Exception {
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                CAMPAIGN ? "-Xmx384m" : "-Xmx48m",
                "-XX:TieredStopAtLevel=" + (CAMPAIGN ? 4 : 1),
                "-XX:MaxDirectMemorySize=512m",
                "-XX:+ExitOnOutOfMemoryError",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                LargeTransactionTest.class.getName(),
                Files.createDirectory(directory.resolve("data")).toString(),
                CAMPAIGN ? "10000000" : "50000")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(process.waitFor()).as(Files.readString(log)).isZero();
      System.out.print(Files.readString(log));
    } finally {
      process.destroyForcibly();
    }
  }

  /** Arguments: an empty directory and the number of rows. */
  public static void main(String[] arguments) throws IOException, SQLException {
    long count = Long.parseLong(arguments[1]);
    try (ServerFixture server = ServerFixture.start(Path.of(arguments[0]));
        Connection client = connect(server);
        Connection other = connect(server)) {
      load(client, count);
      measure(client, other, count, "SELECT SUM(v = 0) FROM t FOR UPDATE");
      measure(
          client, other, count, "SELECT SUM(v = 0) FROM t FORCE INDEX (k) WHERE k >= 0 FOR UPDATE");
      measure(client, other, count, "UPDATE t SET v = v + 1");
      measure(
          client,
          other,
          count,
          "UPDATE t FORCE INDEX (k) SET k = k + " + count + ", v = v + 1 WHERE k >= 0");
      rows(client, "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED");
      measure(client, other, count / 2, "SELECT SUM(v = 2) FROM t WHERE id % 2 = 0 FOR SHARE");
    }
  }

  private static Connection connect(ServerFixture server) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mysql://127.0.0.1:" + server.port() + "/test?user=root");
  }

  /** Neighbours in index k are a batch apart in the clustered index, on different leaves. */
  private static void load(Connection client, long count) throws SQLException {
    rows(client, "CREATE TABLE t (id INT PRIMARY KEY, k INT NOT NULL, v INT NOT NULL, KEY k (k))");
    rows(client, "CREATE TABLE batch (n INT PRIMARY KEY)");
    rows(
        client,
        "INSERT INTO batch VALUES "
            + IntStream.range(0, BATCH)
                .mapToObj(n -> "(" + n + ")")
                .collect(Collectors.joining(",")));
    rows(client, "BEGIN");
    for (long first = 0; first < count; first += BATCH) {
      rows(
          client,
          "INSERT INTO t SELECT n + %d, n + %d, 0 FROM batch"
              .formatted(first, first - first % (100 * BATCH)));
    }
    rows(client, "COMMIT");
  }

  private static void measure(Connection client, Connection other, long count, String sql)
      throws SQLException {
    rows(client, "BEGIN");
    try (Statement statement = client.createStatement()) {
      assertThat(sql.startsWith("UPDATE") ? statement.executeLargeUpdate(sql) : number(client, sql))
          .as(sql)
          .isEqualTo(count);
    }
    long locked = number(other, "SELECT trx_rows_locked FROM information_schema.INNODB_TRX");
    long bytes = number(other, "SELECT trx_lock_memory_bytes FROM information_schema.INNODB_TRX");
    assertThat(locked).isGreaterThanOrEqualTo(count);
    assertThat(bytes).isLessThan(MAX_LOCK_BYTES_PER_ROW * count);
    assertThatThrownBy(() -> rows(other, "SELECT v FROM t WHERE id = 500 FOR UPDATE NOWAIT"))
        .hasMessageContaining("NOWAIT");
    System.gc();
    long heap = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    System.out.printf(
        "%s: %d locks in %d KiB, live heap %d MiB%n", sql, locked, bytes >> 10, heap >> 20);
    rows(client, "COMMIT");
  }

  private static long number(Connection connection, String sql) throws SQLException {
    return Long.parseLong(rows(connection, sql).getFirst().getFirst());
  }
}
