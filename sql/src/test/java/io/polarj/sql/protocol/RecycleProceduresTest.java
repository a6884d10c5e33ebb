package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.instance.SpareSpace;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recycle bin as clients use it. */
@NullMarked
@Tag("slow")
final class RecycleProceduresTest {
  private static final String SHOW = "CALL dbms_recycle.show_tables()";

  private final ServerFixture server;
  private final SqlClient root;

  RecycleProceduresTest(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory);
    root = new SqlClient(server.port, "root");
    root.run("SET PERSIST polarj_recycle_retention = 3600");
  }

  @AfterEach
  void stop() throws SQLException {
    try (server;
        root) {
      assertThat(server.engine.diagnostics().check()).isEmpty();
    }
  }

  private String newest() throws SQLException {
    return root.rows(SHOW).getLast().split(" ", -1)[1];
  }

  private String restore(String moreArguments) throws SQLException {
    return "CALL dbms_recycle.restore_table('" + newest() + "'" + moreArguments + ")";
  }

  @Test
  void randomHistoriesAgreeWithTheModel() throws SQLException {
    for (int i = 0; i < Integer.getInteger("polarj.seeds", 1); i++) {
      try (RecycleHistory history = new RecycleHistory(root, Long.getLong("polarj.seed", 1) + i)) {
        history.undoEachStatement();
        history.run(300);
      }
    }
  }

  @Test
  void restoreKeepsTheFileAndTheCounter() throws SQLException {
    root.run(
        "CREATE TABLE t (id SERIAL) AUTO_INCREMENT = 50",
        "INSERT INTO t VALUES ()",
        "ALTER TABLE t ADD n INT DEFAULT 7");
    long id = server.engine.catalog().table("test", "t").id();
    for (String accident : List.of("DROP TABLE t", "TRUNCATE t", "DROP DATABASE test")) {
      root.run(accident, "CREATE DATABASE IF NOT EXISTS test", "USE test");
      root.run(restore(""), "INSERT INTO t VALUES ()");
      assertThat(server.engine.catalog().table("test", "t").id()).isEqualTo(id);
    }
    assertThat(root.rows("TABLE t")).containsExactly("50 7", "51 7", "52 7", "53 7");

    root.run("ALTER TABLE t PARTITION BY HASH (id) PARTITIONS 2", "TRUNCATE t");
    root.run(restore(""), "ALTER TABLE t TRUNCATE PARTITION p0");
    root.run(restore(", 'test', 'u'"), "INSERT INTO u VALUES ()");
    assertThat(root.rows("SELECT id FROM u ORDER BY id")).containsExactly("50", "52", "54");
  }

  @Test
  void droppedRangeReturnsOnlyWhileItsSuccessorHasNoneOfItsRows() throws SQLException {
    for (String key : List.of("", ", KEY (n)", ", KEY (n DESC)")) {
      root.run(
          "CREATE TABLE t (n INT"
              + key
              + ") PARTITION BY RANGE (n) (PARTITION a VALUES LESS THAN (5), PARTITION b VALUES LESS THAN MAXVALUE)",
          "INSERT INTO t VALUES (1), (9)",
          "ALTER TABLE t DROP PARTITION a",
          "INSERT INTO t VALUES (2)");
      assertThat(root.error(restore(""))).as(key).isEqualTo(1050);
      root.run("DELETE FROM t WHERE n = 2", restore(""));
      assertThat(root.rows("SELECT n FROM t WHERE n < 5")).containsExactly("1");
      root.run("DROP TABLE t");
    }
  }

  /** Partition b has a misplaced row, so a restore that reads b fails. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          INT | (n DIV 2) | 3 | 5 | 6
          DATE | (TO_DAYS(n)) | TO_DAYS('2020-02-01') | NULL | '2020-02-01'
          VARCHAR(9) | COLUMNS (n) | 'm' | 'L' | 'M'
          INT | COLUMNS (n, id) | 5, MAXVALUE | 5 | 6
          """)
  void droppedRangeReturnsWithoutReadingItsSuccessor(
      String type, String function, String bound, String low, String high) throws SQLException {
    root.run(
        "CREATE TABLE t (id INT, n " + type + ")",
        "CREATE TABLE u LIKE t",
        "ALTER TABLE t PARTITION BY RANGE %s (PARTITION a VALUES LESS THAN (%s), PARTITION b VALUES LESS THAN (%s))"
            .formatted(function, bound, bound.replaceAll("[^,]+", "MAXVALUE")),
        "INSERT INTO t VALUES (1, " + low + ")",
        "INSERT INTO u VALUES (2, " + low + ")",
        "ALTER TABLE t EXCHANGE PARTITION b WITH TABLE u WITHOUT VALIDATION",
        "ALTER TABLE t DROP PARTITION a",
        "INSERT INTO t VALUES (3, " + high + ")",
        "ALTER TABLE t FORCE");
    root.run(restore(""));
    assertThat(root.rows("SELECT id FROM t PARTITION (a)")).containsExactly("1");
    root.run("ALTER TABLE t DROP PARTITION a", "INSERT INTO t VALUES (4, " + low + ")");
    assertThat(root.error(restore(""))).isEqualTo(1050);
  }

  @Test
  void everyWayToWriteIntoADroppedRangePreventsItsRestore() throws SQLException {
    String exchange = "ALTER TABLE t EXCHANGE PARTITION b WITH TABLE u";
    for (List<String> writes :
        List.of(
            List.of("UPDATE t SET n = 4"),
            List.of("REPLACE INTO t VALUES (4)"),
            List.of("INSERT INTO t VALUES (9) ON DUPLICATE KEY UPDATE n = 4"),
            List.of("INSERT INTO t SELECT n - 5 FROM t", "ALTER TABLE t FORCE"),
            List.of(exchange, "INSERT INTO u VALUES (4)", exchange))) {
      root.run(
          "CREATE TABLE u (n INT PRIMARY KEY)",
          "CREATE TABLE t (n INT PRIMARY KEY) PARTITION BY RANGE (n) (PARTITION a VALUES LESS THAN (5), PARTITION b VALUES LESS THAN MAXVALUE)",
          "INSERT INTO t VALUES (9)",
          "ALTER TABLE t DROP PARTITION a");
      root.run(writes.toArray(String[]::new));
      assertThat(root.error(restore(""))).as("%s", writes).isEqualTo(1050);
      root.run("DROP TABLE t, u");
    }
  }

  @Test
  void entriesAreHiddenAndBindNothing() throws SQLException {
    root.run(
        "CREATE TABLE p (id INT PRIMARY KEY)",
        "CREATE TABLE c (id INT, CONSTRAINT fk FOREIGN KEY (id) REFERENCES p (id))",
        "CREATE TRIGGER g BEFORE INSERT ON c FOR EACH ROW DO 1");
    List<String> databases = root.rows("SHOW DATABASES");
    root.run("DROP TABLE c");
    assertThat(root.rows("SHOW DATABASES")).isEqualTo(databases);
    assertThat(
            root.rows(
                "SELECT 1 FROM information_schema.tables WHERE table_name = '" + newest() + "'"))
        .isEmpty();
    assertThat(root.error("TABLE `#polarj`." + newest())).isNotZero();
    assertThat(root.error("DROP TABLE `#polarj`." + newest())).isEqualTo(1044);
    assertThat(root.error(restore(", '#polarj', 'x'"))).isEqualTo(1044);

    root.run(
        "ALTER TABLE p MODIFY id BIGINT",
        "CREATE TRIGGER g BEFORE INSERT ON p FOR EACH ROW DO 2",
        restore(""));
    assertThat(root.rows("SHOW WARNINGS").toString())
        .contains("Trigger 'g' was not restored", "Foreign key 'fk' was not restored");
  }

  @Test
  void privilegesOfTheOriginalApply() throws SQLException {
    root.run(
        "CREATE DATABASE hr",
        "CREATE TABLE hr.pay (n INT)",
        "CREATE USER bob",
        "GRANT ALL ON test.* TO bob",
        "GRANT CREATE, INSERT, ALTER, DROP, SELECT ON hr.* TO bob",
        "DROP TABLE hr.pay");
    try (SqlClient bob = new SqlClient(server.port, "bob")) {
      bob.run(restore(", 'test', 'mine'"), "CREATE TABLE hr.pay (n INT)", "DROP TABLE hr.pay");
      String purge = "CALL dbms_recycle.purge_table('" + newest() + "')";
      root.run("REVOKE DROP ON hr.* FROM bob");
      assertThat(bob.rows(SHOW)).hasSize(1);
      assertThat(bob.error(purge)).isEqualTo(1142);
      root.run("GRANT DROP ON hr.* TO bob");
      assertThatThrownBy(() -> bob.run(restore(""))).hasMessageContaining("DROP was granted after");
      root.run("REVOKE ALL ON hr.* FROM bob", "GRANT ALL ON hr.* TO bob");
      assertThat(bob.rows(SHOW)).isEmpty();
      assertThat(bob.error(purge)).isEqualTo(1146);
      root.run("GRANT ALTER, DROP, SELECT ON *.* TO bob", "REVOKE CREATE ROUTINE ON hr.* FROM bob");
      bob.run(restore(""));

      root.run("CREATE PROCEDURE hr.p() DO 1", "DROP DATABASE hr");
      assertThat(bob.error("CALL dbms_recycle.restore_db('hr')")).isEqualTo(1044);
      bob.run("CALL dbms_recycle.purge_table('" + bob.row(SHOW).split(" ", -1)[1] + "')");
      assertThat(root.rows(SHOW)).isEmpty();
    }
  }

  @Test
  void wrongCallsLeaveTheEntry() throws SQLException {
    root.run(
        "CREATE TABLE t (n INT)",
        "TRUNCATE t",
        "ALTER TABLE t ADD m INT",
        "CREATE FUNCTION f() RETURNS INT BEGIN CALL dbms_recycle.purge_table('x'); RETURN 1; END",
        "CREATE PROCEDURE p() " + SHOW);
    assertThat(
            Stream.of(
                    restore(""),
                    restore(", 'test'"),
                    restore(", 'test', ''"),
                    restore(", 'test', NULL"),
                    restore(", 'absent', 't'"),
                    "DO f()")
                .map(root::error))
        .containsExactly(1050, 1318, 1210, 1210, 1049, 1336);
    try (SqlClient reader = new SqlClient(server.readOnlyPort, "root")) {
      assertThat(reader.rows("CALL p()")).hasSize(1);
      assertThat(reader.error(restore(", 'test', 'u'"))).isEqualTo(1290);
    }
    try (Connection connection =
            DriverManager.getConnection(
                server.mysqlUrl("useServerPrepStmts=true&characterEncoding=latin1"));
        PreparedStatement call =
            connection.prepareStatement("CALL DBMS_RECYCLE.restore_table(?, DATABASE(), ?)")) {
      call.setString(1, newest());
      call.setString(2, "u");
      call.execute();
    }
    assertThat(root.rows("SHOW TABLES")).containsExactly("t", "u");
  }

  @Test
  void everyRemovalAtLowSpaceIsKeptWithAWarning() throws SQLException {
    root.run(
        "CREATE TABLE t (n INT) PARTITION BY LIST (n) (PARTITION a VALUES IN (1), PARTITION b VALUES IN (2))");
    server.engine.jobs().retention().space().capacity(() -> new SpareSpace.Capacity(0, -1));
    for (String accident :
        List.of(
            "ALTER TABLE t TRUNCATE PARTITION a",
            "ALTER TABLE t DROP PARTITION a",
            "TRUNCATE t",
            "DROP TABLE t",
            "DROP DATABASE test")) {
      int entries = root.rows(SHOW).size();
      root.run(accident);
      assertThat(root.rows("SHOW WARNINGS"))
          .singleElement()
          .asString()
          .contains("bin has the data");
      assertThat(root.rows(SHOW)).as(accident).hasSize(entries + 1);
    }
  }

  @Test
  void restoredChecksGetNamesThatMysqlAccepts() throws SQLException {
    root.run(
        "CREATE TABLE t (n INT, CONSTRAINT pos CHECK (n > 0), CHECK (n < 9))",
        "CREATE TABLE other (n INT, CONSTRAINT U_CHK_2 CHECK (n > 0))");
    for (String name : List.of("u", "x".repeat(64))) {
      root.run("TRUNCATE t");
      root.run(restore(", 'test', '" + name + "'"));
      assertThat(root.rows("SHOW WARNINGS").toString()).contains("CHECK 'pos' was restored as");
    }
    assertThat(root.rows("SELECT LOWER(constraint_name) FROM information_schema.check_constraints"))
        .hasSize(7)
        .doesNotHaveDuplicates()
        .allMatch(name -> name.length() <= 64);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | ALTER TABLE t ADD FOREIGN KEY (up) REFERENCES t (id); TRUNCATE t
          1 | TRUNCATE t; ALTER TABLE t ADD FOREIGN KEY (up) REFERENCES t (id)
          1 | ALTER TABLE t ADD FOREIGN KEY (up) REFERENCES u (id); DROP TABLE t
          1 | TRUNCATE t; ALTER TABLE u ADD FOREIGN KEY (up) REFERENCES t (id)
          0 | ALTER TABLE t ADD FOREIGN KEY (up) REFERENCES u (id); DROP DATABASE test
          1 | DROP DATABASE test; CREATE DATABASE test; USE test; CREATE TABLE u (id INT KEY, up INT, KEY (up)); CREATE TABLE t LIKE u; ALTER TABLE u ADD FOREIGN KEY (up) REFERENCES t (id)
          """)
  void restoreWarnsOfEachKeyThatMayHaveOrphans(int warnings, String history) throws SQLException {
    root.run("CREATE TABLE t (id INT KEY, up INT, KEY (up))", "CREATE TABLE u LIKE t");
    root.run(history.split(";", -1));
    root.run(history.contains("DATABASE") ? "CALL dbms_recycle.restore_db('test')" : restore(""));
    assertThat(root.rows("SHOW WARNINGS")).hasSize(warnings);
  }

  @Test
  void retentionNeedsTheNewFormat(@TempDir Path other) throws IOException, SQLException {
    try (ServerFixture old = ServerFixture.start(other, FormatLevel.V0_3);
        SqlClient sql = new SqlClient(old.port, "root")) {
      assertThat(sql.error("SET GLOBAL polarj_recycle_retention = 1")).isNotZero();
      assertThat(sql.error("SET PERSIST_ONLY polarj_flashback_window = 1")).isNotZero();
      sql.run("SET GLOBAL polarj_recycle_retention = 0", "CREATE TABLE t (n INT)");
      assertThatThrownBy(
              () -> sql.run("CREATE VIEW v AS SELECT (SELECT n FROM t AS OF TIMESTAMP NOW()) n"))
          .hasMessageContaining("0.4");
    }
  }

  @Test
  void recreatedTableGetsItsSearchIndexesAndAWarningForEachLostForeignKey() throws SQLException {
    String create =
        "CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, s TEXT, KEY (a), KEY (b), FULLTEXT (s), FOREIGN KEY (a) REFERENCES t (id)";
    root.run(
        create + ", CONSTRAINT lost FOREIGN KEY (b) REFERENCES t (id))",
        "INSERT INTO t VALUES (1, 1, 1, 'apple')",
        "DROP TABLE t",
        create + ")");
    root.run(restore(""));
    assertThat(root.rows("SHOW WARNINGS"))
        .singleElement()
        .asString()
        .contains("'lost' was not restored");
    assertThat(root.rows("SELECT id FROM t WHERE MATCH (s) AGAINST ('apple')"))
        .containsExactly("1");
  }

  @Test
  void failedCreateFromAQueryLeavesNoEntry() throws SQLException {
    root.run("CREATE TABLE t (n INT)", "DROP TABLE t");
    List<String> entries = root.rows(SHOW);
    assertThat(root.error("CREATE TABLE t (UNIQUE (n)) SELECT 1 n UNION ALL SELECT 1"))
        .isEqualTo(1062);
    assertThat(root.rows(SHOW)).isEqualTo(entries);
  }
}
