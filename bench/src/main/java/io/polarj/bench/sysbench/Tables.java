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

/** The tables {@code sbtest1} ... {@code sbtestN}. */
record Tables(int count, int rows, Distribution distribution) implements Dataset {
  @Override
  public List<String> tables() {
    return IntStream.rangeClosed(1, count).mapToObj(table -> "sbtest" + table).toList();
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
      out.println("Creating table 'sbtest" + table + "'...");
      statement.execute(createStatement("sbtest" + table));
      out.println("Inserting " + rows + " records into 'sbtest" + table + "'");
      insertRows(statement, table, random);
      out.println("Creating a secondary index on 'sbtest" + table + "'...");
      statement.execute("CREATE INDEX k_" + table + " ON sbtest" + table + "(k)");
    }
  }

  static String createStatement(String table) {
    return "CREATE TABLE "
        + table
        + " (id INTEGER NOT NULL AUTO_INCREMENT, k INTEGER DEFAULT '0' NOT NULL, "
        + "c CHAR(120) DEFAULT '' NOT NULL, pad CHAR(60) DEFAULT '' NOT NULL, "
        + "PRIMARY KEY (id))";
  }

  private void insertRows(Statement statement, int table, SplittableRandom random)
      throws SQLException {
    MultiRowInsert insert = new MultiRowInsert(statement, "sbtest" + table + "(k, c, pad)");
    for (int row = 0; row < rows; row++) {
      int k = distribution.draw(random, rows);
      insert.add(k + ",'" + DigitText.c(random) + "','" + DigitText.pad(random) + "'");
    }
    insert.flush();
  }
}
