package io.polarj.server;

import static io.polarj.server.ProxiedCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A VECTOR index on a replica, in the past, and across a switchover. The simulator adds crashes.
 */
@NullMarked
@Tag("heavy")
class VectorClusterTest {
  /** The row with the id 100 x + y has the vector [x, y]. */
  private static final String GRID =
      """
      INSERT INTO near WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < 50)
      SELECT 100 * x.n + y.n, TO_VECTOR(JSON_ARRAY(x.n, y.n)) FROM r x, r y
      """;

  private static final String SEARCH =
      "SELECT GROUP_CONCAT(id ORDER BY id) FROM"
          + " (SELECT id FROM near ORDER BY VEC_DISTANCE(v, TO_VECTOR('[7.1, 9.3]')) LIMIT 3) n";

  private static final String BEFORE = "709,710,809";
  private static final String AFTER = "101,710,809";

  private static boolean isTrained(SqlSession session) throws SQLException {
    return session.run("EXPLAIN FORMAT=TREE " + SEARCH).matches("(?s).*cells: \\d\\d.*");
  }

  @Test
  void everyNodeSearchesItsOwnSnapshot(@TempDir Path data) throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data, 1, false, "");
        SqlSession app = cluster.open("mysql", "")) {
      app.run(
          "SET polarj_read_consistency = 'strict'",
          "SET PERSIST polarj_flashback_window = 3600",
          "CREATE TABLE near (id INT PRIMARY KEY, v VECTOR(2) NOT NULL, VECTOR INDEX (v))",
          GRID);
      try (SqlSession replica =
          SqlSession.open(ProxiedCluster.url("mariadb", cluster.replicaPort(1), ""))) {
        replica.run("SET polarj_read_consistency = 'strict'");
        await().until(() -> isTrained(replica));
        String past = SEARCH.replace("near", "near AS OF TIMESTAMP '%s'");
        past = past.formatted(app.run("/* FORCE_PRIMARY */ SELECT CAST(NOW(6) AS CHAR)"));
        app.run(
            "BEGIN",
            "DELETE FROM near WHERE id = 709",
            "UPDATE near SET v = TO_VECTOR('[7, 9.5]') WHERE id = 101");
        assertThat(replica.run("BEGIN", SEARCH)).isEqualTo(BEFORE);
        app.run("COMMIT");
        assertThat(replica.run(SEARCH)).isEqualTo(BEFORE);
        assertThat(replica.run("COMMIT", SEARCH)).isEqualTo(AFTER);
        app.run("BEGIN", "UPDATE near SET v = TO_VECTOR('[7.1, 9.3]') WHERE id < 200", "ROLLBACK");
        for (SqlSession session : List.of(app, replica)) {
          assertThat(session.run(SEARCH)).isEqualTo(AFTER);
          assertThat(session.run(past)).isEqualTo(BEFORE);
        }
        app.run("ALTER TABLE near DROP INDEX v, ADD VECTOR INDEX (v)");
        assertThat(replica.run(past)).isEqualTo(BEFORE);
      }
      cluster.tool("switchover").done();
      assertThat(isTrained(app)).isTrue();
      assertThat(app.run(SEARCH)).isEqualTo(AFTER);
      assertThat(app.run("CHECK TABLE near")).endsWith("OK");
    }
  }
}
