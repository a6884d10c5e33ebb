package io.polarj.bench.jdbc;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A table that gets the same rows on a MySQL-compatible server and in DuckDB. DuckDB's copy has no
 * keys, because its scans and joins do not use them.
 *
 * @param columns the column definitions, in syntax that both dialects accept
 * @param indexes the column list of each secondary index
 */
@NullMarked
public record TableDefinition(
    String name, String columns, String primaryKey, List<String> indexes) {
  /** Makes TIMESTAMP values independent of a server's time zone. DuckDB's have no zone. */
  public static final String USE_UTC = "SET time_zone = '+00:00'";

  private static final DateTimeFormatter DATETIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

  /**
   * Creates and fills the table. Each value has its column's JDBC 4.2 class, such as Integer, Long
   * or LocalDate, and a decimal has its column's scale.
   */
  public void load(Endpoint endpoint, Iterator<List<@Nullable Object>> rows) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      if (endpoint.duckDb().isPresent()) {
        statement.execute("CREATE TABLE %s (%s)".formatted(name, columns));
        endpoint.duckDb().get().append(name, rows);
        return;
      }
      statement.execute(USE_UTC);
      statement.execute(
          "CREATE TABLE %s (%s, PRIMARY KEY (%s))".formatted(name, columns, primaryKey));
      MultiRowInsert insert = new MultiRowInsert(statement, name);
      while (rows.hasNext()) {
        StringJoiner literals = new StringJoiner(",");
        rows.next().forEach(value -> literals.add(literal(value)));
        insert.add(literals.toString());
      }
      insert.flush();
      for (String index : indexes) {
        statement.execute("ALTER TABLE %s ADD INDEX (%s)".formatted(name, index));
      }
      statement.execute("ANALYZE TABLE " + name);
    }
  }

  private static String literal(@Nullable Object value) {
    return switch (value) {
      case null -> "NULL";
      case BigDecimal number -> number.toPlainString();
      case Number number -> number.toString();
      case LocalDateTime time -> "'" + DATETIME.format(time) + "'";
      default -> "'" + value.toString().replace("\\", "\\\\").replace("'", "''") + "'";
    };
  }
}
