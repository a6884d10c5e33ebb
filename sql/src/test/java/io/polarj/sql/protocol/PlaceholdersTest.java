package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values that only the binary protocol can bind. The corpus has the cases for EXECUTE. */
@NullMarked
class PlaceholdersTest {
  @AutoClose private static ServerFixture server;
  @AutoClose private static Connection root;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory);
    root = connect(server, "root");
    run(root, "CREATE TABLE t (id INT PRIMARY KEY)");
    run(root, "INSERT INTO t VALUES (1), (2), (3)");
  }

  /** The driver reports a refusal to prepare, instead of substituting the values. */
  private static Connection connect(ServerFixture to, String user) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mysql://127.0.0.1:%d/test?user=%s&sslMode=DISABLED".formatted(to.port(), user)
            + "&useServerPrepStmts=true&emulateUnsupportedPstmts=false");
  }

  /** Returns the first column. */
  private static List<String> run(Connection connection, String sql, Object... values)
      throws SQLException {
    List<String> column = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      if (statement.execute()) {
        for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
          column.add(rows.getString(1));
        }
      }
    }
    return column;
  }

  private static void assertFails(int code, Connection connection, String sql, Object... values) {
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(() -> run(connection, sql, values))
        .extracting(SQLException::getErrorCode)
        .isEqualTo(code);
  }

  @Test
  void countsMayBeTextBytesOrUnsigned() throws SQLException {
    String page = "SELECT id FROM t ORDER BY id LIMIT ? OFFSET ?";
    assertThat(run(root, page, "1", new byte[] {'2'})).containsExactly("3");
    assertThat(run(root, page, new BigInteger("18446744073709551615"), 1))
        .containsExactly("2", "3");
    run(root, "CREATE TABLE page SELECT id FROM t ORDER BY id LIMIT ?", "2");
    assertThat(run(root, "TABLE page")).containsExactly("1", "2");
    assertThat(run(root, "SHOW BINLOG EVENTS LIMIT ?, ?", "1", 2)).isEmpty();
  }

  @Test
  void textSetsANumericVariableAndStaysTextElsewhere() throws SQLException {
    run(root, "SET group_concat_max_len = ?, @digits = ?, unique_checks = ?", "77", "007", "0");
    assertThat(run(root, "SELECT CONCAT_WS(' ', @@group_concat_max_len, @digits, @@unique_checks)"))
        .containsExactly("77 007 0");
    assertFails(1232, root, "SET group_concat_max_len = ?", "many");
  }

  @Test
  void preparingDescribesParametersAndColumns() throws SQLException {
    try (PreparedStatement show = root.prepareStatement("SHOW FULL TABLES WHERE Table_type = ?");
        PreparedStatement query = root.prepareStatement("SELECT ? FROM t WHERE id = ?")) {
      assertThat(show.getMetaData().getColumnLabel(1)).isEqualTo("Tables_in_test");
      assertThat(query.getParameterMetaData().getParameterTypeName(1)).isEqualTo("VARCHAR");
      assertThat(query.getParameterMetaData().getParameterTypeName(2)).isEqualTo("BIGINT");
    }
  }

  @Test
  void grantTablesTakePlaceholders() throws SQLException {
    run(root, "CREATE USER gone, kept");
    run(root, "DELETE FROM mysql.user WHERE user = ?", "gone");
    assertThat(run(root, "SELECT user FROM mysql.user WHERE user IN ('gone', 'kept')"))
        .containsExactly("kept");
  }

  @Test
  void eachExecutionNeedsThePrivileges() throws SQLException {
    run(root, "CREATE USER guest");
    run(root, "CREATE TABLE shown (id INT)");
    run(root, "GRANT SELECT ON test.shown TO guest");
    try (Connection guest = connect(server, "guest");
        PreparedStatement set =
            guest.prepareStatement("SET @n = (SELECT COUNT(*) + ? FROM shown)")) {
      assertThat(run(guest, "SHOW TABLES WHERE Tables_in_test IN (?, ?)", "t", "shown"))
          .containsExactly("shown");
      assertFails(1142, guest, "SET @n = (SELECT id FROM t WHERE id = ?)", 1);
      assertFails(1142, guest, "SHOW TABLES WHERE ? IN (SELECT id FROM t)", 1);
      assertFails(1142, guest, "SHOW COLUMNS FROM t WHERE Field = ?", "id");
      assertFails(1142, guest, "CREATE TABLE mine SELECT ? AS n", 1);
      assertFails(1142, guest, "DELETE FROM mysql.user WHERE user = ?", "root");
      assertFails(1227, guest, "SET GLOBAL max_connections = ?", 10);
      assertFails(1095, guest, "KILL ?", run(root, "SELECT CONNECTION_ID()").getFirst());
      set.setInt(1, 1);
      set.execute();
      run(root, "REVOKE SELECT ON test.shown FROM guest");
      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(set::execute)
          .withMessageContaining("denied");
    }
  }

  @Test
  void untilTheUpgradeDriversSubstituteTheValues(@TempDir Path directory) throws Exception {
    try (ServerFixture old = ServerFixture.start(directory, FormatLevel.V0_4);
        Connection connection = connect(old, "root")) {
      assertFails(1295, connection, "SET @a = ?", 1);
      assertFails(1295, connection, "CREATE TABLE test.n (a INT CHECK (a > ?))", 1);
    }
  }
}
