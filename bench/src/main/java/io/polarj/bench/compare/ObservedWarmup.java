package io.polarj.bench.compare;

import io.polarj.bench.jdbc.ServerStatus;
import io.polarj.bench.jdbc.Warmup;
import java.sql.Connection;
import java.sql.SQLException;

/** A warm-up that ends when the server's background work runs, within limits. Not thread-safe. */
final class ObservedWarmup implements Warmup {
  private final Connection connection;
  private final BackgroundWork work;
  private final int minSeconds;
  private final int maxSeconds;
  private int seconds;

  ObservedWarmup(Connection connection, BackgroundWork work, int minSeconds, int maxSeconds) {
    this.connection = connection;
    this.work = work;
    this.minSeconds = minSeconds;
    this.maxSeconds = maxSeconds;
  }

  @Override
  public boolean isOver(int second) throws SQLException {
    seconds = second;
    if (!work.pending().isEmpty()) {
      work.observe(ServerStatus.read(connection));
    }
    return second >= (work.pending().isEmpty() ? minSeconds : maxSeconds);
  }

  Conditions conditions(int measuredSeconds) {
    return new Conditions(seconds, work.pending(), measuredSeconds);
  }
}
