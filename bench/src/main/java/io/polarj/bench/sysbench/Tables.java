package io.polarj.bench.sysbench;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.MultiRowInsert;
import io.polarj.bench.jdbc.ParallelTasks;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The tables {@code sbtest1} ... {@code sbtestN}.
 *
 * @param spread whether they are {@code sbspread1} and so on instead, whose keys are spread evenly
 *     over all positive values, so that a random key belongs between two rows
 */
record Tables(int count, int rows, Distribution distribution, boolean spread) implements Dataset {
  @Override
  public List<String> tables() {
    return IntStream.rangeClosed(1, count).mapToObj(this::name).toList();
  }

  String name(int table) {
    return (spread ? "sbspread" : "sbtest") + table;
  }

  @Override
  public void load(Endpoint endpoint, int threads, long seed, PrintStream out)
      throws SQLException, InterruptedException {
    endpoint.createDatabase();
    SplittableRandom seeds = new SplittableRandom(seed);
    List<ParallelTasks.Task> tasks = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      int table = i;
      SplittableRandom random = seeds.split();
      tasks.add(() -> fill(endpoint, table, random, out));
    }
    ParallelTasks.run(tasks, threads, _ -> {});
  }

  private void fill(Endpoint endpoint, int table, SplittableRandom random, PrintStream out)
      throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      String name = name(table);
      out.println("Creating table '" + name + "'...");
      statement.execute(spread ? createStatement(name, "BIGINT NOT NULL") : createStatement(name));
      out.println("Inserting " + rows + " records into '" + name + "'");
      insertRows(statement, name, random);
      out.println("Creating a secondary index on '" + name + "'...");
      statement.execute("CREATE INDEX k_" + table + " ON " + name + "(k)");
    }
  }

  static String createStatement(String table) {
    return createStatement(table, "INTEGER NOT NULL AUTO_INCREMENT");
  }

  private static String createStatement(String table, String idType) {
    return "CREATE TABLE "
        + table
        + " (id "
        + idType
        + ", k INTEGER DEFAULT '0' NOT NULL, "
        + "c CHAR(120) DEFAULT '' NOT NULL, pad CHAR(60) DEFAULT '' NOT NULL, "
        + "PRIMARY KEY (id))";
  }

  private void insertRows(Statement statement, String table, SplittableRandom random)
      throws SQLException {
    MultiRowInsert insert =
        new MultiRowInsert(statement, table + (spread ? "(id, k, c, pad)" : "(k, c, pad)"));
    for (int row = 0; row < rows; row++) {
      insert.add(
          spread
              ? spreadRow(Long.MAX_VALUE / rows * row, random)
              : values(distribution.draw(random, rows), random));
    }
    insert.flush();
  }

  /** The values of a row of a spread table. */
  static String spreadRow(long id, SplittableRandom random) {
    return id + "," + values(random.nextInt(Integer.MAX_VALUE), random);
  }

  private static String values(int k, SplittableRandom random) {
    return k + ",'" + DigitText.c(random) + "','" + DigitText.pad(random) + "'";
  }
}
