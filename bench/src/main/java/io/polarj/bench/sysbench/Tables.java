package io.polarj.bench.sysbench;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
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
  private static final int INSERT_CHARS = 256 * 1024;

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
      statement.execute(
          "CREATE TABLE sbtest"
              + table
              + " (id INTEGER NOT NULL AUTO_INCREMENT, k INTEGER DEFAULT '0' NOT NULL, "
              + "c CHAR(120) DEFAULT '' NOT NULL, pad CHAR(60) DEFAULT '' NOT NULL, "
              + "PRIMARY KEY (id)) /*! ENGINE = innodb */");
      out.println("Inserting " + rows + " records into 'sbtest" + table + "'");
      insertRows(statement, table, random);
      out.println("Creating a secondary index on 'sbtest" + table + "'...");
      statement.execute("CREATE INDEX k_" + table + " ON sbtest" + table + "(k)");
    }
  }

  private void insertRows(Statement statement, int table, SplittableRandom random)
      throws SQLException {
    String head = "INSERT INTO sbtest" + table + "(k, c, pad) VALUES";
    StringBuilder sql = new StringBuilder(INSERT_CHARS + 1024);
    for (int row = 0; row < rows; row++) {
      sql.append(sql.isEmpty() ? head : ",")
          .append('(')
          .append(distribution.draw(random, rows))
          .append(",'")
          .append(DigitText.c(random))
          .append("','")
          .append(DigitText.pad(random))
          .append("')");
      if (sql.length() >= INSERT_CHARS) {
        statement.executeUpdate(sql.toString());
        sql.setLength(0);
      }
    }
    if (!sql.isEmpty()) {
      statement.executeUpdate(sql.toString());
    }
  }
}
