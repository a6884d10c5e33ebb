package io.polarj.bench.compare;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TimedRun;
import io.polarj.bench.jdbc.TimedWorkload.RowUpdates;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Commits single-row updates on a fixed schedule while a timed workload runs. Several connections
 * share the schedule, so that one slow commit does not lower the rate.
 */
@NullMarked
record PacedWriter(Endpoint endpoint, int perSecond) {
  private static final int CONNECTIONS = 8;

  /** The updates that were committed, and the time in which they were. */
  record Progress(long updates, double seconds) {
    static final Progress NONE = new Progress(0, 0);

    Progress plus(Progress other) {
      return new Progress(updates + other.updates, seconds + other.seconds);
    }
  }

  /** Writes until {@code pass} returns. A failed update is reported afterwards. */
  Progress during(TimedRun.Observer pass, RowUpdates updates)
      throws SQLException, InterruptedException {
    try (TimedRun run = new TimedRun()) {
      Schedule schedule = new Schedule(run, updates);
      for (int i = 0; i < CONNECTIONS; i++) {
        run.add(schedule.connect());
      }
      schedule.startNanos = System.nanoTime();
      run.run(pass);
      return new Progress(schedule.committed.get(), schedule.elapsed().toNanos() / 1e9);
    }
  }

  private final class Schedule {
    private final TimedRun run;
    private final RowUpdates updates;
    private final AtomicLong claimed = new AtomicLong();
    private final AtomicLong committed = new AtomicLong();
    private long startNanos;

    Schedule(TimedRun run, RowUpdates updates) {
      this.run = run;
      this.updates = updates;
    }

    Duration elapsed() {
      return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    TimedRun.Client connect() throws SQLException {
      Connection connection;
      try {
        connection = endpoint.connect();
      } catch (SQLException e) {
        throw failure(e);
      }
      return new TimedRun.Client() {
        @Override
        public void runTransaction() throws SQLException, InterruptedException {
          Duration due = Duration.ofSeconds(claimed.getAndIncrement()).dividedBy(perSecond);
          if (run.pause(due.minus(elapsed()))) {
            update(connection);
          }
        }

        @Override
        public void close() throws SQLException {
          connection.close();
        }
      };
    }

    private void update(Connection connection) throws SQLException {
      String sql = updates.next();
      try (Statement statement = connection.createStatement()) {
        if (statement.executeUpdate(sql) != 1) {
          throw new SQLException(
              "no row matches " + sql + ". Repeat the data options of the original load.");
        }
      } catch (SQLException e) {
        throw failure(e);
      }
      committed.incrementAndGet();
    }

    private SQLException failure(SQLException e) {
      return new SQLException(
          "writer on " + endpoint + ": " + e.getMessage(), e.getSQLState(), e.getErrorCode(), e);
    }
  }
}
