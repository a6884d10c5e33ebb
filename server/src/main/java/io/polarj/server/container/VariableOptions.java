package io.polarj.server.container;

import io.polarj.sql.metadata.variable.SystemVariable.Support;
import io.polarj.sql.metadata.variable.VariableCatalog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * The options that name global variables, which are applied to the running primary.
 *
 * @param options ordered by name, so a character set precedes the collation that it would reset
 */
@NullMarked
record VariableOptions(List<MysqldOption> options, Consumer<String> out) {
  private static final String BINLOG_OPTIONS = ".*binlog.*|log_(replica|slave)_updates";

  boolean isEmpty() {
    return options.isEmpty();
  }

  /** The options that change how a node behaves. */
  List<String> effective() {
    return options.stream()
        .filter(option -> support(option) == Support.IMPLEMENTED)
        .map(MysqldOption::spelling)
        .toList();
  }

  private static Support support(MysqldOption option) {
    return VariableCatalog.require(option.name()).support();
  }

  void apply(Connection root) throws SQLException {
    Map<MysqldOption, String> applied = new LinkedHashMap<>();
    for (MysqldOption option : options) {
      if (apply(option, root)) {
        applied.put(option, valueOf(option.name(), root));
      }
    }
    boolean logging = !valueOf("log_bin", root).equals("0");
    for (Map.Entry<MysqldOption, String> entry : applied.entrySet()) {
      MysqldOption option = entry.getKey();
      String value = valueOf(option.name(), root);
      if (!value.equals(entry.getValue())) {
        option.refuse("another option changes it to '" + value + "'", out);
      } else if (!logging && option.name().matches(BINLOG_OPTIONS)) {
        option.warn("has no effect: the binary log is off without --log-bin", out);
      }
    }
  }

  /** Returns whether the variable now has the option's value. */
  private boolean apply(MysqldOption option, Connection root) {
    Support support = support(option);
    try {
      if (support != Support.IMPLEMENTED) {
        String own = valueOf(option.name(), root);
        if (option.has(own)) {
          return true;
        }
        if (support == Support.READ_ONLY) {
          ForeignOptions.handle(option, "its value is fixed at '" + own + "'", out);
          return false;
        }
      }
      set(option, root);
      return true;
    } catch (SQLException e) {
      ForeignOptions.handle(option, messageOf(e), out);
      return false;
    }
  }

  private void set(MysqldOption option, Connection root) throws SQLException {
    try (PreparedStatement set = root.prepareStatement("SET GLOBAL `" + option.name() + "` = ?")) {
      set.setObject(1, option.sqlValue());
      set.execute();
      for (SQLWarning next = set.getWarnings(); next != null; next = next.getNextWarning()) {
        option.warn("gives a warning: " + messageOf(next), out);
      }
      if (support(option) == Support.ADVISORY) {
        option.warn("has no effect: it permits a shortcut that PolarJ does not take", out);
      }
    }
  }

  private static String valueOf(String name, Connection root) throws SQLException {
    try (PreparedStatement select = root.prepareStatement("SELECT @@GLOBAL." + name);
        ResultSet row = select.executeQuery()) {
      row.next();
      return Objects.requireNonNullElse(row.getString(1), "");
    }
  }

  private static String messageOf(SQLException e) {
    return String.valueOf(e.getMessage()).replaceFirst("^\\(conn=\\d+\\) ", "");
  }
}
