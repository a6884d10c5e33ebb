package io.polarj.bench.jdbc;

import java.sql.SQLException;
import java.sql.Statement;

/** Collects rows into INSERT statements of about 256 KiB. */
public final class MultiRowInsert {
  private static final int STATEMENT_CHARS = 256 * 1024;

  private final Statement statement;
  private final String head;
  private final StringBuilder sql = new StringBuilder(STATEMENT_CHARS + 1024);

  /** The {@code target} is a table name with an optional column list. */
  public MultiRowInsert(Statement statement, String target) {
    this.statement = statement;
    this.head = "INSERT INTO " + target + " VALUES";
  }

  /** Adds a row, given as comma-separated literals. */
  public void add(CharSequence literals) throws SQLException {
    sql.append(sql.isEmpty() ? head : ",").append('(').append(literals).append(')');
    if (sql.length() >= STATEMENT_CHARS) {
      flush();
    }
  }

  public void flush() throws SQLException {
    if (!sql.isEmpty()) {
      statement.executeUpdate(sql.toString());
      sql.setLength(0);
    }
  }
}
