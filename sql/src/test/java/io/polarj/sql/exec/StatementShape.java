package io.polarj.sql.exec;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A statement that grows along one dimension. Its text has a {@code ?} for each value, so it can be
 * prepared, or run with literals in their place.
 *
 * @param largest the size at which the dimension is measured in full
 */
@NullMarked
record StatementShape(String name, int largest, IntFunction<String> text) {
  /** The tables that the statements use. Those that a statement creates are named {@code made}. */
  static final List<String> TABLES =
      List.of(
          "CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, s VARCHAR(20), KEY (a, b), KEY (s))",
          "INSERT INTO t VALUES (1, 1, 1, 'a')",
          "CREATE TABLE sink (a INT, b INT)",
          "CREATE TABLE many (id INT PRIMARY KEY, a INT, KEY (a))",
          "INSERT INTO many VALUES " + items(300, "(#, #)", ","),
          "ANALYZE TABLE many",
          "CREATE TABLE parted (a INT, b INT) PARTITION BY HASH (a) PARTITIONS 4");

  static final List<StatementShape> ALL =
      List.of(
          list("placeholders", 20_000, "SELECT ", "?", ",", ""),
          list("columns", 20_000, "SELECT ", "a", ",", " FROM t"),
          list("aliases", 20_000, "SELECT ", "a + ? AS c#", ",", " FROM t"),
          list("stars", 5000, "SELECT ", "t.*", ",", " FROM t"),
          list("distinct", 10_000, "SELECT DISTINCT ", "a + #", ",", " FROM t ORDER BY 1"),
          twice(
              "derived columns", 4000, "SELECT ", "c#", " FROM (SELECT ", "a + ? c#", " FROM t) d"),
          list(
              "derived star",
              4000,
              "SELECT * FROM (SELECT ",
              "a + ? c#",
              ",",
              " FROM t LIMIT 5) d"),
          list("union all", 5000, "", "SELECT ?", " UNION ALL ", ""),
          list("union", 5000, "", "SELECT a FROM t WHERE id = ?", " UNION ", ""),
          list("mixed unions", 1000, "", "SELECT ? UNION ALL SELECT ?", " UNION ", ""),
          list("except", 2000, "", "SELECT ?", " EXCEPT ", ""),
          list("intersect", 2000, "", "SELECT ?", " INTERSECT ", ""),
          list(
              "filtered union",
              3000,
              "SELECT * FROM (",
              "SELECT a, ? x FROM t",
              " UNION ALL ",
              ") d WHERE a = 1"),
          twice("union columns", 4000, "SELECT ", "?", " UNION SELECT ", "a", " FROM t"),
          list("case", 10_000, "SELECT CASE ", "WHEN a = ? THEN ?", " ", " END FROM t"),
          list("simple case", 10_000, "SELECT CASE a ", "WHEN ? THEN ?", " ", " END FROM t"),
          list("update case", 10_000, "UPDATE t SET b = CASE id ", "WHEN ? THEN ?", " ", " END"),
          list("inserted rows", 20_000, "INSERT INTO sink VALUES ", "(?, ?)", ",", ""),
          list("computed rows", 10_000, "INSERT INTO sink VALUES ", "(? + 1, ABS(?))", ",", ""),
          list("values", 10_000, "SELECT * FROM (VALUES ", "ROW(?, ?)", ",", ") v"),
          list("scalar subqueries", 3000, "SELECT ", "(SELECT a FROM t WHERE id = ?)", ",", ""),
          list(
              "correlated subqueries",
              3000,
              "SELECT ",
              "(SELECT a + ? FROM t u WHERE u.id = t.b)",
              ",",
              " FROM t"),
          list(
              "exists",
              2000,
              "SELECT 1 FROM t WHERE ",
              "EXISTS (SELECT 1 FROM t u WHERE u.a = t.a + ?)",
              " AND ",
              ""),
          list(
              "in subqueries",
              2000,
              "SELECT 1 FROM t WHERE ",
              "a IN (SELECT a FROM t WHERE b > ?)",
              " AND ",
              ""),
          list(
              "or subqueries",
              2000,
              "SELECT 1 FROM t WHERE ",
              "a IN (SELECT a FROM t WHERE b > ?)",
              " OR ",
              ""),
          list("in", 50_000, "SELECT * FROM t WHERE a IN (", "?", ",", ")"),
          list("not in", 20_000, "SELECT * FROM t WHERE a NOT IN (", "?", ",", ")"),
          list("in expressions", 10_000, "SELECT * FROM t WHERE a IN (", "b + ?", ",", ")"),
          list("in rows", 10_000, "SELECT * FROM t WHERE (a, b) IN (", "(?, ?)", ",", ")"),
          twice(
              "two in lists",
              10_000,
              "SELECT * FROM t WHERE a IN (",
              "?",
              ") AND b IN (",
              "?",
              ")"),
          list("pruned in", 10_000, "SELECT * FROM parted WHERE a IN (", "?", ",", ")"),
          twice("row comparison", 2000, "SELECT (", "a", ") < (", "?", ") FROM t"),
          list("or", 10_000, "SELECT * FROM t WHERE ", "a = ?", " OR ", ""),
          list("or of ands", 10_000, "SELECT * FROM t WHERE ", "(a = ? AND b > ?)", " OR ", ""),
          list("or of indexes", 5000, "SELECT * FROM t WHERE ", "a = ? OR id = ?", " OR ", ""),
          list("and", 10_000, "SELECT * FROM t WHERE ", "a <> ?", " AND ", ""),
          list("and of equalities", 10_000, "SELECT * FROM t WHERE ", "a = ?", " AND ", ""),
          list("and of ors", 5000, "SELECT * FROM t WHERE ", "(a > ? OR id < ?)", " AND ", ""),
          list(
              "join conditions",
              5000,
              "SELECT 1 FROM t JOIN t u ON ",
              "t.a + ? = u.b",
              " AND ",
              ""),
          list(
              "join ors",
              5000,
              "SELECT 1 FROM t JOIN t u ON ",
              "(t.a = ? AND u.b = ?)",
              " OR ",
              ""),
          list("having", 5000, "SELECT a FROM t GROUP BY a HAVING ", "SUM(b + #) > ?", " AND ", ""),
          list("sum", 3000, "SELECT ", "a", " + ", " FROM t"),
          list("xor", 3000, "SELECT ", "a", " XOR ", " FROM t"),
          list("order by", 10_000, "SELECT a FROM t ORDER BY ", "a + #", ",", ""),
          twice("order by aliases", 5000, "SELECT ", "a + ? c#", " FROM t ORDER BY ", "c#", ""),
          list("group by", 4000, "SELECT COUNT(*) FROM t GROUP BY ", "a + #", ",", ""),
          twice("grouped items", 4000, "SELECT ", "a + #", " FROM t GROUP BY ", "a + #", ""),
          list("aggregates", 10_000, "SELECT ", "SUM(a + #)", ",", " FROM t GROUP BY b"),
          list("extremes", 5000, "SELECT ", "MAX(a + #)", ",", " FROM t"),
          list("window functions", 5000, "SELECT ", "SUM(a + #) OVER (ORDER BY b)", ",", " FROM t"),
          list("windows", 120, "SELECT ", "SUM(a) OVER (ORDER BY b + #)", ",", " FROM t"),
          list("unused ctes", 3000, "WITH ", "c# AS (SELECT ? x)", ",", " SELECT 1"),
          twice("ctes", 2000, "WITH ", "c# AS (SELECT ? x)", " SELECT ", "(SELECT x FROM c#)", ""),
          list(
              "chained ctes",
              300,
              "WITH c0 AS (SELECT 1 x),",
              "c# AS (SELECT x + ? x FROM c^)",
              ",",
              " SELECT * FROM c$"),
          list("assignments", 10_000, "UPDATE t SET ", "b = ?", ",", ""),
          list(
              "upsert",
              10_000,
              "INSERT INTO t (id) VALUES (1) ON DUPLICATE KEY UPDATE ",
              "b = ?",
              ",",
              ""),
          list("set variables", 10_000, "SET ", "@v# = # + 1", ",", ""),
          list("read variables", 10_000, "SELECT ", "@v#", ",", ""),
          twice("into variables", 5000, "SELECT ", "?", " INTO ", "@v#", ""),
          list("do", 10_000, "DO ", "# + 1", ",", ""),
          list("concat", 20_000, "SELECT CONCAT(", "?", ",", ")"),
          list("coalesce", 20_000, "SELECT COALESCE(", "a + ?", ",", ") FROM t"),
          list("json object", 10_000, "SELECT JSON_OBJECT(", "'k#', ?", ",", ")"),
          list(
              "json table",
              2000,
              "SELECT * FROM JSON_TABLE('[1]', '$[*]' COLUMNS (",
              "c# INT PATH '$'",
              ",",
              ")) j"),
          list("joins", 250, "SELECT 1 FROM t t0 ", "JOIN t t# ON t#.id = t^.a", " ", ""),
          list("left joins", 250, "SELECT * FROM t t0 ", "LEFT JOIN t t# ON t#.id = t0.a", " ", ""),
          list("using", 250, "SELECT 1 FROM t t0 ", "JOIN t t# USING (id)", " ", ""),
          nested("parentheses", 900, "SELECT ", "(", "?", ")"),
          nested("calls", 900, "SELECT ", "ABS(", "?", ")"),
          nested("ifs", 900, "SELECT ", "IF(?, 1, ", "?", ")"),
          nested("cases", 900, "SELECT ", "CASE WHEN ? THEN 1 ELSE ", "?", " END"),
          nested(
              "conditions", 400, "SELECT * FROM t WHERE ", "(a = ? OR (b = ? AND ", "id = 1", "))"),
          nested("nested subqueries", 60, "SELECT ", "(SELECT ", "?", " FROM t)"),
          nested("nested in", 60, "", "SELECT a FROM t WHERE a IN (", "SELECT ?", ")"),
          nested(
              "nested derived",
              60,
              "",
              "SELECT a + 1 a FROM (",
              "SELECT a FROM t",
              ") d WHERE a > ?"),
          list("comments", 50_000, "SELECT ", "/* # */", " ", " ?"),
          list("version comments", 20_000, "SELECT 1 IN (0", "/*!50000 , # */", " ", ")"),
          list("hints", 5000, "SELECT /*+ ", "NO_INDEX(t# a)", " ", " */ a FROM t"),
          list("long literal", 500_000, "SELECT LENGTH('", "a''\\n", "", "')"),
          list("adjacent literals", 20_000, "SELECT ", "'abcdefgh'", " ", ""),
          list("explain", 5000, "EXPLAIN FORMAT=TREE SELECT * FROM t WHERE ", "b = ?", " OR ", ""),
          list("view", 4000, "CREATE VIEW made_view AS SELECT ", "a + # c#", ",", " FROM t"),
          list("table columns", 1000, "CREATE TABLE made (", "c# INT DEFAULT 1", ",", ")"),
          list("checks", 1000, "CREATE TABLE made (a INT, ", "CHECK (a <> #)", ",", ")"),
          list("enum", 10_000, "CREATE TABLE made (a ENUM(", "'v#'", ",", "))"),
          list(
              "partitions",
              500,
              "CREATE TABLE made (a INT) PARTITION BY RANGE (a) (",
              "PARTITION p# VALUES LESS THAN (#)",
              ",",
              ")"),
          list(
              "partition values",
              5000,
              "CREATE TABLE made (a INT) PARTITION BY LIST (a) (PARTITION p VALUES IN (",
              "#",
              ",",
              "))"),
          list(
              "added columns",
              1000,
              "CREATE TABLE made (a INT); ALTER TABLE made ",
              "ADD c# INT",
              ",",
              ""),
          list(
              "added checks",
              1000,
              "CREATE TABLE made (a INT); ALTER TABLE made ",
              "ADD CHECK (a <> #)",
              ",",
              ""),
          twice(
              "altered defaults",
              1000,
              "CREATE TABLE made (",
              "c# INT",
              "); ALTER TABLE made ",
              "ALTER c# SET DEFAULT #",
              ""),
          twice(
              "dropped checks",
              1000,
              "CREATE TABLE made (a INT, ",
              "CONSTRAINT k# CHECK (a <> #)",
              "); ALTER TABLE made ",
              "DROP CHECK k#",
              ""),
          list("keys", 60, "CREATE TABLE made (a INT, ", "KEY (a)", ",", ")"),
          list(
              "added keys",
              60,
              "CREATE TABLE made (a INT); ALTER TABLE made ",
              "ADD KEY (a)",
              ",",
              ""),
          list(
              "foreign keys",
              1000,
              "CREATE TABLE made (a INT, ",
              "FOREIGN KEY (a) REFERENCES t (id)",
              ",",
              ")"),
          list(
              "granted columns",
              10_000,
              "CREATE USER IF NOT EXISTS u; GRANT SELECT (",
              "a",
              ",",
              ") ON t TO u"),
          list("routine parameters", 3000, "CREATE PROCEDURE made(", "p# INT", ",", ") DO 1"),
          nested(
              "routine blocks",
              120,
              "CREATE PROCEDURE made() ",
              "BEGIN DECLARE x INT;",
              "SET x = 1",
              ";END"),
          list(
              "costly exists",
              1000,
              "SELECT 1 FROM many t WHERE ",
              "EXISTS (SELECT 1 FROM t u WHERE u.a = t.a AND b < ?)",
              " AND ",
              ""),
          list(
              "costly in",
              1000,
              "SELECT 1 FROM many WHERE a > 0 AND ",
              "a IN (SELECT a FROM many WHERE a > ?)",
              " AND ",
              ""),
          list(
              "delete in",
              1000,
              "DELETE FROM many WHERE ",
              "a IN (SELECT a FROM t WHERE b > ?)",
              " AND ",
              ""),
          twice(
              "named windows",
              120,
              "SELECT ",
              "SUM(a) OVER w#",
              " FROM t WINDOW ",
              "w# AS (ORDER BY b)",
              ""),
          twice(
              "grouped subqueries",
              2000,
              "SELECT ",
              "SUM(a + #)",
              ",",
              "(SELECT t.b + ?)",
              " FROM t GROUP BY b"),
          list("grouped sum", 3000, "SELECT ", "a", " + ", " FROM t GROUP BY a, b + 1"),
          list("rollup", 250, "SELECT COUNT(*) FROM t GROUP BY ", "a + #", ",", " WITH ROLLUP"),
          list(
              "filtered ctes",
              300,
              "WITH c0 AS (SELECT a x FROM t),",
              "c# AS (SELECT x + x x FROM c^ WHERE x < ?)",
              ",",
              " SELECT * FROM c$"),
          list(
              "recursive steps",
              2000,
              "WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL ",
              "SELECT n + ? FROM r WHERE n < 0",
              " UNION ALL ",
              ") SELECT * FROM r"),
          list(
              "filtered derived",
              5000,
              "SELECT * FROM (SELECT a + 1 x FROM t) d WHERE ",
              "x <> ?",
              " AND ",
              ""),
          list(
              "having aliases",
              5000,
              "SELECT a, SUM(b) x FROM t GROUP BY a HAVING ",
              "x + a <> ?",
              " AND ",
              ""),
          list(
              "derived joins",
              250,
              "SELECT 1 FROM t t0 ",
              "JOIN (SELECT id, a FROM t) t# ON t#.id = t^.a",
              " ",
              ""),
          list("not", 3000, "SELECT * FROM t WHERE ", "NOT", " ", " a = ?"),
          nested(
              "left conditions",
              400,
              "SELECT * FROM t WHERE ",
              "((",
              "id = 1",
              " AND b = ?) OR a = ?)"),
          nested("nested rows", 400, "SELECT 1 FROM t WHERE ", "(a = ? AND ", "id = 1", ")"),
          nested("nested unions", 400, "", "(SELECT ? UNION ", "SELECT 1", ")"),
          list("likes", 5000, "SELECT * FROM t WHERE ", "s LIKE 'a#%'", " OR ", ""),
          list("betweens", 5000, "SELECT * FROM t WHERE ", "a BETWEEN ? AND ?", " OR ", ""),
          list("index hints", 5000, "SELECT * FROM t USE INDEX (", "a", ",", ")"),
          list("block hints", 2000, "", "SELECT /*+ NO_INDEX(t a) */ a FROM t", " UNION ALL ", ""),
          list(
              "default rows", 10_000, "INSERT INTO sink VALUES ", "(DEFAULT, (SELECT ?))", ",", ""),
          list(
              "explained union",
              2000,
              "EXPLAIN ",
              "SELECT (SELECT a FROM t WHERE id = ?)",
              " UNION ",
              ""),
          list(
              "dictionary in",
              5000,
              "SELECT 1 FROM information_schema.tables WHERE table_name IN (",
              "'t#'",
              ",",
              ")"),
          list("field", 20_000, "SELECT a FROM t ORDER BY FIELD(a, ", "?", ",", ")"),
          list("assigning columns", 5000, "SELECT ", "@v# := a", ",", " FROM t ORDER BY b"),
          list("long name", 500_000, "SELECT 1 AS `", "ab", "", "`"),
          list(
              "table options",
              5000,
              "CREATE TABLE made (a INT); ALTER TABLE made ",
              "COMMENT '#'",
              ",",
              ""),
          twice(
              "modified columns",
              1000,
              "CREATE TABLE made (",
              "c# INT",
              "); ALTER TABLE made ",
              "MODIFY c# BIGINT",
              ""),
          list("dropped tables", 5000, "DROP TABLE IF EXISTS ", "missing#", ",", ""),
          list("locked tables", 3000, "LOCK TABLES ", "t t# READ", ",", "; UNLOCK TABLES"),
          list(
              "routine statements",
              3000,
              "CREATE PROCEDURE made() BEGIN DECLARE x INT;",
              "SET x = #;",
              "",
              "END; CALL made()"),
          list(
              "routine variables",
              3000,
              "CREATE PROCEDURE made() BEGIN ",
              "DECLARE x# INT DEFAULT #;",
              "",
              "END; CALL made()"),
          list(
              "routine branches",
              3000,
              "CREATE PROCEDURE made() IF 0 THEN DO 0;",
              "ELSEIF # < 0 THEN DO 1;",
              "",
              "END IF; CALL made()"));

  static StatementShape named(String name) {
    return ALL.stream().filter(shape -> shape.name.equals(name)).findFirst().orElseThrow();
  }

  /** In an item, # is its number, from 1, and ^ the number before. In the tail, c$ is the last. */
  private static StatementShape list(
      String name, int largest, String head, String item, String separator, String tail) {
    return new StatementShape(
        name, largest, n -> head + items(n, item, separator) + tail.replace("c$", "c" + n));
  }

  private static StatementShape twice(
      String name, int largest, String head, String one, String middle, String two, String tail) {
    return new StatementShape(
        name, largest, n -> head + items(n, one, ",") + middle + items(n, two, ",") + tail);
  }

  private static StatementShape nested(
      String name, int largest, String head, String open, String core, String close) {
    return new StatementShape(name, largest, n -> head + open.repeat(n) + core + close.repeat(n));
  }

  private static String items(int count, String item, String separator) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> item.replace("#", "" + i).replace("^", "" + (i - 1)))
        .collect(joining(separator));
  }

  /** Runs the statements of the given size, and drops what they have created. */
  void run(SqlFixture db, int size, boolean prepared) {
    for (String sql : text.apply(size).split("; ", -1)) {
      String[] parts = sql.split("\\?", -1);
      if (prepared && parts.length > 1) {
        db.execute(
            db.prepare(sql), IntStream.range(1, parts.length).mapToObj(i -> (long) i).toArray());
      } else {
        db.run(
            IntStream.range(0, parts.length)
                .mapToObj(i -> i == 0 ? parts[0] : i + parts[i])
                .collect(joining()));
      }
    }
    db.runAll(
        "DROP TABLE IF EXISTS made",
        "DROP VIEW IF EXISTS made_view",
        "DROP PROCEDURE IF EXISTS made");
  }

  @Override
  public String toString() {
    return name;
  }
}
