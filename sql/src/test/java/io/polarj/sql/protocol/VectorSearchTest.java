package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.codec.vector.FloatVectors;
import io.polarj.engine.schema.Centroids;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches of VECTOR indexes. The oracle is the same query without the index. */
@NullMarked
class VectorSearchTest {
  private static final int DIMENSIONS = 24;
  private static final int TOPICS = 40;
  private static final int ROWS_PER_INSERT = 500;
  private static final int QUERIES = 30;
  private static final String APPROXIMATE = "Approximate vector search";

  private final Random random = new Random(Long.getLong("polarj.seed", 1));
  @AutoClose private final ServerFixture server;
  @AutoClose private final SqlClient sql;
  private String metric = "EUCLIDEAN";
  private int rows;

  /** The vectors gather around the topics from this one on. */
  private int firstTopic;

  VectorSearchTest(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory);
    sql = new SqlClient(server.port(), "root");
  }

  private void create(String engine) throws SQLException {
    sql.run(
        """
        CREATE TABLE t (id INT PRIMARY KEY, tenant INT, kind INT, v VECTOR(%d) NOT NULL,
          KEY (tenant), VECTOR INDEX (v) DISTANCE = %s) ENGINE = %s
        """
            .formatted(DIMENSIONS, metric, engine));
  }

  /** Like embeddings, these form overlapping clusters. Every hundred topics lie elsewhere. */
  private String vector() {
    Random topic = new Random(7919L * (firstTopic + random.nextInt(TOPICS)));
    float[] components = new float[DIMENSIONS];
    for (int i = 0; i < DIMENSIONS; i++) {
      components[i] = (float) (topic.nextGaussian() + 0.6 * random.nextGaussian());
    }
    components[0] += firstTopic / 2f;
    return "x'" + HexFormat.of().formatHex(FloatVectors.encode(components)) + "'";
  }

  private void growTo(int count) throws SQLException {
    while (rows < count) {
      StringJoiner values = new StringJoiner(",", "INSERT INTO t VALUES ", "");
      for (int end = Math.min(count, rows + ROWS_PER_INSERT); rows < end; rows++) {
        values.add("(%d, %d, %d, %s)".formatted(rows, rows % 200, rows % 199, vector()));
      }
      sql.run(values.toString());
    }
  }

  private int retrain() {
    return server.engine.jobs().vectorRetrainer().runOnce();
  }

  private Centroids centroids() {
    return server
        .engine
        .catalog()
        .table("test", "t")
        .indexes()
        .getLast()
        .options()
        .vector()
        .centroids();
  }

  private String search(String vector, String condition, int limit) {
    return "SELECT id FROM t WHERE %s ORDER BY DISTANCE(v, %s, '%s'), id LIMIT %d"
        .formatted(condition, vector, metric, limit);
  }

  private static String exact(String search) {
    return search.replace("FROM t", "FROM t IGNORE INDEX (v)");
  }

  /** Also demands as many rows as the oracle has. */
  private double recall(String condition) throws SQLException {
    double found = 0;
    double wanted = 0;
    for (int i = 0; i < QUERIES; i++) {
      String search = search(vector(), condition, 10);
      List<String> nearest = sql.rows(exact(search));
      List<String> answer = sql.rows(search);
      assertThat(answer).hasSameSizeAs(nearest).doesNotHaveDuplicates();
      found += answer.stream().filter(nearest::contains).count();
      wanted += nearest.size();
    }
    return found / wanted;
  }

  /** The rows that the engine reads for an average search. */
  private long rowsRead(String search) throws SQLException {
    String status =
        "SELECT variable_value FROM performance_schema.global_status WHERE variable_name = 'Innodb_rows_read'";
    long before = Long.parseLong(sql.row(status));
    for (int i = 0; i < QUERIES; i++) {
      sql.run(search.replace("@q", vector()));
    }
    return (Long.parseLong(sql.row(status)) - before) / QUERIES;
  }

  private String plan(String query) throws SQLException {
    return sql.row("EXPLAIN FORMAT=TREE " + query);
  }

  @Test
  void anIndexKeepsItsRecallAndItsCostWhileItsTableGrowsAThousandfoldAndDrifts()
      throws SQLException {
    create("InnoDB");
    int retrainings = 0;
    for (int size : new int[] {30, 300, 1500, 3000, 6000, 30_000}) {
      firstTopic += 5;
      growTo(size);
      assertThat(recall("TRUE")).as("%d rows", size).isGreaterThan(0.95);
      retrainings += retrain();
      assertThat(recall("TRUE")).as("%d rows, after any retraining", size).isGreaterThan(0.95);
      if (retrainings > 0) {
        assertThat(rowsRead(search("@q", "TRUE", 10))).as("%d rows", size).isLessThan(200);
      }
    }
    assertThat(retrainings).isEqualTo(2);

    firstTopic = 1000;
    growTo(36_000);
    assertThat(recall("TRUE")).isGreaterThan(0.95);
    assertThat(retrain()).as("the new rows share a few cells").isEqualTo(1);
    assertThat(recall("TRUE")).isGreaterThan(0.95);
    growTo(36_100);
    assertThat(retrain()).isZero();
    assertThat(server.engine.diagnostics().check()).isEmpty();
  }

  @Test
  void equalVectorsAreRetrainedOnlyWhenTheirNumberGrows() throws SQLException {
    create("InnoDB");
    growTo(3000);
    sql.run("UPDATE t SET v = " + vector());
    server.engine.diagnostics().purgeNow();
    assertThat(retrain()).isEqualTo(1);
    sql.run("DELETE FROM t WHERE id = 0");
    assertThat(retrain()).isZero();
    assertThat(sql.rows(search(vector(), "TRUE", 5))).hasSize(5);
  }

  @ParameterizedTest
  @CsvSource({"EUCLIDEAN, InnoDB", "COSINE, XENGINE", "DOT, InnoDB"})
  void filteredSearchesReturnEnoughRows(String distance, String engine) throws SQLException {
    metric = distance;
    create(engine);
    growTo(4000);
    assertThat(retrain()).isEqualTo(1);
    sql.run("ANALYZE TABLE t", "SET polarj_batch_execution = OFF");
    for (String filter : List.of("TRUE", "kind < 20", "kind = 7", "kind = 7 AND id % 4 = 0")) {
      assertThat(plan(search(vector(), filter, 10))).contains(APPROXIMATE);
      assertThat(recall(filter)).as(filter).isGreaterThan(0.95);
    }
    assertThat(plan(search(vector(), "tenant = 7", 10))).contains("using tenant");
    assertThat(plan(search(vector(), "tenant > 7", 10))).contains(APPROXIMATE);
  }

  @ParameterizedTest
  @CsvSource({"EUCLIDEAN, XENGINE", "COSINE, InnoDB", "DOT, InnoDB"})
  void searchesOfAllCellsEqualScansInEverySnapshot(String distance, String engine)
      throws SQLException {
    metric = distance;
    create(engine);
    growTo(1100);
    sql.run("OPTIMIZE TABLE t");
    assertThat(centroids().cells()).isGreaterThan(10);
    try (SqlClient reader = new SqlClient(server.port(), "root")) {
      for (SqlClient session : List.of(sql, reader)) {
        session.run("SET polarj_vector_search_effort = 1000, autocommit = OFF");
      }
      for (int step = 0; step < 150; step++) {
        String vector = vector();
        String some = "id %% 50 = %d".formatted(random.nextInt(50));
        switch (random.nextInt(10)) {
          case 0, 1 -> sql.run("UPDATE t SET v = " + vector + " WHERE " + some + " LIMIT 5");
          case 2 ->
              sql.run(
                  "UPDATE t SET id = id + 5000 * "
                      + (step + 1)
                      + " WHERE "
                      + some
                      + " AND id < 5000");
          case 3 -> sql.run(search(vector, "TRUE", 3).replace("SELECT id", "DELETE"));
          case 4, 5 ->
              sql.run(
                  "REPLACE INTO t VALUES (%d, 0, 0, %s)".formatted(random.nextInt(1200), vector));
          case 6 -> sql.run("UPDATE t SET kind = kind + 1 WHERE " + some);
          case 7 -> sql.run("COMMIT");
          case 8 -> sql.run("ROLLBACK");
          default -> reader.run("COMMIT");
        }
        String search =
            search(vector, step % 3 == 0 ? "kind < 30" : "TRUE", 1 + random.nextInt(20));
        for (SqlClient session : List.of(sql, reader)) {
          assertThat(session.rows(search)).isEqualTo(session.rows(exact(search)));
        }
      }
    }
    sql.run("COMMIT");
    assertThat(sql.row("CHECK TABLE t")).endsWith("OK");
    assertThat(server.engine.diagnostics().check()).isEmpty();
  }

  @Test
  void aRowIsFoundByItsOwnVectorAtTheLowestEffort() throws SQLException {
    create("InnoDB");
    growTo(3000);
    assertThat(retrain()).isEqualTo(1);
    sql.run("SET polarj_vector_search_effort = 1");
    for (int id = 3000; id < 3200; id++) {
      String vector = vector();
      sql.run("INSERT INTO t VALUES (%d, 0, 0, %s)".formatted(id, vector));
      assertThat(sql.row(search(vector, "TRUE", 1))).isEqualTo("" + id);
    }
    long least = rowsRead(search("@q", "TRUE", 10));
    sql.run("SET polarj_vector_search_effort = 500");
    assertThat(rowsRead(search("@q", "TRUE", 10))).isGreaterThan(least);
  }

  @Test
  void aSnapshotFromBeforeARetrainingStillSeesItsRows() throws SQLException {
    create("InnoDB");
    growTo(2500);
    String search = search(vector(), "TRUE", 10);
    List<String> before = sql.rows(exact(search));
    try (SqlClient reader = new SqlClient(server.port(), "root")) {
      reader.run("START TRANSACTION WITH CONSISTENT SNAPSHOT");
      sql.run("DELETE FROM t WHERE id IN (" + String.join(",", before) + ")");
      assertThat(retrain()).isEqualTo(1);
      assertThat(reader.rows(search)).isEqualTo(before);
    }
    assertThat(sql.rows(search)).hasSize(10).doesNotContainAnyElementsOf(before);
  }

  @Test
  void ddlKeepsTheCentroidsOnlyWithTheirRows() throws SQLException {
    create("InnoDB");
    growTo(1500);
    sql.run("ALTER TABLE t DROP INDEX v, ADD VECTOR INDEX v (v)");
    Centroids trained = centroids();
    assertThat(trained.cells()).isGreaterThan(10);
    sql.run("ALTER TABLE t ADD c INT FIRST, RENAME COLUMN v TO w", "ALTER TABLE t ADD KEY (c)");
    assertThat(server.engine.catalog().table("test", "t").indexes())
        .anyMatch(index -> index.options().vector().centroids().equals(trained));
    assertThat(server.engine.diagnostics().check()).isEmpty();
    sql.run("TRUNCATE t");
    assertThat(server.engine.catalog().table("test", "t").indexes())
        .allMatch(index -> index.options().vector().centroids().equals(Centroids.NONE));
  }

  @Test
  void theUsualFormsOfASearchUseTheIndexAndStopAtTheirBound() throws SQLException {
    create("InnoDB");
    growTo(3000);
    assertThat(retrain()).isEqualTo(1);
    sql.run("SET @q = " + vector(), "CREATE VIEW w AS SELECT id, v AS embedding FROM t");
    for (String query :
        """
        SELECT id FROM t ORDER BY VEC_DISTANCE(v, @q) LIMIT 2, 3
        SELECT id FROM t FORCE INDEX (v) ORDER BY VEC_DISTANCE_EUCLIDEAN(@q, v), kind LIMIT 5
        SELECT id FROM w ORDER BY 1 - VEC_DISTANCE(embedding, @q) DESC LIMIT 5
        SELECT id FROM t ORDER BY -2 * VEC_DISTANCE(v, (SELECT v FROM t u WHERE id = 9)) DESC LIMIT 5
        SELECT id, VEC_DISTANCE(v, @q) d FROM t HAVING d < 0.1 ORDER BY d LIMIT 5
        SELECT * FROM (SELECT id, VEC_DISTANCE(v, @q) d FROM t) x WHERE 3.5 > d ORDER BY d LIMIT 5
        SELECT * FROM (SELECT id, (2 - VEC_DISTANCE(v, @q)) / 2 s FROM t) x WHERE s >= 0.9 ORDER BY s DESC LIMIT 5
        SELECT id, VEC_DISTANCE(v, @q) d FROM t HAVING d > 4 ORDER BY d LIMIT 5
        SELECT n.id FROM t o, LATERAL (SELECT id FROM t ORDER BY VEC_DISTANCE(v, o.v) LIMIT 2) n WHERE o.id = 3
        """
            .lines()
            .toList()) {
      sql.run("SET polarj_vector_search_effort = DEFAULT");
      assertThat(plan(query)).as(query).contains(APPROXIMATE);
      assertThat(rowsRead(query)).as(query).isLessThan(200);
      sql.run("SET polarj_vector_search_effort = 1000");
      List<String> searched = sql.rows(query);
      sql.run("ALTER TABLE t ALTER INDEX v INVISIBLE");
      assertThat(sql.rows(query.replace("FORCE INDEX (v)", ""))).as(query).isEqualTo(searched);
      sql.run("ALTER TABLE t ALTER INDEX v VISIBLE");
    }
    assertThat(sql.row("EXPLAIN " + search("@q", "TRUE", 1))).contains("Using approximate");
  }

  @Test
  void otherStatementsAreExact() throws SQLException {
    create("InnoDB");
    growTo(100);
    sql.run("SET @q = " + vector());
    for (String statement :
        """
        SELECT id FROM t ORDER BY VEC_DISTANCE(v, @q)
        SELECT id FROM t ORDER BY VEC_DISTANCE(v, @q) DESC LIMIT 5
        SELECT id FROM t ORDER BY 1 / VEC_DISTANCE(v, @q) LIMIT 5
        SELECT id FROM t ORDER BY VEC_DISTANCE(v, @q) + kind LIMIT 5
        SELECT id FROM t ORDER BY kind, VEC_DISTANCE(v, @q) LIMIT 5
        SELECT id FROM t ORDER BY VEC_DISTANCE_COSINE(v, @q) LIMIT 5
        SELECT id FROM t ORDER BY VEC_DISTANCE(v, v) LIMIT 5
        SELECT id FROM t ORDER BY VEC_DISTANCE(v, @q) LIMIT 100000
        SELECT id FROM t IGNORE INDEX (v) ORDER BY VEC_DISTANCE(v, @q) LIMIT 5
        SELECT id FROM t ORDER BY VEC_DISTANCE(v, @q) LIMIT 5 FOR SHARE
        SELECT SQL_CALC_FOUND_ROWS id FROM t ORDER BY VEC_DISTANCE(v, @q) LIMIT 5
        SELECT COUNT(*) OVER () FROM t ORDER BY VEC_DISTANCE(v, @q) LIMIT 5
        DELETE FROM t ORDER BY VEC_DISTANCE(v, @q) LIMIT 5
        """
            .lines()
            .toList()) {
      assertThat(plan(statement)).as(statement).doesNotContain(APPROXIMATE);
    }
  }

  @Test
  void batchesComputeTheSameDistancesAndErrorsAsRows() throws SQLException {
    sql.run("CREATE TABLE t (id INT PRIMARY KEY, tenant INT, kind INT, v VECTOR(30))");
    growTo(3000);
    sql.run("UPDATE t SET v = NULL WHERE kind = 5");
    for (String each : List.of("EUCLIDEAN", "COSINE", "DOT")) {
      String query =
          "SELECT id, DISTANCE(v, %s, '%s') d FROM t ORDER BY d, id LIMIT 40"
              .formatted(vector(), each);
      sql.run("SET polarj_batch_execution = OFF");
      List<String> byRows = sql.rows(query);
      sql.run("SET polarj_batch_execution = FORCED");
      assertThat(plan(query)).contains("Column scan");
      assertThat(sql.rows(query)).isEqualTo(byRows);
    }
    sql.run("UPDATE t SET v = TO_VECTOR('[1]') WHERE id = 2000");
    assertThat(sql.error(search(vector(), "TRUE", 5))).isEqualTo(1210);
  }
}
