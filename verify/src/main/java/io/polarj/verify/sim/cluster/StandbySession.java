package io.polarj.verify.sim.cluster;

import io.polarj.sql.error.SqlError;
import io.polarj.verify.workload.ClientThreads.Operation;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A session on a standby's proxy that keeps reading and trying to write. It must outlive the
 * standby's failovers and its promotion, and learn the outcome of each statement. A violation ends
 * the client's thread, and with it the run.
 */
@NullMarked
final class StandbySession implements Operation {
  static final String TABLE =
      "CREATE TABLE IF NOT EXISTS trial.promoted (host VARCHAR(64) PRIMARY KEY, n BIGINT)";

  private static final Set<Integer> REFUSALS =
      Set.of(SqlError.OPTION_PREVENTS_STATEMENT.code(), SqlError.DEADLOCK.code());

  private final Statement statement;
  private long increments;

  StandbySession(Statement statement, Host host) throws SQLException {
    this.statement = statement;
    statement.execute("SET @host = '" + host + "'");
  }

  @Override
  public void run() {
    try {
      statement.execute("START TRANSACTION READ ONLY");
      check("");
      statement.execute("COMMIT");
      check("/* FORCE_PRIMARY */");
      statement.execute(
          "INSERT INTO trial.promoted VALUES (@host, 1) ON DUPLICATE KEY UPDATE n = n + 1");
      increments++;
    } catch (SQLException e) {
      if (!REFUSALS.contains(e.getErrorCode())) {
        throw new AssertionError("a session of the standby has failed: " + e, e);
      }
    }
  }

  /** The pause lets a fault meet the query. */
  private void check(String hint) throws SQLException {
    try (ResultSet row =
        statement.executeQuery(
            hint + "SELECT SUM(n), SLEEP(0.1) FROM trial.promoted WHERE host = @host")) {
      if (!row.next() || row.getLong(1) != increments) {
        throw new AssertionError(
            "a session of the standby does not find its " + increments + " increments");
      }
    }
  }
}
