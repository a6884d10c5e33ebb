package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lifetime, memory limit and privileges of temporary tables. The corpus covers their SQL. */
class TemporaryTablesTest {
  private static final int RESET_CONNECTION = 0x1f;
  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(Files.createDirectory(directory.resolve("data")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ROLLBACK",
        "DELETE FROM t;COMMIT",
        "UPDATE t SET s = '';COMMIT",
        "TRUNCATE t",
        "ALTER TABLE t DROP s",
        "DROP TEMPORARY TABLE t;ROLLBACK",
        "reset"
      })
  void sessionsShareOneMemoryLimit(String release) throws IOException {
    try (RawClient first = RawClient.connect(server.port);
        RawClient second = RawClient.connect(server.port)) {
      String insert = "INSERT INTO t VALUES (1, REPEAT('x', 30000)), (2, REPEAT('x', 30000))";
      first.run("SET GLOBAL polarj_temporary_table_memory = 100000");
      for (RawClient client : List.of(first, second)) {
        client.run("CREATE TEMPORARY TABLE t (id INT, s TEXT)");
        client.run("BEGIN");
      }
      first.run(insert);
      RawClient.Reply full = second.query(insert);
      assertThat(full.error()).isEqualTo(1114);
      assertThat(full.message()).contains("polarj_temporary_table_memory");
      assertThat(second.run("SELECT id FROM t").values()).isEmpty();
      for (String sql : release.split(";", -1)) {
        assertThat((sql.equals("reset") ? reset(first) : first.query(sql)).error()).isZero();
      }
      second.run(insert);
      reset(first);
      reset(second);
      assertThat(second.query("SELECT id FROM t").error()).isEqualTo(1146);
    }
  }

  private static RawClient.Reply reset(RawClient client) throws IOException {
    return client.call(RawClient.command(RESET_CONNECTION));
  }

  @Test
  void temporaryTableGivesNoAccessToTheTableItHides() throws IOException {
    try (RawClient root = RawClient.connect(server.port)) {
      root.run("CREATE TABLE secret SELECT 42 AS n");
      root.run("CREATE USER guest");
      root.run("GRANT CREATE TEMPORARY TABLES ON test.* TO guest");
    }
    try (RawClient guest = RawClient.connect(server.port, "guest", "test")) {
      assertThat(guest.query("CREATE TEMPORARY TABLE secret SELECT * FROM secret").error())
          .isEqualTo(1142);
      assertThat(guest.query("CREATE TEMPORARY TABLE copy LIKE secret").error()).isEqualTo(1142);
      guest.run("CREATE TEMPORARY TABLE secret SELECT 1 AS n");
      guest.run("ALTER TABLE secret ADD m INT");
      guest.run("UPDATE secret SET n = n + 1");
      guest.run("PREPARE p FROM 'SELECT n FROM secret'");
      assertThat(guest.run("DESCRIBE secret").values()).containsExactly("n", "m");
      assertThat(guest.run("EXECUTE p").values()).containsExactly("2");
      guest.run("TRUNCATE secret");
      assertThat(guest.query("RENAME TABLE secret TO mine").error()).isEqualTo(1142);
      assertThat(guest.query("DROP TABLE secret, secret").error()).isEqualTo(1066);
      guest.run("DROP TABLE secret");
      assertThat(guest.query("EXECUTE p").error()).isEqualTo(1142);
      assertThat(guest.query("DROP TABLE secret").error()).isEqualTo(1142);
    }
    try (RawClient root = RawClient.connect(server.port)) {
      assertThat(root.run("SELECT n FROM secret").values()).containsExactly("42");
    }
  }

  @Test
  void recreatedTableReusesPlansOnlyForTheSameDefinition() throws IOException {
    try (RawClient client = RawClient.connect(server.port)) {
      for (String columns :
          List.of("a INT, b INT", "b CHAR(3), a INT PRIMARY KEY", "a INT, b INT")) {
        client.run("CREATE TEMPORARY TABLE again (" + columns + ")");
        client.run("INSERT INTO again (a, b) VALUES (1, 2)");
        assertThat(client.run("SELECT b FROM again WHERE a = 1").values()).containsExactly("2");
        client.run("DROP TABLE again");
      }
    }
  }
}
