package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows that each access path examines and locks, and its name in EXPLAIN. */
@Tag("heavy")
class AccessPathsTest {
  private static final int ROWS = 5000;

  @TempDir static Path directory;
  private static ServerFixture server;
  private static SqlClient client;

  @BeforeAll
  static void start() throws IOException, SQLException {
    server = ServerFixture.start(directory);
    client = new SqlClient(server);
    String columns =
        "id INT, team INT, state INT NOT NULL, opened DATETIME, score INT, title VARCHAR(20),"
            + " path VARCHAR(20), kind ENUM('task', 'bug', 'epic'), archived BOOL, note INT,"
            + " tags SET('a', 'b', 'c'), weight DOUBLE(7, 2), at TIME, name VARCHAR(9) CHARSET latin1";
    client.run("CREATE TABLE plain (" + columns + ")");
    client.run(
        """
        CREATE TABLE ticket (%s, PRIMARY KEY (id), KEY team (team), KEY opened (opened),
          KEY state_score (state, score DESC), KEY title (title), KEY path (path(7), state),
          KEY kind (kind), KEY archived (archived), KEY tags (tags), KEY weight (weight, at),
          KEY at (at), KEY name (name))
        """
            .formatted(columns));
    client.run("SET cte_max_recursion_depth = " + ROWS);
    client.run(
        """
        INSERT INTO plain WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d)
        SELECT i, IF(i <= 3, NULL, i %% 50), i %% 5, '2020-01-01' + INTERVAL i DIV 2 HOUR,
          IF(i %% 1000 = 0, NULL, i DIV 5), CONCAT('Title ', i), CONCAT('/', i DIV 10, '/index'),
          IF(i %% 1000 = 1, 'bug', 'task'), i %% 1000 = 2, i,
          IF(i %% 1000 = 3, 'a,c', 'b'), i %% 3 / 10, SEC_TO_TIME(i DIV 2), CONCAT('é', i) FROM n
        """
            .formatted(ROWS));
    client.run("INSERT INTO ticket SELECT * FROM plain");
    client.run("ANALYZE TABLE ticket");
  }

  @AfterAll
  static void stop() throws SQLException {
    client.close();
    server.close();
  }

  private static long examined() throws SQLException {
    return client.status("Polarj_rows_examined");
  }

  /** Also compares the answer with that of the table without indexes. */
  private static long examinedBy(String query) throws SQLException {
    long before = examined();
    List<String> rows = client.rows(query);
    long examined = examined() - before;
    List<String> expected = client.rows(query.replace("ticket", "plain"));
    assertThat(query.contains("ORDER BY") ? rows : rows.stream().sorted().toList())
        .isEqualTo(query.contains("ORDER BY") ? expected : expected.stream().sorted().toList());
    return examined;
  }

  private static String plan(String query) throws SQLException {
    return String.join("\n", client.rows("EXPLAIN " + query));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          1 = 0;                                                   0; Impossible WHERE
          id > 7 AND id < 5;                                       0; Impossible WHERE
          note = NULL OR state IS NULL;                            0; Impossible WHERE
          note = 1 AND (note = 2 OR note > 7);                     0; Impossible WHERE
          id NOT IN (1, NULL);                                     0; Impossible WHERE
          77 IS NULL OR id = 77;                                   1; |PRIMARY|
          '' = '' AND ('' = '' OR opened > '') AND id = 5;         1; |const|
          id < 10 OR id > 4990;                                   19; |range|PRIMARY|
          id NOT BETWEEN 10 AND 4990;                             19; |range|PRIMARY|
          NOT (id >= 10 AND 4990 >= id);                          19; |range|PRIMARY|
          (id > 10) IS FALSE;                                     10; |range|PRIMARY|
          state NOT IN (0, 1, 2, 3, 4);                            0; |range|state_score|
          state <> 0 AND state <> 1 AND state < 2;                 0; |range|state_score|
          team IS NULL;                                            3; |ref|team|
          team IS NULL OR team = 7;                              103; |range|team|
          team = 7 AND id > 4900;                                  2; |range|team|
          (state, score) IN ((1, 10), (2, 20), (1, 30));           3; |range|state_score|
          (state, score) > (4, 995);                               4; |range|state_score|
          state IN (1, 2) AND (score < 2 OR score > 998);          6; |range|state_score|
          title LIKE 'title 499%';                                11; |range|title|
          title LIKE 'TITLE!_4%' ESCAPE '!';                       0; |range|title|
          title LIKE BINARY 'Title 499%';                         11; |range|title|
          title = BINARY 'title 7';                                1; |title|
          title = 'Title 499 ' COLLATE utf8mb4_bin;               11; |title|
          path LIKE '/499/%';                                     10; |range|path|
          path = '/499/index' AND state = 2;                       2; |path|
          path > '/990';                                           0; |range|path|
          kind = 'BUG';                                            5; |ref|kind|
          kind <> 'task';                                          5; |range|kind|
          tags = 'A,c';                                            5; |ref|tags|
          tags IN ('c,a', 'a', '5');                               0; |range|tags|
          name LIKE BINARY CONVERT('é499%' USING latin1);         11; |range|name|
          name = BINARY CONVERT('é7' USING latin1);                1; |name|
          weight = 0.1 AND at < '00:00:05';                        3; |range|weight|
          weight <> 0 AND weight = 0;                              0; Impossible WHERE
          at > 4137.5;                                             3; |range|at|
          at = 18446744073709551615;                               0; Impossible WHERE
          opened < 20200101009900;                                 1; |range|opened|
          team = '7 dwarfs' AND id > 4900;                         2; |range|team|
          note = '1st' AND note = 2;                               0; Impossible WHERE
          team = 7 AND note < 5 AND note > 9;                      0; Impossible WHERE
          archived;                                                5; |range|archived|
          (note = 3 AND 0 = 1) OR ((title = 'Title 7' OR score < 900) AND team = 7 AND note = 57); 100; |team|
          id = 77 OR opened = '2020-02-01';                        3; Using union(PRIMARY,opened)
          id = 7 OR team = 7 OR title = 'title 7';               102; |index_merge|
          1 = 0 OR id = 7 OR (note > 0 AND (team IS NULL OR archived)); 9; |index_merge|
          id = 1 OR score = 500;                                  11; |index_merge|
          score = 500;                                            10; Using index for skip scan
          state > 2 AND score BETWEEN 7 AND 8;                     6; Using index for skip scan
          id = 7 OR (note > 9 AND note < 5);                       1; |PRIMARY|
          note = 7 AND (id = 7 OR note > 9);                       1; |PRIMARY|
          id = 7 OR (note = '1st' AND note = 2);                   1; |PRIMARY|
          NOT (note IS NULL OR NOT (id = 7 OR archived));          6; |index_merge|
          note = 1 AND (team = 7 OR archived) AND note = '2nd';    0; Impossible WHERE
          (team >= 0) IS NOT TRUE;                                 3; |team|
          (team > 0 AND archived) IS NOT FALSE AND team IS NULL;   3; |team|
          (id > 5 OR 1 = 0) IS NOT TRUE;                           5; |range|PRIMARY|
          (team IN (7, NULL)) IS NOT TRUE AND id < 9;              8; |range|PRIMARY|
          kind = 2;                                                5; |ref|kind|
          kind > 1.5e0;                                            5; |range|kind|
          tags = 5;                                                5; |ref|tags|
          tags > 2.5;                                              5; |range|tags|
          weight = 0.103;                                          0; Impossible WHERE
          weight > 1e9;                                            0; Impossible WHERE
          score = 500 AND note = 1 AND note = 2;                   0; Impossible WHERE
          """)
  void conditionReadsOnlyItsRanges(String condition, long rows, String path) throws SQLException {
    String query = "SELECT note FROM ticket WHERE " + condition;
    assertThat(plan(query)).contains(path);
    assertThat(examinedBy(query)).isEqualTo(rows);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          MIN(opened), MAX(opened), MAX(id), MIN(team) FROM ticket;          4; optimized away
          MIN(score), MAX(score) FROM ticket WHERE state = 0;                2; optimized away
          MIN(id), MAX(id) FROM ticket WHERE note % 10 = 5;                 11; Using where
          state, MAX(score) FROM ticket GROUP BY state;                     10; for group-by
          state, MIN(score), MAX(score) FROM ticket GROUP BY state;         15; for group-by
          state, MAX(score) FROM ticket WHERE score < 70 GROUP BY state;    10; for group-by
          state, MAX(score) m FROM ticket GROUP BY state HAVING m > 998;    10; for group-by
          team, MAX(id) FROM ticket GROUP BY team ORDER BY team DESC LIMIT 2; 6; for group-by
          MAX(score) FROM ticket WHERE state IN (1, 3);                      2; for group-by
          DISTINCT state FROM ticket WHERE note = 1 AND note = 2;            0; Impossible WHERE
          DISTINCT state FROM ticket;                                        5; for group-by
          DISTINCT state FROM ticket WHERE state % 2 = 1;                    5; for group-by
          state, MAX(score) FROM ticket WHERE state % 2 GROUP BY state;      7; for group-by
          COUNT(DISTINCT kind) FROM ticket;                                  2; for group-by
          MIN(kind), MAX(id), COUNT(DISTINCT state) FROM ticket;             8; for group-by
          """)
  void aggregationReadsTheEndsOfItsGroups(String select, long rows, String path)
      throws SQLException {
    assertThat(plan("SELECT " + select)).contains(path);
    assertThat(examinedBy("SELECT " + select)).isEqualTo(rows);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          opened > '2020-02-01' OR (opened = '2020-02-01' AND id > 1488); opened, id
          opened >= '2020-02-01' AND (opened > '2020-02-01' OR id > 1488); opened, id
          (opened, id) > ('2020-02-01', 1488);                             opened, id
          (team, id) < (30, 2500);                                         team DESC, id DESC
          state > 2 OR (state = 2 AND score < 500);                        state, score DESC, id
          """)
  void keysetPageReadsOnePage(String condition, String order) throws SQLException {
    assertThat(
            examinedBy(
                "SELECT note FROM ticket WHERE %s ORDER BY %s LIMIT 20"
                    .formatted(condition, order)))
        .isEqualTo(20);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          state IN (1, 3) AND score;  7
          state = 2 AND state;        0
          """)
  void subQueryNarrowsListsOfValues(String condition, long rows) throws SQLException {
    String subQuery = " IN (SELECT q.id FROM ticket q WHERE q.id IN (3, 4, 9999, 5000))";
    assertThat(examinedBy("SELECT note FROM ticket WHERE " + condition + subQuery)).isEqualTo(rows);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          note = 9 AND note IN (SELECT q.note FROM ticket q WHERE q.note IN (1, 2));       0
          id IN (SELECT q.note FROM ticket q WHERE q.note IN (1, 2)) AND team = 7;         0
          note IN (SELECT q.id FROM ticket q) AND id < 9 AND note IN (1, 2);               10
          kind > 'bug' AND kind IN (SELECT q.kind FROM ticket q WHERE q.id IN (1, 1001));  2
          kind = 'task' AND kind IN (SELECT q.kind FROM ticket q WHERE q.id IN (1, 1001)); 2
          path IN (SELECT q.path FROM ticket q WHERE q.id IN (70, 71, 4000));              26
          """)
  void conditionsAndSubQueriesNarrowEachOther(String condition, long rows) throws SQLException {
    assertThat(examinedBy("SELECT note FROM ticket WHERE " + condition)).isEqualTo(rows);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          state BETWEEN 2 AND 2 ORDER BY score DESC;                       7
          state = 2 OR (state = 2 AND note > 5) ORDER BY score DESC;       7
          weight = 0.1 ORDER BY at;                                        7
          (team = 77 AND id > 5) OR (team = 7 AND id < 60) ORDER BY id;    2
          """)
  void limitReadsFewRows(String tail, long rows) throws SQLException {
    assertThat(examinedBy("SELECT note FROM ticket WHERE " + tail + " LIMIT 7")).isEqualTo(rows);
  }

  @Test
  void cachedPlanIsNotUsedForValuesThatContradictItsAssumptions() throws SQLException {
    String ordered =
        "SELECT state, score FROM ticket WHERE state BETWEEN 2 AND %d AND score < 3"
            + " ORDER BY score DESC, id LIMIT 4";
    String either = "SELECT note FROM ticket WHERE id = 7 OR note BETWEEN 9 AND %d";
    // Only the plan without the second branch assumes something about the first.
    String both =
        "SELECT note FROM ticket WHERE team BETWEEN 7 AND %d OR note BETWEEN 9 AND %d"
            + " ORDER BY id LIMIT 4";
    for (int round = 0; round < 2; round++) {
      examinedBy(ordered.formatted(2));
      examinedBy(ordered.formatted(3));
      assertThat(examinedBy(either.formatted(5))).isEqualTo(1);
      assertThat(examinedBy(either.formatted(10))).isEqualTo(ROWS);
      examinedBy(both.formatted(7, 10));
      assertThat(examinedBy(both.formatted(7, 5))).isEqualTo(4);
      examinedBy(both.formatted(8, 5));
    }
  }

  @Test
  void looseScanTestsEachSpellingOfAGroup() throws SQLException {
    client.run("CREATE TABLE spelling (id INT PRIMARY KEY, word VARCHAR(9), KEY (word))");
    try {
      client.run(
          "INSERT INTO spelling SELECT id, IF(id = 900, 'A', 'a') FROM plain WHERE id < 999");
      client.run("ANALYZE TABLE spelling");
      String query = "SELECT DISTINCT word FROM spelling WHERE ASCII(word) = 65";
      assertThat(plan(query)).contains("for group-by");
      assertThat(client.rows(query)).containsExactly("A");
    } finally {
      client.run("DROP TABLE spelling");
    }
  }

  @Test
  void equalTimeKeepsTheOrderOfTheNextColumn() throws SQLException {
    assertThat(plan("SELECT note FROM ticket WHERE at = '00:00:07' ORDER BY id DESC"))
        .doesNotContain("filesort");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " OR (id > 5 AND id < 3)", " OR id = 7"})
  void impossibleConditionRaisesItsWarning(String alternative) throws SQLException {
    client.rows("SELECT id FROM ticket WHERE note = '1st' AND note = 2" + alternative);
    assertThat(client.rows("SHOW WARNINGS")).singleElement().asString().contains("1st");
  }

  @ParameterizedTest
  @ValueSource(strings = {"utf8mb4_0900_ai_ci", "utf8mb4_0900_as_cs", "utf8mb4_unicode_ci"})
  void longBoundFindsPrefixesWithIgnoredCharacters(String collation) throws SQLException {
    List<String> texts =
        List.of(
            "abc", "abz", "\1\1abd", "A\1bd", "a\u0301bd", "s\1sb", "ßab", "a\1\tb", "a\tz", "zzz");
    client.run("CREATE TABLE word (s VARCHAR(9) COLLATE " + collation + ", KEY s (s(2)))");
    try {
      client.run("INSERT INTO word VALUES ('" + String.join("'), ('", texts) + "'), (''), ('a')");
      for (String text : texts) {
        for (String operator : List.of(">", ">=", "<", "<=")) {
          String query = "SELECT s FROM word %s INDEX (s) WHERE s " + operator + " '" + text + "'";
          assertThat(client.rows(query.formatted("FORCE")))
              .as(query)
              .containsExactlyInAnyOrderElementsOf(client.rows(query.formatted("IGNORE")));
        }
      }
    } finally {
      client.run("DROP TABLE word");
    }
  }

  @Test
  void lockingSkipScanKeepsNewGroupsOut() throws SQLException {
    String query = "SELECT id FROM ticket WHERE score = 500 FOR UPDATE";
    try (SqlClient other = new SqlClient(server)) {
      other.run("SET innodb_lock_wait_timeout = 1");
      client.run("BEGIN");
      assertThat(examinedBy(query)).isEqualTo(10);
      for (int state : new int[] {-1, 9}) {
        String insert = "INSERT INTO ticket (id, state, score) VALUES (0, " + state + ", 500)";
        assertThatThrownBy(() -> other.run(insert)).hasMessageContaining("Lock wait timeout");
      }
    } finally {
      client.run("ROLLBACK");
    }
  }

  @Test
  void falseConstantSkipsAJoin() throws SQLException {
    assertThat(examinedBy("SELECT 1 FROM ticket a JOIN ticket b USING (note) WHERE 1 = 0"))
        .isZero();
  }

  @Test
  void userVariableIsAConstantUnlessTheStatementAssignsOne() throws SQLException {
    client.run("SET @id = 7");
    assertThat(examinedBy("SELECT note FROM ticket WHERE @id IS NULL OR id = @id")).isEqualTo(1);
    assertThat(client.rows("SELECT id FROM ticket WHERE id = @id AND (@id := @id + 2) LIMIT 3"))
        .containsExactly("7", "9", "11");
  }

  @Test
  void groupsOfFewRowsAreScanned() throws SQLException {
    assertThat(plan("SELECT DISTINCT opened FROM ticket")).doesNotContain("group-by");
  }

  @Test
  void tooManyRangesUseFewerColumns() throws SQLException {
    String query =
        "SELECT id FROM ticket FORCE INDEX (state_score) WHERE state IN (%s) AND score IN (%s)";
    assertThat(client.rows(query.formatted(numbers(4, 200), numbers(0, 200)))).hasSize(200);
    long before = examined();
    client.rows(query.formatted(numbers(4, 128), numbers(0, 128)));
    assertThat(examined() - before).isEqualTo(128);
    before = examined();
    assertThat(client.rows(query.formatted(numbers(4, 129), numbers(0, 128)))).hasSize(128);
    assertThat(examined() - before).isEqualTo(ROWS / 5);
  }

  private static String numbers(int first, int count) {
    return IntStream.range(first, first + count)
        .mapToObj(String::valueOf)
        .collect(Collectors.joining(", "));
  }

  @Test
  void cachedPlanIsReplacedForValuesThatItDoesNotSuit() throws SQLException {
    String query = "SELECT SUM(note) FROM ticket WHERE opened > '%s' AND id > %d";
    for (int round = 0; round < 2; round++) {
      assertThat(examinedBy(query.formatted("2020-04-14", 0))).isEqualTo(7);
      assertThat(examinedBy(query.formatted("2000-01-01", ROWS - 10))).isEqualTo(10);
    }
    String recent = "SELECT note FROM ticket WHERE opened > '%s'";
    assertThat(examinedBy(recent.formatted("2020-04-14"))).isEqualTo(7);
    long scanned = client.status("Handler_read_rnd_next");
    client.rows(recent.formatted("2000-01-01"));
    assertThat(client.status("Handler_read_rnd_next") - scanned).isEqualTo(ROWS);
    String optional =
        "SELECT note FROM ticket WHERE (%d = 0 OR team = %1$d) AND (%d = 0 OR id = %2$d)";
    assertThat(examinedBy(optional.formatted(0, 0))).isEqualTo(ROWS);
    assertThat(examinedBy(optional.formatted(7, 0))).isEqualTo(100);
    assertThat(examinedBy(optional.formatted(0, 7))).isEqualTo(1);
    String page = "SELECT note FROM ticket WHERE team < 25 ORDER BY opened, id LIMIT %d";
    assertThat(examinedBy(page.formatted(ROWS))).isGreaterThan(2000);
    assertThat(examinedBy(page.formatted(3))).isEqualTo(6);
  }

  @Test
  void cachedScanIsReplacedByASkipScan() throws SQLException {
    String query = "SELECT SUM(note) FROM ticket WHERE score > %d";
    assertThat(examinedBy(query.formatted(0))).isEqualTo(ROWS);
    assertThat(examinedBy(query.formatted(998))).isEqualTo(10);
  }

  @Test
  void preparedStatementFollowsItsValues() throws SQLException {
    String url = "jdbc:mariadb://127.0.0.1:" + server.port() + "/test?useServerPrepStmts=true";
    try (Connection connection = DriverManager.getConnection(url, "root", "");
        PreparedStatement statement =
            connection.prepareStatement("SELECT note FROM ticket WHERE team > ? AND id > ?")) {
      for (int[] values : new int[][] {{48, 0}, {-1, ROWS - 10}, {48, 0}}) {
        statement.setInt(1, values[0]);
        statement.setInt(2, values[1]);
        statement.execute();
      }
      try (ResultSet status =
          connection.createStatement().executeQuery("SHOW STATUS LIKE 'Polarj_rows_examined'")) {
        assertThat(status.next()).isTrue();
        assertThat(status.getLong(2)).isEqualTo(100 + 10 + 100);
      }
    }
  }

  @Test
  void safeUpdatesCheckTheValuesOfEachExecution() throws SQLException {
    String update = "UPDATE ticket SET note = note WHERE %d = 0 OR id = %1$d";
    try (SqlClient careful = new SqlClient(server)) {
      careful.run("SET sql_safe_updates = 1");
      for (int round = 0; round < 2; round++) {
        careful.run(update.formatted(7));
        assertThatThrownBy(() -> careful.run(update.formatted(0))).hasMessageContaining("safe");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          1 = 0;                            ''
          id = 9 AND 1 = 0;                 ''
          id < 3 OR id > 4998;              1 2 4999 5000
          9 IS NULL OR id = 9;              9
          id IN (5, 7) AND id <> 5;         7
          (state, score) IN ((1, 1), (2, 2)); 6 12
          id = 9 OR title = 'title 11';     9 11
          """)
  void deleteLocksOnlyTheRowsOfItsRanges(String condition, String locked) throws SQLException {
    client.run("BEGIN");
    try (SqlClient other = new SqlClient(server)) {
      client.run("DELETE FROM ticket WHERE " + condition);
      List<String> ids = new ArrayList<>(client.rows("SELECT id FROM plain"));
      ids.removeAll(
          Set.copyOf(
              other.rows("SELECT id FROM ticket FORCE INDEX (PRIMARY) FOR UPDATE SKIP LOCKED")));
      assertThat(String.join(" ", ids)).isEqualTo(locked.replace("''", ""));
    } finally {
      client.run("ROLLBACK");
    }
  }

  @Test
  void updateThroughAUnionChangesEachRowOnce() throws SQLException {
    String update =
        "UPDATE ticket FORCE INDEX (team, state_score) SET team = 3, state = 1, id = id + 10000"
            + " WHERE team < 20 OR state = 1";
    assertThat(plan(update)).contains("index_merge");
    client.run("BEGIN");
    try {
      client.run(update);
      assertThat(client.rows("SELECT id - 10000 FROM ticket WHERE id > 10000 ORDER BY id"))
          .isEqualTo(client.rows("SELECT id FROM plain WHERE team < 20 OR state = 1 ORDER BY id"));
    } finally {
      client.run("ROLLBACK");
    }
  }
}
