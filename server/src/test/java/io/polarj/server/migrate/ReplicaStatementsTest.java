package io.polarj.server.migrate;

import static io.polarj.server.migrate.Servers.column;
import static io.polarj.server.migrate.Servers.error;
import static io.polarj.server.migrate.Servers.run;
import static io.polarj.server.migrate.Servers.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.metadata.account.Passwords;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The replication statements and the arguments of {@code polarj migrate}, without a source. */
class ReplicaStatementsTest {
  @TempDir Path directory;
  @AutoClose private TestNode node;
  private int port;

  @BeforeEach
  void start() throws IOException {
    node = new TestNode(directory);
    port = node.port();
  }

  @Test
  void invalidStatementsAreRefusedAndChangeNothing() {
    Map.of(
            "START REPLICA", 1200,
            "START REPLICA UNTIL SOURCE_LOG_POS = 4", 1277,
            "STOP REPLICA FOR CHANNEL 'named'", 1235,
            "CHANGE MASTER TO MASTER_HOST = 'h', MASTER_PORT = 70000", 1210,
            "CHANGE MASTER TO MASTER_HOST = 'h', MASTER_DELAY = 60", 1235,
            "CHANGE MASTER TO MASTER_HOST = 'h', MASTER_AUTO_POSITION = 1, MASTER_LOG_POS = 9",
                1776,
            "CHANGE MASTER TO MASTER_HOST = 5", 1064,
            "CHANGE REPLICATION FILTER REPLICATE_IGNORE_DB = (a)", 1235,
            "SET GLOBAL gtid_purged = 'nonsense'", 1772)
        .forEach(
            (statement, code) -> assertThat(error(port, statement)).as(statement).isEqualTo(code));
    assertThat(column(port, "SHOW REPLICA STATUS")).isEmpty();
  }

  @Test
  void refreshOfMysqladminSucceedsWithoutASource() {
    run(port, "FLUSH TABLES WITH READ LOCK", "RESET REPLICA, MASTER", "UNLOCK TABLES");
    assertThat(column(port, "SHOW REPLICA STATUS")).isEmpty();
  }

  @Test
  void settingsSurviveARestartAndStayOutOfTheCatalog() throws IOException {
    String gtids = "3e11fa47-71ca-11e1-9e33-c80aa9429562:1-5";
    run(
        port,
        "SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ '" + gtids + "'",
        "CHANGE REPLICATION SOURCE TO SOURCE_LOG_FILE = 'b.000007', SOURCE_LOG_POS = 157",
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PASSWORD = 'hush'");
    node.restart();
    assertThat(status(port))
        .containsEntry("Source_Log_File", "b.000007")
        .containsEntry("Exec_Source_Log_Pos", "157")
        .containsEntry("Executed_Gtid_Set", gtids)
        .containsEntry("Replica_IO_Running", "No")
        .doesNotContainValue("hush");
    assertThat(column(port, "SHOW DATABASES"))
        .containsExactlyInAnyOrderElementsOf(SystemSchemas.names());
    assertThat(
            column(
                port,
                "SELECT table_name FROM information_schema.tables WHERE table_name = 'replication_1' OR table_schema = '#polarj'"))
        .isEmpty();
    assertThat(
            column(
                port,
                "SELECT table_name FROM information_schema.tables WHERE table_schema = '#polarj'"))
        .isEmpty();
    for (String statement :
        List.of(
            "SELECT * FROM `#polarj`.replication_1",
            "DROP DATABASE `#polarj`",
            "DROP TABLE `#polarj`.replication_1")) {
      assertThat(error(port, statement)).as(statement).isEqualTo(1044);
    }
    run(port, "RESET REPLICA");
    assertThat(status(port))
        .containsEntry("Source_Log_File", "")
        .containsEntry("Source_Host", "127.0.0.1");
    run(port, "RESET REPLICA ALL");
    assertThat(column(port, "SHOW REPLICA STATUS")).isEmpty();
  }

  @Test
  void serverThatIsNotMysqlIsReportedAndRetriedUpToTheLimit() throws Exception {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      run(
          port,
          "CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_RETRY_COUNT = 1, MASTER_PORT = "
              + other.getLocalPort(),
          "START SLAVE");
      for (int attempt = 0; attempt < 2; attempt++) {
        try (Socket socket = other.accept()) {
          socket.getOutputStream().write(new byte[] {2, 0, 0, 0, 'n', 'o'});
        }
      }
      assertThat(Servers.awaitStop(port)).startsWith("2003 Cannot connect to source 127.0.0.1:");
      String error = "last_error_number, last_error_timestamp > NOW() - INTERVAL 1 DAY";
      assertThat(table("connection_status", "service_state, " + error))
          .containsExactly("OFF 2003 1");
      assertThat(table("applier_status_by_worker", "service_state, " + error))
          .containsExactly("OFF 0 0");
    }
  }

  @Test
  void performanceSchemaDescribesTheChannel() throws IOException {
    String connection = "host, port, user, auto_position, ssl_allowed, heartbeat_interval";
    assertThat(table("connection_configuration", connection)).isEmpty();
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      run(
          port,
          "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_USER = 'u', SOURCE_AUTO_POSITION = 1, SOURCE_HEARTBEAT_PERIOD = 0.25, SOURCE_PORT = "
              + silent.getLocalPort());
      assertThat(table("connection_configuration", connection))
          .containsExactly("127.0.0.1 " + silent.getLocalPort() + " u 1 NO 0.250");
      assertThat(table("applier_configuration", "require_row_format")).containsExactly("YES");
      assertThat(table("applier_filters", "filter_rule")).isEmpty();
      run(port, "CHANGE REPLICATION FILTER REPLICATE_DO_DB = (a, b)", "START REPLICA");
      assertThat(table("applier_filters", "filter_rule")).containsExactly("a,b");
      assertThat(table("connection_status", "service_state")).containsExactly("CONNECTING");
      assertThat(table("applier_status", "service_state")).containsExactly("ON");
    }
    run(port, "STOP REPLICA", "RESET REPLICA ALL");
    assertThat(table("applier_status", "service_state")).isEmpty();
  }

  private List<String> table(String name, String columns) {
    return column(
        port,
        "SELECT CONCAT_WS(' ', %s) FROM performance_schema.replication_%s"
            .formatted(columns, name));
  }

  @Test
  void databasesOfAMigrationAreReadOnlyExceptInACopy() throws IOException {
    run(
        port,
        "CREATE DATABASE d",
        "CREATE TABLE d.t (a INT)",
        "CREATE DATABASE free",
        "CREATE TABLE free.t (a INT)",
        "CHANGE REPLICATION FILTER REPLICATE_DO_DB = (d)",
        "MIGRATION SET 'following', ''");
    node.restart();
    for (String statement :
        List.of(
            "INSERT INTO d.t VALUES (1)",
            "DROP TABLE d.t",
            "CREATE TABLE d.u (a INT)",
            "DROP DATABASE d",
            "ALTER DATABASE d CHARSET latin1",
            "CREATE PROCEDURE d.p() DO 1",
            "CREATE VIEW d.v AS SELECT 1",
            "RENAME TABLE free.t TO d.u",
            "CREATE TRIGGER d.g AFTER INSERT ON d.t FOR EACH ROW DO 1")) {
      assertThat(error(port, statement)).as(statement).isEqualTo(1290);
    }
    run(port, "INSERT INTO free.t SELECT * FROM d.t", "CREATE TEMPORARY TABLE d.scratch (a INT)");
    node.restartAs("branch");
    run(port, "INSERT INTO d.t VALUES (1)");
  }

  @Test
  void passwordsAreKeptOutOfListsAndArguments() {
    assertThat(Passwords.redact("CHANGE MASTER TO MASTER_USER='u', master_password='hush'"))
        .doesNotContain("hush");
    assertThat(Servers.migrate(port, "--from=mysql://u:hush@127.0.0.1:1", "--databases=d").failed())
        .contains("POLARJ_SOURCE_PASSWORD")
        .doesNotContain("hush");
  }

  @Test
  void subcommandsNeedAMigration() {
    for (String command : List.of("status", "verify", "finish", "cancel")) {
      assertThat(Servers.migrate(port, command).failed()).contains("this cluster has no");
    }
    assertThat(Servers.migrate(port, "--from=127.0.0.1", "--databases=d").failed())
        .contains("mysql://USER@HOST:PORT");
    assertThat(Servers.migrate(port, "--databases=d").code()).isEqualTo(2);
  }
}
