package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.ServerFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sorts, groups and joins a sysbench table that is much larger than the heap, with the default
 * limits. The work runs in a JVM of its own: 10 million rows in 384 MiB in a campaign, and a slice
 * otherwise.
 */
@Tag("heavy")
@Tag("nightly")
class LargeSortTest {
  private static final boolean CAMPAIGN = Boolean.getBoolean("polarj.campaign");
  private static final int BATCH = 1000;
  private static final int SESSIONS = 16;

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void tableLargerThanTheHeapIsSorted(@TempDir Path directory) throws Exception {
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                CAMPAIGN ? "-Xmx384m" : "-Xmx64m",
                "-XX:TieredStopAtLevel=" + (CAMPAIGN ? 4 : 1),
                "-XX:MaxDirectMemorySize=512m",
                "-XX:+ExitOnOutOfMemoryError",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                LargeSortTest.class.getName(),
                Files.createDirectory(directory.resolve("data")).toString(),
                CAMPAIGN ? "10000000" : "160000")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(process.waitFor()).as(Files.readString(log)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Arguments: an empty directory and the number of rows. */
  public static void main(String[] arguments) throws Exception {
    long count = Long.parseLong(arguments[1]);
    try (ServerFixture server = ServerFixture.start(Path.of(arguments[0]));
        SqlClient client = new SqlClient(server);
        ExecutorService threads = Executors.newCachedThreadPool()) {
      load(client, count);
      assertSorted(server, count);
      System.out.println("sorted " + count + " rows");
      assertThat(client.rows("SELECT COUNT(*) FROM (SELECT c, MAX(k) FROM t GROUP BY c) x"))
          .containsExactly("" + count);
      assertThat(client.rows("SELECT COUNT(*) FROM t a JOIN t b ON a.c = b.c AND a.k >= b.k"))
          .containsExactly("" + count);
      assertThat(client.status("Polarj_spills")).isPositive();
      Callable<Void> sort =
          () -> {
            assertSorted(server, count / SESSIONS);
            return null;
          };
      for (Future<Void> result : threads.invokeAll(Collections.nCopies(SESSIONS, sort))) {
        result.get();
      }
    }
  }

  /** As in sysbench, {@code c} has 119 characters and {@code pad} 59, in no useful order. */
  private static void load(SqlClient client, long count) throws SQLException {
    client.run("CREATE TABLE t (id INT PRIMARY KEY, k INT, c CHAR(120), pad CHAR(60))");
    client.run("CREATE TABLE batch (n INT PRIMARY KEY)");
    client.run(
        IntStream.range(0, BATCH)
            .mapToObj(n -> "(" + n + ")")
            .collect(Collectors.joining(",", "INSERT INTO batch VALUES ", "")));
    client.run("CREATE TABLE origin SELECT 0 base");
    for (long first = 0; first < count; first += BATCH) {
      client.run("UPDATE origin SET base = " + first);
      client.run(
          """
          INSERT INTO t SELECT id, n, LPAD('', 119, CONCAT(id * 2654435761 % 99999999977, '-')),
            REPEAT('7', 59) FROM (SELECT n, base + n id FROM origin, batch) x\
          """);
    }
  }

  private static void assertSorted(ServerFixture server, long count) throws SQLException {
    String url = "jdbc:mariadb://127.0.0.1:" + server.port() + "/test?user=root";
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.setFetchSize(BATCH);
      ResultSet rows =
          statement.executeQuery("SELECT * FROM t WHERE id < " + count + " ORDER BY c");
      long seen = 0;
      long idSum = 0;
      for (String previous = ""; rows.next(); seen++) {
        String c = rows.getString("c");
        if (c.compareTo(previous) <= 0) {
          throw new AssertionError(c + " follows " + previous);
        }
        previous = c;
        idSum += rows.getLong("id");
      }
      assertThat(List.of(seen, idSum)).containsExactly(count, count * (count - 1) / 2);
    }
  }
}
