package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.FormatLevel;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.StateKey;
import io.polarj.sql.session.StateReader;
import io.polarj.sql.session.transfer.SessionState;
import io.polarj.sql.session.variable.VariableAssignments;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the statement corpus cannot show of session settings. */
@NullMarked
class SessionSettingsTest {
  private static final int ACCESS_DENIED = 1227;

  @Test
  void okPacketsReportWhatMysqlReports(@TempDir Path directory) throws IOException {
    try (ServerFixture server = ServerFixture.start(directory);
        TrackingClient client = new TrackingClient(server.port(), "test")) {
      client.replayScript();
    }
  }

  @Test
  void anAccountWithoutPrivilegesCannotLiftTheRulesForKeys(@TempDir Path directory)
      throws IOException, SQLException {
    try (ServerFixture server = ServerFixture.start(directory);
        SqlClient root = new SqlClient(server.port(), "root")) {
      root.run(
          "CREATE USER app",
          "GRANT ALL ON test.* TO app",
          "SET GLOBAL sql_require_primary_key = ON");
      try (SqlClient app = new SqlClient(server.port(), "app")) {
        app.run(
            "SET sql_require_primary_key = ON, lc_messages = 'de_DE', eq_range_index_dive_limit = 1",
            "SET block_encryption_mode = 'aes-256-cbc', sql_auto_is_null = 1, session_track_gtids = 1",
            "SET explicit_defaults_for_timestamp = 0, sql_mode = 'ALLOW_INVALID_DATES'");
        assertThat(app.error("SET sql_require_primary_key = OFF")).isEqualTo(ACCESS_DENIED);
        assertThat(app.error("SET sql_generate_invisible_primary_key = ON"))
            .isEqualTo(ACCESS_DENIED);
        assertThat(
                app.error(
                    "CREATE TABLE test.t SELECT /*+ SET_VAR(sql_require_primary_key = OFF) */ 1 a"))
            .isEqualTo(3750);
      }
    }
  }

  @Test
  void restrictedVariablesNeedTheirPrivilege(@TempDir Path directory)
      throws IOException, SQLException {
    Map<String, String> privileges =
        Map.of(
            "pseudo_thread_id = 77", "SESSION_VARIABLES_ADMIN",
            "min_examined_row_limit = 9", "SYSTEM_VARIABLES_ADMIN",
            "original_server_version = 80400", "REPLICATION_APPLIER",
            "innodb_tmpdir = 'scratch'", "FILE");
    try (ServerFixture server = ServerFixture.start(directory);
        SqlClient root = new SqlClient(server.port(), "root")) {
      for (Map.Entry<String, String> each : privileges.entrySet()) {
        root.run("CREATE USER app", "GRANT ALL ON test.* TO app");
        try (SqlClient app = new SqlClient(server.port(), "app")) {
          assertThat(app.error("SET " + each.getKey())).as(each.getKey()).isEqualTo(ACCESS_DENIED);
          root.run("GRANT " + each.getValue() + " ON *.* TO app");
        }
        try (SqlClient app = new SqlClient(server.port(), "app")) {
          app.run("SET " + each.getKey());
        }
        root.run("DROP USER app");
      }
    }
  }

  @Test
  void explainFormatIsTheDefaultOfExplain(@TempDir Path directory)
      throws IOException, SQLException {
    try (ServerFixture server = ServerFixture.start(directory);
        SqlClient sql = new SqlClient(server.port(), "root")) {
      List<String> table = sql.rows("EXPLAIN SELECT 1");
      sql.run("SET explain_format = TREE");
      assertThat(sql.rows("EXPLAIN SELECT 1"))
          .isEqualTo(sql.rows("EXPLAIN FORMAT = TREE SELECT 1"))
          .isNotEqualTo(table);
      assertThat(sql.rows("EXPLAIN FORMAT = TRADITIONAL SELECT 1")).isEqualTo(table);
    }
  }

  @Test
  void whatRelease04WouldMisreadWaitsForTheUpgrade(@TempDir Path directory)
      throws IOException, SQLException {
    List<String> statements =
        List.of(
            "SET block_encryption_mode = 'aes-256-cbc'",
            "SET GLOBAL sql_auto_is_null = ON",
            "SET session_track_gtids = OWN_GTID",
            "SET sql_mode = 'ALLOW_INVALID_DATES'",
            "SET PERSIST lc_messages = 'de_DE'",
            "SET PERSIST table_open_cache = 4000",
            "CREATE PROCEDURE test.p() SET eq_range_index_dive_limit = 1",
            "CREATE FUNCTION test.f() RETURNS INT RETURN @@session.optimizer_prune_level",
            "CREATE VIEW test.v AS SELECT AES_ENCRYPT(CONCAT('a', 'b'), 'k', 'iv') e",
            "CREATE TABLE test.t (a BLOB DEFAULT (AES_ENCRYPT('a', 'k', '', 'hkdf')))");
    try (ServerFixture server = ServerFixture.start(directory, FormatLevel.V0_4);
        SqlClient sql = new SqlClient(server.port(), "root")) {
      sql.run(
          "SET lc_messages = 'de_DE', eq_range_index_dive_limit = 1, session_track_gtids = OFF",
          "CREATE VIEW test.old AS SELECT AES_ENCRYPT(CONCAT('a', 'b', 'c'), 'k') e");
      assertThat(statements).allSatisfy(each -> assertThat(sql.error(each)).as(each).isNotZero());
      server.engine.raiseFormatLevel(FormatLevel.V0_5);
      sql.run(statements.toArray(String[]::new));
    }
  }

  @Test
  void aSessionThatCanMoveToRelease04ReportsOnlyTheVariablesOfThatRelease(@TempDir Path directory)
      throws IOException {
    try (ServerFixture server = ServerFixture.start(directory, FormatLevel.V0_4)) {
      assertThat(movedValues(server)).containsExactly("de_DE", "200");
      server.engine.raiseFormatLevel(FormatLevel.V0_5);
      assertThat(movedValues(server)).containsExactly("de_DE", "7");
    }
  }

  private static List<String> movedValues(ServerFixture server) {
    SystemVariable<?> old = VariableCatalog.require("lc_messages");
    SystemVariable<?> recent = VariableCatalog.require("eq_range_index_dive_limit");
    Session session = new Session(1, server.services, false);
    session.security().logInAsSystem();
    SessionState state = new SessionState(session);
    try (VariableAssignments assignments = new VariableAssignments(session)) {
      assignments.system(old, VariableScope.SESSION, "de_DE");
      assignments.system(recent, VariableScope.SESSION, 7L);
      assignments.apply();
    }
    state.checkpoint(true);
    VariableValues moved =
        state.takeChanges().stream()
            .filter(change -> change.key().kind() == StateKey.Kind.VARIABLES)
            .map(change -> new StateReader(change.value()).variables())
            .findAny()
            .orElseThrow();
    return List.of(moved.show(old), moved.show(recent));
  }
}
