package io.polarj.bench.jdbc;

import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The tables of a benchmark. Workloads with equal data sets share one copy of the data. */
public interface Dataset {
  /** The table names. A referenced table precedes the tables that reference it. */
  List<String> tables();

  /** Creates and fills the tables, and creates the database if necessary. */
  void load(Endpoint endpoint, int threads, long seed, PrintStream out)
      throws SQLException, InterruptedException;

  /** Returns the benchmark's consistency conditions that the data violates. */
  default List<String> violations(Endpoint endpoint) throws SQLException {
    return List.of();
  }

  default void drop(Endpoint endpoint, PrintStream out) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      for (String table : tables().reversed()) {
        out.println("Dropping table '" + table + "'...");
        statement.execute("DROP TABLE IF EXISTS " + table);
      }
    }
  }
}
