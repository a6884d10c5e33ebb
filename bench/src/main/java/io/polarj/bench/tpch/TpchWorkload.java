package io.polarj.bench.tpch;

import io.polarj.bench.jdbc.Answer;
import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TimedWorkload;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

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
  public boolean runsOnDuckDb() {
    return true;
  }

  /**
   * No query reads l_comment. The updates ignore the seed, because a repeated update would leave
   * its row unchanged.
   */
  @Override
  public Optional<RowUpdates> updates() {
    return Optional.of(() -> {
      RandomGenerator random = ThreadLocalRandom.current();
      return "UPDATE lineitem SET l_comment = 'updated %016x' WHERE l_orderkey = %d AND l_linenumber = 1"
          .formatted(random.nextLong(), dataset.randomOrderKey(random));
    });
  }

  @Override
  public void run(Endpoint endpoint, long seed, Stopwatch stopwatch) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      for (int query : queries) {
        String sql = Queries.text(query, dataset.scale());
        stopwatch.time("Q" + query, () -> Answer.of(statement, sql));
      }
    }
  }
}
