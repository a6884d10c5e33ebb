package io.polarj.verify.workload;

import io.polarj.platform.random.RandomStream;
import io.polarj.testbed.site.SqlPort;
import io.polarj.verify.workload.ClientThreads.Operation;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * A client that pauses inside its transactions, and a rival that waits for its locks. A transaction
 * that continues after the pause must still have its changes, locks, savepoint and snapshot (P3).
 */
@NullMarked
final class IdleTransactions implements ClientGroup {
  private static final Duration MAX_PAUSE = Duration.ofSeconds(2);
  private static final String SNAPSHOT = "SELECT SUM(n) FROM trial.counter";
  private static final String LOCKED = "SELECT SUM(n) FROM %s WHERE id >= 10 FOR UPDATE";

  private final String engine;
  private final String table;
  private final boolean mayFail;
  private final RandomStream holder;
  private final RandomStream rival;
  private final AtomicInteger carried = new AtomicInteger();

  /** {@code mayFail}: whether the campaign has faults other than switchovers. */
  IdleTransactions(String engine, boolean mayFail, RandomStream random) {
    this.engine = engine;
    this.mayFail = mayFail;
    table = "trial.idle_" + engine;
    holder = random.split("holder");
    rival = random.split("rival");
  }

  @Override
  public void start(SqlPort port, Starter starter) {
    port.execute(
        "CREATE TABLE IF NOT EXISTS %s (id INT PRIMARY KEY, n BIGINT) ENGINE = %s"
            .formatted(table, engine));
    port.execute("INSERT IGNORE INTO " + table + " VALUES (1, 0), (2, 0), (10, 0)");
    starter.start("idle transaction", 1, statement -> checked(() -> hold(statement)));
    starter.start("rival", 1, statement -> checked(() -> compete(statement)));
  }

  /** The number of transactions that have committed on another node than they began on. */
  int carried() {
    return carried.get();
  }

  private void hold(Statement statement) throws SQLException {
    statement.execute("BEGIN");
    long node = number(statement, "SELECT @@server_id");
    long snapshot = number(statement, SNAPSHOT);
    long locked = number(statement, LOCKED);
    int amount = holder.nextInt(3); // With 0, the transaction only locks.
    add(statement, 1, amount);
    statement.execute("SAVEPOINT s");
    add(statement, 1, amount);
    ClientGroup.pauseUpTo(MAX_PAUSE, holder);
    statement.execute("ROLLBACK TO s");
    add(statement, 2, -amount);
    require("the locked rows", number(statement, LOCKED), locked);
    require("the snapshot", number(statement, SNAPSHOT), snapshot);
    require("the balance", number(statement, "SELECT SUM(n) FROM %s WHERE id < 3 FOR SHARE"), 0);
    boolean moved = number(statement, "SELECT @@server_id") != node;
    statement.execute("COMMIT");
    carried.addAndGet(moved ? 1 : 0);
  }

  /** Changes a locked row, or inserts into a locked gap. */
  private void compete(Statement statement) throws SQLException {
    statement.execute(
        "INSERT INTO %s VALUES (%d, 1) ON DUPLICATE KEY UPDATE n = n + 1"
            .formatted(table, 10 + rival.nextInt(100)));
  }

  private Operation checked(Operation operation) {
    return () -> {
      try {
        operation.run();
      } catch (SQLException e) {
        if (mayFail) {
          throw e;
        }
        throw new Anomaly("a switchover has failed a transaction on " + table, e);
      }
    };
  }

  private void add(Statement statement, int id, int amount) throws SQLException {
    statement.execute("UPDATE %s SET n = n + %d WHERE id = %d".formatted(table, amount, id));
  }

  private long number(Statement statement, String query) throws SQLException {
    return SqlPort.number(statement, query.replace("%s", table));
  }

  private void require(String what, long actual, long expected) {
    Anomaly.requireEqual(what + " of a transaction on " + table, actual, expected);
  }
}
