package io.polarj.verify.statements;

import io.polarj.verify.statements.Step.Client;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives the account {@code case_u} random privileges, directly and through a role, and runs
 * statements as that account. Views and stored programs belong to an administrator or to the
 * ordinary account {@code case_d}. No statement names anything outside the history's sandbox.
 */
final class GrantHistory {
  private static final int ROUNDS = 2;
  private static final int STATEMENTS_PER_ROUND = 7;
  private static final List<String> COLUMN_PRIVILEGES = List.of("SELECT", "INSERT", "UPDATE");
  private static final List<String> TABLE_PRIVILEGES =
      List.of(
          "SELECT",
          "SELECT",
          "INSERT",
          "UPDATE",
          "DELETE",
          "CREATE",
          "DROP",
          "ALTER",
          "INDEX",
          "TRIGGER",
          "REFERENCES",
          "CREATE VIEW",
          "SHOW VIEW");
  private static final List<String> DATABASE_PRIVILEGES =
      List.of(
          "EXECUTE", "CREATE ROUTINE", "ALTER ROUTINE", "CREATE TEMPORARY TABLES", "LOCK TABLES");

  private final Dice dice;
  private final Recording history;
  private final List<String> relations = new ArrayList<>(List.of("t", "w"));
  private final List<String> routines = new ArrayList<>();
  private final List<String> grants = new ArrayList<>();
  private boolean hasRole;

  GrantHistory(Dice dice, Recording history) {
    this.dice = dice;
    this.history = history;
  }

  void generate() throws SQLException {
    createAccounts();
    createObjects();
    // Any privilege in the database lets the account select it.
    history.run("GRANT " + dice.pick("SELECT (id)", "INSERT", "REFERENCES") + " ON w TO case_u");
    for (int round = 0; round < ROUNDS; round++) {
      for (int count = dice.between(2, 3); count > 0; count--) {
        history.run(round > 0 && dice.percent(25) ? revoke() : grant());
      }
      for (int i = 0; i < STATEMENTS_PER_ROUND; i++) {
        history.run(Client.U, statement());
      }
    }
    history.run("SELECT * FROM t");
    history.run("SELECT * FROM w");
    history.run("SHOW FULL TABLES");
    history.run("SHOW GRANTS FOR " + dice.pick("case_u", "case_d"));
  }

  private void createAccounts() throws SQLException {
    history.run("CREATE USER case_u IDENTIFIED BY " + Sandbox.PASSWORD);
    history.run("CREATE USER case_d, case_admin ACCOUNT LOCK");
    history.run("GRANT ALL ON *.* TO case_admin");
    history.run(
        "GRANT " + dice.pick("ALL", "SELECT, EXECUTE", "UPDATE") + " ON case_db.* TO case_d");
    hasRole = dice.percent(20);
    if (hasRole) {
      history.run("CREATE ROLE case_role");
      history.run("GRANT case_role TO case_u");
      history.run("SET DEFAULT ROLE " + dice.pick("ALL", "ALL", "NONE") + " TO case_u");
    }
  }

  private void createObjects() throws SQLException {
    for (String table : relations) {
      history.run("CREATE TABLE " + table + " (id INT PRIMARY KEY, a INT, b INT)");
      history.run("INSERT INTO " + table + " (id, a, b) VALUES (1, 1, 1), (2, 2, 2)");
    }
    if (dice.percent(50)) {
      history.run("CREATE " + definer() + security() + "VIEW v AS SELECT id, a, b FROM t");
      relations.add("v");
    }
    if (dice.percent(50)) {
      history.run("CREATE " + definer() + "PROCEDURE p() " + security() + "UPDATE w SET a = a + 1");
      routines.add("PROCEDURE p");
    }
    if (dice.percent(35)) {
      history.run(
          "CREATE %sFUNCTION f() RETURNS INT READS SQL DATA %sRETURN (SELECT MAX(b) FROM w)"
              .formatted(definer(), security()));
      routines.add("FUNCTION f");
    }
    if (dice.percent(25)) {
      history.run("CREATE " + definer() + trigger("g"));
    }
  }

  private String definer() {
    return "DEFINER = " + dice.pick("case_admin", "case_admin", "case_d", "case_u") + " ";
  }

  private String security() {
    return "SQL SECURITY " + dice.pick("DEFINER", "INVOKER") + " ";
  }

  private String trigger(String name) {
    return "TRIGGER %s BEFORE %s ON t FOR EACH ROW %s"
        .formatted(
            name,
            dice.pick("INSERT", "UPDATE"),
            dice.pick("SET NEW.b = NEW.a", "UPDATE w SET b = 7 WHERE id = 1"));
  }

  private String grant() {
    String privileges = privileges();
    String grantee = hasRole && dice.percent(50) ? "case_role" : "case_u";
    grants.add(privileges + " FROM " + grantee);
    return "GRANT " + privileges + " TO " + grantee + dice.maybe(12, " WITH GRANT OPTION");
  }

  private String revoke() {
    return "REVOKE " + (dice.percent(70) ? dice.pick(grants) : privileges() + " FROM case_u");
  }

  private String privileges() {
    String onTables = String.join(", ", dice.some(5, TABLE_PRIVILEGES));
    return switch (dice.below(12)) {
      case 0 -> "ALL ON case_db.*";
      case 1 -> "ALL ON " + relation();
      case 2, 3 ->
          onTables + ", " + String.join(", ", dice.some(3, DATABASE_PRIVILEGES)) + " ON case_db.*";
      case 4 -> dice.pick("CREATE USER", "CREATE USER", "SELECT", "DELETE", "EXECUTE") + " ON *.*";
      case 5, 6 ->
          dice.list(
                  1,
                  3,
                  () ->
                      dice.pick(COLUMN_PRIVILEGES) + dice.pick(" (a)", " (id, a)", " (b)", " (id)"))
              + " ON "
              + relation();
      case 7 ->
          routines.isEmpty()
              ? "SELECT ON case_db.*"
              : dice.pick("EXECUTE", "ALTER ROUTINE") + " ON " + dice.pick(routines);
      default -> onTables + " ON " + relation();
    };
  }

  private String statement() {
    return switch (dice.below(12)) {
      case 0, 1 -> query();
      case 2, 3, 4, 5 -> change();
      case 6, 7 -> tableDefinition();
      case 8, 9 -> programStatement();
      case 10 -> accountStatement();
      default -> catalogQuery();
    };
  }

  private String query() {
    return dice.pick(
            "SELECT * FROM %s",
            "SELECT a FROM %s",
            "SELECT COUNT(*) FROM %s",
            "SELECT a FROM %s ORDER BY id",
            "SELECT a FROM %s WHERE id = 1 FOR UPDATE",
            "SELECT x.a FROM %s x JOIN %s y USING (id)",
            "SELECT a FROM %s WHERE EXISTS (SELECT 1 FROM %s)",
            "WITH q AS (SELECT a FROM %s) SELECT * FROM q")
        .formatted(relation(), relation());
  }

  private String change() {
    String target = relation();
    String source = target.equals("w") ? "t" : "w";
    return dice.pick(
            "INSERT INTO $target (id, a) VALUES ($key, 3)",
            "INSERT INTO $target VALUES ($key, 3, 3)",
            "INSERT INTO $target (id) VALUES ($key) ON DUPLICATE KEY UPDATE a = "
                + dice.pick("4", "b"),
            "INSERT INTO $target (id, a) SELECT id + 10 * $key, a FROM $source",
            "REPLACE INTO $target (id, a) VALUES ($key, 5)",
            "UPDATE $target SET a = "
                + dice.pick("6", "a + 1", "b", "(SELECT MAX(a) FROM $source)"),
            "UPDATE $target SET a = 7 WHERE id = $key",
            "UPDATE $target x, $source y SET x.a = 8" + dice.maybe(50, " WHERE x.id = y.id"),
            "DELETE FROM $target" + dice.maybe(80, " WHERE id = $key"),
            "DELETE x FROM $target x, $source y" + dice.maybe(60, " WHERE x.id = y.a + 1"))
        .replace("$target", target)
        .replace("$source", source)
        .replace("$key", String.valueOf(dice.between(2, 6)));
  }

  private String tableDefinition() {
    return dice.pick(
            "CREATE TABLE n (id INT)",
            "CREATE TABLE n LIKE %s",
            "CREATE TABLE n AS SELECT a FROM %s",
            "CREATE TABLE n (r INT, FOREIGN KEY (r) REFERENCES %s (id))",
            "CREATE TEMPORARY TABLE m AS SELECT a FROM %s",
            "ALTER TABLE %s COMMENT = 'note'",
            "ALTER TABLE %s ADD KEY (a)",
            "CREATE INDEX k ON %s (b)",
            "RENAME TABLE %s TO n, n TO %1$s",
            "TRUNCATE TABLE %s",
            "ANALYZE TABLE %s",
            "DROP TABLE IF EXISTS n")
        .formatted(dice.pick("t", "w"));
  }

  private String programStatement() {
    String routine = routines.isEmpty() ? "PROCEDURE p" : dice.pick(routines);
    return switch (dice.below(10)) {
      case 0, 1, 2 -> routine.startsWith("PROCEDURE") ? "CALL p()" : "SELECT f()";
      case 3 -> "ALTER " + routine + " " + security().strip();
      case 4 -> "DROP " + routine;
      case 5 -> "CREATE " + dice.maybe(30, definer()) + "PROCEDURE p() DELETE FROM w WHERE id = 2";
      case 6 -> dice.pick("DROP VIEW v", "DROP TRIGGER g");
      case 7 -> "CREATE " + dice.maybe(30, definer()) + trigger("h");
      default ->
          dice.pick("CREATE ", "CREATE OR REPLACE ", "ALTER ")
              + dice.maybe(25, definer())
              + "VIEW v AS SELECT id, a, b FROM t";
    };
  }

  private String accountStatement() {
    String account = dice.pick("case_d", "case_admin");
    return dice.pick(
        "GRANT " + privileges() + " TO case_d",
        "GRANT SELECT ON " + relation() + " TO case_d",
        "REVOKE UPDATE ON case_db.* FROM case_d",
        "ALTER USER " + account + " ACCOUNT LOCK",
        "DROP USER " + account,
        "CREATE USER case_c ACCOUNT LOCK",
        "SET ROLE " + dice.pick("ALL", "NONE", "case_role"));
  }

  private String catalogQuery() {
    String schema = " = 'case_db'";
    return dice.pick(
        "SHOW TABLES",
        "SHOW GRANTS",
        "SHOW CREATE TABLE " + dice.pick("t", "w"),
        "SELECT table_name, column_name, privileges FROM information_schema.columns"
            + " WHERE table_schema"
            + schema,
        "SELECT trigger_name FROM information_schema.triggers WHERE trigger_schema" + schema,
        "SELECT routine_name, security_type, routine_definition IS NULL"
            + " FROM information_schema.routines WHERE routine_schema"
            + schema,
        "SELECT table_name, view_definition = '' FROM information_schema.views WHERE table_schema"
            + schema);
  }

  private String relation() {
    return dice.pick(relations);
  }
}
