package io.polarj.sql.context;

/** The results of LAST_INSERT_ID(), ROW_COUNT() and FOUND_ROWS() in one session. */
public final class StatementCounters {
  private long lastInsertId;
  private boolean lastInsertIdOverridden;
  private long rowCount = -1;
  private long foundRows;
  private boolean countsFoundRows;

  public long lastInsertId() {
    return lastInsertId;
  }

  public void lastInsertId(long value) {
    lastInsertId = value;
  }

  /** LAST_INSERT_ID(value): the statement's OK packet reports this value. */
  public void overrideLastInsertId(long value) {
    lastInsertId = value;
    lastInsertIdOverridden = true;
  }

  /** Whether the running statement called LAST_INSERT_ID with an argument. */
  public boolean lastInsertIdOverridden() {
    return lastInsertIdOverridden;
  }

  public long rowCount() {
    return rowCount;
  }

  public void rowCount(long value) {
    rowCount = value;
  }

  public long foundRows() {
    return foundRows;
  }

  public void foundRows(long value) {
    foundRows = value;
  }

  /** CLIENT_FOUND_ROWS: whether an UPDATE's affected rows are those matched, not those changed. */
  public boolean countsFoundRows() {
    return countsFoundRows;
  }

  public void countsFoundRows(boolean value) {
    countsFoundRows = value;
  }

  public void statementStarted() {
    lastInsertIdOverridden = false;
  }

  public void reset() {
    lastInsertId = 0;
    rowCount = -1;
    foundRows = 0;
  }

  /** Runs {@code body}, and then restores the counters. */
  public void preservedDuring(Runnable body) {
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
