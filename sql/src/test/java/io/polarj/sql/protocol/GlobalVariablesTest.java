package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.metadata.variable.CacheVariables;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.metadata.variable.PersistedVariables;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.metadata.variable.VariableScope;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** read_only, super_read_only and SET PERSIST. */
class GlobalVariablesTest {
  private static final int READ_ONLY = 1290;

  @TempDir Path directory;
  private ServerFixture server;
  private SqlClient root;
  private SqlClient app;

  @BeforeEach
  void start() throws Exception {
    server = ServerFixture.start(directory);
    root = new SqlClient(server.port, "root");
    root.run(
        "CREATE TABLE t (id INT PRIMARY KEY)", "CREATE USER app", "GRANT ALL ON test.* TO app");
    app = new SqlClient(server.port, "app");
  }

  @AfterEach
  void stop() throws SQLException {
    app.close();
    root.close();
    server.close();
  }

  @Test
  void readOnlyStopsEveryWriteOfAnOrdinaryAccount() throws SQLException {
    app.run(
        "CREATE FUNCTION f() RETURNS INT BEGIN INSERT INTO t VALUES (9); RETURN 1; END",
        "INSERT INTO t VALUES (1)");
    root.run("SET GLOBAL read_only = ON", "INSERT INTO t VALUES (2)");
    for (String write :
        List.of(
            "INSERT INTO t VALUES (1)",
            "DELETE FROM t",
            "SELECT f()",
            "SELECT * FROM t FOR UPDATE",
            "TRUNCATE t",
            "OPTIMIZE TABLE t",
            "CREATE VIEW v AS SELECT 1",
            "LOCK TABLES t WRITE",
            "SET PASSWORD = 'x'")) {
      assertThat(app.error(write)).as(write).isEqualTo(READ_ONLY);
    }
    app.run(
        "CREATE TEMPORARY TABLE copy AS SELECT * FROM t",
        "BEGIN",
        "DELETE FROM copy",
        "SELECT * FROM t FOR SHARE",
        "COMMIT");
    assertThat(app.rows("SELECT * FROM t")).containsExactly("1", "2");
  }

  @Test
  void superReadOnlyStopsAdministratorsAndFollowsReadOnly() throws SQLException {
    root.run("SET GLOBAL super_read_only = ON");
    assertThat(root.row("SELECT @@read_only, @@super_read_only")).isEqualTo("1 1");
    assertThat(root.error("INSERT INTO t VALUES (1)")).isEqualTo(READ_ONLY);
    root.run("SET GLOBAL read_only = OFF", "INSERT INTO t VALUES (1)");
    assertThat(root.row("SELECT @@read_only, @@super_read_only")).isEqualTo("0 0");
  }

  @Test
  void transactionThatWroteBeforeReadOnlyCannotCommit() throws SQLException {
    app.run("BEGIN", "INSERT INTO t VALUES (1)");
    root.run("SET GLOBAL read_only = ON");
    assertThat(app.error("COMMIT")).isEqualTo(READ_ONLY);
    root.run("SET GLOBAL read_only = OFF");
    app.run("XA START 'x'", "INSERT INTO t VALUES (1)", "XA END 'x'");
    root.run("SET GLOBAL read_only = ON");
    assertThat(app.error("XA PREPARE 'x'")).isEqualTo(READ_ONLY);
    assertThat(app.error("XA COMMIT 'x' ONE PHASE")).isEqualTo(READ_ONLY);
    assertThat(app.rows("SELECT * FROM t")).isEmpty();
  }

  @Test
  void settingReadOnlyWaitsForRunningWrites() throws Exception {
    try (SqlClient gate = new SqlClient(server.port, "root");
        ExecutorService threads = Executors.newCachedThreadPool()) {
      gate.run("BEGIN", "INSERT INTO t VALUES (1)");
      app.run("SET innodb_lock_wait_timeout = 600");
      Future<Integer> insert = threads.submit(() -> app.error("INSERT INTO t VALUES (1)"));
      gate.await("SELECT 1 FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'");
      root.run("SET lock_wait_timeout = 1");
      assertThat(root.error("SET GLOBAL super_read_only = ON")).isEqualTo(1205);
      assertThat(root.row("SELECT @@read_only, @@super_read_only")).isEqualTo("0 0");

      root.run("SET lock_wait_timeout = 600");
      Future<Integer> set = threads.submit(() -> root.error("SET GLOBAL read_only = ON"));
      gate.await(
          "SELECT 1 FROM information_schema.processlist WHERE state LIKE '%global read lock'");
      gate.run("ROLLBACK");
      assertThat(set.get()).isZero();
      assertThat(gate.rows("SELECT * FROM t")).containsExactly("1");
      assertThat(insert.get()).isZero();
    }
  }

  @Test
  void persistedValuesReachRunningAndStartingNodes() throws SQLException {
    GlobalVariables running = startNode();
    root.run(
        "SET PERSIST wait_timeout = 77, sql_mode = 'ANSI_QUOTES', @@persist_only.max_connections = 9",
        "SET PERSIST super_read_only = ON",
        "SET PERSIST super_read_only = OFF",
        "SET PERSIST time_zone = '+02:00'",
        "SET GLOBAL wait_timeout = 78",
        "RESET PERSIST time_zone");
    assertThat(root.row("SELECT @@global.wait_timeout, @@max_connections, @@global.time_zone"))
        .isEqualTo("78 512 +02:00");
    running.follow(server.engine.catalog());
    assertThat(shown(running)).containsExactly("77", "ANSI_QUOTES", "512", "OFF");
    assertThat(shown(startNode())).containsExactly("77", "ANSI_QUOTES", "9", "OFF");
    assertThat(root.error("RESET PERSIST time_zone")).isEqualTo(3615);
    root.run("RESET PERSIST");
    assertThat(shown(startNode())).isEqualTo(shown(new GlobalVariables()));
  }

  @Test
  void everySettableVariableSurvivesPersisting() {
    for (SystemVariable<?> variable : VariableCatalog.all()) {
      if (variable.scope() != VariableScope.SESSION
          && variable.support() != SystemVariable.Support.READ_ONLY) {
        PersistedVariables stored = persistInitial(variable);
        assertThat(stored.entries().get(variable.name()).given())
            .satisfies(given ->
                assertThat((Object) variable.parse(given, () -> {}))
                    .as(variable.name())
                    .isEqualTo(variable.initial()));
      }
    }
  }

  private static <T> PersistedVariables persistInitial(SystemVariable<T> variable) {
    CatalogObjects none = CatalogObjects.NONE;
    return PersistedVariables.of(
        PersistedVariables.of(none).with(variable, variable.initial(), false).storeIn(none));
  }

  @Test
  void persistThatFailsChangesNothing() throws SQLException {
    try (SqlClient reader = new SqlClient(server.readOnlyPort, "root")) {
      assertThat(reader.error("SET PERSIST wait_timeout = 5")).isEqualTo(READ_ONLY);
      assertThat(reader.row("SELECT @@global.wait_timeout")).isEqualTo("28800");
    }
  }

  @Test
  void aNodeSkipsAPersistedCacheSizeThatItCannotHold() throws SQLException {
    assertThat(app.error("SET GLOBAL innodb_buffer_pool_size = 1 << 30")).isEqualTo(1227);
    root.run("SET PERSIST innodb_buffer_pool_size = 1 << 40, polarj_column_cache_size = 0");
    GlobalVariables small = new GlobalVariables();
    small.limitCaches(
        (_, wanted) -> Optional.of("too large").filter(_ -> wanted.primaryPool() > 1 << 30));
    small.follow(server.engine.catalog());
    assertThat(small.values().get(CacheVariables.PRIMARY_POOL)).isEqualTo(512 << 20);
    assertThat(small.values().get(CacheVariables.COLUMN_CACHE)).isZero();
  }

  @Test
  void storedUsesOfTheCacheSizesWaitForTheirFormatLevel(@TempDir Path other) throws Exception {
    try (ServerFixture old = ServerFixture.start(other, FormatLevel.V0_5);
        SqlClient admin = new SqlClient(old.port, "root")) {
      admin.run("SET GLOBAL innodb_buffer_pool_size = 1 << 30");
      assertThat(admin.error("SET PERSIST innodb_buffer_pool_size = 1 << 30")).isEqualTo(1235);
      assertThat(admin.error("CREATE PROCEDURE p() DO @@polarj_column_cache_size")).isEqualTo(1235);
    }
  }

  private GlobalVariables startNode() {
    GlobalVariables globals = new GlobalVariables();
    globals.follow(server.engine.catalog());
    return globals;
  }

  private static List<String> shown(GlobalVariables globals) {
    return Stream.of("wait_timeout", "sql_mode", "max_connections", "super_read_only")
        .map(name -> globals.values().show(VariableCatalog.require(name)))
        .toList();
  }

  @Test
  void statusCountsWhatStatementsDo() throws SQLException {
    app.run(
        "INSERT INTO t VALUES (1), (2), (3)",
        "UPDATE t SET id = 4 WHERE id = 3",
        "DELETE FROM t WHERE id = 1",
        "SELECT * FROM t WHERE id > 1 ORDER BY id % 3",
        "SELECT * FROM t ORDER BY id % 3",
        "SELECT id % 2, COUNT(*) FROM t GROUP BY 1",
        "SET polarj_work_memory = 0",
        "SELECT id % 2, COUNT(*) FROM t GROUP BY 1",
        "PREPARE p FROM 'SELECT 1'");
    assertThat(app.rows("SHOW SESSION STATUS"))
        .contains(
            "Handler_write 3",
            "Handler_update 1",
            "Handler_delete 1",
            "Select_range 1",
            "Sort_range 1",
            "Sort_scan 1",
            "Created_tmp_tables 2",
            "Created_tmp_disk_tables 1",
            "Prepared_stmt_count 1",
            "Open_tables 1");
  }
}
