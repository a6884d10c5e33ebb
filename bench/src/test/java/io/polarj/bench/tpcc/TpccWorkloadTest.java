package io.polarj.bench.tpcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.bench.TestServer;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.ParallelTasks;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Loads, runs and checks a scaled-down database with foreign keys. */
@Tag("heavy")
class TpccWorkloadTest {
  private static final Scale SCALE = new Scale(3, 200, 12);
  private static final TpccDataset DATASET = new TpccDataset(SCALE, true);
  private static final PrintStream QUIET = new PrintStream(OutputStream.nullOutputStream());
  private static final int TERMINALS = 4;

  private static TestServer server;
  private static Endpoint endpoint;

  @BeforeAll
  static void load(@TempDir Path directory) throws Exception {
    server = new TestServer(directory);
    endpoint = server.endpoint("tpcc");
    DATASET.load(endpoint, 2, 1, QUIET);
  }

  @AfterAll
  static void drop() throws SQLException {
    try (TestServer _ = server) {
      DATASET.drop(endpoint, QUIET);
      assertThat(endpoint.existing(DATASET.tables())).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"READ_COMMITTED", "REPEATABLE_READ", "SERIALIZABLE"})
  void concurrentTerminalsKeepTheDataConsistent(Isolation isolation) throws Exception {
    TpccMeter meter = new TpccMeter();
    int before = orders();
    ParallelTasks.run(
        IntStream.range(0, TERMINALS).mapToObj(i -> terminal(i, isolation, meter)).toList(),
        TERMINALS,
        _ -> {});

    meter.endInterval(30_000_000, 30);
    TpccReport report = meter.report(null);
    TpccReport.Row newOrders = report.transactions().getFirst();
    assertThat(report.tpmC()).isEqualTo(2 * 45 * TERMINALS);
    assertThat(orders() - before).isEqualTo(newOrders.count() - newOrders.rollbacks());
    assertThat(DATASET.violations(endpoint)).isEmpty();
  }

  private static ParallelTasks.Task terminal(int number, Isolation isolation, TpccMeter meter) {
    TerminalInput input = new TerminalInput(SCALE, number, TERMINALS, new SplittableRandom(number));
    return () -> {
      try (Terminal terminal =
          new Terminal(new Database(endpoint, isolation), input, Terminal.Pacing.NONE, meter)) {
        if (number == 1) {
          terminal.readFrom(server.readOnlyEndpoint("tpcc"), isolation.onReplica());
        }
        for (int i = 0; i < 100; i++) {
          terminal.runTransaction();
        }
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    };
  }

  @Test
  void everyConditionDetectsItsViolation() throws Exception {
    Endpoint damaged = server.endpoint("damaged");
    DATASET.load(damaged, 2, 1, QUIET);
    assertThat(failedAfter(damaged, "UPDATE warehouse SET w_ytd = 1 WHERE w_id = 3"))
        .containsExactly(1, 8);
    assertThat(failedAfter(damaged, "DELETE FROM new_order WHERE no_o_id = 10"))
        .containsExactly(1, 3, 5, 8, 11);
    assertThat(
            failedAfter(
                damaged,
                "UPDATE district SET d_next_o_id = 99, d_ytd = 0 LIMIT 1",
                "DELETE FROM order_line WHERE ol_o_id = 12 LIMIT 1",
                "UPDATE customer SET c_balance = 7 LIMIT 1",
                "INSERT INTO item (i_id) VALUES (999)",
                "INSERT INTO stock (s_w_id, s_i_id, s_ytd) VALUES (2, 999, 1)"))
        .hasSize(14);
  }

  @Test
  void loadingRefusesExistingTables() {
    assertThatThrownBy(() -> DATASET.load(endpoint, 1, 1, QUIET)).hasMessageContaining("cleanup");
  }

  private static List<Integer> failedAfter(Endpoint database, String... changes)
      throws SQLException {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      for (String change : changes) {
        statement.execute(change);
      }
    }
    return ConsistencyCheck.run(database, SCALE).stream()
        .filter(result -> !result.holds())
        .map(ConsistencyCheck.Result::number)
        .toList();
  }

  private static int orders() throws SQLException {
    try (Database database = new Database(endpoint, Isolation.REPEATABLE_READ)) {
      return database.row("SELECT COUNT(*) FROM orders").getInt(1);
    }
  }
}
