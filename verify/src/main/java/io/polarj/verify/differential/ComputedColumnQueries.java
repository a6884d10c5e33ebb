package io.polarj.verify.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/**
 * Generates queries on a computed column {@code v} of nested views, common table expressions and
 * derived tables. Its expression is converted by other rules than a stored column with the same
 * value, so a rewrite that puts one in the place of the other changes the answer.
 */
@NullMarked
final class ComputedColumnQueries implements NestedQueries {
  private static final int DEPTH = 3;

  /**
   * In the tests, {@code $} stands for the computed value, and {@code o} is a row of the table.
   *
   * @param others expressions that the same column can have in another part of a UNION
   * @param partners the columns of {@code o} and the constants that it can equal
   */
  private record Kind(String expression, String others, String partners, String tests) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind("0x41", "0x42; BINARY s", "65; 'A'; o.k", "$ + 0 = 65; $ > 1; ($ | 1) = 65"),
          new Kind("IF(k > 1, 0x41, 0x01)", "0x42", "'A'", "$ + 0 = 65; ABS($) = 1"),
          new Kind("TIME(tm)", "tm", "'9:30'; 93000; o.tm", "$ IN ('9:30', '1:00'); $ > '9:00'"),
          new Kind("DATE(dt)", "DATE(dt)", "240131; '2024-1-31'", "$ BETWEEN 240101 AND 240131"),
          new Kind(
              "b + 0", "b", "'9007199254740992'; 9007199254740992e0", "$ > '9007199254740992'"),
          new Kind("'9:30'", "s; '1:00'", "o.tm; o.s", "CONCAT($) = o.tm; o.tm >= $"),
          new Kind("'9007199254740992'", "s", "o.d", "o.d > $; o.d BETWEEN $ AND $"),
          new Kind("24", "k", "o.y; o.k", "o.y = $ + 1; o.y > $"),
          new Kind("'a'", "s; USER()", "o.s; 'A'", "COERCIBILITY($) = 4; COERCIBILITY($) = 2"),
          new Kind(
              "s", "'a'; CONCAT(s, 'x')", "o.s; 'A'", "COERCIBILITY(CONCAT($)) = 2; $ LIKE 'a%'"),
          new Kind("s COLLATE utf8mb4_bin", "s", "o.s; 'A'", "COERCIBILITY($) = 0; $ < 'a'"),
          new Kind("COALESCE(f)", "f", "o.f; 0.1", "$ * 10 > 1; CONCAT($) = '0.1'"));

  private final Random random;
  private final List<String> views = new ArrayList<>();
  private List<String> commonTables = new ArrayList<>();
  private Kind kind = KINDS.getFirst();
  private int names;

  ComputedColumnQueries(Random random) {
    this.random = random;
  }

  @Override
  public List<String> tables() {
    return List.of(
        "DROP TABLE IF EXISTS t0, t1",
        """
        CREATE TABLE t0 (k INT PRIMARY KEY, b BIGINT, d DECIMAL(20), tm TIME, dt DATETIME, y YEAR,
          s VARCHAR(9), f FLOAT, KEY (b), KEY (tm), KEY (y))\
        """,
        """
        INSERT INTO t0 VALUES
          (1, 9007199254740993, 9007199254740993, '9:30', '2024-01-31', 2024, 'A', 0.1),
          (2, 9007199254740992, 9007199254740992, '1:00', '2024-02-01', 2025, 'a', 0.5),
          (3, 24, 65, '10:00', '2023-12-31', 2003, '9:30', NULL),
          (4, NULL, NULL, NULL, NULL, NULL, NULL, 24)\
        """);
  }

  @Override
  public Case next() {
    views.clear();
    commonTables.clear();
    names = 0;
    kind = KINDS.get(random.nextInt(KINDS.size()));
    String rows = source(random.nextInt(DEPTH));
    String test = test("r.v");
    String partner = pick(kind.partners());
    String body =
        switch (random.nextInt(7)) {
          case 0, 1 -> "o.k, r.k FROM t0 o, %s r WHERE %s".formatted(rows, test);
          case 2 -> "o.k, r.k, %s FROM t0 o, %s r".formatted(test, rows);
          case 3 -> "o.k, r.k FROM t0 o LEFT JOIN %s r ON %s".formatted(rows, test);
          case 4 ->
              "o.k FROM t0 o WHERE EXISTS (SELECT %s1 FROM %s r WHERE %s)"
                  .formatted(hint(), rows, test);
          case 5 -> "o.k, (SELECT COUNT(*) FROM %s r WHERE %s) FROM t0 o".formatted(rows, test);
          default ->
              "o.k FROM t0 o WHERE %s IN (SELECT %sv FROM %s r)".formatted(partner, hint(), rows);
        };
    // MySQL's own strategies for IN disagree about such values.
    return new Case(List.copyOf(views), with(), body, !body.contains(" IN (SELECT"));
  }

  private String test(String value) {
    return (random.nextBoolean() ? pick(kind.tests()) : "$ = " + pick(kind.partners()))
        .replace("$", value);
  }

  private String hint() {
    return random.nextBoolean()
        ? ""
        : "/*+ "
            + pick("SUBQUERY(INTOEXISTS); SUBQUERY(MATERIALIZATION); SEMIJOIN(DUPSWEEDOUT)")
            + " */ ";
  }

  private String with() {
    return commonTables.isEmpty() ? "" : "WITH " + String.join(", ", commonTables) + " ";
  }

  private String source(int depth) {
    String name = "s" + names++;
    int form = random.nextInt(4);
    if (form == 0) {
      List<String> outer = commonTables;
      commonTables = new ArrayList<>();
      String query = query(depth);
      views.add("CREATE OR REPLACE VIEW " + name + " AS " + with() + query);
      commonTables = outer;
      return name;
    }
    String query = query(depth);
    if (form == 1) {
      commonTables.add(name + " AS (" + query + ")");
      return name;
    }
    return "(" + query + ")";
  }

  private String query(int depth) {
    if (depth == 0) {
      return "SELECT k, " + kind.expression() + " v FROM t0";
    }
    String input = source(depth - 1);
    return switch (random.nextInt(9)) {
      case 0, 1 -> "SELECT k, v FROM %s a WHERE k < 4".formatted(input);
      case 2 -> "SELECT DISTINCT k, v FROM %s a".formatted(input);
      case 3 -> "SELECT MIN(k) k, v FROM %s a GROUP BY k, v".formatted(input);
      case 4 -> "SELECT k, v FROM %s a LIMIT 99".formatted(input);
      case 5 -> "SELECT k + 0 * RANK() OVER (PARTITION BY v) k, v FROM %s a".formatted(input);
      case 6 ->
          "SELECT k, v FROM %s a UNION ALL SELECT k + 4, %s FROM t0"
              .formatted(input, pick(kind.others()));
      case 7 -> "SELECT a.k, b.v FROM %s a JOIN %s b ON b.k = a.k".formatted(input, input);
      default -> "SELECT a.k, v FROM t0 a LEFT JOIN %s b ON b.k = a.k + 1".formatted(input);
    };
  }

  private String pick(String choices) {
    List<String> all = TypeFamily.split(choices);
    return all.get(random.nextInt(all.size()));
  }
}
