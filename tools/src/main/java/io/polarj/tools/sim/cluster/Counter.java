package io.polarj.tools.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.sql.error.SqlError;
import io.polarj.tools.history.ClientThreads.Operation;
import io.polarj.tools.sim.os.SimProcess;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A row that one client increments through a proxy. It must equal the acknowledged increments (P1).
 * While the proxy lives, the client must keep its connection and its variables, and learn each
 * outcome. A violation ends the client's thread, and with it the run.
 */
@NullMarked
final class Counter {
  /** Errors that leave the counter unchanged. */
  private static final Set<Integer> REFUSALS =
      Set.of(
          SqlError.DISK_FULL.code(),
          SqlError.RECORD_FILE_FULL.code(),
          SqlError.LOCK_WAIT_TIMEOUT.code());

  private final Host host;
  private final int id;
  private final Duration primaryWait;
  private final RandomStream random;
  private long acknowledged;
  private long connection;
  private boolean inDoubt;

  /** Creates the row. */
  Counter(Host host, int id, Duration primaryWait, RandomStream random) {
    this.host = host;
    this.id = id;
    this.primaryWait = primaryWait;
    this.random = random;
    host.proxy()
        .execute(
            "CREATE TABLE IF NOT EXISTS trial.counter (id INT PRIMARY KEY, connection BIGINT, n BIGINT)");
    host.proxy().execute("INSERT IGNORE INTO trial.counter VALUES (" + id + ", 0, 0)");
  }

  /** The row names its connection, so that a late command of an earlier one changes nothing. */
  Operation increments(Statement statement) throws SQLException {
    SimProcess proxy = host.process(Host.Role.PROXY);
    connection++;
    statement.execute(
        "UPDATE trial.counter SET connection = GREATEST(connection, %d) WHERE id = %d"
            .formatted(connection, id));
    long stored = read(statement);
    if (inDoubt && stored == acknowledged + 1) {
      acknowledged++;
    }
    inDoubt = false;
    require("the value after reconnecting", stored, acknowledged);
    statement.execute("SET @connection = " + connection);
    return () -> {
      while (!tryIncrement(statement, proxy)) {
        statement.execute("ROLLBACK");
      }
    };
  }

  /** Returns false after a lost transaction. */
  private boolean tryIncrement(Statement statement, SimProcess proxy) throws SQLException {
    long start = System.nanoTime();
    try {
      increment(statement);
      return true;
    } catch (SQLException e) {
      if (e.getErrorCode() == SqlError.DEADLOCK.code()) {
        return false;
      }
      // The proxy's clock may run fast.
      inDoubt = !proxy.alive() || System.nanoTime() - start > primaryWait.toNanos() / 10 * 9;
      if (inDoubt || REFUSALS.contains(e.getErrorCode())) {
        throw e;
      }
      throw new AssertionError("counter " + id + " has an unknown outcome: " + e, e);
    }
  }

  private void increment(Statement statement) throws SQLException {
    boolean explicit = random.chance(0.4);
    if (explicit) {
      statement.execute("BEGIN");
    }
    int rows =
        statement.executeUpdate(
            "UPDATE trial.counter SET n = LAST_INSERT_ID(n + 1) WHERE connection = @connection AND id = "
                + id,
            Statement.RETURN_GENERATED_KEYS);
    require("the updated rows", rows, 1);
    require("the value in the reply", number(statement.getGeneratedKeys()), acknowledged + 1);
    if (explicit) {
      statement.execute("COMMIT");
    }
    acknowledged++;
  }

  private long read(Statement statement) throws SQLException {
    return number(
        statement.executeQuery("SELECT n FROM trial.counter WHERE id = " + id + " FOR UPDATE"));
  }

  private static long number(ResultSet row) throws SQLException {
    try (row) {
      row.next();
      return row.getLong(1);
    }
  }

  private void require(String what, long actual, long expected) {
    if (actual != expected) {
      throw new AssertionError(
          "%s of counter %d: %d instead of %d".formatted(what, id, actual, expected));
    }
  }
}
