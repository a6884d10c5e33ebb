package io.polarj.bench.everyday;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TimedWorkload;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Migrations, catalog queries, pagination and similar work on shops and their orders. Each pass
 * uses a database of its own, next to the endpoint's.
 */
public record EverydayWorkload(int orders) implements TimedWorkload {

  @Override
  public String name() {
    return "everyday";
  }

  @Override
  public String description() {
    return "Everyday application work on " + orders + " orders";
  }

  @Override
  public List<Dataset> datasets() {
    return List.of();
  }

  @Override
  public void run(Endpoint endpoint, long seed, Stopwatch stopwatch) throws SQLException {
    endpoint.createDatabase();
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      String database = "`" + connection.getCatalog().replace("`", "``") + "_everyday`";
      statement.execute("CREATE DATABASE " + database);
      statement.execute("USE " + database);
      new EverydayPass(endpoint, statement, stopwatch, orders).run();
      stopwatch.time(
          "DROP DATABASE", () -> statement.executeUpdate("DROP DATABASE " + database) + " tables");
    }
  }
}
