package io.polarj.verify.statements;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The tables, functions and triggers of a DML history. The tables {@code p} and {@code c} have the
 * columns {@code id, r, u, n, s} and random constraints. Stored programs record their calls in
 * {@code log}, which shows how often and in which order they ran.
 */
final class DmlSchema {
  static final List<String> TABLES = List.of("p", "c");

  private final Dice dice;
  private final Recording history;
  private final List<String> functions = new ArrayList<>();
  private boolean hasLog;
  private boolean hasTimestamp;
  private boolean referencesItself;
  private boolean hasBeforeTrigger;

  DmlSchema(Dice dice, Recording history) {
    this.dice = dice;
    this.history = history;
  }

  void createTables() throws SQLException {
    referencesItself = dice.percent(20);
    createTable("p", referencesItself ? "p" : null);
    createTable("c", dice.percent(80) ? "p" : null);
  }

  private void createTable(String name, String parent) throws SQLException {
    if (history.run(table(name, parent)).failed()) {
      // MySQL restricts foreign keys on the inputs of generated columns more than PolarJ does.
      history.retract();
      history.run(table(name, null));
    }
  }

  void createPrograms() throws SQLException {
    for (int i = dice.below(3); i > 0; i--) {
      history.run("CREATE FUNCTION f" + i + "(x INT) RETURNS INT " + functionBody());
      functions.add("f" + i);
    }
    for (int i = dice.below(4); i > 0; i--) {
      history.run(trigger("g" + i));
    }
  }

  /** Each takes and returns an integer. */
  List<String> functions() {
    return functions;
  }

  boolean hasLog() {
    return hasLog;
  }

  /** Whether a trigger runs before an insert or an update. */
  boolean hasBeforeTrigger() {
    return hasBeforeTrigger;
  }

  /** Whether a column has ON UPDATE CURRENT_TIMESTAMP. */
  boolean hasTimestamp() {
    return hasTimestamp;
  }

  boolean referencesItself(String table) {
    return referencesItself && table.equals("p");
  }

  static String other(String table) {
    return table.equals("p") ? "c" : "p";
  }

  private String table(String name, String parent) {
    List<String> parts = new ArrayList<>();
    boolean generatesIds = dice.percent(45);
    parts.add("id INT PRIMARY KEY" + (generatesIds ? " AUTO_INCREMENT" : ""));
    parts.add("r INT");
    boolean referenced = name.equals("p");
    parts.add("u INT" + dice.maybe(referenced ? 90 : 50, " UNIQUE"));
    parts.add(
        "n "
            + dice.pick("INT", "TINYINT", "TINYINT UNSIGNED", "DECIMAL(3,1)")
            + nullabilityAndDefault("5", "0"));
    parts.add(
        "s "
            + dice.pick("VARCHAR(3)", "CHAR(3)", "VARCHAR(3) COLLATE utf8mb4_bin")
            + nullabilityAndDefault("'d'", "''")
            + dice.maybe(15, " UNIQUE"));
    if (dice.percent(45)) {
      parts.add("g " + generatedColumn() + dice.maybe(25, " UNIQUE"));
    }
    if (dice.percent(20)) {
      hasTimestamp = true;
      parts.add("changed TIMESTAMP NULL ON UPDATE CURRENT_TIMESTAMP");
    }
    if (dice.percent(25)) {
      parts.add("CHECK (" + dice.pick("n < 50", "n <> 3", "s <> 'b'", "n >= u") + ")");
    }
    if (dice.percent(20)) {
      parts.add(dice.pick("KEY (n)", "UNIQUE KEY (n, s)", "KEY (s(1), n DESC)"));
    }
    if (parent != null) {
      parts.add(
          "FOREIGN KEY (r) REFERENCES %s (%s)%s%s"
              .formatted(parent, dice.pick("id", "id", "u"), action("DELETE"), action("UPDATE")));
    }
    // If a failed row has the counter's next value, MySQL's counter depends on its table cache.
    String counter = generatesIds ? " AUTO_INCREMENT = " + (referenced ? 100 : 500) : "";
    return "CREATE TABLE " + name + " (" + String.join(", ", parts) + ")" + counter;
  }

  /** Unless the default is zero, MySQL can count NULL over NULL as a change. */
  private String nullabilityAndDefault(String value, String zero) {
    return dice.percent(40)
        ? " NOT NULL" + dice.maybe(60, " DEFAULT " + value)
        : dice.maybe(50, " DEFAULT " + zero);
  }

  /** A virtual column cannot get an invalid value: MySQL would report it again on every read. */
  private String generatedColumn() {
    String expression =
        dice.pick("INT AS (n + u)", "CHAR(20) AS (CONCAT(s, u))", "INT AS (NULLIF(u, 6))");
    return switch (dice.below(10)) {
      case 0 -> expression + " STORED NOT NULL";
      case 1 -> dice.pick("TINYINT AS (n * 2)", "CHAR(3) AS (CONCAT(s, u))") + " STORED";
      case 2, 3 -> "INT AS (r + 1)" + dice.pick(" VIRTUAL", " STORED");
      default -> expression + dice.pick(" VIRTUAL", " STORED");
    };
  }

  private String action(String event) {
    return dice.maybe(
        80, " ON " + event + " " + dice.pick("CASCADE", "CASCADE", "SET NULL", "RESTRICT"));
  }

  private String functionBody() throws SQLException {
    String table = dice.pick(TABLES);
    return switch (dice.below(6)) {
      case 0 -> "DETERMINISTIC RETURN x + 1";
      case 1 -> "READS SQL DATA RETURN (SELECT IFNULL(MAX(u), 0) + 1 FROM " + table + ")";
      case 2 -> "READS SQL DATA RETURN (SELECT COUNT(*) FROM " + table + " WHERE id <= x)";
      case 3 -> "NO SQL BEGIN IF x = 3 THEN SIGNAL SQLSTATE '45000'; END IF; RETURN x; END";
      default -> "MODIFIES SQL DATA BEGIN " + log("f", "x") + "; RETURN x; END";
    };
  }

  private String trigger(String name) throws SQLException {
    String table = dice.pick(TABLES);
    String time = dice.pick("BEFORE", "AFTER");
    String event = dice.pick("INSERT", "INSERT", "UPDATE", "UPDATE", "DELETE");
    String row =
        event.equals("DELETE") || (event.equals("UPDATE") && dice.percent(30)) ? "OLD" : "NEW";
    hasBeforeTrigger |= time.equals("BEFORE") && !event.equals("DELETE");
    boolean assigns = time.equals("BEFORE") && !event.equals("DELETE") && dice.percent(50);
    String body = assigns ? assignment(table) : triggerAction(name, table, row);
    return "CREATE TRIGGER %s %s %s ON %s FOR EACH ROW %s"
        .formatted(name, time, event, table, body);
  }

  private String assignment(String table) {
    // MySQL mishandles a trigger that assigns NULL to a NOT NULL column.
    return "SET NEW."
        + dice.pick(
            "n = IFNULL(NEW.n, 0) + 1",
            "n = IFNULL(NEW.n, 9)",
            "u = NULLIF(NEW.u, 2)",
            "s = CONCAT_WS('', NEW.s, 'x')",
            "r = NEW.u",
            "id = IFNULL(NEW.id, 0) + 1",
            "u = (SELECT IFNULL(MAX(u), 0) + 1 FROM " + table + ")");
  }

  private String triggerAction(String name, String table, String row) throws SQLException {
    String other = other(table);
    return switch (dice.below(9)) {
      case 0 -> "IF %s.n = 2 THEN SIGNAL SQLSTATE '45000'; END IF".formatted(row);
      case 1 -> "UPDATE %s SET n = n + 1 WHERE id = %s.u".formatted(other, row);
      case 2 -> "DELETE FROM %s WHERE id = %s.u".formatted(other, row);
      // In a trigger, MySQL's IGNORE skips duplicates but does not adjust invalid values.
      case 3 ->
          "INSERT %sINTO %s (id, r, u, n, s) VALUES (IFNULL(%s.id, 9), 2, 9, 9, 't')"
              .formatted(dice.maybe(50, "IGNORE "), other, row);
      case 4 -> log(name, "(SELECT COUNT(*) FROM " + dice.pick(TABLES) + ")");
      default -> log(name, row + "." + dice.pick("id", "id", "n", "u"));
    };
  }

  private String log(String source, String value) throws SQLException {
    if (!hasLog) {
      history.run("CREATE TABLE log (seq INT PRIMARY KEY AUTO_INCREMENT, source CHAR(2), x INT)");
      hasLog = true;
    }
    return "INSERT INTO log (source, x) VALUES ('" + source + "', " + value + ")";
  }
}
