package io.polarj.sql.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.ServerFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs unmodified programs of Percona Toolkit. Their check for updates is turned off. */
@Tag("system")
class PerconaToolkitTest {
  private static final String ROWS =
      """
      CREATE TABLE parent (id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(20), CHECK (name <> ''));
      CREATE TABLE child (id INT PRIMARY KEY, FOREIGN KEY (id) REFERENCES parent (id));
      INSERT INTO parent (name)
        WITH RECURSIVE s (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < 500) SELECT n FROM s;
      INSERT INTO child VALUES (1), (500);
      """;

  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;

  @BeforeAll
  static void start() throws Exception {
    server = ServerFixture.start(Files.createDirectory(directory.resolve("data")));
  }

  private static String sql(String script) throws Exception {
    return Tool.mariadb(directory, "mariadb", server.port()).feed(script, "--skip-column-names");
  }

  private static Tool tool(String name) {
    return Tool.of(directory, name, "--host=127.0.0.1", "--port=" + server.port(), "--user=root");
  }

  @Test
  void onlineSchemaChangeKeepsRowsAndForeignKeys() throws Exception {
    sql("CREATE DATABASE altered; USE altered;" + ROWS);
    String printed =
        tool("pt-online-schema-change")
            .run(
                "--no-version-check",
                "--recursion-method=none",
                "--execute",
                "--chunk-size=100",
                "--alter=ADD extra INT DEFAULT 2",
                "--alter-foreign-keys-method=rebuild_constraints",
                "h=127.0.0.1,P=" + server.port() + ",D=altered,t=parent");
    assertThat(printed).contains("Successfully altered");
    assertThat(sql("SELECT SUM(extra), SUM(name) FROM altered.parent")).isEqualTo("1000\t125250\n");
    assertThat(sql("SHOW CREATE TABLE altered.child")).contains("REFERENCES `parent`");
    assertThat(sql("SHOW TABLES FROM altered; SHOW TRIGGERS FROM altered"))
        .isEqualTo("child\nparent\n");
  }

  @Test
  void tableChecksumTellsEqualTablesFromDifferentOnes() throws Exception {
    for (String database : new String[] {"one", "same", "other"}) {
      sql("CREATE DATABASE " + database + "; USE " + database + ";" + ROWS);
    }
    sql("UPDATE other.parent SET name = 'changed' WHERE id = 321");
    tool("pt-table-checksum")
        .run(
            "--no-version-check",
            "--recursion-method=none",
            "--chunk-size=100",
            "--databases=one,same,other");
    String differences =
        """
        SELECT b.db, SUM(b.this_cnt), SUM(a.this_crc <> b.this_crc)
        FROM percona.checksums a JOIN percona.checksums b USING (tbl, chunk)
        WHERE a.db = 'one' AND b.db <> 'one' GROUP BY b.db ORDER BY b.db
        """;
    assertThat(sql(differences)).isEqualTo("other\t502\t1\nsame\t502\t0\n");
  }

  @Test
  void showGrantsPrintsStatementsThatRecreateAnAccountAndItsRole() throws Exception {
    sql(
        "CREATE USER app IDENTIFIED BY 'secret'; GRANT SELECT, UPDATE ON test.* TO app; GRANT PROCESS ON *.* TO app");
    sql("CREATE ROLE reader; GRANT SELECT ON one.* TO reader; GRANT reader TO app");
    String describe = "SHOW GRANTS FOR reader; SHOW CREATE USER app; SHOW GRANTS FOR app";
    String before = sql(describe);
    String script = tool("pt-show-grants").run("--ignore=root@%,ann@%");
    sql("DROP USER app, reader;\n" + script);
    assertThat(sql(describe)).isEqualTo(before);
  }
}
