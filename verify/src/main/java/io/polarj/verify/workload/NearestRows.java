package io.polarj.verify.workload;

import io.polarj.engine.api.NearestQuery;
import io.polarj.platform.random.RandomStream;
import io.polarj.testbed.site.SqlPort;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Clients that move and delete the rows of a table with a VECTOR index, and search it by strict
 * reads. The table begins untrained and large enough for the primary to retrain it.
 */
@NullMarked
final class NearestRows implements ClientGroup {
  private static final int CLIENTS = 2;
  private static final int SLOWDOWN = 3;
  private static final int ROWS = 3000;
  private static final int COORDINATES = 1_000_000;

  private final String engine;
  private final RandomStream seed;

  NearestRows(String engine, RandomStream seed) {
    this.engine = engine;
    this.seed = seed;
  }

  @Override
  public void start(SqlPort port, Starter starter) {
    port.execute(
        "CREATE TABLE IF NOT EXISTS trial.near (id INT PRIMARY KEY, v VECTOR(3) NOT NULL,"
            + " VECTOR INDEX v (v)) ENGINE = "
            + engine);
    port.execute(
        """
        INSERT IGNORE INTO trial.near
        WITH RECURSIVE r (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM r WHERE n < 99),
          ids (id) AS (SELECT 100 * a.n + b.n FROM r a, r b WHERE a.n < %1$d / 100)
        SELECT id, TO_VECTOR(JSON_ARRAY(CRC32(id) %% %2$d, CRC32(-id) %% %2$d, CRC32(id / 7) %% %2$d))
        FROM ids
        """
            .formatted(ROWS, COORDINATES));
    for (int i = 0; i < CLIENTS; i++) {
      int client = i;
      RandomStream random = seed.split("client " + i);
      starter.start(
          "nearest rows",
          SLOWDOWN,
          statement -> {
            statement.execute("SET polarj_read_consistency = 'strict', lock_wait_timeout = 1");
            return () -> operate(statement, client, random);
          });
    }
  }

  private static void operate(Statement statement, int client, RandomStream random)
      throws SQLException {
    String vector =
        "TO_VECTOR('[%d, %d, %d]')"
            .formatted(
                random.nextInt(COORDINATES),
                random.nextInt(COORDINATES),
                random.nextInt(COORDINATES));
    switch (random.nextInt(40)) {
      case 0 -> rebuildIfTrained(statement, vector);
      case 1, 2 -> compareWithScan(statement, vector);
      default -> move(statement, CLIENTS * random.nextInt(ROWS / CLIENTS) + client, vector, random);
    }
  }

  /** The first training is left to the primary's background job. */
  private static void rebuildIfTrained(Statement statement, String vector) throws SQLException {
    String explain =
        "EXPLAIN FORMAT=TREE SELECT id FROM trial.near ORDER BY VEC_DISTANCE(v, %s) LIMIT 1"
            .formatted(vector);
    try (ResultSet plan = statement.executeQuery(explain)) {
      if (plan.next() && plan.getString(1).contains("(cells: 1)")) {
        return;
      }
    }
    statement.execute("ALTER TABLE trial.near DROP INDEX v, ADD VECTOR INDEX v (v)");
  }

  private static void move(Statement statement, int id, String vector, RandomStream random)
      throws SQLException {
    String search =
        "SELECT id, VEC_DISTANCE(v, %s) d FROM trial.near HAVING d <= 0 ORDER BY d LIMIT 2"
            .formatted(vector);
    boolean commits = random.chance(0.7);
    statement.execute("BEGIN");
    statement.execute("REPLACE INTO trial.near VALUES (%d, %s)".formatted(id, vector));
    Anomaly.requireEqual("the search for an own row", ids(statement, search), List.of(id));
    statement.execute(commits ? "COMMIT" : "ROLLBACK");
    Anomaly.requireEqual(
        "the search after " + (commits ? "a commit" : "a rollback"),
        ids(statement, search),
        commits ? List.of(id) : List.of());
    if (random.chance(0.2)) {
      statement.execute("DELETE FROM trial.near WHERE id = " + id);
      Anomaly.requireEqual("the search for a deleted row", ids(statement, search), List.of());
    }
  }

  private static void compareWithScan(Statement statement, String vector) throws SQLException {
    String query = "SELECT %s id FROM trial.near %s ORDER BY VEC_DISTANCE(v, %s), id LIMIT 5";
    String exact = "/*+ SET_VAR(polarj_vector_search_effort = " + NearestQuery.MAX_EFFORT + ") */";
    statement.execute("START TRANSACTION READ ONLY");
    List<Integer> scanned = ids(statement, query.formatted("", "IGNORE INDEX (v)", vector));
    List<Integer> searched = ids(statement, query.formatted(exact, "", vector));
    statement.execute("COMMIT");
    Anomaly.requireEqual("a search of all cells", searched, scanned);
  }

  private static List<Integer> ids(Statement statement, String query) throws SQLException {
    List<Integer> ids = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        ids.add(rows.getInt(1));
      }
    }
    return ids;
  }
}
