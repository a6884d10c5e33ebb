package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generated joins on skewed tables with stale statistics: no form of a query gets a cross product,
 * and none reads the tables many times.
 */
@Tag("slow")
@NullMarked
final class WrongEstimatesTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int QUERIES = Integer.getInteger("polarj.rounds", 25);
  private static final int TABLES = 4;
  private static final int ROWS = 300;

  private final Random random = new Random(SEED);

  @Test
  void noFormOfAKeyedJoinHasACrossProduct(@TempDir Path directory) throws IOException {
    try (Engine engine =
        StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small())) {
      SqlFixture db = new SqlFixture(engine);
      IntStream.range(0, TABLES).forEach(table -> load(db, table));
      for (int i = 0; i < QUERIES; i++) {
        List<String> tables = new ArrayList<>();
        List<String> conditions = new ArrayList<>();
        generate(tables, conditions);
        Set<String> answers = new HashSet<>();
        for (String mode : List.of("OFF", "FORCED", "OFF", "FORCED")) {
          Collections.shuffle(tables, random);
          Collections.shuffle(conditions, random);
          String query =
              "SELECT COUNT(*) FROM "
                  + String.join(", ", tables)
                  + " WHERE "
                  + String.join(" AND ", conditions);
          db.run("SET polarj_batch_execution = " + mode);
          assertThat(db.query("EXPLAIN FORMAT=TREE " + query))
              .as("seed %d: %s", SEED, query)
              .doesNotContain("nested loop join", "without a key");
          long before = examined(db);
          answers.add(db.query(query));
          assertThat(examined(db) - before)
              .as("seed %d: %s", SEED, query)
              .isLessThan(4L * tables.size() * ROWS);
        }
        assertThat(answers).as("seed %d: %s", SEED, conditions).hasSize(1);
      }
    }
  }

  /** After ANALYZE, most rows get a {@code state} that the statistics have never seen. */
  private void load(SqlFixture db, int table) {
    String name = "t" + table;
    db.runAll(
        "CREATE TABLE %s (id INT PRIMARY KEY, k INT, s VARCHAR(9), state INT %s) STATS_AUTO_RECALC = 0"
            .formatted(name, table % 2 == 0 ? "" : ", KEY (state)"),
        "INSERT INTO %s WITH RECURSIVE r (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r WHERE i < %d) SELECT i, i * 7 %% %2$d, i * 11 %% %2$d, i FROM r"
            .formatted(name, ROWS),
        "ANALYZE TABLE " + name,
        "UPDATE " + name + " SET state = 0 WHERE id % 10 > 0");
  }

  /** A tree of one-to-one joins, whose inputs each seem to have about one row. */
  private void generate(List<String> tables, List<String> conditions) {
    for (int i = 0, count = 3 + random.nextInt(3); i < count; i++) {
      String table = "t" + random.nextInt(TABLES);
      String grouped = "(SELECT id, k, s, MAX(state) state FROM " + table + " GROUP BY id, k, s)";
      tables.add((random.nextInt(4) == 0 ? grouped : table) + " a" + i);
      if (random.nextInt(4) > 0) {
        conditions.add("a" + i + (random.nextBoolean() ? ".state = 0" : ".state + 0 = 0"));
      }
      if (i > 0) {
        String key = List.of("id", "k", "s").get(random.nextInt(3));
        conditions.add("a%d.%s = a%d.%2$s".formatted(random.nextInt(i), key, i));
      }
    }
  }

  private static long examined(SqlFixture db) {
    return Long.parseLong(
        db.query("SHOW SESSION STATUS LIKE 'Polarj_rows_examined'").split("\\|", 2)[1]);
  }
}
