package io.polarj.verify.statements;

import io.polarj.verify.statements.Outcome.Failure;
import io.polarj.verify.statements.Step.Client;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Interleaves the transactions of two sessions, which read and write directly and through stored
 * programs. One statement runs at a time, so a lock wait ends with error 1205.
 *
 * <p>Locks depend on the plan, so conditions use the primary key or no index at all.
 */
final class SessionHistory {
  private static final int STATEMENTS = 14;
  private static final int MAX_LOCK_WAITS = 2;
  private static final int SUBQUERY_READS_TARGET = 1093;
  private static final int MISSING_PARENT = 1452;
  private static final List<Client> CLIENTS = List.of(Client.A, Client.B);

  private final Dice dice;
  private final Recording history;
  private boolean hasForeignKey;
  private boolean hasFunction;
  private boolean hasProcedure;

  SessionHistory(Dice dice, Recording history) {
    this.dice = dice;
    this.history = history;
  }

  void generate() throws SQLException {
    createTables();
    createPrograms();
    Set<Client> lockingGaps = EnumSet.noneOf(Client.class);
    for (Client client : CLIENTS) {
      String level =
          dice.percent(55)
              ? "REPEATABLE READ"
              : dice.pick("READ COMMITTED", "READ COMMITTED", "SERIALIZABLE", "READ UNCOMMITTED");
      history.run(client, "SET SESSION TRANSACTION ISOLATION LEVEL " + level);
      if (!level.startsWith("READ")) {
        lockingGaps.add(client);
      }
      if (dice.percent(65)) {
        history.run(client, dice.pick("BEGIN", "START TRANSACTION WITH CONSISTENT SNAPSHOT"));
      }
    }
    interleave(lockingGaps);
    for (Client client : CLIENTS) {
      history.run(client, dice.pick("COMMIT", "COMMIT", "ROLLBACK"));
    }
    history.run("SELECT * FROM stock");
    history.run("SELECT * FROM sale");
  }

  /**
   * Where gaps are locked, InnoDB locks the gap of an insert that a failed statement has undone,
   * and PolarJ only its key. Such a statement therefore ends the history.
   */
  private void interleave(Set<Client> lockingGaps) throws SQLException {
    int lockWaits = 0;
    for (int i = 0; i < STATEMENTS && lockWaits < MAX_LOCK_WAITS; i++) {
      Client client = dice.pick(CLIENTS);
      String sql = statement();
      int error = history.run(client, sql).error();
      if (error == SUBQUERY_READS_TARGET) {
        // PolarJ accepts these statements.
        history.retract();
      } else if (lockingGaps.contains(client) && mayHaveUndoneInsert(sql, error)) {
        return;
      } else if (error == Failure.LOCK_WAIT_TIMEOUT) {
        lockWaits++;
      } else if (sql.startsWith("CALL") || sql.startsWith("SET")) {
        history.run(client, "SELECT @x + 0");
      }
    }
  }

  private static boolean mayHaveUndoneInsert(String sql, int error) {
    return error == MISSING_PARENT
        || (error == Failure.LOCK_WAIT_TIMEOUT && sql.contains("(id, n, r)"))
        || (error != 0 && sql.contains(") SELECT "));
  }

  private void createTables() throws SQLException {
    history.run("CREATE TABLE stock (id INT PRIMARY KEY, n INT)");
    hasForeignKey = dice.percent(30);
    String action = dice.pick("", " ON DELETE CASCADE", " ON DELETE SET NULL");
    history.run(
        "CREATE TABLE sale (id INT PRIMARY KEY, n INT, r INT%s)"
            .formatted(hasForeignKey ? ", FOREIGN KEY (r) REFERENCES stock (id)" + action : ""));
    history.run("INSERT INTO stock (id, n) VALUES (2, 1), (4, 2), (6, 3)");
    history.run("INSERT INTO sale (id, n, r) VALUES (2, 1, 2), (6, 2, 4)");
  }

  private void createPrograms() throws SQLException {
    hasFunction = dice.percent(40);
    if (hasFunction) {
      String body =
          dice.pick(
              "RETURN " + subquery(),
              "BEGIN DECLARE x INT; " + read("x") + "; RETURN x; END",
              "BEGIN UPDATE stock SET n = n + 1 WHERE id = 4; RETURN " + subquery() + "; END");
      history.run("CREATE FUNCTION f() RETURNS INT READS SQL DATA " + body);
    }
    hasProcedure = dice.percent(55);
    if (hasProcedure) {
      history.run(
          "CREATE PROCEDURE p(a INT) BEGIN DECLARE x INT DEFAULT %s; %s; SET @x = x; END"
              .formatted(
                  dice.percent(25) ? subquery() : "a", dice.percent(85) ? read("x") : "DO 0"));
    }
    if (dice.percent(40)) {
      history.run(
          "CREATE TRIGGER g BEFORE %s ON sale FOR EACH ROW BEGIN DECLARE x INT; %s; SET NEW.n = x; END"
              .formatted(dice.pick("INSERT", "INSERT", "UPDATE"), read("x")));
    }
  }

  /** A statement of a stored program that assigns to a variable what it reads from a table. */
  private String read(String variable) {
    String form =
        dice.pick(
            "SET $ = %s",
            "SET $ = %s",
            "SELECT %s INTO $",
            "IF %s > 2 THEN SET $ = 10; ELSE SET $ = 20; END IF",
            "CASE %s WHEN 1 THEN SET $ = 10; WHEN 2 THEN SET $ = 20; ELSE SET $ = 30; END CASE",
            "SET $ = 0; WHILE $ < LEAST(%s, 9) DO SET $ = $ + 1; END WHILE",
            "SET $ = 0; REPEAT SET $ = $ + 1; UNTIL $ >= IFNULL(LEAST(%s, 9), 0) END REPEAT");
    return form.replace("$", variable).formatted(subquery());
  }

  private String subquery() {
    return switch (dice.below(4)) {
      case 0 -> "(SELECT MAX(n) FROM " + table() + ")";
      case 1 -> "(SELECT COUNT(n) FROM stock WHERE id >= " + key() + ")";
      default -> "(SELECT n FROM stock WHERE id = " + 2 * dice.between(1, 3) + ")";
    };
  }

  private String statement() {
    String table = table();
    return switch (dice.below(20)) {
      case 0, 1 -> dice.pick("BEGIN", "COMMIT", "ROLLBACK");
      case 2, 3, 4 -> "SELECT id, n FROM " + table + where();
      case 5 ->
          "SELECT id, n FROM %s%s FOR %s%s"
              .formatted(
                  table,
                  where(),
                  dice.pick("UPDATE", "SHARE"),
                  dice.pick("", " NOWAIT", " SKIP LOCKED"));
      case 6, 7, 8, 9 -> "UPDATE " + table + " SET n = " + dice.pick("n + 1", value()) + where();
      case 10 -> "DELETE FROM " + table + where();
      case 11, 12, 13 -> insert(table);
      case 14 ->
          "INSERT INTO sale (id, n) SELECT id + %d, n FROM stock%s"
              .formatted(10 * dice.between(1, 9), where());
      case 15 -> "SET @x = " + (hasFunction ? "f()" : subquery());
      case 16 -> "SELECT " + (hasFunction ? "f()" : subquery());
      default -> hasProcedure ? "CALL p(" + dice.pick("1", subquery()) + ")" : insert("sale");
    };
  }

  private String insert(String table) {
    String row = "%s (id, n) VALUES (%d, %s)".formatted(table, key(), value());
    if (table.equals("sale") && hasForeignKey && dice.percent(70)) {
      row = "sale (id, n, r) VALUES (%d, %s, %d)".formatted(key(), value(), 2 * dice.between(1, 3));
    }
    return switch (dice.below(6)) {
      case 0 -> "REPLACE INTO " + row;
      case 1 -> "INSERT INTO " + row + " ON DUPLICATE KEY UPDATE n = n + 1";
      default -> "INSERT INTO " + row;
    };
  }

  private String value() {
    if (dice.percent(25)) {
      return hasFunction ? "f()" : subquery();
    }
    return String.valueOf(dice.below(6));
  }

  private String where() {
    return switch (dice.below(8)) {
      case 0 -> "";
      case 1 -> " WHERE n = " + dice.between(1, 3);
      case 2 -> " WHERE id " + dice.pick("> ", ">= ", "< ", "<= ") + key();
      case 3 -> " WHERE id = " + key();
      default -> " WHERE id = " + 2 * dice.between(1, 3);
    };
  }

  private String table() {
    return dice.percent(65) ? "stock" : "sale";
  }

  private int key() {
    return dice.between(1, 8);
  }
}
