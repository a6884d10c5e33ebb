package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans read no rows that LIMIT, OFFSET or an anti-join would discard. */
@Tag("slow")
class EarlyStopTest {
  private static final int TEAMS = 20;

  @TempDir static Path directory;
  private static ServerFixture server;
  private static SqlClient client;

  @BeforeAll
  static void start() throws IOException, SQLException {
    server = ServerFixture.start(directory);
    client = new SqlClient(server);
    client.run(
        "CREATE TABLE ticket (id INT PRIMARY KEY, team INT, opened INT, title INT, KEY (team), KEY (opened))");
    client.run(
        "INSERT INTO ticket WITH RECURSIVE s (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s WHERE i < 1000) SELECT i, i %% %d, i * 7 %% 1000, i * 13 %% 101 FROM s"
            .formatted(TEAMS));
    client.run("CREATE TABLE team (id INT PRIMARY KEY, name VARCHAR(9))");
    client.run("INSERT INTO team SELECT DISTINCT team, CONCAT('team ', team) FROM ticket");
    client.run(
        "CREATE VIEW summary AS SELECT name, (SELECT MAX(title) FROM ticket t WHERE t.team = m.id) latest FROM team m");
    client.run("ANALYZE TABLE ticket, team");
  }

  @AfterAll
  static void stop() throws SQLException {
    client.close();
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT id, (SELECT MAX(title) FROM ticket t WHERE t.team = m.id) FROM team m ORDER BY name; 170
          SELECT id, 1 + (SELECT MAX(title) FROM ticket t WHERE t.team = m.id) FROM team m ORDER BY id; 155
          SELECT id, (SELECT MAX(title) FROM ticket t WHERE t.team = m.id) FROM team m; 155
          SELECT DISTINCT id, (SELECT MAX(title) FROM ticket WHERE team = m.id) FROM team m; 155
          SELECT * FROM summary ORDER BY name; 170
          SELECT UPPER(name), CONCAT(latest, '!') FROM summary ORDER BY name; 170
          SELECT * FROM (SELECT * FROM summary ORDER BY name) d; 270
          SELECT id, title FROM ticket GROUP BY id ORDER BY opened DESC; 6
          SELECT id, COUNT(*) FROM ticket GROUP BY title, id; 6
          SELECT DISTINCT id, title FROM ticket ORDER BY id DESC, title; 6
          SELECT t.id, COUNT(m.id) FROM ticket t LEFT JOIN team m ON m.id = t.team GROUP BY t.id ORDER BY t.opened DESC; 26
          SELECT id FROM ticket ORDER BY opened, id, LENGTH(title); 5
          SELECT id, title FROM ticket ORDER BY (SELECT 1); 5
          SELECT DISTINCT title FROM ticket ORDER BY (SELECT 1); 5
          SELECT id, title FROM ticket ORDER BY NOW(), @unset, opened DESC, 1 + 1; 5
          SELECT id, 'open' AS state FROM ticket ORDER BY state, id DESC; 5
          SELECT title, ROW_NUMBER() OVER () FROM ticket; 5
          SELECT title, ROW_NUMBER() OVER () FROM ticket ORDER BY opened DESC; 5
          SELECT title, ROW_NUMBER() OVER (ORDER BY (SELECT NULL)) FROM ticket; 5
          SELECT title, RANK() OVER w, LEAD(id, 2) OVER w FROM ticket WINDOW w AS (ORDER BY opened); 7
          SELECT SUM(title) OVER (ORDER BY opened) FROM ticket ORDER BY opened; 6
          SELECT SUM(title) OVER (ORDER BY id ROWS BETWEEN 1 PRECEDING AND 3 FOLLOWING) FROM ticket; 8
          SELECT title, COUNT(*) OVER (PARTITION BY team) FROM ticket; 51
          """)
  void aPageCostsOnlyItsOwnRows(String query, long maxExamined) throws SQLException {
    String page = query + " LIMIT 3 OFFSET 2";
    assertThat(client.rows(page)).isEqualTo(client.rows(query).subList(2, 5));
    assertThat(client.rowsExamined(page)).isLessThanOrEqualTo(maxExamined);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE m FROM team m LEFT JOIN ticket t ON t.team = m.id WHERE t.id IS NULL",
        "UPDATE team m LEFT JOIN ticket t ON t.team = m.id SET name = '' WHERE NOT (t.id IS NOT NULL)",
        "SELECT m.id FROM team m LEFT JOIN ticket t ON t.team = m.id WHERE t.team IS NULL",
        "SELECT * FROM ticket t RIGHT JOIN team m ON t.team = m.id WHERE t.id IS NULL",
        "SELECT * FROM team m LEFT JOIN (SELECT id, team, title + 1 FROM ticket) t ON t.team = m.id WHERE t.id IS NULL"
      })
  void anAntiJoinStopsAtTheFirstMatch(String statement) throws SQLException {
    long before = client.status("Polarj_rows_examined");
    client.run(statement);
    assertThat(client.status("Polarj_rows_examined") - before).isEqualTo(2 * TEAMS);
    assertThat(client.rows("EXPLAIN " + statement).getLast()).contains("Not exists");
  }
}
