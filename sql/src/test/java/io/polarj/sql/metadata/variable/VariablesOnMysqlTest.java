package io.polarj.sql.metadata.variable;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.reference.PrivateMysql;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.protocol.ServerFixture;
import io.polarj.sql.protocol.TrackingClient;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares every system variable with MySQL 8.4: its scope, its values, the privileges that it
 * needs and its use in SET_VAR. Also confirms the answers of the script for session tracking.
 */
@Tag("system")
@Tag("nightly")
@NullMarked
class VariablesOnMysqlTest {
  private static final List<String> VALUES =
      List.of("-1", "0", "1", "2", "3", "1000", "1048575", "1.5", "ON", "'nonsense'", "NULL");

  /**
   * The variables whose values are not compared. PolarJ has other character sets and engines, some
   * values would disturb the driver, and of the rest MySQL checks more than a type and a range.
   */
  private static final Pattern OTHER_VALUES =
      Pattern.compile(
          "character_set_.*|.*collation_.*|default_.*storage_engine|timestamp|wait_timeout|gtid_next"
              + "|innodb_tmpdir|max_allowed_packet|max_user_connections|net_buffer_length"
              + "|max_(insert_)?delayed_threads|sql_mode");

  /** MySQL restricts these, but PolarJ does not, or not always. The manual lists them. */
  private static final Pattern OTHER_RESTRICTIONS =
      Pattern.compile(
          "binlog_format|bulk_insert_buffer_size|character_set_(database|filesystem)"
              + "|innodb_strict_mode|max_error_count|sql_log_bin");

  private final List<String> differences = new ArrayList<>();

  @Test
  void everyVariableBehavesAsInMysql(@TempDir Path directory) throws IOException, SQLException {
    try (PrivateMysql mysql = PrivateMysql.start("--authentication-policy=mysql_native_password");
        ServerFixture server = ServerFixture.start(directory);
        Connection reference = DriverManager.getConnection(mysql.url("mariadb"));
        Connection own =
            DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:" + server.port() + "/?user=root")) {
      List<String> names = names(reference);
      assertThat(names).hasSizeGreaterThan(600).isSubsetOf(names(own));
      for (String name : names) {
        compare(reference, own, name);
      }
      for (Privilege held :
          List.of(
              Privilege.PROCESS,
              Privilege.FILE,
              Privilege.REPLICATION_APPLIER,
              Privilege.SESSION_VARIABLES_ADMIN)) {
        compareRestrictions(reference, mysql.port(), held, names);
      }
      assertThat(
              run(
                  reference,
                  "ALTER USER root@localhost IDENTIFIED WITH mysql_native_password BY ''"))
          .isEqualTo("ok");
      try (TrackingClient client = new TrackingClient(mysql.port(), "mysql")) {
        client.replayScript();
      }
    }
    assertThat(differences).isEmpty();
  }

  private void compare(Connection reference, Connection own, String name) throws SQLException {
    for (String scope : List.of("global", "session")) {
      String read = "DO @@" + scope + "." + name;
      expect(read, run(reference, read), run(own, read));
    }
    if (!run(reference, "DO @@session." + name).equals("ok")) {
      return;
    }
    String reset = "SET SESSION " + name + " = DEFAULT";
    for (String value : OTHER_VALUES.matcher(name).matches() ? List.<String>of() : VALUES) {
      String set = "SET SESSION " + name + " = " + value;
      String expected = assign(reference, set, name);
      String actual = assign(own, set, name);
      if (!actual.equals("error 1235")) {
        expect(set, expected, actual);
      }
      run(reference, reset);
      run(own, reset);
    }
    boolean hintable =
        !run(reference, "SELECT /*+ SET_VAR(" + name + " = 1) */ 1").contains("3637");
    expect("SET_VAR of " + name, hintable, VariableCatalog.require(name).isHintable());
  }

  /** MySQL refuses even the current value of a restricted variable. */
  private void compareRestrictions(Connection root, int port, Privilege held, List<String> names)
      throws SQLException {
    assertThat(run(root, "CREATE USER " + held + "_holder")).isEqualTo("ok");
    assertThat(run(root, "GRANT %s ON *.* TO %s_holder".formatted(held.sqlName(), held)))
        .isEqualTo("ok");
    try (Connection holder =
        DriverManager.getConnection(
            "jdbc:mariadb://127.0.0.1:%d/?user=%s_holder".formatted(port, held))) {
      for (String name : names) {
        String set = "SET SESSION %s = @@session.%s".formatted(name, name);
        SystemVariable<?> variable = VariableCatalog.require(name);
        if (!OTHER_RESTRICTIONS.matcher(name).matches()) {
          expect(
              "refusal of " + name + " with " + held,
              run(holder, set).equals("error 1227"),
              variable.isRestricted() && !variable.privileges().contains(held));
        }
      }
    }
  }

  private void expect(String subject, Object expected, Object actual) {
    if (!expected.equals(actual)) {
      differences.add(subject + ": " + actual + " instead of " + expected);
    }
  }

  private static String assign(Connection connection, String set, String name) {
    String outcome = run(connection, set);
    if (outcome.startsWith("error")) {
      return outcome;
    }
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT CONCAT('=', @@" + name + ") LIMIT 1")) {
      return outcome + (rows.next() ? rows.getString(1) : "");
    } catch (SQLException e) {
      return outcome + ", then error " + e.getErrorCode();
    }
  }

  /** Reports only the warnings about a value's range and about a hint's variable. */
  private static String run(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      for (SQLWarning each = statement.getWarnings(); each != null; each = each.getNextWarning()) {
        if (each.getErrorCode() == 1292 || each.getErrorCode() == 3637) {
          return "warning " + each.getErrorCode();
        }
      }
      return "ok";
    } catch (SQLException e) {
      assertThat(e.getErrorCode()).as("%s: %s", sql, e).isPositive();
      return "error " + e.getErrorCode();
    }
  }

  private static List<String> names(Connection connection) throws SQLException {
    List<String> names = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SHOW VARIABLES")) {
      while (rows.next()) {
        names.add(rows.getString(1));
      }
    }
    return names;
  }
}
