package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Writers that each add a ledger row and its amount to their account in one transaction. After an
 * error a writer moves to the next host, as a driver with a list of hosts does.
 */
final class TransferLoad {
  private static final String TIMEOUTS = "&connectTimeout=2000&socketTimeout=3000";
  private static final long PAUSE_NANOS = Duration.ofMillis(20).toNanos();

  /** Leaves the processors to starting JVMs. */
  private static final long LONG_PAUSE_NANOS = Duration.ofMillis(400).toNanos();

  private record Commit(int writer, long beganNanos, long endedNanos) {}

  private final List<String> urls;
  private final BooleanSupplier throttled;
  private final List<Thread> writers = new ArrayList<>();
  private final AtomicLong lastId = new AtomicLong();
  private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<Long> inDoubt = ConcurrentHashMap.newKeySet();
  private final ConcurrentLinkedQueue<Commit> commits = new ConcurrentLinkedQueue<>();
  private volatile boolean stopped;

  /** Creates the tables, and starts one writer on each of the URLs. */
  TransferLoad(List<String> hosts) throws SQLException {
    this(hosts, () -> false);
  }

  TransferLoad(List<String> hosts, BooleanSupplier throttled) throws SQLException {
    this.throttled = throttled;
    urls = hosts.stream().map(url -> url + TIMEOUTS).toList();
    // A new node loads its SQL classes at the first login, which a busy machine makes very slow.
    try (SqlSession sql =
        SqlSession.open(hosts.getFirst() + "&connectTimeout=" + LongWait.LIMIT.toMillis())) {
      sql.run(
          "CREATE DATABASE bank",
          "CREATE TABLE bank.account (id INT PRIMARY KEY, balance BIGINT NOT NULL)",
          "CREATE TABLE bank.ledger (id BIGINT PRIMARY KEY, account INT NOT NULL, KEY (account))");
      for (int i = 0; i < urls.size(); i++) {
        int writer = i;
        sql.run("INSERT INTO bank.account VALUES (" + writer + ", 0)");
        writers.add(Thread.ofPlatform().daemon().start(() -> write(writer)));
      }
    }
  }

  private void write(int writer) {
    for (int host = writer; !stopped; host++) {
      try (Connection connection = DriverManager.getConnection(urls.get(host % urls.size()));
          Statement statement = connection.createStatement()) {
        connection.setAutoCommit(false);
        while (!stopped) {
          transfer(writer, connection, statement);
          LockSupport.parkNanos(throttled.getAsBoolean() ? LONG_PAUSE_NANOS : PAUSE_NANOS);
        }
      } catch (SQLException e) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private void transfer(int writer, Connection connection, Statement statement)
      throws SQLException {
    long id = lastId.incrementAndGet();
    long began = System.nanoTime();
    statement.execute(
        "UPDATE bank.account SET balance = balance + " + id + " WHERE id = " + writer);
    statement.execute("INSERT INTO bank.ledger VALUES (" + id + ", " + writer + ")");
    inDoubt.add(id);
    connection.commit();
    acknowledged.add(id);
    inDoubt.remove(id);
    commits.add(new Commit(writer, began, System.nanoTime()));
  }

  /** Waits for a transaction that began after the instant, and returns the time to its commit. */
  Duration awaitCommitAfter(long nanos) {
    LongWait.until(
        "a commit", () -> commits.stream().anyMatch(commit -> commit.beganNanos() - nanos > 0));
    return Duration.ofNanos(
        commits.stream()
            .filter(commit -> commit.beganNanos() - nanos > 0)
            .mapToLong(commit -> commit.endedNanos() - nanos)
            .min()
            .orElseThrow());
  }

  /** Also shows that no abandoned transaction holds a lock on an account. */
  void awaitEveryWriter() {
    long now = System.nanoTime();
    LongWait.until(
        "every writer commits",
        () ->
            commits.stream()
                    .filter(commit -> commit.beganNanos() - now > 0)
                    .map(Commit::writer)
                    .distinct()
                    .count()
                == urls.size());
  }

  /** The longest time without any commit since the instant. */
  Duration longestGapAfter(long nanos) {
    long longest = 0;
    long previous = 0;
    for (long end :
        commits.stream()
            .mapToLong(commit -> commit.endedNanos() - nanos)
            .filter(end -> end > 0)
            .sorted()
            .toArray()) {
      longest = Math.max(longest, end - previous);
      previous = end;
    }
    return Duration.ofNanos(longest);
  }

  void stop() throws InterruptedException {
    stopped = true;
    for (Thread writer : writers) {
      writer.join();
    }
  }

  /** Every acknowledged transaction is there, all are atomic, and none was invented. */
  int verify(SqlSession sql) throws SQLException {
    Set<Long> required = Set.copyOf(acknowledged);
    Set<Long> found = new HashSet<>();
    sql.run("START TRANSACTION WITH CONSISTENT SNAPSHOT");
    try (Statement statement = sql.connection().createStatement();
        ResultSet rows = statement.executeQuery("SELECT id FROM bank.ledger")) {
      while (rows.next()) {
        found.add(rows.getLong(1));
      }
    }
    assertThat(sql.run("SELECT SUM(balance) FROM bank.account"))
        .as("the balances")
        .isEqualTo(String.valueOf(found.stream().mapToLong(Long::longValue).sum()));
    sql.run("COMMIT");
    assertThat(required.stream().filter(id -> !found.contains(id))).as("lost commits").isEmpty();
    assertThat(found.stream().filter(id -> !inDoubt.contains(id) && !acknowledged.contains(id)))
        .as("transactions that no client committed")
        .isEmpty();
    return required.size();
  }
}
