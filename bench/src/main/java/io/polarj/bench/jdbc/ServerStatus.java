package io.polarj.bench.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The integer variables of SHOW GLOBAL STATUS at one moment. */
public record ServerStatus(Map<String, Long> values) {
  private static final Pattern INTEGER = Pattern.compile("\\d{1,18}");

  public static ServerStatus read(Connection connection) throws SQLException {
    Map<String, Long> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SHOW GLOBAL STATUS")) {
      while (rows.next()) {
        String value = rows.getString(2);
        if (value != null && INTEGER.matcher(value).matches()) {
          values.put(rows.getString(1), Long.parseLong(value));
        }
      }
    }
    return new ServerStatus(values);
  }

  /** The first of these variables that the server has, or 0 if it has none. */
  public long get(String... names) {
    return Stream.of(names).filter(values::containsKey).findFirst().map(values::get).orElse(0L);
  }
}
