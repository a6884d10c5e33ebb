package io.polarj.sql.corpus;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Compares the result columns of one corpus file with MySQL's. Each exception is a row of the table
 * in {@code docs/reference/RESULT_COLUMNS.md}, and has that row's name here. The protocol's numbers
 * are repeated on purpose, so that a wrong constant in the server shows.
 */
@NullMarked
final class ColumnRules {
  private static final int NOT_NULL = 0x1;
  private static final int UNSIGNED = 0x20;
  private static final int BINARY = 0x80;
  private static final int KEY_FLAGS = 0x2 | 0x4 | 0x8 | 0x200 | 0x1000 | 0x4000;

  private static final int INT = 3;
  private static final int NULL = 6;
  private static final int BIGINT = 8;
  private static final int DATETIME = 12;
  private static final int YEAR = 13;
  private static final int JSON = 245;
  private static final int DECIMAL = 246;
  private static final int VARCHAR = 253;
  private static final Set<Integer> NUMBERS = Set.of(1, 2, INT, 4, 5, BIGINT, 9, YEAR, 16, DECIMAL);
  private static final Set<Integer> TIMES = Set.of(7, 10, 11, DATETIME);
  private static final Set<Integer> STRINGS = Set.of(247, 248, 249, 250, 251, 252, VARCHAR, 254);

  private static final Pattern SYSTEM =
      pattern("^\\s*(SHOW|DESC|EXPLAIN)|(information_schema|performance_schema|mysql|sys)`?\\.");
  private static final Pattern NESTED =
      pattern("\\(\\s*SELECT|\\b(UNION|EXCEPT|INTERSECT|VALUES|WITH|JSON_TABLE)\\b");
  private static final Pattern OUTER_JOIN = pattern("\\b(LEFT|RIGHT) (OUTER )?JOIN\\b");
  private static final Pattern GROUP_CONCAT = pattern("\\bGROUP_CONCAT\\(");
  private static final Pattern JSON_VALUE = pattern("\\bJSON_VALUE\\(");
  private static final Pattern YEAR_CALL = pattern("\\bYEAR\\(");
  private static final Pattern ODD_LITERAL = pattern("^(\\d+\\.$|b'|0b)");

  private static final Pattern FROM_QUERY =
      pattern("CREATE (?:TEMPORARY )?(?:TABLE|VIEW) (\\w+)(?s:.*)\\bSELECT\\b");

  private final Set<String> definedFromQueries = new HashSet<>();
  private String sql = "";

  /** Begins the next statement of a file. */
  void next(String statement) {
    sql = statement;
    Matcher definition = FROM_QUERY.matcher(sql);
    if (definition.find()) {
      definedFromQueries.add(definition.group(1));
    }
  }

  private static Pattern pattern(String regex) {
    return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
  }

  private boolean has(Pattern pattern) {
    return pattern.matcher(sql).find();
  }

  /** For a column that MySQL has described before it chose a plan. */
  boolean agree(Column mysql, Column polarj) {
    if (has(SYSTEM) || ODD_LITERAL.matcher(mysql.name()).find()) { // "System tables", "Literals"
      return sameFamily(mysql, polarj);
    }
    if (mysql.type() == YEAR && polarj.type() == BIGINT && has(YEAR_CALL)) { // "YEAR()"
      return true;
    }
    boolean nested = mysql.derived() || has(NESTED) || definedFromQueries.contains(mysql.table());
    boolean variable = mysql.expression() && sql.contains("@");
    int ignored = 0;
    if (nested) { // "Nested queries"
      ignored |= NOT_NULL | KEY_FLAGS | BINARY | (mysql.derived() ? UNSIGNED : 0);
    }
    if (mysql.expression() || has(OUTER_JOIN)) { // "NOT NULL"
      ignored |= NOT_NULL;
    }
    if (mysql.expression() && TIMES.contains(mysql.type())) { // "Temporal expressions"
      ignored |= BINARY;
    }
    if (has(JSON_VALUE) && STRINGS.contains(mysql.type())) { // "JSON_VALUE"
      ignored |= BINARY;
    }
    if (variable) { // "Variables"
      ignored |= UNSIGNED | BINARY;
    }
    if (STRINGS.contains(mysql.type())) { // "Literals"
      ignored |= UNSIGNED;
    }
    return sameType(mysql, polarj, nested, nested || variable || has(GROUP_CONCAT))
        && ((mysql.flags() ^ polarj.flags()) & ~ignored) == 0
        && (variable || !STRINGS.contains(mysql.type()) || mysql.bytes() == polarj.bytes());
  }

  private static boolean sameType(Column mysql, Column polarj, boolean nested, boolean anyLength) {
    boolean strings = STRINGS.contains(mysql.type()) && STRINGS.contains(polarj.type());
    return mysql.type() == polarj.type()
        || (strings
            && (anyLength
                || (mysql.expression() && isLong(mysql) == isLong(polarj)))) // "String expressions"
        || (nested && Set.of(mysql.type(), polarj.type()).equals(Set.of(INT, BIGINT)));
  }

  private static boolean isLong(Column string) {
    return string.type() >= 249 && string.type() <= 252;
  }

  /** Whether both are numbers, both are dates or times, or both are strings. */
  static boolean sameFamily(Column mysql, Column polarj) {
    return mysql.type() == NULL || family(mysql) == family(polarj);
  }

  private static int family(Column column) {
    if (NUMBERS.contains(column.type())) {
      return DECIMAL;
    }
    if (TIMES.contains(column.type())) {
      return DATETIME;
    }
    return STRINGS.contains(column.type()) || column.type() == JSON ? VARCHAR : column.type();
  }
}
