package io.polarj.bench.tpch;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TimedWorkload;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Runs TPC-H queries one after another on one connection. */
record TpchWorkload(TpchDataset dataset, List<Integer> queries) implements TimedWorkload {
  @Override
  public String name() {
    return "tpch";
  }

  @Override
  public String description() {
    return "TPC-H at scale factor " + dataset.scale() + ", with indexes on all foreign keys";
  }

  @Override
  public List<Dataset> datasets() {
    return List.of(dataset);
  }

  @Override
  public void run(Endpoint endpoint, long seed, Stopwatch stopwatch) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      for (int query : queries) {
        String sql = Queries.text(query, dataset.scale());
        stopwatch.time(
            "Q" + query,
            () -> {
              try (ResultSet result = statement.executeQuery(sql)) {
                return Answer.read(result);
              }
            });
      }
    }
  }
}
