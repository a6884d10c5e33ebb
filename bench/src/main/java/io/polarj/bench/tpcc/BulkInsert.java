package io.polarj.bench.tpcc;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Collects generated rows into multi-row INSERT statements. Strings must need no escaping. */
final class BulkInsert {
  private static final int STATEMENT_CHARS = 256 * 1024;

  private final Statement statement;
  private final Map<Table, StringBuilder> pending = new EnumMap<>(Table.class);

  BulkInsert(Statement statement) {
    this.statement = statement;
  }

  /** Adds a row. A value that is a list supplies several consecutive columns. */
  void add(Table table, Object... values) throws SQLException {
    StringBuilder sql = pending.computeIfAbsent(table, _ -> new StringBuilder());
    sql.append(sql.isEmpty() ? "INSERT INTO " + table.sqlName() + " VALUES (" : ",(");
    append(sql, Arrays.asList(values));
    sql.setCharAt(sql.length() - 1, ')');
    if (sql.length() >= STATEMENT_CHARS) {
      statement.executeUpdate(pending.remove(table).toString());
    }
  }

  void flush() throws SQLException {
    for (StringBuilder sql : pending.values()) {
      statement.executeUpdate(sql.toString());
    }
    pending.clear();
  }

  private static void append(StringBuilder sql, List<?> values) {
    for (Object value : values) {
      switch (value) {
        case null -> sql.append("NULL,");
        case List<?> columns -> append(sql, columns);
        case String text -> sql.append('\'').append(text).append("',");
        default -> sql.append(value).append(',');
      }
    }
  }
}
