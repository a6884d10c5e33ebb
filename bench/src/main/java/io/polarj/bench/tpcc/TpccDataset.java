package io.polarj.bench.tpcc;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.ParallelTasks;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Creates and loads the tables. The warehouse rows are inserted last, so an interrupted load is
 * recognized by their absence.
 */
record TpccDataset(Scale scale, boolean foreignKeys) implements Dataset {
  private static final int STOCK_ROWS_PER_PART = 20_000;
  private static final int PROGRESS_LINES = 20;

  /** Rows that one thread loads over one connection. */
  private interface Part {
    void generate(Population population) throws SQLException;
  }

  /** Describes the standard-size data that an earlier load left in the database. */
  static TpccDataset loadedIn(Endpoint endpoint) throws SQLException {
    try (Database database = new Database(endpoint, Isolation.REPEATABLE_READ)) {
      int warehouses = database.row("SELECT COUNT(*) FROM warehouse").getInt(1);
      if (warehouses == 0) {
        throw new SQLException("The load did not finish. Run 'cleanup' and then 'prepare' again.");
      }
      ResultSet keys =
          database.query(
              """
              SELECT 1 FROM information_schema.referential_constraints
              WHERE constraint_schema = DATABASE() AND table_name = 'order_line'\
              """);
      return new TpccDataset(Scale.standard(warehouses), keys.next());
    }
  }

  @Override
  public List<String> tables() {
    return Arrays.stream(Table.values()).map(Table::sqlName).toList();
  }

  @Override
  public void load(Endpoint endpoint, int threads, long seed, PrintStream out)
      throws SQLException, InterruptedException {
    endpoint.createDatabase();
    List<String> existing = endpoint.existing(tables());
    if (!existing.isEmpty()) {
      throw new SQLException(
          "Tables %s already exist in %s. Use another database, or drop them with 'cleanup'."
              .formatted(existing, endpoint));
    }
    for (Table table : Table.values()) {
      execute(endpoint, table.createStatement(foreignKeys));
    }
    out.printf("Loading %d warehouse(s) with %d thread(s)%n", scale.warehouses(), threads);
    long start = System.nanoTime();
    SplittableRandom seeds = new SplittableRandom(seed);
    List<ParallelTasks.Task> tasks =
        parts().stream().map(part -> task(endpoint, part, seeds.split())).toList();
    int total = tasks.size();
    ParallelTasks.run(
        tasks,
        threads,
        done -> {
          if (done * PROGRESS_LINES / total > (done - 1) * PROGRESS_LINES / total) {
            long seconds = (System.nanoTime() - start) / 1_000_000_000;
            out.printf("[ %ds ] %d%% loaded%n", seconds, done * 100 / total);
          }
        });
    task(endpoint, Population::warehouses, seeds).run();
    execute(endpoint, "ANALYZE TABLE " + String.join(", ", tables()));
  }

  @Override
  public List<String> violations(Endpoint endpoint) throws SQLException {
    return ConsistencyCheck.run(endpoint, scale).stream()
        .filter(result -> !result.holds())
        .map(ConsistencyCheck.Result::line)
        .toList();
  }

  private List<Part> parts() {
    List<Part> parts = new ArrayList<>();
    parts.add(Population::items);
    for (int w = 1; w <= scale.warehouses(); w++) {
      int warehouse = w;
      for (int item = 1; item <= scale.items(); item += STOCK_ROWS_PER_PART) {
        int first = item;
        int last = Math.min(scale.items(), item + STOCK_ROWS_PER_PART - 1);
        parts.add(population -> population.stock(warehouse, first, last));
      }
      for (int d = 1; d <= Scale.DISTRICTS; d++) {
        int district = d;
        parts.add(population -> population.district(warehouse, district));
      }
    }
    return parts;
  }

  private ParallelTasks.Task task(Endpoint endpoint, Part part, SplittableRandom random) {
    return () -> {
      try (Connection connection = endpoint.connect();
          Statement statement = connection.createStatement()) {
        // Parts load in any order, so a row may arrive before the row it references.
        statement.execute("SET foreign_key_checks = 0");
        BulkInsert rows = new BulkInsert(statement);
        part.generate(new Population(scale, new TpccRandom(random, scale), rows));
        rows.flush();
      }
    };
  }

  private static void execute(Endpoint endpoint, String sql) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
