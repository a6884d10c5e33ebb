package io.polarj.bench.scale;

import io.polarj.bench.jdbc.ParallelTasks;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One database with many tables, each with one row and one secondary index. */
final class ManyTablesScenario {
  private static final int CLIENTS = 8;

  private ManyTablesScenario() {}

  static void run(Operations operations, int tables)
      throws IOException, SQLException, InterruptedException {
    ScaleCluster cluster = operations.cluster();
    Figures figures = operations.figures();
    operations.createCluster();
    cluster.execute("CREATE DATABASE many");
    List<ParallelTasks.Task> clients =
        IntStream.range(0, CLIENTS)
            .<ParallelTasks.Task>mapToObj(first -> () -> create(cluster, first, tables))
            .toList();
    figures.time("Creating the tables", () -> ParallelTasks.run(clients, CLIENTS, _ -> {}));
    operations.measureAll();
    figures.time(
        "Counting the tables",
        () ->
            cluster.expect(
                tables,
                "SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = 'many'"));
    cluster.expect(tables - 1, "SELECT k FROM many.t" + (tables - 1));
    figures.time("DROP TABLE", () -> cluster.execute("DROP TABLE many.t0"));
    figures.time("DROP DATABASE", () -> cluster.execute("DROP DATABASE many"));
  }

  private static void create(ScaleCluster cluster, int first, int end) throws SQLException {
    cluster.execute(
        Stream.iterate(first, n -> n < end, n -> n + CLIENTS)
            .flatMap(n ->
                Stream.of(
                    "CREATE TABLE many.t" + n + " (id INT PRIMARY KEY, k INT, KEY (k))",
                    "INSERT INTO many.t" + n + " VALUES (1, " + n + ")"))
            .toArray(String[]::new));
  }
}
