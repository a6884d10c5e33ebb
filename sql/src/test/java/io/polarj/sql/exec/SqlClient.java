package io.polarj.sql.exec;

import io.polarj.sql.protocol.ServerFixture;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** A connection to a test server that returns each row as the bytes that the server sent. */
final class SqlClient implements AutoCloseable {
  private final Connection connection;

  SqlClient(ServerFixture server) throws SQLException {
    this("jdbc:mysql://127.0.0.1:" + server.port() + "/test?user=root&sslMode=DISABLED");
  }

  SqlClient(String url) throws SQLException {
    connection = DriverManager.getConnection(url);
  }

  void run(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** The values of a row are joined by {@code |}. */
  List<String> rows(String query) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      int columns = result.getMetaData().getColumnCount();
      while (result.next()) {
        StringJoiner row = new StringJoiner("|");
        for (int i = 1; i <= columns; i++) {
          byte[] bytes = result.getBytes(i);
          row.add(bytes == null ? "NULL" : new String(bytes, StandardCharsets.ISO_8859_1));
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }

  /** Runs the query and returns how many rows it examined. */
  long rowsExamined(String query) throws SQLException {
    long before = status("Polarj_rows_examined");
    rows(query);
    return status("Polarj_rows_examined") - before;
  }

  long status(String name) throws SQLException {
    String row = rows("SHOW SESSION STATUS LIKE '" + name + "'").getFirst();
    return Long.parseLong(row.substring(name.length() + 1));
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
