package io.polarj.sql.exec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates joins and subqueries over tables with NULLs, duplicates and mixed collations. Results
 * have only integer columns, so they do not depend on which of several equal strings is chosen.
 */
final class JoinGenerator {
  /**
   * A query. Its text has placeholders for the hints of the outer query and of the subqueries.
   *
   * @param orderColumns how many leading columns ORDER BY covers
   * @param limit 0 without LIMIT
   */
  record Query(String template, List<String> aliases, int orderColumns, int limit) {
    String withHints(String outer, String subQueries) {
      return withoutLimit(outer, subQueries) + (limit == 0 ? "" : " LIMIT " + limit);
    }

    String withoutLimit(String outer, String subQueries) {
      return template.replace("{outer}", comment(outer)).replace("{inner}", comment(subQueries));
    }

    private static String comment(String hints) {
      return hints.isEmpty() ? "" : "/*+ " + hints + " */";
    }
  }

  private static final Map<String, Integer> ROWS = Map.of("large", 300, "medium", 40, "small", 6);
  private static final List<String> TABLES = List.of("large", "medium", "small");

  private final Random random;
  private int aliasCount;

  JoinGenerator(long seed) {
    this.random = new Random(seed);
  }

  List<String> createTables() {
    List<String> statements = new ArrayList<>();
    for (String table : TABLES) {
      statements.add(
          """
          CREATE TABLE %s (id INT PRIMARY KEY, k INT, n INT, u BIGINT UNSIGNED,
            ci VARCHAR(4) COLLATE utf8mb4_0900_ai_ci, cs VARCHAR(4) COLLATE utf8mb4_bin,
            UNIQUE (u), KEY (k, ci), KEY (ci), KEY (cs))\
          """
              .formatted(table));
      statements.add(
          IntStream.range(0, ROWS.get(table))
              .mapToObj(this::row)
              .collect(Collectors.joining(", ", "INSERT INTO " + table + " VALUES ", "")));
      statements.add("ANALYZE TABLE " + table);
    }
    return statements;
  }

  private String row(int id) {
    return "(%d, %s, %s, %s, %s, %s)"
        .formatted(
            id,
            orNull(random.nextInt(50)),
            orNull(random.nextInt(20)),
            orNull(id * 2),
            orNull(text()),
            orNull(text()));
  }

  private String text() {
    return "'" + pick("a", "A", "á", "b", "B", "c", "d") + random.nextInt(6) + "'";
  }

  private Object orNull(Object value) {
    return random.nextInt(8) == 0 ? "NULL" : value;
  }

  private String pick(String... choices) {
    return pick(List.of(choices));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  Query next() {
    aliasCount = 0;
    List<String> aliases = new ArrayList<>();
    String from = from(1 + random.nextInt(4), aliases);
    List<String> where = new ArrayList<>(List.of("TRUE"));
    for (int i = random.nextInt(3); i > 0; i--) {
      where.add(random.nextBoolean() ? filter(aliases) : subQuery(aliases, 1));
    }
    if (random.nextInt(6) == 0) {
      where.add(number(List.of(aliases.getLast())) + " IS NULL");
    }
    String first = number(aliases);
    String second = number(aliases);
    String select =
        switch (random.nextInt(9)) {
          case 0 -> "DISTINCT %s, %s %%s".formatted(first, second);
          case 1 -> "%s, %s, COUNT(*) %%s GROUP BY 1, 2".formatted(first, second);
          case 2 -> "%s, COUNT(%s) %%s GROUP BY 1".formatted(first, second);
          case 3 -> "%s, %s %%s".formatted(first, subQuery(aliases, 1));
          case 4 ->
              "%1$s.k, %1$s.id, COUNT(%2$s) %%s GROUP BY %1$s.id"
                  .formatted(aliases.getFirst(), second);
          case 5 -> "%s, %s %%s".formatted(pick("7", "(SELECT 1)"), first);
          case 6 ->
              "%1$s, %2$s OVER (%3$s BY %1$s) %%s"
                  .formatted(
                      first, pick("RANK()", "SUM(" + second + ")"), pick("ORDER", "PARTITION"));
          default -> "%s, %s, %s.id %%s".formatted(first, second, aliases.getLast());
        };
    int orderColumns = random.nextInt(3);
    String direction = pick("", " DESC");
    String order =
        List.of("", " ORDER BY 1" + direction, " ORDER BY 1%1$s, 2%1$s".formatted(direction))
            .get(orderColumns);
    String body = select.formatted("FROM " + from + " WHERE " + String.join(" AND ", where));
    int limit = random.nextBoolean() ? 0 : 1 + random.nextInt(6);
    return new Query("SELECT {outer} " + body + order, aliases, orderColumns, limit);
  }

  private String from(int tables, List<String> aliases) {
    if (tables == 1) {
      String alias = "t" + aliasCount++;
      aliases.add(alias);
      String table = aliasCount > 2 ? pick("medium", "small") : pick(TABLES);
      return pick(
                  "%s",
                  "%s",
                  "%s",
                  "%s",
                  "(SELECT * FROM %s WHERE n > 3)",
                  "(SELECT id, k, COALESCE(n, 0) AS n, u, ci, cs FROM %s)")
              .formatted(table)
          + " "
          + alias;
    }
    List<String> left = new ArrayList<>();
    List<String> right = new ArrayList<>();
    int rightTables = random.nextInt(3) == 0 ? 1 + random.nextInt(tables - 1) : 1;
    String leftText = from(tables - rightTables, left);
    String rightText = from(rightTables, right);
    aliases.addAll(left);
    aliases.addAll(right);
    String extra =
        switch (random.nextInt(8)) {
          case 0 -> " AND " + filter(left);
          case 1 -> " AND " + filter(right);
          case 2 -> " AND " + equality(left, right);
          case 3 -> " AND " + subQuery(random.nextBoolean() ? left : right, 0);
          default -> "";
        };
    return "(%s %s JOIN %s ON %s%s)"
        .formatted(
            leftText,
            pick("", "", "LEFT", "LEFT", "RIGHT"),
            rightText,
            equality(left, right),
            extra);
  }

  private String number(List<String> aliases) {
    return pick(aliases) + "." + pick("id", "id", "k", "k", "n", "u");
  }

  private String string(List<String> aliases) {
    return pick(aliases) + "." + pick("ci", "ci", "cs");
  }

  private String equality(List<String> left, List<String> right) {
    String operator = pick(" = ", " = ", " = ", " <=> ");
    return random.nextInt(5) == 0
        ? string(left) + operator + string(right)
        : number(left) + operator + number(right);
  }

  private String filter(List<String> aliases) {
    return switch (random.nextInt(7)) {
      case 0 -> number(aliases) + pick(" IS NULL", " IS NOT NULL");
      case 1 -> string(aliases) + pick(" = ", " LIKE ", " > ") + text();
      case 2 -> "(%s OR %s)".formatted(filter(aliases), filter(aliases));
      case 3 -> number(aliases) + " IN (1, 4, 5)";
      case 4 -> pick(aliases) + ".id = " + random.nextInt(6);
      default -> number(aliases) + pick(" < ", " > ", " <> ") + random.nextInt(30);
    };
  }

  private String subQuery(List<String> outer, int nesting) {
    List<String> inner = List.of("s" + aliasCount++);
    List<String> where = new ArrayList<>(List.of(random.nextBoolean() ? "TRUE" : filter(inner)));
    boolean exists = random.nextInt(3) == 0;
    for (int i = (exists ? 1 : 0) + random.nextInt(3) / 2; i > 0; i--) {
      where.add(
          random.nextInt(6) == 0 ? number(outer) + " < " + number(inner) : equality(outer, inner));
    }
    if (nesting > 0 && random.nextInt(5) == 0) {
      where.add(subQuery(random.nextInt(4) == 0 ? outer : inner, nesting - 1));
    }
    String rest =
        " FROM %s %s WHERE %s"
            .formatted(pick(TABLES), inner.getFirst(), String.join(" AND ", where));
    String not = pick("", "", "NOT ");
    if (exists) {
      return not + "EXISTS (SELECT {inner} 1" + rest + pick(")", ")", " LIMIT 1)");
    }
    List<String> operands = new ArrayList<>();
    List<String> values = new ArrayList<>();
    for (int i = 1 + random.nextInt(3) / 2; i > 0; i--) {
      boolean text = random.nextInt(4) == 0;
      operands.add(text ? string(outer) : number(outer));
      values.add(text ? string(inner) : number(inner));
    }
    return "(%s) %sIN (SELECT {inner} %s%s%s)"
        .formatted(
            String.join(", ", operands),
            not,
            pick("", "", "DISTINCT "),
            String.join(", ", values),
            rest);
  }
}
