package io.polarj.sql.exec;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Generates joins whose estimates are wrong. Half of the references of a table go to one key, the
 * filters on that key's row look selective, two columns have changed since ANALYZE, and the columns
 * x, y and z are correlated.
 */
@NullMarked
final class SkewedJoins {
  /** The rows of the tables s0 to s3. The column ri of each references the table si. */
  private static final int[] ROWS = {50, 500, 4000, 16_000};

  private static final List<String> FILTERS =
      List.of(
          "@.code = 1",
          "@.grown = 0",
          "@.shrunk = 0",
          "@.code + 0 < 3",
          "@.x = 1 AND @.y = 1",
          "@.x < 5 AND @.z > 4");

  /** A tree of joins. Each alias but the first is joined with its parent, which is earlier. */
  record Query(
      List<String> tables, List<String> conditions, int[] parents, List<Integer> filtered) {
    String text(String hints) {
      return text(
          "SELECT {hints} COUNT(*), SUM(a0.id + {last}.id) FROM {tables} WHERE {where}", hints);
    }

    String text(String template, String hints) {
      return template
          .replace("{hints}", hints.isEmpty() ? "" : "/*+ " + hints + " */")
          .replace("{last}", "a" + (parents.length - 1))
          .replace("{tables}", String.join(", ", tables))
          .replace("{where}", String.join(" AND ", conditions));
    }

    /** For each filtered table, an order that starts there and reaches the other filters first. */
    List<String> hintedOrders() {
      return filtered.stream().map(this::orderFrom).toList();
    }

    private String orderFrom(int start) {
      Set<Integer> order = new LinkedHashSet<>(pathToRoot(start));
      filtered.forEach(alias -> order.addAll(pathToRoot(alias).reversed()));
      IntStream.range(0, parents.length).forEach(order::add);
      return order.stream().map(alias -> "a" + alias).collect(joining(", ", "JOIN_ORDER(", ")"));
    }

    private List<Integer> pathToRoot(int alias) {
      return IntStream.iterate(alias, at -> at >= 0, at -> parents[at]).boxed().toList();
    }
  }

  private final Random random;

  SkewedJoins(long seed) {
    this.random = new Random(seed);
  }

  static void load(SqlFixture db) {
    createTables().forEach(db::run);
  }

  static List<String> createTables() {
    return createTables(1);
  }

  static List<String> createTables(int scale) {
    List<String> statements = new ArrayList<>(List.of("SET cte_max_recursion_depth = 10000000"));
    for (int table = 0; table < ROWS.length; table++) {
      String references =
          IntStream.range(0, ROWS.length)
              .mapToObj(to -> "IF(i %% 2, 1, 1 + i DIV 2 * 7919 %% %d)".formatted(ROWS[to] * scale))
              .collect(joining(", "));
      Collections.addAll(
          statements,
          """
          CREATE TABLE s%d (id INT PRIMARY KEY, r0 INT, r1 INT, r2 INT, r3 INT, code INT, grown INT,
            shrunk INT, x INT, y INT, z INT, KEY (r1), KEY (r2), KEY (r3), KEY (code))
            STATS_AUTO_RECALC = 0\
          """
              .formatted(table),
          """
          INSERT INTO s%d WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d)
          SELECT i, %s, i, i, 0, i %% 10, i %% 10, IF(i < 4, 9, i %% 10) FROM n\
          """
              .formatted(table, ROWS[table] * scale, references),
          "ANALYZE TABLE s" + table,
          "UPDATE s%d SET grown = IF(id %% 10, 0, id), shrunk = id > 3".formatted(table));
    }
    return statements;
  }

  /**
   * Most joins follow a reference. Those against one multiply the rows, and have a filter that
   * keeps three, so the result stays small.
   */
  Query next(int size) {
    int[] parents = new int[size];
    int[] tableOf = new int[size];
    List<String> tables = new ArrayList<>();
    List<String> conditions = new ArrayList<>();
    List<Integer> filtered = new ArrayList<>();
    int reversed = 0;
    for (int i = 0; i < size; i++) {
      parents[i] = i == 0 ? -1 : random.nextInt(i);
      tableOf[i] = i == 0 ? ROWS.length - 1 : random.nextInt(ROWS.length);
      tables.add("s" + tableOf[i] + " a" + i);
      String filter = "";
      if (i > 0 && reversed < 2 && random.nextInt(5) == 0) {
        reversed++;
        conditions.add("a%d.r%d = a%d.id".formatted(i, tableOf[parents[i]], parents[i]));
        filter = "@.shrunk = 0";
      } else if (i > 0) {
        conditions.add("a%d.r%d = a%d.id".formatted(parents[i], tableOf[i], i));
        filter =
            i == 1 || random.nextInt(size) < 2 ? FILTERS.get(random.nextInt(FILTERS.size())) : "";
      }
      if (!filter.isEmpty()) {
        conditions.add(filter.replace("@", "a" + i));
        filtered.add(i);
      }
    }
    Collections.shuffle(tables, random);
    Collections.shuffle(conditions, random);
    return new Query(tables, conditions, parents, filtered);
  }
}
