package io.polarj.sql.session;

/** The results of LAST_INSERT_ID(), ROW_COUNT() and FOUND_ROWS() in one session. */
final class StatementCounters {
  long lastInsertId;

  /** Whether the running statement called LAST_INSERT_ID with an argument. */
  boolean lastInsertIdOverridden;

  long rowCount = -1;
  long foundRows;

  void reset() {
    lastInsertId = 0;
    rowCount = -1;
    foundRows = 0;
  }

  /** Runs {@code body}, and then restores the counters. */
  void preservedDuring(Runnable body) {
    long id = lastInsertId;
    boolean idGiven = lastInsertIdOverridden;
    long changed = rowCount;
    long found = foundRows;
    try {
      body.run();
    } finally {
      lastInsertId = id;
      lastInsertIdOverridden = idGiven;
      rowCount = changed;
      foundRows = found;
    }
  }
}
