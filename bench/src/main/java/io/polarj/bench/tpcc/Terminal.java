package io.polarj.bench.tpcc;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.SqlErrors;
import io.polarj.bench.jdbc.TimedRun;
import java.sql.SQLException;
import java.time.Duration;

/** One emulated user with its connections. Used by one thread. */
final class Terminal implements TimedRun.Client {
  /** Implements the keying and think times. */
  interface Pacing {
    Pacing NONE = _ -> true;

    /** Returns false if the run ended during the pause. */
    boolean pause(Duration time) throws InterruptedException;
  }

  private final TerminalInput input;
  private final Pacing pacing;
  private final TpccMeter meter;
  private final Database primary;
  private Database reader;

  Terminal(Database primary, TerminalInput input, Pacing pacing, TpccMeter meter) {
    this.primary = primary;
    this.input = input;
    this.pacing = pacing;
    this.meter = meter;
    reader = primary;
  }

  /** Sends the read-only transactions to a replica. */
  void readFrom(Endpoint replica, Isolation isolation) throws SQLException {
    reader = new Database(replica, isolation);
  }

  @Override
  public void runTransaction() throws SQLException, InterruptedException {
    TransactionType type = input.nextType();
    if (pacing.pause(type.keyingTime)) {
      execute(type, input.draw(type));
      pacing.pause(input.random.thinkTime(type.meanThinkTime));
    }
  }

  private void execute(TransactionType type, Transaction transaction) throws SQLException {
    Database database = type.readOnly() ? reader : primary;
    long start = System.nanoTime();
    for (int retries = 0; ; retries++) {
      try {
        boolean commit = transaction.execute(database);
        if (commit) {
          database.commit();
        } else {
          database.rollback();
        }
        meter.record(type, (System.nanoTime() - start) / 1000, commit, retries);
        return;
      } catch (SQLException e) {
        if (!SqlErrors.isRetryable(e)) {
          throw e;
        }
        database.rollback();
      }
    }
  }

  @Override
  public void close() throws SQLException {
    try (primary) {
      reader.close();
    }
  }
}
