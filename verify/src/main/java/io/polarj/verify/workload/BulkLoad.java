package io.polarj.verify.workload;

import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Workload;
import io.polarj.testbed.site.SqlPort;
import io.polarj.testbed.support.Waits;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * One client with bulk DML, rollbacks and online DDL. Every statement keeps the row count and the
 * sum of {@code n}, so a partial one shows in {@link #contents}.
 */
final class BulkLoad implements Workload {
  private static final int ROWS = 8192;
  private static final int SLICE = 2048;
  private static final Set<Integer> OUT_OF_SPACE = Set.of(1021, 1114);
  private static final Duration THINK_TIME = Duration.ofMillis(100);

  private final int port;
  private final StatusWatch status;
  private final Random random;
  private final Thread thread;
  private final Queue<Long> failureNanos = new ConcurrentLinkedQueue<>();
  private final AtomicLong statements = new AtomicLong();
  private volatile String lastError = "none";
  private volatile boolean closed;

  record Contents(long rows, long sum, long checksum) {
    boolean consistent() {
      return rows == ROWS && sum == 0;
    }
  }

  BulkLoad(int port, long seed, StatusWatch status) throws SQLException {
    this.status = status;
    this.port = port;
    random = new Random(seed);
    execute(
        "CREATE TABLE trial.bulk (id INT PRIMARY KEY, n INT NOT NULL, pad VARCHAR(500) NOT NULL)",
        "INSERT INTO trial.bulk VALUES (0, 0, '')");
    for (int rows = 1; rows < ROWS; rows *= 2) {
      execute("INSERT INTO trial.bulk SELECT id + " + rows + ", 0, pad FROM trial.bulk");
    }
    thread = Thread.ofPlatform().daemon().name("bulk-load").start(this::run);
  }

  private void run() {
    while (!closed) {
      try {
        execute(next().toArray(String[]::new));
        statements.incrementAndGet();
      } catch (SQLException e) {
        failed(e);
      }
      Waits.pause(THINK_TIME);
    }
  }

  private List<String> next() throws SQLException {
    int first = random.nextInt(ROWS / SLICE) * SLICE;
    String slice = " WHERE id BETWEEN %d AND %d".formatted(first, first + SLICE - 1);
    String update =
        "UPDATE trial.bulk SET n = n + IF(id %% 2, 1, -1), pad = REPEAT(MD5(%d), %d)%s"
            .formatted(random.nextInt(), 1 + random.nextInt(15), slice);
    return switch (random.nextInt(12)) {
      case 0 -> List.of("BEGIN", update, "DELETE FROM trial.bulk" + slice, "ROLLBACK");
      case 1 -> List.of("REPLACE INTO trial.bulk SELECT * FROM trial.bulk" + slice);
      case 2 -> List.of("ALTER TABLE trial.bulk FORCE, LOCK = NONE");
      case 3 ->
          List.of(
              "ALTER TABLE trial.bulk "
                  + (indexed() ? "DROP KEY n" : "ADD KEY n (n)")
                  + ", LOCK = NONE");
      default -> List.of(update);
    };
  }

  private boolean indexed() throws SQLException {
    try (Connection connection = SqlPort.local(port).connectWithDeadline();
        Statement statement = connection.createStatement();
        ResultSet keys = statement.executeQuery("SHOW KEYS FROM trial.bulk WHERE Key_name = 'n'")) {
      return keys.next();
    }
  }

  @Override
  public void injected(Round round, Fault fault) {
    if (fault.target() == Fault.Target.SPACE) {
      await(
          "inserts are not refused, or status does not report it",
          () -> insertIsRefused() && !status.writable());
    }
  }

  /** Ends an out-of-space state with SQL alone. */
  @Override
  public void ended(Fault fault) {
    if (fault.target() == Fault.Target.SPACE) {
      await("DROP TABLE fails", () -> attempt("DROP TABLE IF EXISTS trial.filler") == 0);
    }
  }

  @Override
  public void awaitProgress() {
    long before = statements.get();
    await("bulk statements keep failing", () -> statements.get() > before);
  }

  @Override
  public void finish() {
    System.out.println(statements + " bulk statements");
  }

  private void await(String failure, BooleanSupplier condition) {
    Waits.until(
        () -> "%s; last bulk error: %s; status: %s".formatted(failure, lastError, status),
        condition);
  }

  /** Adds a megabyte to a table of its own, and returns whether that ran out of space. */
  private boolean insertIsRefused() {
    return OUT_OF_SPACE.contains(
        attempt(
            "CREATE TABLE IF NOT EXISTS trial.filler (b LONGBLOB)",
            "INSERT INTO trial.filler VALUES (REPEAT('x', 1000000))"));
  }

  /** Returns 0, the error's code, or -1 for an error without one. */
  private int attempt(String... sql) {
    try {
      execute(sql);
      return 0;
    } catch (SQLException e) {
      failed(e);
      return e.getErrorCode() == 0 ? -1 : e.getErrorCode();
    }
  }

  private void failed(SQLException e) {
    failureNanos.add(System.nanoTime());
    lastError = e.getMessage();
  }

  private void execute(String... sql) throws SQLException {
    try (Connection connection = SqlPort.local(port).connectWithDeadline();
        Statement statement = connection.createStatement()) {
      for (String each : sql) {
        statement.execute(each);
      }
    }
  }

  static Contents contents(int port) throws SQLException {
    try (Connection connection = SqlPort.local(port).connectWithDeadline();
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT COUNT(*), SUM(n), BIT_XOR(CRC32(CONCAT_WS(',', id, n, pad))) FROM trial.bulk")) {
      row.next();
      return new Contents(row.getLong(1), row.getLong(2), row.getLong(3));
    }
  }

  List<Long> failureNanos() {
    return List.copyOf(failureNanos);
  }

  @Override
  public void close() {
    closed = true;
    Waits.until(() -> "a bulk statement does not end", () -> !thread.isAlive());
  }
}
