package io.polarj.bench.jdbc;

import java.sql.SQLException;

/** Decides when the measurement of a run begins. The clients do not pause in between. */
public interface Warmup {
  /** Called once per second of the warm-up, beginning with second 0. */
  boolean isOver(int second) throws SQLException;

  static Warmup of(int seconds) {
    return second -> second >= seconds;
  }
}
