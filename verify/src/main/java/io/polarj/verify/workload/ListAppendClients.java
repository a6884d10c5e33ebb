package io.polarj.verify.workload;

import io.polarj.server.config.StartException;
import io.polarj.testbed.site.SqlPort;
import io.polarj.verify.workload.ClientThreads.Client;
import io.polarj.verify.workload.ClientThreads.Operation;
import io.polarj.verify.workload.History.Append;
import io.polarj.verify.workload.History.Observed;
import io.polarj.verify.workload.History.Outcome;
import io.polarj.verify.workload.History.Read;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;

/** JDBC clients that append to lists and read them, and record it all. */
public final class ListAppendClients implements AutoCloseable {
  /** The clients work on this many keys at a time. */
  private static final int ACTIVE_KEYS = 16;

  /** They move to new keys after this many transactions, which keeps the lists short. */
  private static final int APPENDS_PER_KEY_SET = 400;

  /** The size of the shared range of keys, and of each probe's own. */
  private static final long KEY_RANGE = 1L << 40;

  /** The first commit after the writing node has changed. */
  private record Takeover(long serverId, long nanos) {}

  private final History history = new History();
  private final ClientThreads threads = new ClientThreads();
  private final List<Client> readers = new ArrayList<>();
  private final AtomicLong ids = new AtomicLong();
  private final AtomicLong connections = new AtomicLong();
  private final AtomicLong commits = new AtomicLong();
  private final AtomicReference<Takeover> takeover =
      new AtomicReference<>(new Takeover(History.UNKNOWN_SERVER, System.nanoTime()));
  private final SqlPort primary;
  private int probes;
  private volatile long newestCommitId;

  /** Creates the table. */
  public ListAppendClients(SqlPort primary, boolean lsm) {
    this.primary = primary;
    primary.execute("CREATE DATABASE IF NOT EXISTS trial");
    primary.execute(
        "CREATE TABLE IF NOT EXISTS trial.lists (k BIGINT PRIMARY KEY, v TEXT NOT NULL)"
            + (lsm ? " ENGINE = XENGINE" : ""));
  }

  /** Starts a writer on a port whose connections stay with one primary. */
  Client writeToPrimary(SqlPort port, Duration thinkTime) {
    return threads.start(
        "write on the primary",
        port,
        thinkTime,
        statement -> {
          try (ResultSet row = statement.executeQuery("SELECT @@server_id")) {
            row.next();
            return writer(statement, row.getLong(1));
          }
        });
  }

  public Client writeToProxy(SqlPort port, Duration thinkTime) {
    return threads.start(
        "write on a proxy", port, thinkTime, each -> writer(each, History.UNKNOWN_SERVER));
  }

  /**
   * Starts a writer with autocommit and keys of its own. It waits for no other client's locks, so
   * its pauses are the cluster's.
   */
  public Client probe(SqlPort port, Duration thinkTime) {
    long range = KEY_RANGE * ++probes;
    return threads.start(
        "autocommit on a proxy", port, thinkTime, statement -> () -> autocommit(statement, range));
  }

  /** Starts a strict and an eventual reader. {@code role} labels their errors. */
  public List<Client> readFrom(String role, SqlPort port, Duration thinkTime) {
    List<Client> both =
        List.of(
            threads.start("read on " + role, port, thinkTime, each -> reader(each, port, true)),
            threads.start("read on " + role, port, thinkTime, each -> reader(each, port, false)));
    readers.addAll(both);
    return both;
  }

  /** Starts a strict reader that gets its rows from the node's column cache. */
  void readColumnsFrom(String role, SqlPort port, Duration thinkTime) {
    Client client =
        threads.start(
            "read on batches on " + role,
            port,
            thinkTime,
            statement -> {
              statement.execute("SET polarj_batch_execution = FORCED");
              return reader(statement, port, true);
            });
    readers.add(client);
  }

  private Operation writer(Statement statement, long serverId) {
    long connection = connections.incrementAndGet();
    return () -> transaction(statement, serverId, connection);
  }

  private void transaction(Statement statement, long serverId, long connection)
      throws SQLException {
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
        statement.execute(append(id, key));
      }
      outcome = Outcome.UNKNOWN;
      statement.execute("COMMIT");
      outcome = Outcome.COMMITTED;
    } finally {
      record(
          new Append(
              id, keys[0], keys[1], outcome, serverId, connection, start, System.nanoTime()));
    }
    newestCommitId = id;
    takeover.updateAndGet(last ->
        last.serverId() == serverId || start < last.nanos()
            ? last
            : new Takeover(serverId, System.nanoTime()));
  }

  private void autocommit(Statement statement, long range) throws SQLException {
    long id = ids.incrementAndGet();
    long key = range + firstKey(id);
    Outcome outcome = Outcome.UNKNOWN;
    long start = System.nanoTime();
    try {
      statement.execute(append(id, key, key + 1));
      outcome = Outcome.COMMITTED;
    } finally {
      record(
          new Append(
              id, key, key + 1, outcome, History.UNKNOWN_SERVER, 0, start, System.nanoTime()));
    }
  }

  private static String append(long id, long... keys) {
    List<String> rows = LongStream.of(keys).mapToObj(key -> "(" + key + ", '" + id + "')").toList();
    return "INSERT INTO trial.lists VALUES %s ON DUPLICATE KEY UPDATE v = CONCAT(v, ',%d')"
        .formatted(String.join(", ", rows), id);
  }

  private void record(Append append) {
    history.appends().add(append);
    if (append.outcome() == Outcome.COMMITTED) {
      commits.incrementAndGet();
    }
  }

  private static long firstKey(long id) {
    return id / APPENDS_PER_KEY_SET * ACTIVE_KEYS;
  }

  private Operation reader(Statement statement, SqlPort port, boolean strict) throws SQLException {
    statement.execute("SET polarj_read_consistency = " + (strict ? "'strict'" : "'eventual'"));
    String source = port.toString();
    return () -> {
      long first = firstKey(newestCommitId);
      long start = System.nanoTime();
      Map<Long, List<Long>> lists = select(statement, first, first + ACTIVE_KEYS);
      List<Observed> seen =
          LongStream.range(first, first + ACTIVE_KEYS)
              .mapToObj(key -> Observed.of(key, lists.getOrDefault(key, List.of())))
              .toList();
      history.reads().add(new Read(source, strict, start, seen));
    };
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
  static Map<Long, List<Long>> contents(SqlPort port) {
    return port.retry(statement -> {
      statement.execute("SET polarj_read_consistency = 'strict'");
      return select(statement, 0, Long.MAX_VALUE);
    });
  }

  /** Checks the history so far against the primary's lists, and returns them. No client may run. */
  public Map<Long, List<Long>> check() {
    long start = System.nanoTime();
    Map<Long, List<Long>> lists = contents(primary);
    List<String> findings = HistoryChecker.check(history, lists);
    if (!findings.isEmpty()) {
      throw new StartException("anomalies found:\n" + String.join("\n", findings));
    }
    history.replaceReads(primary.toString(), start, lists);
    return lists;
  }

  /** Exempts the finished reads that began after that time from the next check. */
  public void forgetReadsSince(long nanos) {
    history.reads().removeIf(read -> read.startNanos() - nanos >= 0);
  }

  long durableLsn() {
    return primary.number("SHOW GLOBAL STATUS LIKE 'Polarj_durable_lsn'");
  }

  History history() {
    return history;
  }

  public ClientThreads threads() {
    return threads;
  }

  List<Client> readers() {
    return List.copyOf(readers);
  }

  public long commits() {
    return commits.get();
  }

  /** When the current primary acknowledged its first commit, if all writers connect directly. */
  long takeoverNanos() {
    return takeover.get().nanos();
  }

  void printErrors() {
    threads.errors().forEach((error, count) -> System.out.printf("%6d x %s%n", count, error));
  }

  @Override
  public void close() {
    threads.close();
  }
}
