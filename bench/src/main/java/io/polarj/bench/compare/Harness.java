package io.polarj.bench.compare;

import io.polarj.bench.jdbc.Dataset;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The servers of a benchmark, with the same data on each. They are measured in turn, each after the
 * others' background writes have ended. Not thread-safe.
 */
@NullMarked
record Harness(
    List<Target> targets,
    List<Comparison.Server> servers,
    Settling settling,
    TestData data,
    List<Comparison.Load> loads) {
  static final int SETTLE_SECONDS = 30;

  interface Turn {
    void run(Target target) throws SQLException, InterruptedException, IOException;
  }

  /** Prints the servers' capacities, and loads the data that they lack. */
  static Harness prepare(
      List<Target> targets, List<Dataset> datasets, boolean reuse, int settleSeconds, long seed)
      throws SQLException, InterruptedException {
    List<Comparison.Server> servers = new ArrayList<>();
    for (Target target : targets) {
      servers.add(target.open());
    }
    Capacity.describe(servers).forEach(System.out::println);
    Settling settling = new Settling(targets, settleSeconds, System.out);
    TestData data = new TestData(targets, datasets, reuse, System.out);
    return new Harness(targets, servers, settling, data, data.load(seed, settling));
  }

  void inTurn(Turn turn) throws SQLException, InterruptedException, IOException {
    for (Target target : targets) {
      settling.before(target);
      turn.run(target);
    }
  }
}
