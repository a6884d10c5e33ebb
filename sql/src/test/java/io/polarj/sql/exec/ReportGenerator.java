package io.polarj.sql.exec;

import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Seeded tables with awkward values, and reports on them. A column's first letter gives its kind:
 * integer, decimal, floating point, text, date or time.
 */
@NullMarked
final class ReportGenerator {
  static final String COLUMNS =
      """
      id INT PRIMARY KEY, i1 INT, i2 TINYINT NOT NULL, i3 BIGINT, i4 BIGINT UNSIGNED, i5 INT,
      d1 DECIMAL(15, 2), d2 DECIMAL(18, 9), d3 DECIMAL(30, 4), f1 DOUBLE, f2 FLOAT,
      s1 VARCHAR(12), s2 VARCHAR(12) COLLATE utf8mb4_bin, s3 TEXT COLLATE utf8mb4_general_ci,
      s4 ENUM ('b', 'a', 'c'), s5 VARBINARY(8), t1 DATE, t2 DATETIME(3), t3 TIMESTAMP NULL, o1 TIME
      """;

  /** Covering indexes, whose order differs from that of the primary key. */
  static final String INDEXES = "ADD KEY (i1, i2, f1), ADD KEY (i2, f1)";

  private static final List<String> INTEGERS = List.of("id", "i1", "i2", "i3", "i4", "i5");
  private static final List<String> EXACT = List.of("i1", "i2", "i3", "i4", "d1", "d2", "d3");
  private static final List<String> DATES = List.of("t1", "t2", "t3");
  private static final List<String> TEXTS = List.of("s1", "s2", "s3", "s4");
  private static final List<String> OPERATORS = List.of("=", "<>", "<", "<=", ">", ">=", "<=>");

  /** {@code ordered}: whether both kinds of operators must return the rows in the same order. */
  record Report(String sql, boolean ordered) {}

  private final Random random;
  private List<String> aliases = List.of();

  /**
   * Set for joins and subqueries, whose rows reach an expression in an order and a number that the
   * plan decides. They get no condition that can warn, and no aggregate that depends on the order.
   */
  private boolean joins;

  ReportGenerator(long seed) {
    random = new Random(seed);
  }

  private String pick(String... choices) {
    return pick(List.of(choices));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** A row. One in {@code rarity} of its values is extreme; with 0, none is. */
  String row(int id, int rarity) {
    BiFunction<String, String, String> value =
        (usual, extreme) ->
            rarity > 0 && random.nextInt(rarity) == 0
                ? pick(extreme.split("\\|"))
                : random.nextInt(8) == 0 ? "NULL" : usual;
    String day = "2024-%02d-%02d".formatted(1 + id / 700 % 12, 1 + random.nextInt(28));
    String time = " %02d:%02d:00".formatted(3 + random.nextInt(20), random.nextInt(60));
    String text = pick("'a'", "'A'", "'á'", "'a '", "''", "'b'", "'12'", "'1x'", "'k" + id + "'");
    return String.join(
        ", ",
        "(" + id,
        value.apply("" + (random.nextInt(40) - 5), "2147483647|-2147483648"),
        "" + random.nextInt(4),
        value.apply(
            "" + random.nextInt(50) * 1_000_000_007L, "9223372036854775807|-9223372036854775808"),
        value.apply("" + random.nextInt(30), "18446744073709551615|9223372036854775808"),
        value.apply("" + (id / 3 + random.nextInt(3)), "0"),
        value.apply(
            BigDecimal.valueOf(random.nextInt(4000) - 500, 2).toString(), "9999999999999.99"),
        value.apply("" + random.nextInt(30) / 8.0, "999999999.999999999|-0.000000001"),
        value.apply("" + random.nextInt(30), "900000000000000.0001"),
        value.apply("" + (random.nextInt(200) - 50) / 10.0, "1e308|-0e0|1e-300"),
        value.apply("" + random.nextInt(30) / 10.0, "3e38"),
        value.apply(text, "'ß'|'ss'"),
        value.apply(text, "'😀'"),
        value.apply(pick("'a'", "'A '", "'text " + id + "'"), "REPEAT('long', 3000)"),
        value.apply(pick("'a'", "'b'", "'c'"), "'a'"),
        value.apply(pick("'a'", "'A'", "''"), "0xff00"),
        value.apply("'" + day + "'", "'0000-00-00'|'2024-05-00'|'2024-00-00'|'9999-12-31'"),
        value.apply("'" + day + time + "'", "'0000-00-00'|'2024-03-00 10:00:00.5'"),
        value.apply("'" + day + time + "'", "0|'2024-10-27 02:30:00'"),
        value.apply("'" + time.strip() + "'", "'-838:59:59'") + ")");
  }

  private String column(List<String> names) {
    return pick(aliases) + "." + pick(names);
  }

  private String number(int depth) {
    return switch (random.nextInt(depth > 0 ? 14 : 6)) {
      case 0, 1, 2 -> column(EXACT);
      case 3 -> column(List.of("f1", "f2", "i2", "d1"));
      case 4 -> pick("0", "1", "7", "-2", "2.50", "0.125", "1e1", "@number", "NULL");
      case 5 -> pick("YEAR", "MONTH", "HOUR", "TO_DAYS") + "(" + column(DATES) + ")";
      case 6, 7, 8, 9 ->
          "("
              + number(depth - 1)
              + pick(" + ", " - ", " * ", " + ", " * ", " / ", " % ")
              + number(depth - 1)
              + ")";
      case 10, 11 ->
          "CASE WHEN %s THEN %s ELSE %s END"
              .formatted(condition(depth - 1), number(depth - 1), number(0));
      case 12 -> pick("ABS", "ROUND", "-") + "(" + number(depth - 1) + ")";
      default -> "COALESCE(" + number(depth - 1) + ", " + number(0) + ")";
    };
  }

  private String condition(int depth) {
    String operator = " " + pick(OPERATORS) + " ";
    return switch (random.nextInt(depth > 0 ? 14 : 10)) {
      case 0 -> column(List.of("id", "i5")) + operator + random.nextInt(3000);
      case 1 ->
          column(EXACT) + operator + pick("3", "12", "2.5", "17.25", "@number", column(EXACT));
      case 2 ->
          column(DATES) + operator + pick("'2024-03-15'", "'2024-05-10 12:00:00'", column(DATES));
      case 3 -> column(TEXTS) + operator + pick("'a'", "'A '", "'ss'", "'k5'");
      case 4 -> column(TEXTS) + pick(" LIKE ", " NOT LIKE ") + pick("'a%'", "'%1%'", "'_'");
      case 5 ->
          column(List.of("i1", "d1", "s1", "t2", "o1", "s5")) + pick(" IS NULL", " IS NOT NULL");
      case 6 -> column(EXACT) + pick(" IN (1, 2, 17)", " NOT IN (0, 3)", " BETWEEN 2 AND 12.5");
      case 7 ->
          column(List.of("f1", "f2")) + operator + pick("1.5", "0", column(List.of("i1", "d1")));
      case 8 ->
          column(DATES)
              + " BETWEEN '2024-02-01' AND '2024-06-00'"
                  .replace("-00", joins ? "-01" : pick("-00", "-01"));
      case 9 ->
          joins
              ? column(INTEGERS) + " > 1"
              : number(depth) + operator + pick(number(0), column(TEXTS));
      case 10, 11 ->
          "(" + condition(depth - 1) + pick(" OR ", " AND ") + condition(depth - 1) + ")";
      case 12 -> "NOT (" + condition(depth - 1) + ")";
      default -> joins ? condition(0) : number(depth) + operator + number(depth - 1);
    };
  }

  private String key() {
    return switch (random.nextInt(6)) {
      case 0, 1 ->
          column(List.of("i1", "i2", "i3", "i4", "i5", "d1", "d3", "t1", "t3", "o1", "s4", "s5"));
      case 2 -> joins ? column(INTEGERS) : column(List.of("s1", "s2", "s3", "f1", "f2"));
      case 3 ->
          pick("DATE(#)", "DATE_FORMAT(#, '%Y-%m %H')", "EXTRACT(WEEK FROM #)", "MINUTE(#)")
              .replace("#", column(DATES));
      case 4 -> joins ? column(INTEGERS) + " % 3" : "LEFT(" + column(TEXTS) + ", 1)";
      default -> joins ? column(DATES) : "(" + number(1) + ") + " + column(EXACT);
    };
  }

  private String aggregate() {
    String number =
        joins ? column(EXACT) + pick("", " * 2", " + " + column(EXACT) + " * 0.5") : number(2);
    String any = pick(number, column(DATES), column(joins ? List.of("s4", "s5", "o1") : TEXTS));
    return switch (random.nextInt(joins ? 8 : 10)) {
      case 0 -> "COUNT(*)";
      case 1, 2, 3 -> pick("SUM(", "SUM(", "AVG(", "SUM(DISTINCT ") + number + ")";
      case 4, 5 -> pick("MIN(", "MAX(", "COUNT(") + any + ")";
      case 6 ->
          "COUNT(DISTINCT " + pick(any, column(TEXTS), column(EXACT) + ", " + column(TEXTS)) + ")";
      case 7 -> "BIT_XOR(" + column(INTEGERS) + ")";
      default ->
          pick("ANY_VALUE(" + any, "STDDEV(" + column(EXACT), "SUM(" + column(List.of("f1", "f2")))
              + ")";
    };
  }

  /** An equality of one kind of values. At least the right column has many distinct ones. */
  private String equality(String left, String right) {
    return pick(
            "L.i5 = R.id",
            "L.id = R.i5",
            "L.i1 = R.id",
            "L.i5 = R.i5 AND L.i2 = R.i2",
            "L.i4 = R.id",
            "L.d1 = R.id",
            "L.t2 = R.t2",
            "L.t3 = R.t2",
            "L.s2 = CONCAT('k', R.id)",
            "L.id + 1 = R.id",
            "L.s1 = R.s1 AND L.i5 = R.i5",
            "L.i1 <=> R.i1 AND L.i5 = R.i5",
            "L.i3 = R.i3 AND L.id = R.i5")
        .replace("L.", left + ".")
        .replace("R.", right + ".");
  }

  private String subQuery(String table) {
    String outer = pick(aliases);
    List<String> enclosing = aliases;
    aliases = List.of("s");
    String from = " FROM " + table + " s WHERE " + condition(0);
    aliases = enclosing;
    String correlated = from + " AND " + equality(outer, "s");
    String not = pick("", "NOT ");
    return switch (random.nextInt(8)) {
      case 6 -> "(" + condition(0) + " OR " + subQuery(table) + ")";
      case 7 -> not + "EXISTS (SELECT 1" + from + " AND s.id < 40 AND s.i1 > " + outer + ".i1)";
      case 0 -> not + "EXISTS (SELECT *" + correlated + ")";
      case 1 -> not + "EXISTS (SELECT 1" + correlated + " AND s.i1 < " + outer + ".i1)";
      case 2 ->
          pick("#.i1 !IN (SELECT s.id", "#.id !IN (SELECT s.i5", "#.s1 !IN (SELECT s.s1")
                  .replace("#", outer)
                  .replace("!", not)
              + from
              + ")";
      case 3 -> outer + ".i2 " + not + "IN (SELECT s.i2" + correlated + ")";
      case 4 -> outer + ".d1 > (SELECT AVG(s.d1)" + from + ")";
      default ->
          outer
              + ".d1 <= (SELECT "
              + pick("MAX(s.d1)", "0.5 * AVG(s.i1)", "COUNT(*)", "3 * COUNT(s.i1) + 1")
              + correlated
              + ")";
    };
  }

  /** A sum whose last digits depend on the order of its rows. */
  private String floatingSum(String value) {
    return pick("SUM(#)", "SUM(#)", "AVG(#)", "SUM(# / 3)", "VAR_POP(#)").replace("#", value);
  }

  /**
   * A query with a floating-point sum in some position, on a table with {@link #INDEXES}. Its
   * result depends on the last digit of the sum.
   */
  Report floatingSums(String table) {
    aliases = List.of("a");
    joins = true;
    String key = pick("i1", "i2");
    String sql =
        pick(
                "SELECT ~ FROM T a WHERE ?",
                "SELECT a.K, ~ FROM T a WHERE ? GROUP BY 1 HAVING COUNT(*) > 1",
                "SELECT a.K, ~ FROM T a WHERE a.K < 3 GROUP BY 1 ORDER BY 2, 1 LIMIT 5",
                "SELECT ~ FROM T a JOIN T b ON b.id = a.i5 WHERE b.i2 > 0",
                "SELECT ~ FROM T a LEFT JOIN T b ON b.id = a.i1 AND b.i2 = 1",
                "SELECT ~ FROM T a WHERE a.K IN (SELECT b.id FROM T b WHERE b.i2 = 1)",
                "SELECT ~ FROM (SELECT MAX(f1) f1 FROM T GROUP BY i1, i2) a",
                "SELECT ~ FROM (SELECT DISTINCT K, f1 FROM T) a",
                "SELECT ~ FROM (SELECT f1 FROM T WHERE K > 1 UNION ALL SELECT 0.1e0) a",
                "SELECT a.id, ~ OVER (PARTITION BY a.i2) FROM T a WHERE a.i1 > 25",
                "SELECT MAX(s), MIN(s) FROM T o JOIN (SELECT K, ~ s FROM T a GROUP BY K) g USING (K) WHERE o.id % 7 = 0",
                "SELECT COUNT(*) FROM T o WHERE o.id < 200 AND (SELECT ~ FROM T a WHERE a.K = o.K) !",
                "SELECT COUNT(*) FROM T WHERE K IN (SELECT K FROM T a GROUP BY K HAVING CRC32(~) % 2)")
            .replace("!", "LIKE '%" + random.nextInt(10) + "'")
            .replaceAll("\\bT\\b", table)
            .replaceAll("\\bK\\b", key)
            .replace("~", floatingSum("a.f1"))
            .replace("?", pick("TRUE", "a." + key + " = 2", "a.id > 20", condition(0)));
    return new Report(sql, false);
  }

  /** A filter whose alternatives are subqueries, which may contain NULL. */
  Report alternatives(List<String> tables) {
    aliases = List.of("a");
    joins = true;
    return new Report(
        "SELECT a.id FROM %s a WHERE %s OR %s OR %s"
            .formatted(pick(tables), subQuery(pick(tables)), condition(0), subQuery(pick(tables))),
        false);
  }

  /** A table, or a union with its columns. */
  private String source(List<String> tables) {
    return random.nextInt(5) > 0
        ? pick(tables)
        : "(SELECT * FROM %s WHERE id %% 2 = 0 UNION ALL SELECT * FROM %s WHERE id %% 2 = 1)"
            .formatted(pick(tables), pick(tables));
  }

  Report report(List<String> tables) {
    int count = random.nextBoolean() ? 1 : 1 + random.nextInt(3);
    boolean subQuery = random.nextInt(4) == 0;
    joins = count > 1 || subQuery;
    StringBuilder from =
        new StringBuilder(" FROM " + (joins ? source(tables) : pick(tables)) + " a0");
    aliases = List.of("a0");
    for (int i = 1; i < count; i++) {
      String on = equality(pick(aliases), "a" + i);
      aliases = IntStream.rangeClosed(0, i).mapToObj(each -> "a" + each).toList();
      from.append(pick(" JOIN ", " JOIN ", " LEFT JOIN ", " RIGHT JOIN ")).append(pick(tables));
      from.append(" a")
          .append(i)
          .append(" ON ")
          .append(on)
          .append(pick("", " AND " + condition(0)));
    }
    from.append(" WHERE ")
        .append(pick("TRUE", condition(1), condition(2) + " AND " + condition(0)));
    from.append(subQuery ? " AND " + subQuery(pick(tables)) : "");
    String aggregates = aggregate() + ", " + aggregate();
    String ids = aliases.stream().map(alias -> alias + ".id").collect(Collectors.joining(", "));
    String limit = " LIMIT " + pick("1", "10", "3, 20");
    return switch (random.nextInt(joins ? 10 : 7)) {
      case 7 ->
          new Report(
              "SELECT %s, %s, %s%s GROUP BY 1, 2 WITH ROLLUP"
                  .formatted(key(), key(), aggregates, from),
              false);
      case 8 ->
          new Report(
              "WITH g (k, n) AS (SELECT %s, COUNT(*)%s GROUP BY 1) SELECT k, n, (SELECT COUNT(*) FROM g b WHERE b.n = a.n) FROM g a"
                  .formatted(key(), from),
              false);
      case 9 ->
          new Report("SELECT %s, RANK() OVER (ORDER BY %s)%s".formatted(ids, key(), from), false);
      case 0, 1 -> new Report("SELECT " + aggregates + from, true);
      case 2 -> new Report("SELECT " + key() + ", " + aggregates + from + " GROUP BY 1", false);
      case 3 ->
          new Report(
              "SELECT "
                  + key()
                  + ", "
                  + key()
                  + ", "
                  + aggregate()
                  + from
                  + " GROUP BY 1, 2 HAVING COUNT(*) > 1",
              false);
      case 4 ->
          new Report(
              "SELECT " + key() + ", COUNT(*)" + from + " GROUP BY 1 ORDER BY 2 DESC, 1" + limit,
              true);
      case 5 ->
          new Report(
              "SELECT "
                  + key()
                  + ", "
                  + ids
                  + from
                  + " ORDER BY 1"
                  + pick("", " DESC")
                  + (joins ? ", " + ids : "")
                  + limit,
              true);
      default ->
          new Report("SELECT " + ids + ", " + column(TEXTS) + ", " + column(DATES) + from, !joins);
    };
  }
}
