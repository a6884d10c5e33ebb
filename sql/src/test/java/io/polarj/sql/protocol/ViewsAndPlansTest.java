package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The privileges of views, and the plans of views, windows and lateral tables. */
class ViewsAndPlansTest {
  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(directory);
    asRoot(
        "CREATE TABLE t (id INT PRIMARY KEY, n INT, secret INT)",
        "INSERT INTO t WITH RECURSIVE c (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c WHERE i < 500) SELECT i, i, i FROM c");
  }

  private static void asRoot(String... statements) throws IOException {
    try (RawClient root = RawClient.connect(server.port(), "root", "test")) {
      for (String sql : statements) {
        root.run(sql);
      }
    }
  }

  private static String value(String sql, int... parameters) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(server.mariadbUrl("useServerPrepStmts=true"));
        PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setInt(i + 1, parameters[i]);
      }
      try (ResultSet rows = statement.executeQuery()) {
        rows.next();
        return rows.getString(1);
      }
    }
  }

  @Test
  void callerNeedsPrivilegesOnTheViewAndDefinerOnTheTable() throws IOException {
    asRoot(
        "CREATE USER owner, clerk",
        "GRANT SELECT, UPDATE ON t TO owner",
        "CREATE DEFINER = owner VIEW owned AS SELECT * FROM t",
        "GRANT SELECT (id, n), UPDATE (n), DELETE ON owned TO clerk");
    try (RawClient clerk = RawClient.connect(server.port(), "clerk", "test")) {
      String read = "SELECT n FROM owned WHERE id = 3";
      assertThat(clerk.run(read).values()).containsExactly("3");
      clerk.run(read + " FOR UPDATE");
      clerk.run("UPDATE owned SET n = 3 WHERE id = 3");
      assertThat(clerk.query("SELECT secret FROM owned").error()).isEqualTo(1143);
      assertThat(clerk.query("UPDATE owned SET secret = 0").error()).isEqualTo(1143);
      assertThat(clerk.query("SELECT t.n FROM owned, t").error()).isEqualTo(1142);
      assertThat(clerk.query("INSERT INTO owned (id) VALUES (0)").error()).isEqualTo(1142);
      assertThat(clerk.query("DELETE FROM owned").error()).isEqualTo(1356);
      assertThat(clerk.query("EXPLAIN " + read).error()).isEqualTo(1345);
      asRoot("REVOKE SELECT ON t FROM owner");
      assertThat(clerk.query(read).error()).isEqualTo(1356);
      asRoot("DROP USER owner", "SHOW CREATE VIEW owned", "DESCRIBE owned");
      assertThat(clerk.query(read).error()).isEqualTo(1045);
    }
  }

  @Test
  void invokerViewLendsNoPrivileges() throws IOException {
    asRoot(
        "CREATE USER guest",
        "CREATE SQL SECURITY INVOKER VIEW plain AS SELECT n FROM t",
        "CREATE VIEW lent AS SELECT n FROM t",
        "GRANT ALL ON plain TO guest",
        "GRANT SELECT ON lent TO guest");
    try (RawClient guest = RawClient.connect(server.port(), "guest", "test")) {
      assertThat(guest.query("SELECT COUNT(*) FROM plain").error()).isEqualTo(1356);
      asRoot("GRANT SELECT (n) ON t TO guest");
      assertThat(guest.run("SELECT COUNT(*) FROM plain").values()).containsExactly("500");
      assertThat(guest.query("DELETE FROM plain").error()).isEqualTo(1356);
      assertThat(guest.query("DELETE FROM lent").error()).isEqualTo(1142);
      assertThat(guest.query("SELECT n FROM lent FOR UPDATE").error()).isEqualTo(1142);
      assertThat(guest.query("ALTER SQL SECURITY DEFINER VIEW plain AS SELECT n FROM t").error())
          .isEqualTo(1227);
    }
  }

  @Test
  void nestedViewsJoinThroughTheIndexesOfTheirTables() throws IOException, SQLException {
    asRoot(
        "CREATE VIEW a AS SELECT id, n + 1 next FROM t WHERE n > 0",
        "CREATE VIEW b AS SELECT next, id FROM a WHERE next > 1");
    String query = "SELECT y.next FROM b x JOIN b y ON y.id = x.next WHERE x.id = 7";
    assertThat(value(query)).isEqualTo("9");
    assertThat(
            value(
                "SELECT JSON_EXTRACT('"
                    + value("EXPLAIN FORMAT=JSON " + query)
                    + "', '$.query_block.nested_loop[*].table.key')"))
        .isEqualTo("[\"PRIMARY\", \"PRIMARY\"]");
  }

  @Test
  void explainAnalyzeReportsActualRowsAndLoops() throws SQLException {
    assertThat(
            value(
                "EXPLAIN ANALYZE SELECT RANK() OVER (ORDER BY m) FROM t, LATERAL (SELECT n m UNION SELECT 0) l WHERE n <= 13"))
        .contains("Window aggregate", "rows=26 loops=1)", "rows=2 loops=13)");
    assertThat(value("EXPLAIN ANALYZE DELETE FROM t")).contains("rows=500 loops=1)");
    assertThat(value("SELECT COUNT(*) FROM t")).isEqualTo("500");
  }

  @Test
  void slidingFramesEqualTheirDefinitionAsSubqueries() throws SQLException {
    assertThat(
            value(
                """
                SELECT SUM((s, m) = (SELECT SUM(n), MAX(n * 37 % 11) FROM t WHERE id BETWEEN x.id - 5 AND x.id + 2))
                FROM (SELECT id, SUM(n) OVER (w ROWS BETWEEN ? PRECEDING AND ? FOLLOWING) s,
                  MAX(n * 37 % 11) OVER (w RANGE BETWEEN ? PRECEDING AND ? FOLLOWING) m
                  FROM t WINDOW w AS (ORDER BY id)) x
                """,
                5, 2, 5, 2))
        .isEqualTo("500");
  }
}
