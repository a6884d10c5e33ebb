package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Online DDL as concurrent sessions see it. */
@Tag("slow")
class OnlineAlterTest {
  private static final int DUPLICATE = 1062;
  private static final int LOCK_WAIT_TIMEOUT = 1205;
  private static final String WAITING = "Waiting for table metadata lock";

  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;

  private final Session ddl = new Session();
  private final Session other = new Session();

  OnlineAlterTest() throws SQLException {}

  private static final class Session {
    private final Connection connection =
        DriverManager.getConnection(server.mysqlUrl("allowPublicKeyRetrieval=true"));

    Session() throws SQLException {}

    void run(String... statements) throws SQLException {
      try (Statement statement = connection.createStatement()) {
        for (String sql : statements) {
          statement.execute(sql);
        }
      }
    }

    int error(String sql) {
      try {
        run(sql);
        return 0;
      } catch (SQLException e) {
        return e.getErrorCode();
      }
    }

    String value(String sql) throws SQLException {
      try (Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery(sql)) {
        return row.next() ? row.getString(row.getMetaData().getColumnCount()) : null;
      }
    }
  }

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(directory);
  }

  @BeforeEach
  void createTables() throws SQLException {
    ddl.run(
        "DROP TABLE IF EXISTS child, parent",
        "CREATE TABLE parent (id INT PRIMARY KEY)",
        """
        CREATE TABLE child (id INT PRIMARY KEY, p INT, n INT, twice INT AS (n * 2), body TEXT,
          FOREIGN KEY (p) REFERENCES parent (id) ON DELETE CASCADE ON UPDATE CASCADE)
        """,
        "INSERT INTO parent VALUES (1), (2)",
        "INSERT INTO child (id, p, n, body) VALUES (1, 1, 5, 'oak ash'), (2, 2, 5, 'oak elm')");
  }

  @AfterEach
  void disconnect() throws SQLException {
    other.connection.close();
    ddl.connection.close();
  }

  /** Starts the statement and returns its error code, once the process list shows the state. */
  private CompletableFuture<Integer> startUntil(String state, String sql) throws SQLException {
    String query =
        "SELECT state FROM information_schema.processlist WHERE id = "
            + ddl.value("SELECT CONNECTION_ID()");
    CompletableFuture<Integer> result =
        CompletableFuture.supplyAsync(() -> ddl.error(sql), Thread::startVirtualThread);
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> state.equals(other.value(query)));
    return result;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ADD COLUMN extra INT FIRST",
        "FORCE, ADD at TIMESTAMP(6) DEFAULT CURRENT_TIMESTAMP(6), ADD KEY (at)",
        "MODIFY n BIGINT",
        "ADD s INT AS (n + 1) STORED, ADD KEY ((n + 2))",
        "DROP PRIMARY KEY, ADD PRIMARY KEY (n, id)"
      })
  void buildPicksUpCascadesAndGeneratedValues(String change) throws SQLException {
    other.run("BEGIN", "UPDATE child SET n = 6, body = 'fir ash' WHERE id = 1");
    CompletableFuture<Integer> alter =
        startUntil(
            WAITING,
            "ALTER TABLE child ADD KEY k (twice, p), ADD FULLTEXT (body), LOCK=NONE, " + change);
    other.run("DELETE FROM parent WHERE id = 2", "UPDATE parent SET id = 9", "COMMIT");
    assertThat(alter.join()).isZero();
    assertThat(other.value("SELECT GROUP_CONCAT(twice, ':', p) FROM child FORCE INDEX (k)"))
        .isEqualTo("12:9");
    assertThat(other.value("SELECT id FROM child WHERE MATCH (body) AGAINST ('fir')"))
        .isEqualTo("1");
    assertThat(other.value("SELECT id FROM child WHERE MATCH (body) AGAINST ('oak')")).isNull();
    assertThat(other.value("CHECK TABLE child")).isEqualTo("OK");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DROP n, ADD n INT DEFAULT 7",
        "RENAME COLUMN n TO old, ADD n INT DEFAULT 7",
        "RENAME COLUMN n TO m, RENAME COLUMN seven TO n"
      })
  void generatedValuesFollowAnInputThatIsReplacedUnderItsName(String change) throws SQLException {
    ddl.run(
        "ALTER TABLE child ADD seven INT DEFAULT 7, ADD KEY k ((n + 1))",
        "ALTER TABLE child MODIFY twice INT AS (n * 2), DROP KEY k, ADD KEY k ((n + 1)), "
            + change);
    assertThat(ddl.value("SELECT GROUP_CONCAT(twice) FROM child")).isEqualTo("14,14");
    assertThat(ddl.value("SELECT COUNT(*) FROM child FORCE INDEX (k) WHERE n + 1 = 8"))
        .isEqualTo("2");
  }

  @Test
  void secondIndexOnAnExpressionHasTheExistingRows() throws SQLException {
    ddl.run(
        "ALTER TABLE child ADD KEY a ((n + 1))",
        "ALTER TABLE child ADD KEY b ((N+1), p)",
        "ALTER TABLE child ADD extra INT");
    for (String index : new String[] {"a", "b"}) {
      assertThat(
              ddl.value("SELECT COUNT(*) FROM child FORCE INDEX (" + index + ") WHERE n + 1 = 6"))
          .isEqualTo("2");
    }
  }

  /** The duplicate shows whether the build began while the other transaction was open. */
  @Test
  void lockClauseDecidesWhichTransactionsDelayTheBuild() throws SQLException {
    String alter = "ALTER TABLE child ADD UNIQUE (n)";
    ddl.run("SET lock_wait_timeout = 1");
    other.run("BEGIN", "SELECT * FROM child");
    assertThat(ddl.error(alter + ", LOCK=SHARED")).isEqualTo(DUPLICATE);
    assertThat(ddl.error(alter + ", LOCK=EXCLUSIVE")).isEqualTo(LOCK_WAIT_TIMEOUT);
    other.run("UPDATE child SET body = ''");
    assertThat(ddl.error(alter)).isEqualTo(DUPLICATE);
    assertThat(ddl.error(alter + ", FORCE")).isEqualTo(DUPLICATE);
    assertThat(ddl.error(alter + ", LOCK=SHARED")).isEqualTo(LOCK_WAIT_TIMEOUT);
    assertThat(ddl.error(alter + ", ALGORITHM=COPY")).isEqualTo(LOCK_WAIT_TIMEOUT);
  }

  @Test
  void processListShowsProgressAndKillCancels() throws SQLException {
    String id = ddl.value("SELECT CONNECTION_ID()");
    String before = ddl.value("SHOW CREATE TABLE child");
    CompletableFuture<Integer> alter =
        startUntil(
            "altering table: reading rows (0%)",
            "ALTER TABLE child ADD x INT DEFAULT (SLEEP(600))");
    other.run("CREATE INDEX other ON parent (id)", "KILL QUERY " + id);
    assertThat(alter.join()).isEqualTo(1317);
    assertThat(ddl.value("SHOW CREATE TABLE child")).isEqualTo(before);
  }

  @Test
  void valueThatAWriterCommitsDuringTheBuildFailsTheStatement() throws SQLException {
    other.run("BEGIN", "UPDATE child SET n = 1000");
    CompletableFuture<Integer> alter = startUntil(WAITING, "ALTER TABLE child MODIFY n TINYINT");
    other.run("COMMIT");
    assertThat(alter.join()).isEqualTo(1264);
    assertThat(ddl.value("SELECT SUM(n) FROM child")).isEqualTo("2000");
  }

  @Test
  void optimizeTableRebuildsBesideAWriter() throws SQLException {
    other.run("BEGIN", "UPDATE child SET n = 6");
    CompletableFuture<Integer> optimize = startUntil(WAITING, "OPTIMIZE TABLE child");
    other.run("DELETE FROM child WHERE id = 2", "COMMIT");
    assertThat(optimize.join()).isZero();
    assertThat(ddl.value("SELECT SUM(twice) FROM child")).isEqualTo("12");
  }

  @Test
  void snapshotSurvivesInstantChanges() throws SQLException {
    other.run("START TRANSACTION WITH CONSISTENT SNAPSHOT");
    ddl.run(
        "ALTER TABLE child ADD x INT DEFAULT 7 FIRST, DROP body, MODIFY id INT AFTER twice",
        "UPDATE child SET x = 8, n = 9");
    assertThat(other.value("SELECT GROUP_CONCAT(id, x, n) FROM child")).isEqualTo("175,275");
  }

  @Test
  void tableWithoutFreeRowVersionsIsRebuilt() throws SQLException {
    ddl.run("ALTER TABLE parent ADD c0 INT");
    for (int version = 1; version < 255; version++) {
      ddl.run("ALTER TABLE parent DROP c%d, ADD c%d INT".formatted(version - 1, version));
    }
    assertThat(ddl.error("ALTER TABLE parent ADD x INT, ALGORITHM=INSTANT")).isEqualTo(4092);
    ddl.run(
        "ALTER TABLE parent RENAME COLUMN c254 TO c, ALGORITHM=INSTANT",
        "ALTER TABLE parent ADD x INT DEFAULT 3, LOCK=NONE",
        "ALTER TABLE parent ADD y INT DEFAULT 4, ALGORITHM=INSTANT");
    assertThat(ddl.value("SELECT SUM(x + y) FROM parent")).isEqualTo("14");
  }
}
