package io.polarj.verify.statements;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.TestServer;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.reference.MysqlRelease;
import io.polarj.reference.PrivateMysql;
import io.polarj.sql.value.gtid.GtidSet;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs generated histories on MySQL, which PolarJ follows, which a second MySQL follows. All three
 * must have the same tables, rows and accounts after each. In the second half, PolarJ's tables are
 * LSM trees. {@code -Dpolarj.seed=N} selects others.
 */
@Tag("system")
@Tag("nightly")
class HistoriesReplicateTest {
  private static final long FIRST_SEED = Long.getLong("polarj.seed", 1);

  /** Twelve histories combine each kind with each of the source's settings. */
  private static final int HISTORIES =
      Integer.getInteger("polarj.histories", Boolean.getBoolean("polarj.campaign") ? 2000 : 12);

  private static final List<String> SOURCE_SETTINGS =
      List.of(
          "binlog_row_image = FULL, GLOBAL binlog_transaction_compression = OFF",
          "binlog_row_image = MINIMAL, GLOBAL binlog_row_value_options = PARTIAL_JSON",
          "binlog_row_image = NOBLOB, GLOBAL binlog_transaction_compression = ON");

  @ParameterizedTest
  @CsvSource({"V8_4, ON", "V9_6, OFF", "V9_6, ON"})
  void historiesReachASecondMysqlThroughPolarj(
      MysqlRelease release, String nativeForeignKeys, @TempDir Path directory) throws Exception {
    String cascades = "--loose-innodb-native-foreign-keys=" + nativeForeignKeys;
    Variant variant =
        release == MysqlRelease.V8_4
            ? Variant.REFERENCE
            : new Variant(
                Variant.REFERENCE.collation(),
                Variant.REFERENCE.settings(),
                HistoriesReplicateTest::withShortReferences);
    try (PrivateMysql source = PrivateMysql.startWithBinlog(release, 101, Map.of(), cascades);
        PrivateMysql last = PrivateMysql.startWithBinlog(release, 102, Map.of(), cascades);
        TestServer server = new TestServer(directory).withBinlog();
        Connection first = DriverManager.getConnection(source.url("mariadb"));
        Connection middle = DriverManager.getConnection(server.endpoint("").url() + "?user=root");
        Connection end = DriverManager.getConnection(last.url("mariadb"));
        Sandbox sandbox = new Sandbox(source.url("mariadb"), variant)) {
      rows(first, "SET GLOBAL log_bin_trust_function_creators = ON");
      rows(end, "SET GLOBAL log_bin_trust_function_creators = ON");
      follow(middle, first);
      follow(end, middle);
      long comparedRows = 0;
      long lsmIndexes = 0;
      int stops = 0;
      for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
        if (seed == FIRST_SEED + HISTORIES / 2) {
          server.using(IndexStructure.LSM);
          rows(middle, "STOP REPLICA");
          rows(middle, "START REPLICA");
        }
        rows(
            first,
            "SET GLOBAL " + SOURCE_SETTINGS.get(Math.floorMod(seed, SOURCE_SETTINGS.size())));
        // Histories of two sessions spend their time in lock waits, and write only plain rows.
        HistoryKind kind = HistoryKind.of(seed);
        if (kind == HistoryKind.SESSIONS) {
          continue;
        }
        Recording history = new Recording(sandbox);
        kind.generate(seed, history);
        String name =
            kind
                + "-"
                + seed
                + "\n"
                + history.steps().stream().map(Step::toString).collect(Collectors.joining("\n"));
        List<String> expected = contents(first);
        if (!catchUp(middle, first, name)) {
          assertThat(++stops).as("stops").isLessThanOrEqualTo(1 + HISTORIES / 50);
          rows(middle, "STOP REPLICA");
          rows(
              middle,
              "SET GLOBAL gtid_purged = '"
                  + rows(first, "SELECT @@gtid_executed").getFirst()
                  + "'");
          rows(middle, "START REPLICA");
          continue;
        }
        assertThat(contents(middle)).as("PolarJ after " + name).isEqualTo(expected);
        catchUp(end, middle, name);
        assertThat(contents(end)).as("the second MySQL after " + name).isEqualTo(expected);
        comparedRows += expected.size();
        lsmIndexes += rows(middle, "SELECT 1 FROM information_schema.XENGINE_INDEXES").size();
      }
      assertThat(comparedRows).isGreaterThan(2L * HISTORIES);
      assertThat(lsmIndexes).isPositive();
    }
  }

  /** Moves foreign keys into their columns, and omits the columns of a referenced primary key. */
  private static String withShortReferences(String sql) {
    return sql.replaceFirst(
            "\\br INT(.*), FOREIGN KEY \\(r\\)( REFERENCES \\w+ \\(\\w+\\)[A-Z ]*)", "r INT$2$1")
        .replaceAll("(REFERENCES \\w+) \\(id\\)", "$1");
  }

  private static void follow(Connection replica, Connection source) throws SQLException {
    String port = source.getMetaData().getURL().replaceFirst(".*:(\\d+)/.*", "$1");
    rows(
        replica,
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_USER = 'root', SOURCE_SSL = 0, SOURCE_AUTO_POSITION = 1, SOURCE_PORT = "
            + port);
    rows(replica, "START REPLICA");
  }

  /** Returns false if PolarJ has stopped at DDL whose values it cannot be sure to repeat. */
  private static boolean catchUp(Connection replica, Connection source, String history)
      throws SQLException {
    GtidSet wanted = GtidSet.parse(rows(source, "SELECT @@gtid_executed").getFirst());
    while (true) {
      try (Statement statement = replica.createStatement();
          ResultSet status = statement.executeQuery("SHOW REPLICA STATUS")) {
        assertThat(status.next()).isTrue();
        if (GtidSet.parse(status.getString("Executed_Gtid_Set")).containsAll(wanted)) {
          return true;
        }
        if (status.getString("Last_SQL_Error").contains("could get other values")) {
          return false;
        }
        assertThat(status.getString("Last_IO_Error") + status.getString("Last_SQL_Error"))
            .as("%s after %s", replica.getMetaData().getURL(), history)
            .isEmpty();
      }
      LockSupport.parkNanos(2_000_000);
    }
  }

  private static List<String> contents(Connection server) throws SQLException {
    rows(server, "SET time_zone = '+00:00'");
    List<String> contents =
        new ArrayList<>(rows(server, "SELECT user FROM mysql.user WHERE user LIKE 'history%'"));
    contents.addAll(
        rows(
            server,
            "SELECT trigger_name FROM information_schema.triggers WHERE trigger_schema LIKE 'history%'"));
    contents.addAll(
        rows(
            server,
            "SELECT table_name, constraint_name, column_name, referenced_table_name, referenced_column_name FROM information_schema.key_column_usage WHERE referenced_table_schema LIKE 'history%'"));
    for (String table :
        rows(
            server,
            "SELECT CONCAT(table_schema, '.', table_name) FROM information_schema.tables WHERE table_schema LIKE 'history%' AND table_type = 'BASE TABLE'")) {
      contents.add(table);
      rows(server, "SELECT * FROM " + table).forEach(row -> contents.add(table + " " + row));
    }
    return contents.stream().sorted().toList();
  }

  private static List<String> rows(Connection server, String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = server.createStatement()) {
      for (ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
          result != null && result.next(); ) {
        StringJoiner row = new StringJoiner("|");
        for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
          row.add(Dump.text(result, column).orElse("NULL"));
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }
}
