package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What programs read through JDBC. {@code ColumnsOnMysqlTest} compares all types with MySQL. */
@NullMarked
class ResultTypesTest {
  @AutoClose private static ServerFixture server;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory);
    try (Connection connection = DriverManager.getConnection(server.mariadbUrl(""));
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE TABLE t (id INT PRIMARY KEY, state TINYINT(1), a TINYTEXT, b TEXT, c MEDIUMTEXT,
            mode ENUM('on', 'off') CHARSET binary, name VARCHAR(30),
            stamp TIMESTAMP DEFAULT CURRENT_TIMESTAMP)\
          """);
      statement.execute("INSERT INTO t (id, state, mode) VALUES (1, 3, 'on')");
      statement.execute(
          "CREATE TABLE child (t INT, CONSTRAINT k FOREIGN KEY (t) REFERENCES t (id))");
      statement.execute("CREATE PROCEDURE stock(OUT n MEDIUMINT UNSIGNED) SET n = 12");
    }
  }

  private static Connection connectorJ(String options) throws SQLException {
    return DriverManager.getConnection(server.mysqlUrl(options));
  }

  private static ResultSet first(ResultSet rows) throws SQLException {
    assertThat(rows.next()).isTrue();
    return rows;
  }

  private static Object value(Connection connection, String query) throws SQLException {
    return first(connection.prepareStatement(query).executeQuery()).getObject(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT MAX(state) FROM t",
        "SELECT NULLIF(state, 0) FROM t",
        "SELECT COALESCE(state) FROM t",
        "SELECT LAG(state, 0) OVER () FROM t",
        "SELECT (SELECT state FROM t)",
        "SELECT (SELECT t.state) FROM t",
        "SELECT state FROM t GROUP BY state WITH ROLLUP",
        "SELECT state FROM t UNION ALL SELECT state FROM t",
        "SELECT * FROM (SELECT MIN(state) FROM t) d"
      })
  void anExpressionOverABooleanColumnIsANumber(String query) throws SQLException {
    for (String options : new String[] {"", "useServerPrepStmts=true"}) {
      try (Connection connection = connectorJ(options)) {
        assertThat(value(connection, query)).isEqualTo(3);
        assertThat(value(connection, "SELECT state FROM t")).isEqualTo(true);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT state + 1 FROM t                                | java.lang.Long
          SELECT state + 1 FROM t GROUP BY 1                     | java.lang.Integer
          SELECT d.* FROM t, LATERAL (SELECT t.state) d          | java.lang.Boolean
          SELECT * FROM JSON_TABLE(JSON_ARRAY(1), '$[*]' COLUMNS (n FOR ORDINALITY)) j | java.lang.Long
          SELECT * FROM (SELECT 1) d                             | java.lang.Integer
          SELECT LAG(id, 0) OVER () FROM t                       | java.lang.Long
          SELECT COALESCE(stamp, stamp) FROM t                   | java.sql.Timestamp
          SELECT NULLIF(stamp, 0) FROM t                         | java.lang.String
          """)
  void anExpressionHasMysqlsClass(String query, Class<?> expected) throws SQLException {
    for (String options : new String[] {"", "useServerPrepStmts=true"}) {
      try (Connection connection = connectorJ(options)) {
        assertThat(value(connection, query)).isInstanceOf(expected);
      }
    }
  }

  @Test
  void textTypesKeepTheirNames() throws SQLException {
    try (Connection connection = connectorJ("");
        ResultSet rows = connection.createStatement().executeQuery("SELECT a, b, c FROM t")) {
      assertThat(rows.getMetaData().getColumnTypeName(1)).isEqualTo("TINYTEXT");
      assertThat(rows.getMetaData().getColumnTypeName(2)).isEqualTo("TEXT");
      assertThat(rows.getMetaData().getColumnTypeName(3)).isEqualTo("MEDIUMTEXT");
    }
  }

  @Test
  void theDriverFindsForeignKeysUnderAnsiQuotes() throws SQLException {
    try (Connection connection =
        connectorJ("useInformationSchema=false&sessionVariables=sql_mode=ANSI_QUOTES")) {
      ResultSet key = first(connection.getMetaData().getImportedKeys("test", null, "child"));
      assertThat(key.getString("FK_NAME")).isEqualTo("k");
      assertThat(key.getString("PKTABLE_NAME")).isEqualTo("t");
    }
  }

  @Test
  void anUnsignedOutParameterStaysUnsigned() throws SQLException {
    try (Connection connection = connectorJ("");
        CallableStatement call = connection.prepareCall("{call stock(?)}")) {
      call.registerOutParameter(1, Types.INTEGER);
      call.execute();
      assertThat(call.getObject(1)).isEqualTo(12L);
      connection.createStatement().execute("CALL stock(@n)");
      assertThat(value(connection, "SELECT @n")).isEqualTo(BigInteger.valueOf(12));
    }
  }

  @Test
  void mariadbsDriverReadsAColumnSizeAndABinaryEnum() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.mariadbUrl(""))) {
      ResultSet column = first(connection.getMetaData().getColumns("test", null, "t", "name"));
      assertThat(column.getObject("COLUMN_SIZE")).isEqualTo(30L);
      assertThat(value(connection, "SELECT mode FROM t"))
          .isEqualTo("on".getBytes(StandardCharsets.US_ASCII));
    }
  }

  @Test
  void aPingRestartsTheIdleTime() throws SQLException {
    try (Connection pooled = connectorJ("");
        SqlClient watcher = new SqlClient(server.port(), "root")) {
      long id = ((Number) value(pooled, "SELECT CONNECTION_ID()")).longValue();
      String process = " FROM information_schema.PROCESSLIST WHERE ID = " + id;
      watcher.await("SELECT 1" + process + " AND TIME > 0");
      long before = System.currentTimeMillis();
      assertThat(pooled.isValid(60)).isTrue();
      assertThat(Long.parseLong(watcher.row("SELECT TIME" + process)))
          .isLessThanOrEqualTo((System.currentTimeMillis() - before) / 1000);
    }
  }
}
