package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Privileges and write rules where views, stored programs, temporary tables and WITH meet. */
class CombinedFeaturesTest {
  @TempDir static Path directory;
  private static ServerFixture server;
  private static RawClient root;

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(directory);
    root = RawClient.connect(server.port(), "root", "test");
    run(
        root,
        "CREATE TABLE secret (n INT)",
        "INSERT INTO secret VALUES (42)",
        "CREATE FUNCTION who() RETURNS TEXT DETERMINISTIC SQL SECURITY INVOKER RETURN CURRENT_USER()",
        "CREATE FUNCTION peek() RETURNS INT SQL SECURITY INVOKER RETURN (SELECT n FROM secret)");
  }

  @AfterAll
  static void stop() throws IOException {
    root.close();
    server.close();
  }

  private static void run(RawClient client, String... statements) throws IOException {
    for (String sql : statements) {
      client.run(sql);
    }
  }

  private static void fails(RawClient client, int error, String... statements) throws IOException {
    for (String sql : statements) {
      assertThat(client.query(sql).error()).as(sql).isEqualTo(error);
    }
  }

  private static RawClient newUser(String name, String... grants) throws IOException {
    root.run("CREATE USER " + name);
    for (String grant : grants) {
      root.run("GRANT " + grant + " TO " + name);
    }
    return RawClient.connect(server.port(), name, "test");
  }

  @Test
  void definerViewRunsItsExpressionsAsTheDefiner() throws IOException {
    run(
        root,
        "CREATE USER owner",
        "GRANT ALL ON test.* TO owner",
        "CREATE SQL SECURITY INVOKER VIEW inner_view AS SELECT CURRENT_USER u, (SELECT who()) w",
        "CREATE DEFINER = owner VIEW outer_view AS SELECT u, w, who() f, peek() p FROM inner_view");
    try (RawClient clerk =
        newUser("clerk", "SELECT ON outer_view", "SELECT ON inner_view", "EXECUTE ON test.*")) {
      assertThat(
              clerk
                  .run("SELECT CONCAT_WS(' ', u, w, f, p, who(), CURRENT_USER()) FROM outer_view")
                  .values())
          .containsExactly("owner@% owner@% owner@% 42 clerk@% clerk@%");
      assertThat(clerk.run("SELECT CONCAT_WS(' ', u, w) FROM inner_view").values())
          .containsExactly("clerk@% clerk@%");
      fails(clerk, 1142, "SELECT peek() FROM outer_view");
    }
  }

  @Test
  void definerViewDoesNotBorrowThePrivilegesOfItsCaller() throws IOException {
    try (RawClient author = newUser("author", "CREATE VIEW, EXECUTE ON test.*")) {
      author.run("CREATE VIEW borrowing AS SELECT peek() p");
    }
    fails(root, 1142, "SELECT p FROM borrowing");
    assertThat(root.run("SELECT peek()").values()).containsExactly("42");
  }

  @Test
  void lockingAViewNeedsSelectOnItsTables() throws IOException {
    run(root, "CREATE SQL SECURITY INVOKER VIEW locked AS SELECT n FROM secret");
    try (RawClient locker = newUser("locker", "LOCK TABLES ON test.*", "SELECT ON locked")) {
      fails(locker, 1356, "LOCK TABLES locked WRITE");
      root.run("GRANT SELECT ON secret TO locker");
      run(locker, "LOCK TABLES locked WRITE", "UNLOCK TABLES");
    }
  }

  @Test
  void viewDefinitionNeedsShowViewAndSelect() throws IOException {
    root.run("CREATE VIEW shown AS SELECT 1");
    String visible = "SELECT view_definition <> '' FROM information_schema.views";
    try (RawClient viewer = newUser("viewer", "SHOW VIEW ON shown")) {
      assertThat(viewer.run(visible).values()).containsExactly("0");
      root.run("GRANT SELECT ON shown TO viewer");
      assertThat(viewer.run(visible).values()).containsExactly("1");
    }
  }

  @Test
  void indirectReadsNeedSelect() throws IOException {
    run(
        root,
        "CREATE TABLE mine (n INT)",
        "CREATE PROCEDURE prepares(n INT) BEGIN PREPARE s FROM 'SELECT n INTO @n FROM secret'; EXECUTE s; END");
    try (RawClient app = newUser("app", "ALL ON mine", "EXECUTE ON test.*")) {
      run(
          app,
          "CALL prepares(1)",
          "CREATE TRIGGER copies BEFORE INSERT ON mine FOR EACH ROW SET NEW.n = peek()");
      fails(
          app,
          1142,
          "EXECUTE s",
          "CALL prepares((SELECT n FROM secret))",
          "SET @n = (SELECT n FROM secret)",
          "WITH c AS (TABLE secret) UPDATE mine, c SET mine.n = c.n",
          "LOAD DATA LOCAL INFILE 'unused' INTO TABLE mine (@a) SET n = (SELECT n FROM secret)",
          "SELECT * FROM performance_schema.data_locks");
      fails(root, 1142, "INSERT INTO mine VALUES (1)");
    }
  }

  @Test
  void dmlAfterWithIsAWriteAndHasNoTimeLimit() throws IOException {
    run(root, "CREATE TABLE w (n INT)", "INSERT INTO w VALUES (1)");
    try (RawClient reader = RawClient.connect(server.readOnlyPort, "root", "test");
        RawClient writer = RawClient.connect(server.port(), "root", "test")) {
      writer.run("SET max_execution_time = 1");
      for (String dml : List.of("UPDATE w SET n = 2", "DELETE FROM w")) {
        String sql = "WITH c AS (SELECT SLEEP(0.06)) " + dml + " WHERE n > (SELECT * FROM c)";
        fails(reader, 1290, sql);
        writer.run(sql);
      }
    }
    assertThat(root.run("SELECT COUNT(*) FROM w").values()).containsExactly("0");
  }

  @Test
  void viewOfAnUnnamedColumnIsRefused() throws IOException {
    fails(root, 1235, "CREATE VIEW unnamed AS SELECT * FROM (SELECT '') d");
  }

  @Test
  void dmlFollowsTheOrderOfItsView() throws IOException {
    run(
        root,
        "CREATE TABLE jobs (id INT PRIMARY KEY, due INT)",
        "INSERT INTO jobs VALUES (1, 2), (2, 1), (3, 3), (4, 4)",
        "CREATE VIEW by_due AS SELECT id FROM jobs ORDER BY due + 1",
        "CREATE VIEW nested AS SELECT id FROM by_due",
        "CREATE VIEW newest AS SELECT id FROM by_due ORDER BY 1 DESC",
        "DELETE FROM newest LIMIT 1",
        "UPDATE nested SET id = id + 10 LIMIT 1",
        "DELETE FROM newest ORDER BY id LIMIT 1");
    assertThat(root.run("SELECT id FROM jobs ORDER BY id").values()).containsExactly("3", "12");
  }

  @Test
  void referencesToANondeterministicCommonTableSeeTheSameRows() throws IOException {
    for (String with :
        List.of(
            "WITH c AS (SELECT UUID() u FROM secret UNION ALL SELECT 'a')",
            "WITH b AS (SELECT (SELECT RAND()) u UNION SELECT 2), c AS (SELECT u FROM b)",
            "WITH RECURSIVE c (i, u) AS (SELECT 1, RAND() UNION SELECT 2, RAND() + 1 FROM c WHERE i = 1)")) {
      for (String from :
          List.of("c x JOIN c y USING (u)", "c x WHERE EXISTS (SELECT 1 FROM c WHERE u = x.u)")) {
        assertThat(root.run(with + " SELECT COUNT(*) FROM " + from).values())
            .as(with)
            .containsExactly("2");
      }
    }
    String twice = "WITH c AS (SELECT UUID() u) SELECT u FROM c UNION SELECT u FROM c";
    assertThat(root.run(twice).values()).hasSize(1).isNotEqualTo(root.run(twice).values());
    assertThat(
            root.run(
                    "SELECT (WITH c AS (SELECT t.n + FLOOR(RAND()) m) SELECT x.m + y.m FROM c x, c y) FROM (SELECT 1 n UNION SELECT 2) t")
                .values())
        .containsExactly("2", "4");
  }

  @Test
  void rowInsertedIntoACheckedJoinViewMustAppearInIt() throws IOException {
    run(
        root,
        "CREATE TABLE parent (id INT PRIMARY KEY, active INT)",
        "CREATE TABLE child (pid INT, n INT)",
        "INSERT INTO parent VALUES (1, 1), (2, 0)",
        "CREATE VIEW family AS SELECT * FROM parent JOIN child ON id = pid WHERE active AND n > 0 WITH CHECK OPTION",
        "INSERT INTO family (pid, n) VALUES (1, 1)");
    for (String rows : List.of("(2, 1)", "(3, 1)", "(NULL, 1)", "(1, 9), (1, 0)")) {
      fails(root, 1369, "INSERT INTO family (pid, n) VALUES " + rows);
    }
    fails(root, 1369, "INSERT INTO family (id, active) VALUES (3, 1)");
    run(
        root,
        "INSERT IGNORE INTO family (pid, n) SELECT id, 2 FROM parent",
        "INSERT INTO child VALUES (3, 3)",
        "INSERT INTO family (id, active) VALUES (3, 1)");
    assertThat(root.run("SELECT n FROM child ORDER BY n").values()).containsExactly("1", "2", "3");
  }
}
