package io.polarj.sql.corpus;

import io.polarj.sql.bind.validate.BuiltInFunctions;
import io.polarj.sql.expr.builtin.FunctionLibrary;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.expr.function.Volatility;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One function, operator or kind of query, applied to operands of every type. The functions come
 * from the server's registries, so a new one is compared without a change here.
 *
 * @param evaluated false if the values vary or the calls have effects, so that only types count
 * @param items the operands of each result column
 * @param statements for some items and a table, the statements whose last one returns the columns
 */
@NullMarked
record Form(
    String name,
    boolean evaluated,
    List<List<String>> items,
    BiFunction<List<List<String>>, String, List<String>> statements) {
  private static final int MAX_ARGUMENTS = 5;

  /** With a date as their count, these would return many megabytes. */
  private static final Set<String> REPEATING = Set.of("LPAD", "REPEAT", "RPAD", "SPACE");

  private static final List<String> UNITS =
      List.of("YEAR", "MONTH", "DAY", "HOUR", "SECOND", "MICROSECOND");

  /** Calls with keywords, or whose type depends on the value of a literal. */
  private static final Map<String, List<String>> WRITTEN_CALLS =
      Map.ofEntries(
          Map.entry("DATE_ADD", withUnits("DATE_ADD(#, INTERVAL 2 UNIT)")),
          Map.entry("DATE_SUB", withUnits("DATE_SUB(c_date, INTERVAL # UNIT)")),
          Map.entry("TIMESTAMPADD", withUnits("TIMESTAMPADD(UNIT, 2, #)")),
          Map.entry("TIMESTAMPDIFF", List.of("TIMESTAMPDIFF(DAY, #, c_date)")),
          Map.entry("EXTRACT", withUnits("EXTRACT(UNIT FROM #)", "WEEK", "DAY_HOUR", "YEAR_MONTH")),
          Map.entry("STATEMENT_DIGEST", List.of("STATEMENT_DIGEST('SELECT 1')")),
          Map.entry("GET_FORMAT", List.of("GET_FORMAT(DATE, #)")),
          Map.entry("DATE_FORMAT", List.of("DATE_FORMAT(#, '%Y-%m-%d %H:%i:%s %M %W %%')")),
          Map.entry("STR_TO_DATE", List.of("STR_TO_DATE(#, '%Y')", "STR_TO_DATE(#, '%s.%f')")),
          Map.entry("ROUND", List.of("ROUND(#, 1)", "ROUND(#, 6)", "ROUND(#, -1)")),
          Map.entry("SHA2", List.of("SHA2(#, 256)")),
          Map.entry("TRIM", List.of("TRIM(LEADING '3' FROM #)")),
          Map.entry("CHAR", List.of("CHAR(# USING utf8mb4)")),
          Map.entry("JSON_EXTRACT", List.of("JSON_EXTRACT(#, '$')")),
          Map.entry(
              "JSON_VALUE",
              List.of(
                  "JSON_VALUE(#, '$')",
                  "JSON_VALUE(#, '$' RETURNING UNSIGNED)",
                  "JSON_VALUE(#, '$' RETURNING DECIMAL(6, 2))",
                  "JSON_VALUE(#, '$' RETURNING CHAR(8))")),
          Map.entry("COUNT", List.of("COUNT(*)", "COUNT(DISTINCT #)")));

  private static final List<String> UNARY =
      List.of(
          "-#",
          "~#",
          "NOT #",
          "BINARY #",
          "# IS NULL",
          "# IS TRUE",
          "# IN (1, 3)",
          "# BETWEEN 1 AND 3",
          "# COLLATE utf8mb4_bin",
          "CONVERT(# USING latin1)",
          "CASE WHEN c_int > 0 THEN # END",
          "(SELECT # FROM t)",
          "(SELECT MAX(#) FROM t)",
          "EXISTS (SELECT # FROM t)",
          "# IN (SELECT 3)",
          "@assigned := #",
          "# + INTERVAL 1 DAY_SECOND",
          "c_json -> '$'",
          "c_json ->> '$'");

  private static final List<String> CASTS =
      List.of(
          "SIGNED",
          "UNSIGNED",
          "DECIMAL",
          "DECIMAL(12, 3)",
          "FLOAT",
          "DOUBLE",
          "YEAR",
          "CHAR",
          "CHAR(7)",
          "CHAR CHARSET latin1",
          "BINARY",
          "BINARY(7)",
          "DATE",
          "TIME",
          "TIME(3)",
          "DATETIME",
          "DATETIME(3)",
          "JSON",
          "POINT");

  /** These have a type for each pair of operand types. */
  private static final List<String> BINARY =
      List.of(
          "# + #",
          "# - #",
          "# * #",
          "# / #",
          "# DIV #",
          "# % #",
          "# | #",
          "COALESCE(#, #)",
          "IF(c_int > 0, #, #)",
          "GREATEST(#, #)");

  private static final List<String> SYMMETRIC =
      List.of("&", "^", "<<", ">>", "=", "<=>", "<", "AND", "OR", "XOR", "LIKE", "REGEXP");

  /** Expressions that pass through each kind of query, besides the operands. */
  private static final List<String> SAMPLES =
      List.of(
          "c_tinyint + 1",
          "c_int + 1",
          "c_smallint_unsigned * 2",
          "c_int > 0",
          "c_int / 2",
          "c_double * 2",
          "MONTH(c_date)",
          "YEAR(c_date)",
          "LENGTH(c_text)",
          "DATE(c_datetime)",
          "COALESCE(c_timestamp)",
          "COALESCE(c_tinyint_1)",
          "COALESCE(c_float)",
          "CONCAT(c_varchar_20, 'x')",
          "UPPER(c_varchar_600_utf8mb4_bin)",
          "UPPER(c_text)",
          "UNHEX(c_varchar_20)",
          "JSON_ARRAY(c_int)");

  /** In these statements, # is the select list, % its aliases, and $ the table. */
  private static final Map<String, List<String>> QUERIES =
      Map.ofEntries(
          Map.entry("SELECT", List.of("SELECT # FROM $")),
          Map.entry("DISTINCT", List.of("SELECT DISTINCT # FROM $")),
          Map.entry("GROUP BY", List.of("SELECT # FROM $ GROUP BY %")),
          Map.entry("window", List.of("SELECT # FROM $ ORDER BY RANK() OVER ()")),
          Map.entry("outer join", List.of("SELECT % FROM t LEFT JOIN (SELECT # FROM $) d ON TRUE")),
          Map.entry("derived table", List.of("SELECT * FROM (SELECT # FROM $) d")),
          Map.entry("materialized", List.of("SELECT * FROM (SELECT # FROM $ LIMIT 5) d")),
          Map.entry(
              "recursion",
              List.of(
                  "WITH RECURSIVE r AS (SELECT # FROM $ UNION ALL SELECT * FROM r WHERE FALSE) SELECT * FROM r")),
          Map.entry("UNION ALL", List.of("SELECT # FROM $ UNION ALL SELECT # FROM $")),
          Map.entry("INTERSECT", List.of("SELECT # FROM $ INTERSECT SELECT # FROM $")),
          Map.entry("view", List.of("CREATE OR REPLACE VIEW v AS SELECT # FROM $", "TABLE v")),
          Map.entry(
              "stored view",
              List.of(
                  "CREATE OR REPLACE ALGORITHM = TEMPTABLE VIEW v AS SELECT # FROM $", "TABLE v")));

  /** {@code accepts} tells whether MySQL takes a call, which is how the arities are found. */
  static List<Form> all(Predicate<String> accepts) {
    List<Form> forms = new ArrayList<>();
    QUERIES.keySet().stream().sorted().forEach(name -> forms.add(query(name)));
    forms.add(variables());
    forms.add(union());
    forms.add(routineVariables());
    forms.add(storedFunctions());
    UNARY.forEach(operator -> forms.add(expressions(operator, true, applied(operator))));
    for (String type : CASTS) {
      String cast = "CAST(# AS " + type + ")";
      forms.add(expressions(cast, true, applied(cast)));
    }
    for (String operator : BINARY) {
      Stream<String> pairs = pairs().map(pair -> fill(fill(operator, pair.get(0)), pair.get(1)));
      forms.add(expressions(operator, true, pairs));
    }
    for (String operator : SYMMETRIC) {
      forms.add(expressions("# " + operator + " #", true, applied("# " + operator + " #")));
    }
    BuiltInFunctions.scalar().forEach(name -> forms.add(function(name, "", accepts)));
    for (String name : BuiltInFunctions.aggregate()) {
      forms.add(name.equals("GROUPING") ? grouping() : function(name, "", accepts));
    }
    Stream.concat(BuiltInFunctions.aggregate().stream(), BuiltInFunctions.window().stream())
        .filter(name -> !name.equals("GROUPING") && !name.equals("GROUP_CONCAT"))
        .forEach(name -> forms.add(function(name, " OVER ()", accepts)));
    return forms;
  }

  /** Whether the form passes its operands through a kind of query or variable, and is no call. */
  boolean isQuery() {
    return QUERIES.containsKey(name) || name.endsWith(" variable");
  }

  private static List<String> withUnits(String call, String... more) {
    return Stream.concat(UNITS.stream(), Stream.of(more))
        .map(unit -> call.replace("UNIT", unit))
        .toList();
  }

  private static String fill(String template, String operand) {
    return template.replaceFirst("#", operand);
  }

  private static Stream<String> applied(String template) {
    return Operand.ALL.stream().map(operand -> template.replace("#", operand));
  }

  private static Stream<List<String>> pairs() {
    return Operand.ALL.stream().flatMap(a -> Operand.ALL.stream().map(b -> List.of(a, b)));
  }

  /**
   * Each operand as all arguments, as the first before numbers, and as the others after a string.
   */
  private static Form function(String name, String suffix, Predicate<String> accepts) {
    List<String> calls = new ArrayList<>(WRITTEN_CALLS.getOrDefault(name, List.of()));
    int arities = 0;
    for (int count = 0; count <= MAX_ARGUMENTS && arities < 3; count++) {
      List<String> all = Collections.nCopies(count, "#");
      if (accepts.test(call(name, all).replace("#", "2") + suffix)) {
        arities++;
        calls.add(call(name, all));
        if (count > 1) {
          calls.add(
              call(name, IntStream.range(0, count).mapToObj(i -> i == 0 ? "#" : "2").toList()));
          calls.add(
              call(name, IntStream.range(0, count).mapToObj(i -> i == 0 ? "'$'" : "#").toList()));
        }
      }
    }
    MySqlFunction function = FunctionLibrary.find(name);
    return expressions(
        name + "()" + suffix,
        !REPEATING.contains(name)
            && (function == null || function.def().volatility() == Volatility.IMMUTABLE),
        calls.stream().flatMap(call -> applied(call + suffix)));
  }

  private static String call(String name, List<String> arguments) {
    return name + "(" + String.join(", ", arguments) + ")";
  }

  private static Form grouping() {
    return new Form(
        "GROUPING()",
        true,
        List.of(List.of("GROUPING(c_int)")),
        (items, table) ->
            List.of("SELECT " + list(items, 0) + " FROM " + table + " GROUP BY c_int WITH ROLLUP"));
  }

  private static Form expressions(String name, boolean evaluated, Stream<String> expressions) {
    return new Form(
        name,
        evaluated,
        expressions.distinct().map(List::of).toList(),
        (items, table) -> List.of("SELECT " + list(items, 0) + " FROM " + table));
  }

  private static List<List<String>> operandsAndSamples() {
    return Stream.concat(Operand.ALL.stream(), SAMPLES.stream()).map(List::of).toList();
  }

  private static Form query(String name) {
    return new Form(
        name,
        true,
        operandsAndSamples(),
        (items, table) ->
            QUERIES.getOrDefault(name, List.of()).stream()
                .map(sql ->
                    sql.replace("%", numbered(items, i -> "r" + i))
                        .replace("$", table)
                        .replace("#", list(items, 0)))
                .toList());
  }

  private static Form variables() {
    return new Form(
        "user variable",
        true,
        operandsAndSamples(),
        (items, table) -> {
          String names = numbered(items, i -> "@v" + i);
          return List.of(
              "SET " + numbered(items, i -> "@v" + i + " = ''"),
              "SELECT " + list(items, 0) + " FROM t INTO " + names,
              "SELECT " + names);
        });
  }

  private static List<List<String>> typedColumns() {
    return Operand.COLUMNS.stream().map(column -> List.of(column.name(), column.type())).toList();
  }

  private static Form routineVariables() {
    return new Form(
        "routine variable",
        true,
        typedColumns(),
        (items, table) ->
            List.of(
                "DROP PROCEDURE IF EXISTS p",
                "CREATE PROCEDURE p(%s) SELECT %s"
                    .formatted(
                        numbered(items, i -> "v" + i + " " + items.get(i).get(1)),
                        numbered(items, i -> "v" + i)),
                "CALL p(%s)"
                    .formatted(
                        numbered(items, i -> "(SELECT " + items.get(i).getFirst() + " FROM t)"))));
  }

  private static Form storedFunctions() {
    return new Form(
        "stored function",
        true,
        typedColumns(),
        (items, table) -> {
          List<String> statements = new ArrayList<>();
          for (List<String> item : items) {
            statements.add(
                "CREATE FUNCTION IF NOT EXISTS %1$s() RETURNS %2$s READS SQL DATA RETURN (SELECT %1$s FROM t)"
                    .formatted(item.get(0), item.get(1)));
          }
          statements.add("SELECT " + numbered(items, i -> items.get(i).getFirst() + "()"));
          return statements;
        });
  }

  private static Form union() {
    return new Form(
        "UNION of two types",
        true,
        pairs().toList(),
        (items, table) ->
            List.of(
                "SELECT %s FROM %s UNION ALL SELECT %s FROM %s"
                    .formatted(list(items, 0), table, list(items, 1), table)));
  }

  private static String list(List<List<String>> items, int operand) {
    return numbered(items, i -> items.get(i).get(operand) + " AS r" + i);
  }

  private static String numbered(List<List<String>> items, Function<Integer, String> text) {
    return IntStream.range(0, items.size()).boxed().map(text).collect(Collectors.joining(", "));
  }
}
