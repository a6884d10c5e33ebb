package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.sql.error.SqlException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generated correlated aggregates without an index read their table a few times, and not once per
 * outer row. The oracle for their rows, warnings and errors is the same subquery with FOR SHARE,
 * which runs for each outer row.
 */
@Tag("slow")
@NullMarked
final class CorrelatedAggregatesTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int QUERIES = Integer.getInteger("polarj.rounds", 40);
  private static final int ROWS = 600;
  private static final int OUTER_ROWS = 40;

  /** The first outer rows run their own scans, until the groups would have cost less. */
  private static final int MAX_SCANS = OUTER_ROWS / 2;

  private final Random random = new Random(SEED);

  @Test
  void generatedSubQueriesAgreeWithARunPerOuterRow(@TempDir Path directory) throws IOException {
    try (Engine engine =
        StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small())) {
      SqlFixture db = new SqlFixture(engine);
      load(db);
      List<String> faults = new ArrayList<>();
      for (int i = 0; i < QUERIES; i++) {
        faults.addAll(check(db, query(), "DEFAULT", "DEFAULT", "3000"));
      }
      for (int i = 0; i < QUERIES / 8; i++) {
        faults.addAll(check(db, queryWithJoin(), "DEFAULT", "DEFAULT", "3000"));
      }
      // A repeated key warns once, if there is memory to keep its result.
      db.run("INSERT INTO o SELECT id + " + OUTER_ROWS + ", k, name FROM o");
      for (int i = 0; i < QUERIES / 2; i++) {
        faults.addAll(check(db, query(), "DEFAULT"));
      }
      assertThat(String.join("\n", faults)).as("seed %d", SEED).isEmpty();
    }
  }

  /** Some keys occur only in the outer table, and others only in the inner one. */
  private void load(SqlFixture db) {
    db.runAll(
        "CREATE TABLE o (id INT PRIMARY KEY, k INT, name VARCHAR(9))",
        "CREATE TABLE s (id INT PRIMARY KEY, k INT, name VARCHAR(9), v DECIMAL(7, 2), code VARCHAR(9))",
        "INSERT INTO o VALUES "
            + rows(OUTER_ROWS, id -> id == 30 ? "NULL, NULL" : id + ", 'n" + id + "'"),
        "INSERT INTO s VALUES " + rows(ROWS, _ -> innerRow()),
        "CREATE TABLE p (n INT PRIMARY KEY) SELECT id n FROM s",
        "ANALYZE TABLE o, s, p");
  }

  private static String rows(int count, IntFunction<String> values) {
    return IntStream.range(0, count)
        .mapToObj(id -> "(" + id + ", " + values.apply(id) + ")")
        .collect(Collectors.joining(", "));
  }

  private String innerRow() {
    int key = random.nextInt(2 * OUTER_ROWS);
    key += key % 7 == 0 ? 1 : 0;
    return Stream.of(
            "" + key,
            "'" + oneOf("n", "N") + key + "'",
            random.nextInt(10_000) + " / 100",
            "'" + random.nextInt(9) + (random.nextInt(60) == 0 ? "x'" : "'"))
        .map(value -> random.nextInt(15) == 0 ? "NULL" : value)
        .collect(Collectors.joining(", "));
  }

  /** The locking clause takes the place of the {@code #}. */
  private String query() {
    List<String> conditions = new ArrayList<>();
    for (int keys = random.nextInt(4) == 0 ? 2 : 1; keys > 0; keys--) {
      conditions.add(
          oneOf("s.k ? o.k", "o.k ? s.k", "s.name ? o.name", "s.k + 0 DIV " + divisor() + " ? o.k")
              .replace("?", oneOf("=", "=", "<=>")));
    }
    for (int others = random.nextInt(3); others > 0; others--) {
      conditions.add(oneOf(value() + " > 0", value() + " < 50", "v > 20", "code <> '3'"));
    }
    Collections.shuffle(conditions, random);
    String result =
        oneOf(aggregate(), aggregate(), aggregate() + " + " + aggregate(), "9 / " + aggregate());
    return oneOf("SELECT id, (%s) FROM o", "SELECT COUNT(*), SUM(id) FROM o WHERE (%s) > 3")
        .formatted("SELECT " + result + " FROM s WHERE " + String.join(" AND ", conditions) + "#");
  }

  /** The join finds a partner for each row, so that its order decides no warning. */
  private String queryWithJoin() {
    return "SELECT id, (SELECT %s FROM s, p WHERE s.k %s o.k AND p.n = s.id MOD 3 AND %s > 0#) FROM o"
        .formatted(aggregate(), oneOf("=", "<=>"), value());
  }

  private String aggregate() {
    return oneOf(
            "SUM(?)",
            "AVG(?)",
            "MIN(?)",
            "MAX(?)",
            "COUNT(?)",
            "COUNT(*)",
            "COUNT(DISTINCT ?)",
            "STDDEV(?)")
        .replace("?", value());
  }

  /** Most of these warn or fail for a few rows. */
  private String value() {
    return oneOf(
        "v",
        "v * 2",
        "v / " + divisor(),
        "700 DIV " + divisor(),
        "code + 0",
        "IF(" + divisor() + ", 1, 9223372036854775807) + 1");
  }

  private String divisor() {
    return "(s.id - " + random.nextInt(ROWS) + ")";
  }

  private String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private List<String> check(SqlFixture db, String template, String... workMemories) {
    db.run("SET polarj_batch_execution = OFF, polarj_work_memory = DEFAULT");
    String expected = answer(db, template.replace("#", " FOR SHARE"));
    String query = template.replace("#", "");
    List<String> faults = new ArrayList<>();
    for (String mode : List.of("OFF", "FORCED")) {
      String settings =
          "SET polarj_batch_execution = %s, polarj_work_memory = %s"
              .formatted(mode, oneOf(workMemories));
      db.run(settings);
      long before = examined(db);
      String actual = answer(db, query);
      long scans = (examined(db) - before) / ROWS;
      if (!actual.equals(expected)) {
        faults.add(
            "%s; %s%n  expected %s%n  actual   %s".formatted(settings, query, expected, actual));
      } else if (scans > MAX_SCANS) {
        faults.add("%s; %s: %d scans".formatted(settings, query, scans));
      }
    }
    return faults;
  }

  private static String answer(SqlFixture db, String query) {
    try {
      String rows = db.query(query);
      Map<String, Integer> warnings = new TreeMap<>();
      db.session
          .warnings()
          .entries()
          .forEach(each -> warnings.merge(each.message(), 1, Integer::sum));
      return db.session.warnings().count() + " warnings " + warnings + " " + rows;
    } catch (SqlException e) {
      return "error " + e.code() + " " + e.getMessage();
    }
  }

  private static long examined(SqlFixture db) {
    return Long.parseLong(
        db.query("SHOW SESSION STATUS LIKE 'Polarj_rows_examined'").split("\\|", 2)[1]);
  }
}
