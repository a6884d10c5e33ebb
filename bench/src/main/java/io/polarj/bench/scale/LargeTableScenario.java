package io.polarj.bench.scale;

import io.polarj.bench.jdbc.ParallelTasks;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** One table whose rows have 1 KiB of hexadecimal digits, with an index in random order. */
final class LargeTableScenario {
  private static final int ROW_BYTES = 1024;
  private static final int BATCH_ROWS = 1024;
  private static final int CLIENTS = 2;

  private LargeTableScenario() {}

  static void run(Operations operations, long bytes)
      throws IOException, SQLException, InterruptedException {
    ScaleCluster cluster = operations.cluster();
    Figures figures = operations.figures();
    long batches = Math.ceilDiv(bytes, (long) ROW_BYTES * BATCH_ROWS);
    operations.createCluster();
    figures.time("Load", () -> load(cluster, batches));
    figures.time("CREATE INDEX", () -> cluster.execute("CREATE INDEX k ON large (k)"));
    operations.measureAll();
    cluster.expect(batches * BATCH_ROWS, "SELECT COUNT(k) FROM large FORCE INDEX (k)");
    figures.time("DROP INDEX", () -> cluster.execute("DROP INDEX k ON large"));
    figures.time("DROP TABLE", () -> cluster.execute("DROP TABLE large"));
  }

  /** Creates the table {@code large}. Each client copies one batch repeatedly, with new keys. */
  static void load(ScaleCluster cluster, long batches) throws SQLException, InterruptedException {
    SplittableRandom random = new SplittableRandom(1);
    cluster.execute(
        "CREATE TABLE large (id BIGINT PRIMARY KEY, k BIGINT NOT NULL, body VARBINARY(%s))"
            .formatted(ROW_BYTES),
        "CREATE TABLE batch LIKE large",
        IntStream.range(0, BATCH_ROWS)
            .mapToObj(id -> "(" + id + ", 0, '" + digits(random) + "')")
            .collect(Collectors.joining(", ", "INSERT INTO batch VALUES ", "")));
    List<ParallelTasks.Task> clients =
        IntStream.range(0, CLIENTS)
            .<ParallelTasks.Task>mapToObj(
                i -> () -> copy(cluster, batches * i / CLIENTS, batches * (i + 1) / CLIENTS))
            .toList();
    ParallelTasks.run(clients, CLIENTS, _ -> {});
  }

  private static void copy(ScaleCluster cluster, long firstBatch, long endBatch)
      throws SQLException {
    cluster.execute(
        LongStream.range(firstBatch, endBatch)
            .mapToObj(batch ->
                "INSERT INTO large SELECT id + %s, CRC32(id + %<s), body FROM batch"
                    .formatted(batch * BATCH_ROWS))
            .toArray(String[]::new));
  }

  private static String digits(SplittableRandom random) {
    byte[] bytes = new byte[ROW_BYTES / 2];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
