package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.sql.session.monitor.DigestTable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Status counters, digests and the slow query log, as a client produces them. */
class StatisticsTest {
  @TempDir Path data;
  @TempDir Path logs;
  private ServerFixture server;
  private Connection client;

  @BeforeEach
  void start() throws Exception {
    server = ServerFixture.start(data);
    client = connect();
    run(
        "CREATE TABLE t (id INT PRIMARY KEY, v TEXT)",
        "INSERT t VALUES (1, 'a'), (2, 'b'), (3, 'c')");
  }

  @AfterEach
  void stop() throws SQLException {
    client.close();
    server.close();
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(server.mariadbUrl("useServerPrepStmts=true"));
  }

  private void run(String... statements) throws SQLException {
    try (Statement statement = client.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private Map<String, String> status(String scope) throws SQLException {
    Map<String, String> values = new HashMap<>();
    try (Statement statement = client.createStatement();
        ResultSet rows = statement.executeQuery("SHOW " + scope + " STATUS")) {
      while (rows.next()) {
        values.put(rows.getString(1), rows.getString(2));
      }
    }
    return values;
  }

  @Test
  void textAndPreparedStatementsShareCountersAndDigests() throws SQLException {
    run("FLUSH STATUS", "select v from t where id=1", "SELECT v FROM t WHERE v = 'b'");
    try (PreparedStatement select = client.prepareStatement("SELECT v FROM t WHERE id = ?")) {
      select.setInt(1, 2);
      select.execute();
    }
    assertThat(status("SESSION"))
        .containsAllEntriesOf(
            Map.of(
                "Questions",
                "4",
                "Com_select",
                "3",
                "Com_insert",
                "0",
                "Com_stmt_execute",
                "1",
                "Select_scan",
                "1",
                "Handler_read_key",
                "2",
                "Polarj_rows_examined",
                "5",
                "Polarj_rows_sent",
                "3",
                "Threads_running",
                "1"))
        .doesNotContainEntry("Bytes_sent", "0")
        .doesNotContainEntry("Bytes_received", "0");
    assertThat(server.services.sessions().statistics().digests().top(100))
        .filteredOn(row -> row.digest().equals("SELECT v FROM t WHERE id = ?"))
        .extracting(DigestTable.Summary::calls)
        .containsExactly(2L);
  }

  @Test
  void globalCountersOutliveTheirSessions() throws SQLException {
    client.close();
    assertThatThrownBy(() -> DriverManager.getConnection(server.mariadbUrl("password=wrong")))
        .isInstanceOf(SQLException.class);
    client = connect();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> status("GLOBAL").get("Threads_connected").equals("1"));
    assertThat(status("GLOBAL"))
        .containsAllEntriesOf(
            Map.of(
                "Com_insert",
                "1",
                "Connections",
                "3",
                "Aborted_connects",
                "1",
                "Aborted_clients",
                "0"));
  }

  @Test
  void slowLogHasSlowStatementsAndNoPasswords() throws Exception {
    Path log = logs.resolve("slow.log");
    server.services.globals().define("slow_query_log_file", log.toString());
    run(
        "SET long_query_time = 3600",
        "SET GLOBAL slow_query_log = ON",
        "SELECT 'fast'",
        "SET long_query_time = 0",
        "SELECT 'visible\n# Time: 0' FROM t WHERE v = 'b'",
        "CREATE USER u IDENTIFIED /* */ BY 'hidden'");
    assertThatThrownBy(() -> run("CREATE USER u IDENTIFIE BY hidden"))
        .isInstanceOf(SQLException.class);
    for (String failing :
        List.of(
            "CALL missing('hidden')",
            "CALL missing(unquoted)",
            "SET PASWORD = unquoted",
            "PREPARE s FROM 'CALL missing(''hidden'''",
            "INSERT INTO mysql.user VALUES ('%', 'u', 'hidden')")) {
      assertThatThrownBy(() -> run(failing)).isInstanceOf(SQLException.class);
    }
    run(
        "DO AES_ENCRYPT('text', 'hidden')",
        "SET @p = 'hidden'",
        "SET @password = 'hidden'",
        "SET min_examined_row_limit = 4",
        "SELECT 'small' FROM t",
        "SET GLOBAL slow_query_log = OFF",
        "SELECT 'disabled' FROM t, t u");
    assertThat(log)
        .content()
        .contains("Rows_sent: 1  Rows_examined: 3\nuse test;", "visible\n # Time", "BY <secret>;")
        .doesNotContain("fast", "hidden", "unquoted", "small", "disabled");
    assertThat(status("SESSION")).doesNotContainEntry("Slow_queries", "0");
    assertThat(server.services.sessions().statistics().digests().top(100).toString())
        .doesNotContain("visible", "hidden");
  }

  @Test
  void unwritableSlowLogDoesNotFailStatements() throws SQLException {
    server.services.globals().define("slow_query_log_file", logs.toString());
    run("SET GLOBAL slow_query_log = ON", "SET long_query_time = 0", "DELETE FROM t");
    assertThat(status("SESSION"))
        .containsEntry("Com_delete", "1")
        .containsEntry("Polarj_statement_errors", "0");
  }
}
