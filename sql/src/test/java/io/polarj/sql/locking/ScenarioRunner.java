package io.polarj.sql.locking;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs scenarios against PolarJ or MySQL. After each step it waits until every session is idle or
 * appears as waiting in {@code performance_schema}. The steps of a blocked session are deferred
 * until its statement returns.
 */
final class ScenarioRunner implements AutoCloseable {
  static final String OK = "ok";

  private static final String ROW_LOCKS =
      " FROM performance_schema.data_locks WHERE OBJECT_SCHEMA = DATABASE() AND LOCK_TYPE = 'RECORD'";

  private static final class Session {
    final Connection connection;
    final Deque<Integer> steps = new ArrayDeque<>();
    CompletableFuture<String> running;

    Session(Connection connection) {
      this.connection = connection;
    }
  }

  private final Connection monitor;
  private final Map<String, Session> sessions = new TreeMap<>();
  private final Set<String> created = new HashSet<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Duration pollInterval;
  private final String countWaiters;

  /** A wait counts once two polls in a row have seen it. */
  ScenarioRunner(String url, Duration pollInterval) throws SQLException {
    this.pollInterval = pollInterval;
    monitor = DriverManager.getConnection(url);
    // MySQL lists metadata locks only if their instrumentation is enabled.
    String metadataWaits =
        monitor.getMetaData().getDatabaseProductVersion().contains("polarj")
            ? "performance_schema.metadata_locks WHERE LOCK_STATUS = 'PENDING'"
            : "information_schema.processlist WHERE db = DATABASE() AND state LIKE '%metadata lock'";
    countWaiters =
        "SELECT (SELECT COUNT(*)%s AND LOCK_STATUS = 'WAITING') + COUNT(*) FROM %s"
            .formatted(ROW_LOCKS, metadataWaits);
    for (String name : List.of("A", "B", "C")) {
      sessions.put(name, new Session(DriverManager.getConnection(url)));
    }
  }

  /** Returns the outcome of each step. */
  List<String> run(Scenario scenario, Scenario.Level level) throws SQLException {
    setUp(scenario);
    for (Session session : sessions.values()) {
      rows(session.connection, "SET SESSION TRANSACTION ISOLATION LEVEL " + level.sql);
    }
    String[] outcomes = new String[scenario.steps().size()];
    for (int step = 0; step < outcomes.length; step++) {
      String[] parts = scenario.steps().get(step).split(": ", 2);
      if (parts[0].equals("locks")) {
        outcomes[step] = locksOf(parts[1]);
      } else {
        sessions.get(parts[0]).steps.add(step);
        advance(scenario, step, outcomes);
      }
    }
    assertThat(outcomes)
        .as("every step of %s returns at %s", scenario.name(), level)
        .doesNotContainNull();
    for (Session session : sessions.values()) {
      rows(session.connection, "ROLLBACK");
    }
    return List.of(outcomes);
  }

  private void setUp(Scenario scenario) throws SQLException {
    for (String sql : scenario.setup()) {
      if (sql.startsWith("DROP")) {
        created.clear();
      }
      if (!sql.startsWith("CREATE") || created.add(sql)) {
        rows(monitor, sql);
      }
    }
  }

  /** Starts one statement at a time, until all sessions are idle or blocked. */
  private void advance(Scenario scenario, int current, String[] outcomes) {
    for (Session session : sessions.values()) {
      if (session.running == null && !session.steps.isEmpty()) {
        String sql = scenario.steps().get(session.steps.peek()).split(": ", 2)[1];
        session.running =
            CompletableFuture.supplyAsync(() -> outcome(session.connection, sql), threads);
        settle();
        collect(current, outcomes);
        advance(scenario, current, outcomes);
      }
    }
  }

  private void collect(int current, String[] outcomes) {
    for (Session session : sessions.values()) {
      if (session.running != null && session.running.isDone()) {
        int step = session.steps.remove();
        outcomes[step] =
            (step == current ? "" : "after step " + (current + 1) + ": ") + session.running.join();
        session.running = null;
      }
    }
  }

  private void settle() {
    long waitingBefore = -1;
    while (running().length > 0) {
      CompletableFuture.anyOf(running())
          .completeOnTimeout(null, pollInterval.toNanos(), TimeUnit.NANOSECONDS)
          .join();
      int running = running().length;
      boolean allWait = running > 0 && outcome(monitor, countWaiters).equals("(" + running + ")");
      if (allWait && running == waitingBefore) {
        return;
      }
      waitingBefore = allWait ? running : -1;
    }
  }

  private CompletableFuture<?>[] running() {
    return sessions.values().stream()
        .map(session -> session.running)
        .filter(statement -> statement != null && !statement.isDone())
        .toArray(CompletableFuture<?>[]::new);
  }

  private String locksOf(String sql) throws SQLException {
    Connection connection = sessions.get("A").connection;
    rows(connection, "BEGIN");
    String outcome = outcome(connection, sql);
    Map<String, Set<String>> keys = new TreeMap<>();
    for (List<String> lock :
        rows(monitor, "SELECT OBJECT_NAME, INDEX_NAME, LOCK_MODE, LOCK_DATA" + ROW_LOCKS)) {
      String kind = lock.get(0) + "." + lock.get(1) + " " + lock.get(2);
      keys.computeIfAbsent(kind, _ -> new TreeSet<>())
          .add(lock.get(3).replace(", ", "/").replace("supremum pseudo-record", "end"));
    }
    rows(connection, "ROLLBACK");
    return (outcome.startsWith("error") ? outcome + " " : "") + keys;
  }

  private static String outcome(Connection connection, String sql) {
    try {
      List<List<String>> rows = rows(connection, sql);
      return rows.isEmpty()
          ? OK
          : rows.stream()
              .map(row -> "(" + String.join(", ", row) + ")")
              .collect(Collectors.joining(" "));
    } catch (SQLException e) {
      return "error " + e.getErrorCode();
    }
  }

  /** Runs any statement and returns its rows as text. */
  static List<List<String>> rows(Connection connection, String sql) throws SQLException {
    List<List<String>> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
      while (result != null && result.next()) {
        List<String> row = new ArrayList<>();
        for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
          row.add(result.getString(column));
        }
        rows.add(row);
      }
    }
    return rows;
  }

  @Override
  public void close() throws SQLException {
    for (Session session : sessions.values()) {
      session.connection.abort(threads);
    }
    monitor.close();
    threads.close();
  }
}
