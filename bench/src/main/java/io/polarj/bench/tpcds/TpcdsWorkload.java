package io.polarj.bench.tpcds;

import io.polarj.bench.jdbc.Answer;
import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TimedWorkload;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Runs the user's queries on the TPC-DS tables, one after another on one connection. */
@NullMarked
record TpcdsWorkload(TpcdsDataset dataset, List<Query> queries) implements TimedWorkload {
  record Query(String name, String sql) {}

  @Override
  public String name() {
    return "tpcds";
  }

  @Override
  public String description() {
    return "TPC-DS at scale factor " + dataset.scale() + ", with primary keys only";
  }

  @Override
  public List<Dataset> datasets() {
    return List.of(dataset);
  }

  @Override
  public boolean runsOnDuckDb() {
    return true;
  }

  @Override
  public void run(Endpoint endpoint, long seed, Stopwatch stopwatch) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      for (Query query : queries) {
        stopwatch.time(query.name, () -> Answer.of(statement, query.sql));
      }
    }
  }
}
