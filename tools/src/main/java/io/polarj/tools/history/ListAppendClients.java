package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import io.polarj.tools.history.History.Append;
import io.polarj.tools.history.History.Observed;
import io.polarj.tools.history.History.Outcome;
import io.polarj.tools.history.History.Read;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/** JDBC clients that append to lists and read them, reconnect after errors, and record it all. */
final class ListAppendClients implements AutoCloseable {
  /** The clients work on this many keys at a time. */
  private static final int ACTIVE_KEYS = 16;

  /** They move to new keys after this many transactions, which keeps the lists short. */
  private static final int APPENDS_PER_KEY_SET = 400;

  private static final long RECONNECT_NANOS = 20_000_000L;
  private static final long READ_INTERVAL_NANOS = 40_000_000L;

  private interface Client {
    void run(Statement statement) throws SQLException;
  }

  /** The first commit after the writing node has changed. */
  private record Takeover(long serverId, long nanos) {}

  private final History history = new History();
  private final Map<String, Long> errors = new ConcurrentSkipListMap<>();
  private final Map<Integer, Long> lastStrictRead = new ConcurrentHashMap<>();
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicLong ids = new AtomicLong();
  private final AtomicLong connections = new AtomicLong();
  private final AtomicLong commits = new AtomicLong();
  private final AtomicReference<Takeover> takeover =
      new AtomicReference<>(new Takeover(0, System.nanoTime()));
  private final int primaryPort;
  private final long thinkNanos;
  private volatile long newestCommitId;
  private volatile boolean closed;

  ListAppendClients(int primaryPort, int writers, Duration thinkTime, boolean lsm)
      throws SQLException {
    this.primaryPort = primaryPort;
    thinkNanos = thinkTime.toNanos();
    try (Connection connection = connect(primaryPort);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE DATABASE trial");
      statement.execute(
          "CREATE TABLE trial.lists (k BIGINT PRIMARY KEY, v TEXT NOT NULL)"
              + (lsm ? " ENGINE = XENGINE" : ""));
    }
    for (int i = 0; i < writers; i++) {
      start("write on the primary", primaryPort, this::write);
    }
  }

  /** Starts a strict and an eventual reader. {@code role} labels their errors. */
  void readFrom(String role, int port) {
    lastStrictRead.put(port, System.nanoTime());
    start("read on " + role, port, statement -> read(statement, port, true));
    start("read on " + role, port, statement -> read(statement, port, false));
  }

  private void start(String label, int port, Client client) {
    threads.add(Thread.ofPlatform().daemon().start(() -> reconnecting(label, port, client)));
  }

  private void reconnecting(String label, int port, Client client) {
    while (!closed) {
      try (Connection connection = connect(port);
          Statement statement = connection.createStatement()) {
        client.run(statement);
      } catch (SQLException e) {
        errors.merge(
            label + ": " + (e.getErrorCode() > 0 ? "error " + e.getErrorCode() : "connection lost"),
            1L,
            Long::sum);
        LockSupport.parkNanos(RECONNECT_NANOS);
      }
    }
  }

  /** Sets no socket timeout: the cluster must release the clients of a frozen primary itself. */
  static Connection connect(int port) throws SQLException {
    return DriverManager.getConnection("jdbc:mariadb://127.0.0.1:" + port + "/", "root", "");
  }

  private void write(Statement statement) throws SQLException {
    long connection = connections.incrementAndGet();
    long serverId;
    try (ResultSet row = statement.executeQuery("SELECT @@server_id")) {
      row.next();
      serverId = row.getLong(1);
    }
    while (!closed) {
      append(statement, serverId, connection);
      LockSupport.parkNanos(thinkNanos);
    }
  }

  private void append(Statement statement, long serverId, long connection) throws SQLException {
    long id = ids.incrementAndGet();
    long[] keys =
        ThreadLocalRandom.current()
            .longs(firstKey(id), firstKey(id) + ACTIVE_KEYS)
            .distinct()
            .limit(2)
            .sorted()
            .toArray();
    Outcome outcome = Outcome.ABORTED;
    long start = System.nanoTime();
    try {
      statement.execute("BEGIN");
      for (long key : keys) {
        statement.execute(
            "INSERT INTO trial.lists VALUES ("
                + key
                + ", '"
                + id
                + "')"
                + " ON DUPLICATE KEY UPDATE v = CONCAT(v, ',"
                + id
                + "')");
      }
      outcome = Outcome.UNKNOWN;
      statement.execute("COMMIT");
      outcome = Outcome.COMMITTED;
    } finally {
      history
          .appends()
          .add(
              new Append(
                  id, keys[0], keys[1], outcome, serverId, connection, start, System.nanoTime()));
    }
    newestCommitId = id;
    commits.incrementAndGet();
    takeover.updateAndGet(last ->
        last.serverId() == serverId || start < last.nanos()
            ? last
            : new Takeover(serverId, System.nanoTime()));
  }

  private static long firstKey(long id) {
    return id / APPENDS_PER_KEY_SET * ACTIVE_KEYS;
  }

  private void read(Statement statement, int port, boolean strict) throws SQLException {
    statement.execute("SET polarj_read_consistency = " + (strict ? "'strict'" : "'eventual'"));
    while (!closed) {
      long first = firstKey(newestCommitId);
      long start = System.nanoTime();
      Map<Long, List<Long>> lists = select(statement, first, first + ACTIVE_KEYS);
      history
          .reads()
          .add(
              new Read(
                  port,
                  strict,
                  start,
                  LongStream.range(first, first + ACTIVE_KEYS)
                      .mapToObj(key -> Observed.of(key, lists.getOrDefault(key, List.of())))
                      .toList()));
      if (strict) {
        lastStrictRead.put(port, start);
      }
      LockSupport.parkNanos(READ_INTERVAL_NANOS);
    }
  }

  private static Map<Long, List<Long>> select(Statement statement, long from, long to)
      throws SQLException {
    Map<Long, List<Long>> lists = new HashMap<>();
    try (ResultSet rows =
        statement.executeQuery(
            "SELECT k, v FROM trial.lists WHERE k >= " + from + " AND k < " + to)) {
      while (rows.next()) {
        lists.put(
            rows.getLong(1),
            Arrays.stream(rows.getString(2).split(",", -1)).map(Long::valueOf).toList());
      }
    }
    return lists;
  }

  /** Reads all lists from a node, strictly. */
  static Map<Long, List<Long>> contents(int port) throws SQLException {
    try (Connection connection = connect(port);
        Statement statement = connection.createStatement()) {
      statement.execute("SET polarj_read_consistency = 'strict'");
      return select(statement, 0, Long.MAX_VALUE);
    }
  }

  long durableLsn() throws SQLException {
    try (Connection connection = connect(primaryPort);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SHOW GLOBAL STATUS LIKE 'Polarj_durable_lsn'")) {
      row.next();
      return row.getLong(2);
    }
  }

  History history() {
    return history;
  }

  Map<String, Long> errors() {
    return errors;
  }

  long commits() {
    return commits.get();
  }

  Set<Integer> readPorts() {
    return lastStrictRead.keySet();
  }

  /** Whether every port has answered a strict read that started after the given time. */
  boolean readEverywhereSince(long nanos) {
    return lastStrictRead.values().stream().allMatch(start -> start > nanos);
  }

  /** When the current primary acknowledged its first commit. */
  long takeoverNanos() {
    return takeover.get().nanos();
  }

  @Override
  public void close() {
    closed = true;
    try {
      for (Thread thread : threads) {
        if (!thread.join(Duration.ofMinutes(1))) {
          throw new StartException("a client has waited for a reply for more than a minute");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while the clients were stopping", e);
    }
  }
}
