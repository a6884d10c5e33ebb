package io.polarj.verify.statements;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs DML with IGNORE, upserts and savepoints on a {@link DmlSchema}. Values come from small
 * ranges, so that they collide. A statement that changes several rows has an ORDER BY, because its
 * errors and triggers would otherwise depend on the plan.
 */
final class DmlHistory {
  private static final int STATEMENTS = 12;
  private static final List<String> COLUMNS = List.of("id", "r", "u", "n", "s");

  /** Success, and the errors that occur only before a row is started or after it is complete. */
  private static final Set<Integer> HARMLESS_ERRORS = Set.of(0, 1062, 1305, 1451, 1452, 3819);

  private final Dice dice;
  private final Recording history;
  private final DmlSchema schema;

  DmlHistory(Dice dice, Recording history) {
    this.dice = dice;
    this.history = history;
    schema = new DmlSchema(dice, history);
  }

  void generate() throws SQLException {
    schema.createTables();
    history.run(
        "INSERT IGNORE INTO p (id, r, u, n, s) VALUES (1, NULL, 2, 4, 'a'), (2, NULL, 1, 2, 'c'),"
            + " (3, 1, 4, 7, 'e'), (5, 2, 3, 6, 'f')");
    history.run(
        "INSERT IGNORE INTO c (id, r, u, n, s) VALUES (1, 2, 3, 8, 'a'), (2, 1, 1, 1, 'c'),"
            + " (4, 1, 2, 2, 'e')");
    schema.createPrograms();
    if (dice.percent(15)) {
      history.run("SET sql_mode = ''");
    }
    boolean transactional = dice.percent(40);
    if (transactional) {
      history.run(dice.pick("BEGIN", "SET autocommit = 0"));
      history.run("SAVEPOINT s1");
    }
    for (int i = 1; i <= STATEMENTS; i++) {
      run(transactional && dice.percent(25) ? transactionControl() : statement());
      if (i % (STATEMENTS / 2) == 0) {
        readTables();
      }
    }
    history.run("COMMIT");
    history.run("SHOW CREATE TABLE " + dice.pick(DmlSchema.TABLES));
  }

  /**
   * A BEFORE trigger lets a NOT NULL column hold NULL for a moment. If the row then fails, or the
   * column was omitted, MySQL leaves that NULL in its table cache, and later statements fail.
   */
  private void run(String sql) throws SQLException {
    boolean omitsColumns = sql.contains(") VALUES (") && !sql.contains(String.join(", ", COLUMNS));
    int error = history.run(sql).error();
    if (schema.hasBeforeTrigger() && (omitsColumns || !HARMLESS_ERRORS.contains(error))) {
      history.run("FLUSH TABLES p, c");
    }
  }

  private void readTables() throws SQLException {
    for (String table : DmlSchema.TABLES) {
      history.run("SELECT * FROM " + table);
    }
    if (schema.hasLog()) {
      history.run("SELECT * FROM log");
    }
  }

  private String transactionControl() {
    String savepoint = "SAVEPOINT s" + dice.between(1, 2);
    return switch (dice.below(10)) {
      case 0, 1, 2 -> savepoint;
      case 3, 4, 5, 6 -> "ROLLBACK TO " + savepoint;
      case 7 -> "RELEASE " + savepoint;
      default -> dice.pick("COMMIT", "ROLLBACK") + dice.maybe(50, " AND CHAIN");
    };
  }

  private String statement() {
    String table = dice.pick(DmlSchema.TABLES);
    return switch (dice.below(20)) {
      case 0, 1, 2 -> "INSERT " + ignore() + into(table);
      case 3, 4, 5 -> upsert(table);
      case 6, 7 -> "REPLACE " + into(table);
      case 8, 9 -> insertSelect(table);
      case 10, 11, 12, 13 ->
          "UPDATE %s%s SET %s%s".formatted(ignore(), table, assignments(table), rows(table));
      case 14, 15 -> delete(table);
      case 16, 17 -> joinedChange(table);
      case 18 -> "SELECT LAST_INSERT_ID()";
      default -> "SELECT id, " + call("id") + " FROM " + table + order() + limit();
    };
  }

  private String ignore() {
    return dice.maybe(35, "IGNORE ");
  }

  /** MySQL ends a sorted DELETE at the first row that a cascade has already deleted. */
  private String delete(String table) {
    String rows =
        schema.referencesItself(table)
            ? " WHERE id " + dice.pick("= ", ">= ") + key()
            : rows(table);
    return "DELETE " + ignore() + "FROM " + table + rows;
  }

  private String into(String table) {
    List<String> columns = COLUMNS.stream().filter(column -> dice.percent(88)).toList();
    String rows =
        dice.list(
            1,
            3,
            () -> columns.stream().map(this::value).collect(Collectors.joining(", ", "(", ")")));
    return "INTO %s (%s) VALUES %s".formatted(table, String.join(", ", columns), rows);
  }

  private String upsert(String table) {
    String column = dice.pick(COLUMNS);
    String assignments =
        dice.percent(50) ? assignments(table) : "%s = VALUES(%1$s)".formatted(column);
    return "INSERT " + ignore() + into(table) + " ON DUPLICATE KEY UPDATE " + assignments;
  }

  private String insertSelect(String table) {
    String source = dice.percent(75) ? DmlSchema.other(table) : table;
    String verb = dice.pick("INSERT", "INSERT", "INSERT IGNORE", "REPLACE");
    String update = " ON DUPLICATE KEY UPDATE n = " + dice.pick("VALUES(n)", table + ".n + 1");
    // The call comes first, because MySQL stops evaluating a row at its first invalid value.
    return "%s INTO %s (u, id, r, n, s) SELECT %s, %s, %s, x.n, x.s FROM %s x%s%s%s"
        .formatted(
            verb,
            table,
            dice.percent(50) ? call("x.id") : dice.pick("x.u + 5", "NULL"),
            dice.pick("x.id", "x.id + 5", "x.id + 1000", "NULL"),
            dice.pick("x.r", "NULL"),
            source,
            dice.pick(" ORDER BY x.id", " ORDER BY x.id DESC", " ORDER BY x.n, x.id"),
            limit(),
            dice.maybe(verb.equals("REPLACE") ? 0 : 25, update));
  }

  /** Changes at most one row, because a multi-table statement has no ORDER BY. */
  private String joinedChange(String table) {
    String join =
        "%s a %sJOIN %s b ON b.id = a.%s"
            .formatted(table, dice.maybe(30, "LEFT "), DmlSchema.other(table), dice.pick("r", "u"));
    // For a table other than the first, MySQL sets timestamps after the triggers.
    String target = schema.hasTimestamp() && schema.hasBeforeTrigger() ? "a" : dice.pick("a", "b");
    String where = " WHERE a.id = " + key();
    if (dice.percent(35)) {
      return "DELETE " + ignore() + target + " FROM " + join + where;
    }
    String column = dice.pick(COLUMNS);
    String value = dice.percent(50) ? value(column) : (target.equals("a") ? "b." : "a.") + column;
    return "UPDATE %s%s SET %s.%s = %s%s".formatted(ignore(), join, target, column, value, where);
  }

  private String assignments(String table) {
    return dice.list(
        1,
        2,
        () -> {
          String column = dice.pick(COLUMNS);
          return column + " = " + (dice.percent(45) ? value(column) : expression(table, column));
        });
  }

  private String expression(String table, String column) {
    if (column.equals("s")) {
      return dice.pick("CONCAT(s, 'x')", "UPPER(s)", "n", "s");
    }
    return switch (dice.below(8)) {
      case 0, 1, 2 -> column + dice.pick(" + 1", " - 1", " + 10");
      case 3 -> dice.pick("id", "u", "n", "r");
      case 4 -> dice.pick("n * 40", "10 / (n - 2)");
      case 5 -> "(SELECT MAX(o.u) FROM " + DmlSchema.other(table) + " o)";
      default -> call(column);
    };
  }

  private String value(String column) {
    if (dice.percent(12)) {
      return dice.pick("NULL", "NULL", "DEFAULT");
    }
    return switch (column) {
      case "s" -> dice.pick("'a'", "'A'", "'b'", "'g'", "'h '", "'ij'", "'k'", "''", "'long'");
      case "n" ->
          dice.percent(85) ? key() : dice.pick("-1", "300", "2.55", "'7x'", "'x'", "99", "1 / 0");
      case "r" -> String.valueOf(dice.between(1, 4));
      default ->
          dice.percent(12)
              ? call(key())
              : String.valueOf(dice.below(12) * (dice.percent(8) ? 1000 : 1));
    };
  }

  private String call(String argument) {
    List<String> functions = schema.functions();
    return functions.isEmpty() ? argument : dice.pick(functions) + "(" + argument + ")";
  }

  private String key() {
    return String.valueOf(dice.between(1, 6));
  }

  private String rows(String table) {
    if (dice.percent(35)) {
      return " WHERE id = " + key();
    }
    List<String> conditions = new ArrayList<>();
    conditions.add(dice.pick("id", "u", "n", "r") + dice.pick(" > ", " <= ", " <> ") + key());
    conditions.add(dice.pick("r IS NULL", "s = 'a'", "id IN (1, 2, 5)"));
    conditions.add("id IN (SELECT o.r FROM " + DmlSchema.other(table) + " o)");
    return dice.maybe(75, " WHERE " + dice.pick(conditions)) + order() + limit();
  }

  private String order() {
    return " ORDER BY " + dice.pick("id", "id DESC", "n, id");
  }

  private String limit() {
    return dice.maybe(30, " LIMIT " + dice.between(1, 3));
  }
}
