package io.polarj.verify.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Generates queries that nest views, common table expressions, derived tables and subqueries. Every
 * level has the integers {@code k} and {@code n}, and a value {@code v} of one family. A group
 * shows the variant of its first row, so rows whose order depends on the plan are grouped in
 * canonical form.
 */
@NullMarked
final class NestedQueryGenerator implements NestedQueries {
  private static final int DEPTH = 3;
  private static final int ROWS = 14;

  /**
   * {@code ordered}: whether rows with equal values of {@code v} have the same order in any plan.
   */
  private record Rows(String sql, boolean ordered) {}

  private final Random random;
  private final VariantFamily family;
  private final List<String> views = new ArrayList<>();
  private List<String> commonTables = new ArrayList<>();
  private int names;

  NestedQueryGenerator(Random random, VariantFamily family) {
    this.random = random;
    this.family = family;
  }

  @Override
  public List<String> tables() {
    List<String> statements = new ArrayList<>(List.of("DROP TABLE IF EXISTS t0, t1"));
    for (int i = 0; i < 2; i++) {
      statements.add(
          "CREATE TABLE t%d (k INT PRIMARY KEY, n INT, c %s%s)"
              .formatted(i, family.definition(), i == 0 ? "" : ", KEY (c)"));
      statements.add(
          IntStream.rangeClosed(1, ROWS)
              .mapToObj(k ->
                  "(%d, %s, %s)"
                      .formatted(
                          k, pick("1; 2; 3; 5; 8; NULL"), pick(family.literals() + "; NULL")))
              .collect(Collectors.joining(", ", "INSERT INTO t" + i + " VALUES ", "")));
    }
    return statements;
  }

  @Override
  public Case next() {
    views.clear();
    commonTables.clear();
    names = 0;
    int depth = random.nextInt(1, DEPTH + 1);
    // The join gives the outermost row more fields than the rows of its subqueries have.
    String join = oneIn(2) ? "" : "(SELECT * FROM t0 WHERE k = 1) p, ";
    String body =
        "r.k, r.n, CONCAT(v) FROM %s%s r WHERE %s"
            .formatted(join, source(depth).sql(), condition(List.of("r"), DEPTH + 1 - depth));
    // MySQL rounds the quotients of an IN subquery if it materializes them.
    boolean comparesQuotients =
        family.value().contains("/") && (views + with() + body).matches(".*\\.v (NOT )?IN \\(.*");
    return new Case(List.copyOf(views), with(), body, !comparesQuotients);
  }

  private String with() {
    return commonTables.isEmpty() ? "" : "WITH " + String.join(", ", commonTables) + " ";
  }

  /** An item of FROM, without an alias. */
  private Rows source(int depth) {
    String name = "s" + names++;
    int form = random.nextInt(depth == 0 ? 12 : 4);
    if (form == 0) {
      List<String> outer = commonTables;
      commonTables = new ArrayList<>();
      Rows rows = query(depth);
      views.add("CREATE OR REPLACE VIEW " + name + " AS " + with() + rows.sql());
      commonTables = outer;
      return new Rows(name, rows.ordered());
    }
    Rows rows = query(depth);
    if (form == 1) {
      commonTables.add(name + " AS (" + rows.sql() + ")");
      return new Rows(name, rows.ordered());
    }
    return new Rows("(" + rows.sql() + ")", rows.ordered());
  }

  private Rows query(int depth) {
    if (depth == 0) {
      return new Rows(
          "SELECT k, n, %s v FROM t%d".formatted(family.value(), random.nextInt(2)), true);
    }
    Rows input = source(depth - 1);
    String a = "a" + names++;
    String from = " FROM " + input.sql() + " " + a;
    String keys = " FROM " + groupable(input) + " " + a;
    return switch (random.nextInt(14)) {
      case 0 ->
          new Rows("SELECT k, n, v" + from + " WHERE " + predicate(a + ".v"), input.ordered());
      case 1 -> unordered("SELECT n k, k n, v" + from + " WHERE " + condition(List.of(a), depth));
      case 2 -> unordered("SELECT MIN(k) k, COUNT(*) n, v" + keys + " GROUP BY v");
      case 3 ->
          unordered(
              "SELECT MAX(k) k, COUNT(n) n, v"
                  + keys
                  + " GROUP BY v HAVING "
                  + predicate("v")
                  + " "
                  + pick("AND COUNT(*) > 0; OR COUNT(*) > 4"));
      case 4 -> unordered("SELECT DISTINCT k % 2 k, SIGN(n) n, v" + keys);
      case 5 ->
          unordered(
              "SELECT k, COUNT(*) OVER (PARTITION BY %s) n, v%s"
                  .formatted(pick("v; v; k; k, v"), from));
      // In a derived table, MySQL misreads a NULL if the left column is NOT NULL.
      case 6 ->
          unordered(
              "SELECT k %% 2 k, NULLIF(SIGN(n), 0) n, v%s %s SELECT k %% 2, SIGN(n), v FROM %s b"
                  .formatted(keys, pick(family.setOperators()), groupable(source(0))));
      case 7 ->
          new Rows(
              "SELECT k, n, v" + from + " UNION ALL SELECT n, k, v FROM " + source(0).sql() + " b",
              input.ordered());
      // MySQL can materialize this query, which rounds its quotients.
      case 8 ->
          unordered(
              "SELECT k, %s n, v%s"
                  .formatted(
                      subQuery("COUNT(*)", List.of(a), depth),
                      " FROM " + canonical(input) + " " + a));
      case 9 -> unordered("SELECT k, n, v" + from + " ORDER BY k, n, HEX(CONCAT(v)) LIMIT 9");
      case 10 ->
          unordered(
              "SELECT %s.k, b.n, b.v%s, LATERAL %s b"
                      .formatted(a, from, subQuery("$.n, $.v", List.of(a), 1))
                  + " WHERE b.n = "
                  + a
                  + ".k");
      // A view or common table expression is then read twice, once for each outer row.
      case 11 ->
          unordered(
              "SELECT k, (SELECT MAX(b.n) FROM %s b WHERE b.%s %s %s.k) n, v FROM %s %s"
                  .formatted(
                      input.sql(), pick("k; n"), pick("=; =; <; <=>"), a, canonical(input), a));
      default -> join(from, a, oneIn(2) ? input : source(depth - 1));
    };
  }

  private Rows join(String from, String a, Rows right) {
    String b = "a" + names++;
    return unordered(
        "SELECT %s.k, %s.n, %s.v%s %s JOIN %s %s ON %s.k = %s.%s AND %s"
            .formatted(
                a,
                b,
                oneIn(2) ? a : b,
                from,
                pick("INNER; LEFT; RIGHT"),
                right.sql(),
                b,
                a,
                b,
                pick("k; n"),
                condition(List.of(a, b), 1)));
  }

  private String groupable(Rows rows) {
    return rows.ordered() ? rows.sql() : canonical(rows);
  }

  private String canonical(Rows rows) {
    return "(SELECT k, n, %s v FROM %s g)"
        .formatted(family.canonical().replace("$", "v"), rows.sql());
  }

  /** A condition on the last of the visible rows. */
  private String condition(List<String> visible, int depth) {
    String row = visible.getLast();
    String other = visible.get(random.nextInt(visible.size()));
    String column = pick(".k; .n; .v");
    return switch (random.nextInt(depth == 0 ? 5 : 10)) {
      case 0 -> predicate(row + ".v");
      case 1 ->
          oneIn(2)
              ? predicate(row + ".v")
              : "((%s AND %s.n > 1) OR (%s AND %s.k < 9))"
                  .formatted(predicate(row + ".v"), row, predicate(row + ".v"), row);
      case 2 -> predicate(other + ".v");
      case 3 -> "%s.n %s %s.k".formatted(row, pick("=; <; <>; <=>"), other);
      case 4 -> row.equals(other) ? row + ".k < 9" : row + column + " = " + other + column;
      case 5 ->
          "(%s %s %s)".formatted(condition(visible, 0), pick("AND; OR"), condition(visible, depth));
      case 6 -> pick("EXISTS; NOT EXISTS") + " " + subQuery("1", visible, depth);
      case 7, 8 ->
          "%s%s %s %s"
              .formatted(
                  row,
                  column,
                  pick("IN; IN; NOT IN"),
                  subQuery(Query.mark("$" + column), visible, depth));
      default -> row + ".n <= " + subQuery(pick("COUNT(*); MAX($.k)"), visible, depth);
    };
  }

  private String subQuery(String items, List<String> outer, int depth) {
    String alias = "a" + names++;
    List<String> visible = new ArrayList<>(outer);
    visible.add(alias);
    String hint =
        oneIn(3)
            ? "/*+ "
                + pick("SUBQUERY(INTOEXISTS); SUBQUERY(MATERIALIZATION); SEMIJOIN(DUPSWEEDOUT)")
                + " */ "
            : "";
    return "(SELECT %s%s FROM %s %s WHERE %s)"
        .formatted(
            hint,
            items.replace("$", alias),
            source(depth > 1 || oneIn(3) ? 1 : 0).sql(),
            alias,
            condition(visible, depth - 1));
  }

  private String predicate(String value) {
    return pick(family.predicates() + "; $ IS NOT NULL").replace("$", value);
  }

  private static Rows unordered(String sql) {
    return new Rows(sql, false);
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private String pick(String choices) {
    List<String> all = TypeFamily.split(choices);
    return all.get(random.nextInt(all.size()));
  }
}
