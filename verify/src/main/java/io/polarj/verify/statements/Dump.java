package io.polarj.verify.statements;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Dumps the tables and triggers of a connection's database as {@code mysqldump --hex-blob} does,
 * loads the dump over them, and checks that their definitions and rows are unchanged.
 */
final class Dump {
  /** {@code rows} also has the generated columns, which the statements omit. */
  private record Contents(List<String> statements, List<String> rows) {}

  private final Connection connection;

  Dump(Connection connection) {
    this.connection = connection;
  }

  /** Describes the first error or change. Throws only if the connection fails. */
  Optional<String> reload() throws SQLException {
    String running = "the dump";
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute("SET foreign_key_checks = 0, sql_mode = 'NO_AUTO_VALUE_ON_ZERO'");
      List<String> tables = column("SHOW FULL TABLES WHERE Table_type = 'BASE TABLE'", 1);
      List<String> triggers = column("SHOW TRIGGERS", 1);
      Contents before = read(tables, triggers);
      for (String sql : before.statements()) {
        running = sql;
        statement.execute(sql);
      }
      running = "the second dump";
      Contents after = read(tables, triggers);
      return firstChange(before.rows(), after.rows())
          .or(() -> firstChange(before.statements(), after.statements()));
    } catch (SQLException e) {
      if (e.getErrorCode() <= 0) {
        throw e;
      }
      return Optional.of("error %d in %s: %s".formatted(e.getErrorCode(), running, e.getMessage()));
    }
  }

  private static Optional<String> firstChange(List<String> before, List<String> after) {
    for (int i = 0; i < Math.max(before.size(), after.size()); i++) {
      String old = i < before.size() ? before.get(i) : "nothing";
      String reloaded = i < after.size() ? after.get(i) : "nothing";
      if (!old.equals(reloaded)) {
        return Optional.of(old + " became " + reloaded);
      }
    }
    return Optional.empty();
  }

  private Contents read(List<String> tables, List<String> triggers) throws SQLException {
    Contents contents = new Contents(new ArrayList<>(), new ArrayList<>());
    for (String table : tables) {
      readTable(table, contents);
    }
    for (String trigger : triggers) {
      contents.statements().addAll(column("SHOW CREATE TRIGGER " + trigger, 3));
    }
    return contents;
  }

  private void readTable(String table, Contents contents) throws SQLException {
    String definition = column("SHOW CREATE TABLE " + table, 2).getFirst();
    contents.statements().add("DROP TABLE " + table);
    contents.statements().add(definition);
    List<TableShape.Column> columns = TableShape.parse(definition.lines().toList()).columns();
    List<String> inserts = new ArrayList<>();
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery("SELECT * FROM " + table)) {
      while (result.next()) {
        StringJoiner stored = new StringJoiner(", ", "(", ")");
        StringJoiner all = new StringJoiner(", ", table + " (", ")");
        for (int i = 0; i < columns.size(); i++) {
          String literal = literal(result, i + 1);
          stored.add(columns.get(i).generated() ? "DEFAULT" : literal);
          all.add(literal);
        }
        inserts.add(stored.toString());
        rows.add(all.toString());
      }
    }
    contents.rows().addAll(rows.stream().sorted().toList());
    if (!inserts.isEmpty()) {
      contents.statements().add("INSERT INTO " + table + " VALUES " + String.join(", ", inserts));
    }
  }

  private List<String> column(String query, int column) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      while (result.next()) {
        values.add(result.getString(column));
      }
    }
    return values;
  }

  private static String literal(ResultSet result, int column) throws SQLException {
    Optional<String> text = text(result, column);
    if (text.isEmpty() || isBinary(result, column)) {
      return text.orElse("NULL");
    }
    return switch (result.getMetaData().getColumnType(column)) {
      case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> text.get();
      case Types.DECIMAL, Types.REAL, Types.DOUBLE -> text.get();
      default -> "'" + text.get().replace("\\", "\\\\").replace("'", "\\'") + "'";
    };
  }

  /** A value as text, binary data as a hexadecimal literal, and NULL as empty. */
  static Optional<String> text(ResultSet result, int column) throws SQLException {
    if (isBinary(result, column)) {
      return Optional.ofNullable(result.getBytes(column))
          .map(bytes -> "x'" + HexFormat.of().formatHex(bytes) + "'");
    }
    return Optional.ofNullable(result.getString(column));
  }

  private static boolean isBinary(ResultSet result, int column) throws SQLException {
    return switch (result.getMetaData().getColumnType(column)) {
      case Types.BIT, Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> true;
      default -> false;
    };
  }
}
