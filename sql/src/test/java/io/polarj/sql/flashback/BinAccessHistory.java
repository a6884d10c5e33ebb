package io.polarj.sql.flashback;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.flashback.RandomGrants.User;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Drops, truncates and reuses names, while accounts list, purge and restore the entries. An account
 * must have had the matching access to the original just before its removal, and must be allowed
 * the statements that create whatever comes back.
 */
@NullMarked
final class BinAccessHistory {
  private static final String SHOW = "CALL dbms_recycle.show_tables()";
  private static final List<String> GRANTS =
      List.of(
          "ALL ON d.*",
          "ALL ON d.*",
          "ALL ON `d%`.*",
          "ALL ON d.t",
          "SELECT, CREATE ON d.t",
          "ALL ON other.*",
          "ALL ON other.*",
          "SET_ANY_DEFINER ON *.*");
  private static final List<String> REVOKES =
      List.of(
          "ALL ON d.*",
          "ALL ON `d%`.*",
          "ALL ON `d%`.*",
          "ALL ON d.t",
          "SELECT ON d.*",
          "DROP ON d.*",
          "TRIGGER, EVENT ON d.*",
          "CREATE VIEW, CREATE ROUTINE ON d.*",
          "REFERENCES ON other.*",
          "SELECT ON other.*",
          "SET_ANY_DEFINER ON *.*");

  /** What the accounts could do to the table just before it was removed. */
  private record Access(Set<User> saw, Set<User> read, Set<User> dropped) {}

  private final RandomGrants grants;
  private final User admin;
  private final Map<String, Access> entries = new HashMap<>();

  BinAccessHistory(RandomGrants grants) throws SQLException {
    this.grants = grants;
    admin = new User("root", grants.root);
    grants.admin(
        "CREATE DATABASE IF NOT EXISTS other",
        "CREATE TABLE IF NOT EXISTS other.parent (id INT PRIMARY KEY)",
        "CREATE USER IF NOT EXISTS maker");
    purgeAll();
  }

  private void purgeAll() throws SQLException {
    grants.admin("DROP DATABASE IF EXISTS d", "DROP TABLE IF EXISTS other.t");
    for (String entry : listed(admin)) {
      grants.root.error("CALL dbms_recycle.purge_table('" + entry + "')");
    }
    entries.clear();
  }

  private static List<String> listed(User user) throws SQLException {
    return user.sql().rows(SHOW).stream().map(row -> row.split(" ", -1)[1]).toList();
  }

  /** One or two lives of the name d.t, with changes of grants before and after each removal. */
  void step() throws SQLException {
    for (int life = grants.next(2); life >= 0; life--) {
      create();
      changeGrants();
      remove();
      changeGrants();
    }
    for (User user : grants.users) {
      for (String entry : listed(user)) {
        assertThat(entries.get(entry)).matches(access -> access.saw.contains(user), entry);
      }
      use(user, grants.any(listed(admin)));
      if (listed(admin).isEmpty()) {
        break;
      }
    }
    purgeAll();
  }

  private void changeGrants() throws SQLException {
    if (grants.next(2) == 0) {
      String owner = grants.any(grants.users).name();
      grants.admin(
          grants.any(
                  "GRANT ALL ON d.* TO ", "GRANT ALL ON d.* TO ", "REVOKE ALL, GRANT OPTION FROM ")
              + owner);
    }
    for (int i = grants.next(3); i > 0; i--) {
      grants.change(GRANTS, REVOKES);
    }
  }

  private void create() throws SQLException {
    String shape =
        grants.any(
            "(n INT)",
            "(n INT, FOREIGN KEY (n) REFERENCES other.parent (id))",
            "(n INT) PARTITION BY LIST (n) (PARTITION a VALUES IN (1), PARTITION b VALUES IN (2))");
    grants.admin(
        "SET GLOBAL polarj_recycle_retention = 0",
        "DROP DATABASE IF EXISTS d",
        "SET GLOBAL polarj_recycle_retention = 3600",
        "CREATE DATABASE d",
        "CREATE TABLE d.fresh " + shape,
        "RENAME TABLE d.fresh TO d.t",
        "CREATE DEFINER = %s %s"
            .formatted(
                grants.any("maker", "root", "u0", "u1"),
                grants.any(
                    "TRIGGER d.x BEFORE INSERT ON d.t FOR EACH ROW DO 1",
                    "VIEW d.x AS TABLE other.parent",
                    "PROCEDURE d.x() DO 1",
                    "FUNCTION d.x() RETURNS INT RETURN 1",
                    "EVENT d.x ON SCHEDULE EVERY 1 DAY DISABLE DO DO 1")));
  }

  private void remove() throws SQLException {
    Access table = access("SHOW COLUMNS FROM d.t", "DROP VIEW d.t");
    // DROP VIEW needs the same privilege, and finds nothing to remove.
    Access database = access("SHOW TABLES FROM d", "DROP VIEW d.absent");
    boolean partitioned = grants.root.error("SELECT * FROM d.t PARTITION (a)") == 0;
    grants.admin(
        partitioned && grants.next(2) == 0
            ? "ALTER TABLE d.t " + grants.any("DROP", "TRUNCATE") + " PARTITION a"
            : grants.any("DROP TABLE d.t", "TRUNCATE d.t", "DROP DATABASE d", "DROP DATABASE d"));
    for (String entry : listed(admin)) {
      entries.putIfAbsent(entry, entry.startsWith("__database") ? database : table);
    }
    grants.admin("CREATE DATABASE IF NOT EXISTS d");
  }

  private Access access(String see, String drop) {
    return new Access(usersWhoMay(see), usersWhoMay("TABLE d.t"), usersWhoMay(drop));
  }

  private Set<User> usersWhoMay(String statement) {
    return new HashSet<>(grants.users.stream().filter(user -> user.may(statement)).toList());
  }

  private void use(User user, String entry) throws SQLException {
    Access access = entries.get(entry);
    assertThat(access).isNotNull();
    if (grants.next(4) == 0) {
      if (grants.attempt(user, "purge", "CALL dbms_recycle.purge_table('" + entry + "')")) {
        assertThat(access.dropped).contains(user);
      }
      return;
    }
    boolean database = entry.startsWith("__database");
    String name = database ? "" : grants.any("", "", ", 'd', 'copy'", ", 'other', 't'");
    List<String> before = definitions();
    List<String> bin = listed(admin);
    String call = "CALL dbms_recycle.restore_table('" + entry + "'" + name + ")";
    if (grants.attempt(user, database ? "restore of a database" : "restore of a table", call)) {
      for (String restored : bin) {
        if (!restored.startsWith("__database") && !listed(admin).contains(restored)) {
          assertThat(entries.get(restored)).matches(each -> each.read.contains(user), restored);
        }
      }
      for (String definition : definitions()) {
        assertThat(before.contains(definition) || user.may(definition)).as(definition).isTrue();
      }
    }
  }

  /** Statements with the privilege rules of those that create the existing objects. */
  private List<String> definitions() throws SQLException {
    List<String> statements = new ArrayList<>();
    for (String query :
        List.of(
            "'CREATE TABLE ', table_schema, '.', table_name, ' (n INT)') FROM information_schema.tables WHERE table_type = 'BASE TABLE' AND table_schema",
            "'CREATE TABLE ', constraint_schema, '.', table_name, ' (n INT, FOREIGN KEY (n) REFERENCES other.parent (id))') FROM information_schema.referential_constraints WHERE constraint_schema",
            "$, ' TRIGGER d.x BEFORE INSERT ON d.', event_object_table, ' FOR EACH ROW DO 1') FROM information_schema.triggers WHERE trigger_schema",
            "$, ' VIEW d.x AS ', view_definition) FROM information_schema.views WHERE table_schema",
            "$, IF(routine_type = 'FUNCTION', ' FUNCTION d.x() RETURNS INT RETURN 1', ' PROCEDURE d.x() DO 1')) FROM information_schema.routines WHERE routine_schema",
            "$, ' EVENT d.x ON SCHEDULE EVERY 1 DAY DISABLE DO DO 1') FROM information_schema.events WHERE event_schema")) {
      String definer = "'CREATE DEFINER = ', SUBSTRING_INDEX(definer, '@', 1)";
      statements.addAll(
          grants.root.rows("SELECT CONCAT(" + query.replace("$", definer) + " IN ('d', 'other')"));
    }
    return statements;
  }
}
