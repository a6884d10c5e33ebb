package io.polarj.verify.workload;

import io.polarj.platform.random.RandomStream;
import io.polarj.sql.error.SqlError;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * A range of keys that one client owns: generates its changes, and applies each to the table and to
 * a model. Most changes are as small as possible. Not thread-safe.
 */
@NullMarked
final class OwnedRows {
  static final String COLUMNS =
      "(id INT PRIMARY KEY, version BIGINT, body MEDIUMTEXT, KEY (version))";

  private static final int KEYS = 256;

  /** The bodies that one statement writes. That exceeds a page, and an undo page. */
  private static final int MAX_BYTES = 1 << 15;

  /** The body is a number of letters, which the version chooses. */
  record Row(long version, int length) {
    String body() {
      return String.valueOf((char) ('a' + version % 26)).repeat(length);
    }
  }

  private final String table;
  private final int firstKey;
  private final RandomStream random;
  private long version;

  OwnedRows(String table, int owner, RandomStream random) {
    this.table = table;
    this.random = random;
    firstKey = owner * 2 * KEYS;
  }

  /** Runs one statement, or one that fails and is undone. */
  void change(Statement statement, NavigableMap<Integer, Row> model) throws SQLException {
    int count = random.chance(0.6) ? 1 : 2 << random.nextInt(6);
    int from = firstKey + random.nextInt(KEYS - count);
    int kind = random.nextInt(10);
    if (kind < 3 || model.isEmpty()) {
      upsert(statement, model, from, count);
      return;
    }
    from = Objects.requireNonNullElse(model.ceilingKey(from), model.firstKey());
    int to = Math.min(from + count, firstKey + KEYS);
    String range = " WHERE id >= %d AND id < %d".formatted(from, to);
    NavigableMap<Integer, Row> rows = model.subMap(from, true, to, false);
    if (kind < 6) {
      Row row = anyRow(count);
      try (PreparedStatement update =
          statement
              .getConnection()
              .prepareStatement("UPDATE " + table + " SET version = ?, body = ?" + range)) {
        update.setLong(1, row.version());
        update.setString(2, row.body());
        requireCount(update.executeUpdate(), rows.size());
      }
      rows.replaceAll((_, _) -> row);
    } else if (kind < 8) {
      requireCount(statement.executeUpdate("DELETE FROM " + table + range), rows.size());
      rows.clear();
    } else {
      moveOrCollide(statement, model, from, kind == 8);
    }
  }

  private void upsert(Statement statement, NavigableMap<Integer, Row> model, int from, int count)
      throws SQLException {
    Row row = anyRow(count);
    List<String> values = new ArrayList<>();
    for (int id = from; id < from + count; id++) {
      values.add("(%d, %d, '%s')".formatted(id, row.version(), row.body()));
      model.put(id, row);
    }
    String rows = " INTO " + table + " VALUES " + String.join(", ", values);
    statement.execute(
        random.chance(0.5)
            ? "REPLACE" + rows
            : "INSERT"
                + rows
                + " ON DUPLICATE KEY UPDATE version = VALUES(version), body = VALUES(body)");
  }

  /** Gives a row another key, or inserts that key together with a duplicate. */
  private void moveOrCollide(
      Statement statement, NavigableMap<Integer, Row> model, int existing, boolean moves)
      throws SQLException {
    int other = firstKey + random.nextInt(KEYS);
    boolean collides = !moves || (other != existing && model.containsKey(other));
    String sql =
        moves
            ? "UPDATE %s SET id = %d WHERE id = %d".formatted(table, other, existing)
            : "INSERT INTO %s VALUES (%d, 0, ''), (%d, 0, '')".formatted(table, other, existing);
    boolean collided = false;
    try {
      statement.execute(sql);
      model.put(other, model.remove(existing));
    } catch (SQLException e) {
      if (e.getErrorCode() != SqlError.DUP_ENTRY.code()) {
        throw e;
      }
      collided = true;
    }
    Anomaly.requireEqual("the duplicate key of " + sql, collided, collides);
  }

  private Row anyRow(int count) {
    return new Row(++version, random.nextInt(MAX_BYTES / count) >> random.nextInt(10));
  }

  private void requireCount(int actual, int expected) {
    Anomaly.requireEqual("the rows that a statement has changed in " + this, actual, expected);
  }

  /** {@code clause} may be a locking clause. */
  NavigableMap<Integer, Row> read(Statement statement, String clause) throws SQLException {
    NavigableMap<Integer, Row> rows = new TreeMap<>();
    try (ResultSet found =
        statement.executeQuery(
            ("SELECT id, version, LENGTH(body), body = REPEAT(CHAR(97 + version %% 26), LENGTH(body))"
                    + " FROM %s WHERE id >= %d AND id < %d %s")
                .formatted(table, firstKey, firstKey + KEYS, clause))) {
      while (found.next()) {
        if (!found.getBoolean(4)) {
          throw new Anomaly(
              "row " + found.getInt(1) + " of " + table + " has another version's body");
        }
        rows.put(found.getInt(1), new Row(found.getLong(2), found.getInt(3)));
      }
    }
    return rows;
  }

  @Override
  public String toString() {
    return table + " from key " + firstKey;
  }
}
