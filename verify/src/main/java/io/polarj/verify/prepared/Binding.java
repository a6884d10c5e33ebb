package io.polarj.verify.prepared;

import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/** How a client sends the values of a prepared statement. */
public enum Binding {
  /** Each value in its own type, as JDBC programs do. */
  TYPED,
  /** Each value as text, as PHP's PDO does by default. */
  TEXT;

  public void bind(PreparedStatement statement, List<Object> values) throws SQLException {
    int index = 1;
    for (Object value : values) {
      statement.setObject(index++, this == TEXT && value instanceof Number n ? text(n) : value);
    }
  }

  private static String text(Number number) {
    return number instanceof BigDecimal decimal ? decimal.toPlainString() : number.toString();
  }
}
