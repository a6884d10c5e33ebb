package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.sql.bind.validate.BuiltInFunctions;
import io.polarj.sql.expr.builtin.FunctionLibrary;
import io.polarj.sql.expr.vector.VectorFunctions;
import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every value that is fixed for a statement can be a key, and no other value can. */
@Tag("slow")
class FixedKeysTest {
  private static final int ROWS = 200;
  private static final int PARTITIONS = 10;

  private static final Set<String> VOLATILE =
      Set.of(
          "BENCHMARK",
          "GET_LOCK",
          "RAND",
          "RANDOM_BYTES",
          "RELEASE_ALL_LOCKS",
          "RELEASE_LOCK",
          "SLEEP",
          "SYSDATE",
          "UUID",
          "UUID_SHORT",
          "WAIT_FOR_EXECUTED_GTID_SET");

  @TempDir static Path directory;
  private static ServerFixture server;
  private static SqlClient client;

  @BeforeAll
  static void start() throws IOException, SQLException {
    server = ServerFixture.start(directory);
    client = new SqlClient(server);
    client.run("CREATE TABLE item (id INT AUTO_INCREMENT PRIMARY KEY, n INT)");
    client.run(
        "INSERT INTO item WITH RECURSIVE s (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s WHERE i < %d) SELECT i, i FROM s"
            .formatted(ROWS));
    client.run("CREATE TABLE part (id INT) PARTITION BY HASH (id) PARTITIONS " + PARTITIONS);
    client.run("INSERT INTO part SELECT id FROM item");
    client.run("CREATE TABLE t7 (id INT)");
    client.run("CREATE FUNCTION same(x INT) RETURNS INT DETERMINISTIC RETURN x");
    client.run("ANALYZE TABLE item, part");
  }

  @AfterAll
  static void stop() throws SQLException {
    client.close();
    server.close();
  }

  @BeforeEach
  void setSessionValues() throws SQLException {
    client.run("SET @wanted = LAST_INSERT_ID(7), div_precision_increment = 7");
  }

  /** VEC_DISTANCE needs an indexed column. */
  static Stream<String> functionsOfConstants() {
    return BuiltInFunctions.scalar().stream()
        .filter(name -> !name.equals(VectorFunctions.BY_INDEX));
  }

  @ParameterizedTest
  @MethodSource("functionsOfConstants")
  void aBuiltInFunctionOfConstantsIsAKeyUnlessItIsVolatile(String function) throws SQLException {
    // The call is never reached, so its arguments need not be valid.
    String key = "IF(TRUE, 7, %s(%s) IS NULL)".formatted(function, arguments(function));
    assertThat(client.rowsExamined("SELECT n FROM item WHERE id = " + key))
        .isEqualTo(VOLATILE.contains(function) ? ROWS : 1);
  }

  private static String arguments(String function) {
    return switch (function) {
      case "ADDDATE", "DATE_ADD", "DATE_SUB", "SUBDATE" -> "1, INTERVAL 1 DAY";
      case "TIMESTAMPADD", "TIMESTAMPDIFF" -> "DAY, 1, 1";
      case "EXTRACT" -> "DAY FROM 1";
      case "GET_FORMAT" -> "DATE, 'ISO'";
      case "POSITION" -> "1 IN 1";
      case "ANY_VALUE", "COALESCE", "ISNULL", "TRIM" -> "1";
      case "IFNULL", "MOD", "NULLIF" -> "1, 1";
      case "IF" -> "1, 1, 1";
      default ->
          String.join(
              ", ",
              Collections.nCopies(FunctionLibrary.find(function).def().minArguments(), "'1'"));
    };
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LAST_INSERT_ID()",
        "@wanted",
        "@@last_insert_id",
        "@@div_precision_increment",
        "ROW_COUNT() * 0 + 7",
        "FOUND_ROWS() * 0 + 7",
        "SIGN(CONNECTION_ID()) + 6",
        "SIGN(UNIX_TIMESTAMP()) + 6",
        "same(LAST_INSERT_ID())",
        "(SELECT LAST_INSERT_ID())",
        "(@copy := @wanted)",
        "LAST_INSERT_ID(7)"
      })
  void aFixedValueNarrowsEveryKindOfAccess(String seven) throws SQLException {
    assertFindsSeven("SELECT @other := n FROM item WHERE id = " + seven, 1);
    assertFindsSeven("SELECT n FROM item WHERE id IN (0, %s)".formatted(seven), 1);
    assertFindsSeven("SELECT n FROM item WHERE id BETWEEN 7 AND " + seven, 1);
    assertFindsSeven("SELECT id FROM part WHERE id = " + seven, ROWS / PARTITIONS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LAST_INSERT_ID()",
        "@wanted",
        "ROW_COUNT() * 0 + 7",
        "same(@wanted)",
        "(SELECT @wanted)"
      })
  void aFixedValueReachesJoinedTablesDerivedTablesAndTheCatalog(String seven) throws SQLException {
    assertFindsSeven(
        "SELECT @other := b.n FROM item a JOIN item b ON b.id = a.n WHERE a.id = " + seven, 2);
    assertFindsSeven(
        "SELECT b.n FROM item a LEFT JOIN item b ON b.id = a.n * (%s) WHERE a.id = 1"
            .formatted(seven),
        2);
    assertFindsSeven("SELECT m FROM (SELECT id, n + 0 m FROM item) d WHERE id = " + seven, 1);
    assertFindsSeven("SELECT n FROM item WHERE (%s) IS NULL OR id = 7".formatted(seven), 1);
    String catalog =
        "SELECT table_name FROM information_schema.tables WHERE table_name = CONCAT('t', %s)"
            .formatted(seven);
    assertThat(client.rows(catalog)).containsExactly("t7");
    assertThat(client.rows("EXPLAIN " + catalog).getFirst()).contains("|ref|");
  }

  @Test
  void aSubqueryRunsOnceForPruningAndTheFilter() throws SQLException {
    assertFindsSeven(
        "SELECT id FROM part WHERE id = (SELECT n FROM item WHERE id = 7)", 1 + ROWS / PARTITIONS);
  }

  @Test
  void pruningReportsTheErrorOfASubquery() throws SQLException {
    client.run("CREATE TABLE no_rows LIKE part");
    assertThatThrownBy(() -> client.run("SELECT * FROM no_rows WHERE id = (SELECT n FROM item)"))
        .hasMessageContaining("more than 1 row");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE item SET n = id WHERE id = LAST_INSERT_ID()",
        "UPDATE item SET n = LAST_INSERT_ID(n + 1) WHERE id = LAST_INSERT_ID()",
        "UPDATE item SET n = (@next := n + 1) WHERE id = @wanted",
        "DELETE FROM item WHERE id = LAST_INSERT_ID()"
      })
  void aChangeLocksOnlyItsRow(String change) throws SQLException {
    client.run("BEGIN");
    try (SqlClient other = new SqlClient(server)) {
      client.run(change);
      assertThat(other.rows("SELECT id FROM item FOR UPDATE SKIP LOCKED"))
          .hasSize(ROWS - 1)
          .doesNotContain("7");
    } finally {
      client.run("ROLLBACK");
    }
  }

  private static void assertFindsSeven(String query, long examined) throws SQLException {
    assertThat(client.rows(query)).as(query).containsExactly("7");
    assertThat(client.rowsExamined(query)).as(query).isEqualTo(examined);
  }
}
