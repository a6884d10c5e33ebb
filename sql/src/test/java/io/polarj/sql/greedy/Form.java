package io.polarj.sql.greedy;

import io.polarj.sql.bind.validate.BuiltInFunctions;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.builtin.FunctionLibrary;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.parse.MySqlParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.NullMarked;

/**
 * A way to call a function or an operator. The forms come from the registries, so a new function
 * needs no entry here unless it has its own syntax.
 *
 * @param sql follows SELECT. {@code #} stands for one argument, {@code ...} for a list of them, and
 *     {@code ?} for the size
 */
@NullMarked
record Form(String name, String sql, int minArguments, int maxArguments) {
  /** The tables that the forms read. */
  static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE series (id INT PRIMARY KEY, word VARCHAR(20), FULLTEXT (word))",
          "INSERT INTO series WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 63) SELECT 64 * a.i + b.i, 'aaa' FROM n a, n b",
          "CREATE TABLE unindexed ENGINE = MyISAM SELECT REPEAT('aaa ', id) word FROM series LIMIT 16");

  private static final int MAX_LISTED = 6;
  private static final String ROWS = " FROM series WHERE id < ? DIV 256";

  /**
   * The syntax that is neither a plain call nor a plain operator, by the registry's name if any.
   */
  private static final Map<String, List<String>> SYNTAX =
      Map.ofEntries(
          syntax("@", "@unset"),
          syntax("$@", "# = @unset"),
          syntax("@@", "# = @@version"),
          syntax("@:=", "(@assigned := #) = (@assigned := NULL)"),
          syntax("$CAST", "CAST(# AS CHAR(?))", "CAST(# AS BINARY(?))"),
          syntax("AT TIME ZONE", "CAST(# AT TIME ZONE '+00:00' AS DATETIME)"),
          syntax("JSON_VALUE RETURNING", "JSON_VALUE(#, '$' RETURNING DECIMAL(65, 30))"),
          syntax("EXTRACTVALUE WITH VARIABLES", "ExtractValue(#, '//a[.=$@unset]')"),
          syntax("UPDATEXML WITH VARIABLES", "UpdateXML(#, '/a[1]|//a[.=$@unset]', #)"),
          syntax("DATE_ADD", "DATE_ADD(#, INTERVAL # DAY_MICROSECOND)"),
          syntax("DATE_SUB", "DATE_SUB(#, INTERVAL # SECOND)"),
          syntax("TIMESTAMPADD", "TIMESTAMPADD(MONTH, #, #)"),
          syntax("TIMESTAMPDIFF", "TIMESTAMPDIFF(MONTH, #, #)"),
          syntax("EXTRACT", "EXTRACT(DAY_SECOND FROM #)"),
          syntax("GET_FORMAT", "GET_FORMAT(DATE, #)"),
          syntax("TRIM", "TRIM(#)", "TRIM(BOTH # FROM #)"),
          syntax("GROUPING", "GROUPING(id), #" + ROWS + " GROUP BY id WITH ROLLUP"),
          syntax("CASE", "CASE # WHEN # THEN 1 ELSE # END"),
          syntax("IN", "# IN (#, #)", "(#, #) = (#, #)", "# IN (SELECT #)", "# < SOME (SELECT #)"),
          syntax("BETWEEN", "# BETWEEN # AND #"),
          syntax("ESCAPE", "# LIKE # ESCAPE #"),
          syntax("COLLATE", "# COLLATE utf8mb4_general_ci < #", "# COLLATE utf8mb4_0900_as_cs = #"),
          syntax("CONVERT", "CONVERT(# USING latin1)", "CONVERT(# USING utf8mb4)"),
          syntax("MATCH WITHOUT INDEX", "MATCH (word) AGAINST (# IN BOOLEAN MODE) FROM unindexed"),
          syntax("MEMBER OF", "# MEMBER OF (#)"),
          syntax(
              "MATCH",
              "MATCH (word) AGAINST (#)" + ROWS,
              "MATCH (word) AGAINST (# IN BOOLEAN MODE)" + ROWS),
          syntax(
              "JSON_TABLE",
              "* FROM JSON_TABLE(#, '$[*]' COLUMNS (v JSON PATH '$', NESTED PATH '$**.k1' COLUMNS (k INT PATH '$'))) j"),
          Map.entry(
              "CAST",
              Stream.of(
                      "SIGNED UNSIGNED DECIMAL(65,30) DOUBLE DATE TIME DATETIME YEAR JSON MULTIPOINT MULTILINESTRING GEOMETRYCOLLECTION"
                          .split(" "))
                  .map(type -> "CAST(# AS " + type + ")")
                  .toList()));

  private static Map.Entry<String, List<String>> syntax(String name, String... forms) {
    return Map.entry(name, List.of(forms));
  }

  /** Similar functions have similar names, and are neighbours in this list. */
  static List<Form> all() {
    List<Form> forms = new ArrayList<>();
    for (String name : BuiltInFunctions.scalar()) {
      FunctionDef def = FunctionRegistry.find(name);
      int min = def == null ? 1 : def.minArguments();
      int max = def == null ? 3 : def.maxArguments() < 0 ? MAX_LISTED : def.maxArguments();
      forms.add(new Form(name, name + "(...)", min, Math.max(min, max)));
    }
    for (String name : BuiltInFunctions.aggregate()) {
      forms.add(new Form(name, name + "(...)" + ROWS, 1, 2));
      forms.add(new Form(name, name + "(DISTINCT ...)" + ROWS, 1, 2));
    }
    String window = "(...) OVER (ORDER BY id ROWS BETWEEN ? PRECEDING AND CURRENT ROW)";
    Stream.concat(BuiltInFunctions.aggregate().stream(), BuiltInFunctions.window().stream())
        .forEach(name -> forms.add(new Form(name, name + window + ROWS, 1, 3)));
    BuiltInFunctions.window()
        .forEach(name -> forms.add(fixed(name, name + "() OVER (ORDER BY CONCAT(#, id))" + ROWS)));
    forms.removeIf(form -> SYNTAX.containsKey(form.name));
    for (String name : new TreeSet<>(SYNTAX.keySet())) {
      SYNTAX.getOrDefault(name, List.of()).forEach(sql -> forms.add(fixed(name, sql)));
    }
    forms.addAll(operators());
    return forms;
  }

  /** Those of Calcite's and the library's names that the parser takes as an operator. */
  private static List<Form> operators() {
    TreeSet<String> names = new TreeSet<>(FunctionLibrary.implementedNames());
    names.addAll(List.of("<=>", "REGEXP", "SOUNDS LIKE", "BINARY", "!"));
    SqlStdOperatorTable.instance().getOperatorList().stream()
        .map(SqlOperator::getName)
        .forEach(names::add);
    names.removeIf(name -> name.isEmpty() || name.endsWith(" SOME"));
    names.removeAll(SYNTAX.keySet());
    names.removeAll(BuiltInFunctions.scalar());
    return names.stream()
        .flatMap(name ->
            Stream.of("(# %s #)", "(%s #)", "(# %s)").map(sql -> fixed(name, sql.formatted(name))))
        .filter(form -> parses(form.sql.replace("#", "@a")))
        .toList();
  }

  private static boolean parses(String expression) {
    try {
      return MySqlParser.parse("SELECT " + expression) != null;
    } catch (SqlException _) {
      return false;
    }
  }

  private static Form fixed(String name, String sql) {
    int arguments = (int) sql.chars().filter(character -> character == '#').count();
    return new Form(name, sql, arguments, arguments);
  }

  String statement(List<String> arguments, int size) {
    String[] parts = sql.replace("?", Integer.toString(size)).split("#", -1);
    StringBuilder text = new StringBuilder("SELECT ");
    text.append(parts[0].replace("...", String.join(", ", arguments)));
    for (int i = 1; i < parts.length; i++) {
      text.append(arguments.get(i - 1)).append(parts[i]);
    }
    return text.toString();
  }
}
