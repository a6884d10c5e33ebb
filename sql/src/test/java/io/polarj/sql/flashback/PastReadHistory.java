package io.polarj.sql.flashback;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.flashback.RandomGrants.User;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Reads and rewinds the past by every route. An account must succeed exactly if it may do the same
 * at the present time, and may itself read every table that a definer reads for it.
 */
@NullMarked
final class PastReadHistory {
  private static final List<String> GRANTS =
      List.of(
          "SELECT ON p.docs",
          "SELECT ON p.members",
          "SELECT (body) ON p.docs",
          "SELECT (team) ON p.docs",
          "SELECT, INSERT, UPDATE, DELETE ON p.*",
          "SELECT, INSERT, UPDATE, DELETE ON p.docs",
          "TRIGGER ON p.docs");
  private static final List<String> REVOKES =
      List.of(
          "SELECT ON p.docs",
          "SELECT ON p.members",
          "ALL ON p.*",
          "ALL ON p.*",
          "DELETE ON p.docs",
          "TRIGGER ON p.docs");
  private static final String TRIGGER =
      "CREATE TRIGGER p.guard BEFORE DELETE ON p.docs FOR EACH ROW SIGNAL SQLSTATE '45000'";

  /** {@code $} marks the place for AS OF, if there is one. A definer reads {@code tables}. */
  private record Route(String statement, String... tables) {}

  private static final List<Route> ROUTES =
      List.of(
          new Route("SELECT body FROM p.docs $"),
          new Route("SELECT * FROM api.invoked $"),
          new Route("CALL api.invoked()"),
          new Route("SELECT * FROM api.joined $", "docs", "members"),
          new Route("SELECT * FROM api.nested $", "docs", "members"),
          new Route("SELECT * FROM api.around $", "docs", "members"),
          new Route("WITH c AS (SELECT * FROM api.common $) SELECT (SELECT 1 FROM c)", "members"),
          new Route("SELECT api.counted()", "members"),
          new Route("SELECT * FROM api.calling", "members"),
          new Route("CALL api.listed()", "docs"),
          new Route("CALL api.outer_call()", "docs"),
          new Route("CALL api.dynamic()", "docs"));

  private final RandomGrants grants;
  private final String time;

  PastReadHistory(RandomGrants grants) throws SQLException {
    this.grants = grants;
    grants.admin(
        "DROP DATABASE IF EXISTS p",
        "DROP DATABASE IF EXISTS api",
        "CREATE DATABASE p",
        "CREATE DATABASE api",
        "CREATE TABLE p.docs (team INT PRIMARY KEY, body TEXT)",
        "CREATE TABLE p.members (team INT)",
        "CREATE VIEW api.joined AS SELECT body FROM p.docs JOIN p.members USING (team)",
        "CREATE VIEW api.nested AS TABLE api.joined",
        "CREATE SQL SECURITY INVOKER VIEW api.around AS TABLE api.joined",
        "CREATE SQL SECURITY INVOKER VIEW api.invoked AS SELECT body FROM p.docs",
        "CREATE VIEW api.common AS WITH c AS (TABLE p.members) SELECT EXISTS (TABLE c) n",
        "CREATE FUNCTION api.counted() RETURNS INT NO SQL RETURN (SELECT COUNT(*) FROM p.members)",
        "CREATE VIEW api.calling AS SELECT api.counted() n",
        "CREATE PROCEDURE api.invoked() SQL SECURITY INVOKER SELECT body FROM p.docs",
        "CREATE PROCEDURE api.listed() SELECT body FROM p.docs",
        "CREATE PROCEDURE api.outer_call() CALL api.listed()",
        "CREATE PROCEDURE api.dynamic() BEGIN PREPARE d FROM 'TABLE p.docs'; EXECUTE d; END");
    time = "'" + grants.root.row("SELECT NOW(6)") + "'";
  }

  void step() throws SQLException {
    grants.change(GRANTS, REVOKES);
    User user = grants.any(grants.users);
    grants.admin("GRANT SELECT, EXECUTE ON api.* TO " + user.name());
    read(user, grants.any(ROUTES));
    if (grants.next(3) == 0) {
      rewind(user);
    }
  }

  private void read(User user, Route route) throws SQLException {
    String current = route.statement.replace("$", "");
    boolean entitled =
        user.may(current)
            && List.of(route.tables).stream().allMatch(table -> user.may("TABLE p." + table));
    boolean clause = route.statement.contains("$") && grants.next(2) == 0;
    String statement = clause ? route.statement.replace("$", "AS OF TIMESTAMP " + time) : current;
    String set = "SET polarj_as_of_timestamp = " + (clause ? "''" : time);
    // Root leaves a plan in the cache, which has the definers' privileges.
    grants.admin(set, statement, "SET polarj_as_of_timestamp = ''");
    if (grants.next(2) == 0 && user.sql().error("PREPARE s FROM \"" + statement + '"') == 0) {
      grants.log.add("PREPARE s FROM " + statement);
      statement = "EXECUTE s";
    }
    user.sql().run(set);
    assertThat(grants.attempt(user, clause ? "AS OF" : "variable", statement)).isEqualTo(entitled);
    user.sql().run("SET polarj_as_of_timestamp = DEFAULT");
  }

  private void rewind(User user) throws SQLException {
    boolean guarded = grants.next(2) == 0;
    if (guarded) {
      grants.admin(TRIGGER);
    }
    boolean done = grants.attempt(user, "FLASHBACK", "FLASHBACK TABLE p.docs TO TIMESTAMP " + time);
    assertThat(done)
        .isEqualTo(
            user.may(
                "TABLE p.docs",
                "INSERT INTO p.docs SELECT 1, '' WHERE FALSE",
                "UPDATE p.docs SET team = 1, body = ''",
                "DELETE FROM p.docs",
                "DROP TRIGGER IF EXISTS p.guard"));
    grants.admin("DROP TRIGGER IF EXISTS p.guard");
  }
}
