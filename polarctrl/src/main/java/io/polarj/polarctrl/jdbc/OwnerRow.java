package io.polarj.polarctrl.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The single row of {@code store_owner}.
 *
 * @param generation increases with every owner
 * @param holder the owner's name, or empty after a clean stop
 * @param asked the number of probes that other instances have sent
 * @param answered the newest probe that the owner has answered
 */
record OwnerRow(long generation, String holder, long asked, long answered) {
  /** Appended to the name of an owner that hears no majority of the storage hosts. */
  static final String ISOLATED = " (isolated)";

  static void createIfMissing(Connection connection) throws SQLException {
    CtrlSchema.create(
        connection,
        "CREATE TABLE store_owner (slot INT NOT NULL PRIMARY KEY,"
            + " generation BIGINT NOT NULL, holder VARCHAR(255) NOT NULL,"
            + " asked BIGINT NOT NULL, answered BIGINT NOT NULL)");
    if (read(connection) == null) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("INSERT INTO store_owner VALUES (1, 0, '', 0, 0)");
      } catch (SQLException e) {
        if (read(connection) == null) {
          throw e;
        } // A concurrent insert by another instance is not an error.
      }
    }
  }

  static OwnerRow read(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT generation, holder, asked, answered FROM store_owner WHERE slot = 1")) {
      return rows.next()
          ? new OwnerRow(rows.getLong(1), rows.getString(2), rows.getLong(3), rows.getLong(4))
          : null;
    }
  }

  /** Applies a SET clause. Returns false if the row has another generation by now. */
  static boolean update(Connection connection, long generation, String change, Object... values)
      throws SQLException {
    return updateIf(connection, "generation = " + generation, change, values);
  }

  static boolean updateIf(Connection connection, String condition, String change, Object... values)
      throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "UPDATE store_owner SET " + change + " WHERE slot = 1 AND " + condition)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return statement.executeUpdate() == 1;
    }
  }

  boolean vacant() {
    return holder.isEmpty();
  }

  boolean isolated() {
    return holder.endsWith(ISOLATED);
  }

  String name() {
    return isolated() ? holder.substring(0, holder.length() - ISOLATED.length()) : holder;
  }
}
