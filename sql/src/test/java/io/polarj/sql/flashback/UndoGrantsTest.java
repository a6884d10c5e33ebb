package io.polarj.sql.flashback;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.ServerFixture;
import io.polarj.sql.protocol.SqlClient;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The bin and the window allow nothing that an account could not have read or done without them.
 */
@NullMarked
final class UndoGrantsTest {
  private static final int SCALE = Boolean.getBoolean("polarj.campaign") ? 10 : 1;
  private static final String SHOW = "CALL dbms_recycle.show_tables()";
  private static final String RESTORE = "CALL dbms_recycle.restore_db('d')";

  @AutoClose private final ServerFixture server;
  @AutoClose private final SqlClient root;
  @AutoClose private final SqlClient eve;

  UndoGrantsTest(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory);
    root = new SqlClient(server.port(), "root");
    root.run(
        "SET GLOBAL polarj_flashback_window = 3600, GLOBAL polarj_recycle_retention = 3600",
        "CREATE USER eve",
        "GRANT ALL ON test.* TO eve");
    eve = new SqlClient(server.port(), "eve");
  }

  private interface History {
    void run(RandomGrants grants) throws SQLException;
  }

  /** Returns the outcomes that occurred. */
  private Set<String> generate(History history) throws SQLException {
    Set<String> outcomes = new TreeSet<>();
    long first = Long.getLong("polarj.seed", 1);
    int seeds = Integer.getInteger("polarj.seeds", SCALE);
    for (long seed = first; seed < first + seeds; seed++) {
      try (RandomGrants grants = new RandomGrants(server.port(), seed)) {
        try {
          history.run(grants);
        } catch (AssertionError | SQLException e) {
          throw new AssertionError("seed " + seed + ":\n" + String.join("\n", grants.log), e);
        }
        outcomes.addAll(grants.outcomes);
      }
    }
    return outcomes;
  }

  @Test
  void pastIsReadAndRewoundOnlyWithTodaysAccess() throws SQLException {
    Set<String> outcomes =
        generate(grants -> {
          PastReadHistory history = new PastReadHistory(grants);
          for (int i = 0; i < 60 * SCALE; i++) {
            history.step();
          }
        });
    assertThat(outcomes).as("three kinds, each allowed and refused").hasSize(6);
  }

  @Test
  void entriesAreUsedOnlyWithAccessToTheOriginal() throws SQLException {
    Set<String> outcomes =
        generate(grants -> {
          BinAccessHistory history = new BinAccessHistory(grants);
          for (int i = 0; i < 15 * SCALE; i++) {
            history.step();
          }
        });
    assertThat(outcomes).as("three kinds, each allowed and refused").hasSize(6);
  }

  /** Eve owns the database when it is dropped. The last column is the error of her restore. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          CREATE DEFINER = eve VIEW d.v AS WITH c AS (TABLE d.t) TABLE c | CREATE DATABASE d | 0
          CREATE DEFINER = eve VIEW d.v AS SELECT user FROM mysql.user | DO 1 | 1142
          CREATE VIEW d.v AS SELECT 1 | DO 1 | 1227
          CREATE PROCEDURE d.p() DO 1 | GRANT SET_ANY_DEFINER ON *.* TO eve | 1227
          CREATE PROCEDURE d.p() DO 1 | GRANT SET_ANY_DEFINER, SYSTEM_USER ON *.* TO eve | 0
          CREATE EVENT d.e ON SCHEDULE EVERY 1 DAY DISABLE DO DO 1 | DO 1 | 1227
          CREATE TRIGGER d.g BEFORE INSERT ON d.t FOR EACH ROW DO 1 | DO 1 | 1227
          CREATE DATABASE o; CREATE TABLE o.p LIKE d.t; ALTER TABLE d.t ADD FOREIGN KEY (n) REFERENCES o.p (n) | DO 1 | 1142
          DO 1 | REVOKE ALL ON d.* FROM eve; GRANT ALL ON d.* TO eve | 1146
          DO 1 | DROP USER eve; CREATE USER eve; GRANT ALL ON d.* TO eve | 1146
          DO 1 | GRANT ALL ON d.* TO eve; ALTER USER eve ACCOUNT UNLOCK | 0
          REVOKE SELECT ON d.* FROM eve | GRANT SELECT ON d.* TO eve | 1142
          REVOKE ALL ON d.* FROM eve | GRANT CREATE, DROP, ALTER, SELECT, INSERT ON *.* TO eve | 0
          REVOKE ALL ON d.* FROM eve; CREATE ROLE r; GRANT ALL ON d.* TO r; GRANT r TO eve | DO 1 | 0
          REVOKE ALL ON d.* FROM eve; CREATE ROLE r; GRANT ALL ON d.* TO r | GRANT r TO eve | 1146
          REVOKE ALL ON d.* FROM eve; CREATE ROLE r; GRANT r TO eve | GRANT ALL ON d.* TO r | 1146
          """)
  void restoreNeedsEarlierAccessAndTheRightToCreate(String before, String after, int error)
      throws SQLException {
    root.run("CREATE DATABASE d", "CREATE TABLE d.t (n INT KEY)", "GRANT ALL ON d.* TO eve");
    root.run((before + "; DROP DATABASE d; " + after).split(";", -1));
    eve.run("SET ROLE ALL");
    assertThat(eve.error(RESTORE)).isEqualTo(error);
    assertThat(root.rows(SHOW)).hasSize(error == 0 ? 0 : 2);
  }

  @Test
  void laterOwnerRestoresOnlyHerOwnEntries() throws SQLException {
    root.run("CREATE DATABASE d", "CREATE TABLE d.t SELECT 'old'", "DROP DATABASE d");
    root.run("GRANT ALL ON d.* TO eve");
    eve.run("CREATE DATABASE d", "CREATE TABLE d.t SELECT 'new'", "DROP DATABASE d", RESTORE);
    assertThat(eve.rows("TABLE d.t")).containsExactly("new");
    assertThat(eve.rows(SHOW)).isEmpty();
    assertThat(root.rows(SHOW)).hasSize(2);
  }

  @Test
  void definerMayChooseATimeThatTheCallerCannotMove() throws SQLException {
    root.run("CREATE DATABASE d", "CREATE TABLE d.t SELECT 'old' s", "SET @t = NOW(6)");
    String time = root.row("SELECT @t");
    root.run(
        "UPDATE d.t SET s = 'new'",
        "CREATE VIEW plain AS TABLE d.t",
        "CREATE PROCEDURE summed() CHECKSUM TABLE d.t",
        "CREATE VIEW frozen AS SELECT * FROM plain AS OF TIMESTAMP '" + time + "'",
        "CREATE VIEW recent AS SELECT * FROM d.t AS OF TIMESTAMP NOW(6)",
        "CREATE PROCEDURE past() BEGIN SET polarj_as_of_timestamp = '%s'; TABLE plain; END"
            .formatted(time));
    assertThat(eve.rows("TABLE frozen")).containsExactly("old");
    assertThat(eve.rows("TABLE recent")).containsExactly("new");
    assertThat(eve.rows("CALL past()")).containsExactly("old");
    assertThat(eve.error("TABLE plain")).as("with the variable still set").isEqualTo(1227);
    assertThat(eve.error("CALL summed()")).isEqualTo(1227);
    assertThat(eve.rows("SHOW COLUMNS FROM plain")).hasSize(1);

    eve.run("SET polarj_as_of_timestamp = DEFAULT");
    assertThat(eve.error("CREATE VIEW own AS SELECT * FROM plain AS OF TIMESTAMP NOW()"))
        .isEqualTo(1227);
    eve.run("SET timestamp = UNIX_TIMESTAMP('" + time + "')");
    assertThat(eve.error("TABLE recent")).isEqualTo(1227);
    assertThat(eve.rows("TABLE plain")).containsExactly("new");
  }

  @Test
  void ownProgramsDoNotHideTheChoiceOfATime() throws SQLException {
    root.run("CREATE DATABASE d", "CREATE TABLE d.t (n INT)", "CREATE VIEW plain AS TABLE d.t");
    String read = "SET @n = (SELECT COUNT(*) FROM plain AS OF TIMESTAMP NOW(6))";
    eve.run(
        "CREATE TABLE own (n INT)",
        "CREATE TRIGGER g BEFORE INSERT ON own FOR EACH ROW " + read,
        "CREATE PROCEDURE clause() " + read,
        "CREATE PROCEDURE variable() BEGIN SET polarj_as_of_timestamp = NOW(6); TABLE plain; END");
    for (SqlClient caller : List.of(eve, root)) {
      for (String call :
          List.of("INSERT INTO own VALUES (1)", "CALL clause()", "CALL variable()")) {
        assertThat(caller.error(call)).as(call).isEqualTo(1227);
      }
    }
  }
}
