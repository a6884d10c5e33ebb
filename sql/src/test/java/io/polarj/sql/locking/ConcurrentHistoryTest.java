package io.polarj.sql.locking;

import static io.polarj.sql.locking.ScenarioRunner.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.schema.IndexStructure;
import io.polarj.sql.locking.HistoryModel.Operation;
import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Concurrent sessions run seeded random transactions. Each transaction joins the history just
 * before its commit, while it holds all its locks. At SERIALIZABLE, a serial replay in that order
 * must reproduce every result. All dependencies, including those on predicates, then point forward
 * in that order, so the history has no cycle. The seed fixes the statements, not their
 * interleaving.
 */
@ParameterizedClass
@EnumSource(IndexStructure.class)
@Tag("heavy")
class ConcurrentHistoryTest {
  private static final int SESSIONS = 6;
  private static final int TRANSACTIONS = 80;
  private static final int DEADLOCK = 1213;
  private static final String ORPHANS =
      "SELECT id FROM child WHERE parent NOT IN (SELECT id FROM parent)";

  private record Observed(Operation operation, String result) {}

  @Parameter IndexStructure structure;

  private static ServerFixture server;

  private final Queue<List<Observed>> history = new ConcurrentLinkedQueue<>();

  @BeforeParameterizedClassInvocation
  static void start(IndexStructure structure, @TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory).using(structure);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    server.close();
  }

  @BeforeEach
  void createTables() throws SQLException {
    try (Connection connection = connect(Scenario.Level.RR)) {
      for (String sql : HistoryModel.SCHEMA) {
        rows(connection, sql);
      }
    }
  }

  static IntStream seeds() {
    return IntStream.range(0, Boolean.getBoolean("polarj.campaign") ? 100 : 2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void serializableHistoryEqualsASerialOne(int seed) throws Exception {
    runSessions(seed, Scenario.Level.SE);
    assertThat(firstDifference()).as("seed %d", seed).isNull();
  }

  @ParameterizedTest
  @EnumSource(names = {"RU", "RC", "RR"})
  void weakerLevelsLeaveNoOrphanAndNoDuplicate(Scenario.Level level) throws Exception {
    runSessions(0, level);
  }

  @Test
  void checkerDetectsWriteSkewAtRepeatableRead() throws SQLException {
    try (Connection a = connect(Scenario.Level.RR);
        Connection b = connect(Scenario.Level.RR)) {
      history.add(List.of(run(a, HistoryModel.insertParent(1))));
      a.commit();
      history.add(
          List.of(run(a, HistoryModel.selectAll()), run(a, HistoryModel.insertChild(1, 1, 1, 1))));
      history.add(
          List.of(run(b, HistoryModel.selectAll()), run(b, HistoryModel.insertChild(2, 1, 2, 2))));
      a.commit();
      b.commit();
    }
    assertThat(firstDifference()).contains("returned [], serially [[1, 1, 1, 1]]");
  }

  private void runSessions(int seed, Scenario.Level level) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<Integer>> sessions =
          new Random(seed)
              .longs(SESSIONS)
              .mapToObj(own -> threads.submit(() -> session(new Random(own), level)))
              .toList();
      int commits = 0;
      for (Future<Integer> session : sessions) {
        commits += session.get();
      }
      assertThat(commits).isGreaterThan(TRANSACTIONS);
    }
    try (Connection connection = connect(level)) {
      history.add(List.of(run(connection, HistoryModel.selectAll())));
      requireConstraints(connection);
    }
  }

  private static void requireConstraints(Connection connection) throws SQLException {
    assertThat(rows(connection, ORPHANS)).as("orphans").isEmpty();
    assertThat(rows(connection, "SELECT tag FROM child GROUP BY tag HAVING COUNT(*) > 1"))
        .as("duplicates")
        .isEmpty();
    connection.commit();
  }

  /** Returns the number of commits. A lock wait timeout means an undetected deadlock, and fails. */
  private int session(Random random, Scenario.Level level) throws SQLException {
    int commits = 0;
    try (Connection connection = connect(level);
        Connection snapshots = connect(Scenario.Level.RR)) {
      for (int i = 0; i < TRANSACTIONS; i++) {
        List<Operation> operations =
            Stream.generate(() -> HistoryModel.random(random))
                .limit(random.nextLong(1, 6))
                .toList();
        commits += transaction(connection, operations, random.nextInt(10) > 0) ? 1 : 0;
        if (i % 5 == 0) {
          requireConstraints(snapshots);
        }
      }
    }
    return commits;
  }

  private boolean transaction(Connection connection, List<Operation> operations, boolean commit)
      throws SQLException {
    List<Observed> observed = new ArrayList<>();
    try {
      for (Operation operation : operations) {
        observed.add(run(connection, operation));
      }
    } catch (SQLException e) {
      if (e.getErrorCode() != DEADLOCK) {
        throw e;
      }
      return false;
    }
    if (commit) {
      history.add(observed);
      connection.commit();
    } else {
      connection.rollback();
    }
    return commit;
  }

  private static Observed run(Connection connection, Operation operation) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      Object result =
          operation.sql().startsWith("SELECT")
              ? rows(connection, operation.sql())
              : statement.executeUpdate(operation.sql());
      return new Observed(operation, result.toString());
    } catch (SQLIntegrityConstraintViolationException e) {
      return new Observed(operation, HistoryModel.VIOLATION);
    }
  }

  private String firstDifference() {
    HistoryModel model = new HistoryModel();
    for (Observed step : history.stream().flatMap(List::stream).toList()) {
      String serial = step.operation().serial().apply(model).toString();
      if (!serial.equals(step.result())) {
        return step.operation().sql() + " returned " + step.result() + ", serially " + serial;
      }
    }
    return null;
  }

  private static Connection connect(Scenario.Level level) throws SQLException {
    Connection connection =
        DriverManager.getConnection("jdbc:mysql://127.0.0.1:" + server.port() + "/test?user=root");
    rows(connection, "SET SESSION TRANSACTION ISOLATION LEVEL " + level.sql);
    connection.setAutoCommit(false);
    return connection;
  }
}
