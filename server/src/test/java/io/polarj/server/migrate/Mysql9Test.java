package io.polarj.server.migrate;

import static io.polarj.server.migrate.Servers.catchUp;
import static io.polarj.server.migrate.Servers.migrate;
import static io.polarj.server.migrate.Servers.run;
import static io.polarj.server.migrate.Servers.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.reference.MysqlRelease;
import io.polarj.reference.PrivateMysql;
import io.polarj.sql.reference.PrivateReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migration from MySQL 9 and back, across an upgrade of the source, and from untested versions. */
@NullMarked
@Tag("system")
class Mysql9Test {
  @AutoClose private static PrivateReplica mysql;
  private static int source;

  @AutoClose private TestNode node;
  private int port;

  @BeforeAll
  static void startSource() throws IOException {
    mysql = PrivateReplica.start(MysqlRelease.V9_6, "--log-bin=binlog", "--sync-binlog=0");
    source = mysql.mysql().port();
  }

  @BeforeEach
  void start(@TempDir Path directory) throws IOException, SQLException {
    node = new TestNode(directory);
    port = node.port();
    mysql.clear();
    createSchema(source);
  }

  private static void createSchema(int server) {
    run(
        server,
        "CREATE DATABASE d",
        "USE d",
        "CREATE TABLE p (id INT PRIMARY KEY)",
        "CREATE TABLE c (id INT PRIMARY KEY, p INT, FOREIGN KEY (p) REFERENCES p (id) ON DELETE CASCADE)",
        "INSERT INTO p VALUES (1), (2), (3), (4)",
        "INSERT INTO c SELECT id, id FROM p");
  }

  private Servers.Result migrateFrom(int server, String... options) {
    return migrate(
        port,
        Stream.concat(
                Stream.of("--from=mysql://root@127.0.0.1:" + server, "--databases=d"),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private void assertSameAs(int server) throws SQLException {
    assertThat(DatabaseImage.of(port, "d", List.of()))
        .containsExactlyInAnyOrderElementsOf(DatabaseImage.of(server, "d", List.of()));
  }

  @Test
  void movesFromMysql9AndBack() throws SQLException {
    migrateFrom(source, "--no-accounts").done();
    run(
        source,
        "USE d",
        "CREATE TABLE tree (id INT PRIMARY KEY, up INT REFERENCES tree ON DELETE CASCADE)",
        "ALTER TABLE tree ADD p INT REFERENCES p (id) ON UPDATE CASCADE",
        "INSERT INTO tree VALUES (1, 1, 1), (2, 1, 1), (3, NULL, 4)",
        "DELETE FROM tree WHERE id = 1",
        "REPLACE INTO p VALUES (1)",
        "DELETE FROM p WHERE id = 2");
    migrate(port, "verify").done();
    assertSameAs(source);
    migrate(port, "finish").done();

    mysql.run("SET GLOBAL gtid_purged = '+" + value(port, "SELECT @@gtid_executed") + "'");
    mysql.follow(port);
    run(
        port,
        "USE d",
        "CREATE TABLE library (external INT REFERENCES p (id), sets INT)",
        "INSERT INTO library VALUES (99, 1)",
        "CREATE PROCEDURE labels() binlog: LOOP LEAVE binlog; END LOOP binlog",
        "CREATE USER returned IDENTIFIED WITH mysql_native_password BY 'secret'",
        "REPLACE INTO p VALUES (3)",
        "DELETE FROM c WHERE p = 4",
        "UPDATE p SET id = 5 WHERE id = 4");
    assertThat(mysql.differences(port)).isEmpty();
    assertSameAs(source);
  }

  @Test
  void vectorsAreCopiedAndFollowed() throws SQLException {
    run(
        source,
        "USE d",
        "CREATE TABLE e (id INT PRIMARY KEY, v VECTOR(3), w VECTOR NOT NULL DEFAULT (TO_VECTOR('[1]')))",
        "INSERT INTO e (id, v) VALUES (1, TO_VECTOR('[1.5, -2, 3e-9]')), (2, TO_VECTOR('[7]')), (3, NULL)",
        "CREATE VIEW dimensions AS SELECT VECTOR_DIM(v) n FROM e");
    migrateFrom(source, "--no-accounts").done();
    run(
        source,
        "USE d",
        "UPDATE e SET v = x'ff005c27' WHERE id = 2",
        "ALTER TABLE e ADD x VECTOR(2)",
        "CREATE TABLE keyless (v VECTOR(2), s VARCHAR(5))",
        "INSERT INTO keyless VALUES (TO_VECTOR('[1, 2]'), 'a'), (TO_VECTOR('[3, 4]'), 'b')",
        "DELETE FROM keyless WHERE s = 'a'");
    migrate(port, "verify").done();
    for (String query :
        List.of(
            "SELECT GROUP_CONCAT(id, HEX(v), HEX(w) ORDER BY id) FROM d.e",
            "SELECT GROUP_CONCAT(FROM_VECTOR(v), s) FROM d.keyless",
            "SELECT SUM(n) FROM d.dimensions")) {
      assertThat(value(port, query)).isEqualTo(value(source, query));
    }
  }

  @Test
  void vectorsHaveTheSameText() {
    Random random = new Random(1);
    for (int round = 0; round < 20; round++) {
      String list =
          IntStream.generate(random::nextInt)
              .mapToObj(bits -> bits % 3 == 0 ? bits % 4000 / 16f : Float.intBitsToFloat(bits))
              .filter(each -> Float.isFinite(each) && Math.abs(each) >= Float.MIN_NORMAL)
              .limit(100)
              .map(String::valueOf)
              .collect(Collectors.joining(" ,", "TO_VECTOR(' [0, -0, +.5,", "] ')"));
      String query =
          "SELECT CONCAT(HEX(%1$s), FROM_VECTOR(%1$s), VECTOR_DIM(%1$s))".formatted(list);
      assertThat(value(port, query)).isEqualTo(value(source, query));
    }
    for (String text : List.of("", "[]", "[1,]", "[1 2]", "1", "[nan]", "[1e39]", "[1]x", "[1e]")) {
      String query = "SELECT HEX(TO_VECTOR('" + text + "'))";
      assertThat(Servers.error(port, query)).as(text).isEqualTo(Servers.error(source, query));
    }
  }

  @Test
  void deletionOfARowThatWasAlreadyMissingStops() {
    migrateFrom(source, "--no-accounts").done();
    run(port, "MIGRATION ATTACH", "DELETE FROM d.c WHERE id = 2");
    run(source, "BEGIN", "DELETE FROM d.p WHERE id = 1", "DELETE FROM d.p WHERE id = 2", "COMMIT");
    assertThat(Servers.awaitStop(port)).startsWith("1032");
  }

  @Test
  void ddlThatMysql9RefusesGivesAWarning() {
    createSchema(port);
    for (String ddl :
        List.of(
            "ALTER TABLE d.p ADD a CHAR(32) AS (MD5(id))",
            "ALTER TABLE d.p ADD b CHAR(40) DEFAULT (SHA1('a'))",
            "ALTER TABLE d.p ADD CHECK (SHA(id) > '')",
            "CREATE INDEX hashed ON d.c ((MD5(id)))",
            "CREATE VIEW d.v AS SELECT MD5('a')",
            "CREATE PROCEDURE d.f() SELECT @@innodb_log_file_size")) {
      assertThat(warnings(ddl)).as(ddl).contains("1592");
      assertThat(Servers.error(source, ddl)).as(ddl).isPositive();
    }
  }

  @Test
  void ddlForWhichMysql9ComputesOtherValuesGivesAWarning() {
    createSchema(port);
    for (String expression : List.of("id / 7 * 7000", "LOCATE('e', 'café')", "LPAD(id, 3, '')")) {
      String ddl = "ALTER TABLE d.p ADD v CHAR(30) AS (" + expression + ") STORED";
      run(source, ddl);
      assertThat(warnings(ddl)).contains("1592", "MySQL 9");
      assertThat(value(port, "SELECT v FROM d.p"))
          .as(ddl)
          .isNotEqualTo(value(source, "SELECT v FROM d.p"));
      Stream.of(source, port).forEach(server -> run(server, "ALTER TABLE d.p DROP v"));
    }
  }

  private String warnings(String ddl) {
    try (Client session = TestNode.connect(port)) {
      session.execute(ddl);
      return session.query("SHOW WARNINGS").toString();
    }
  }

  @Test
  void missingFeaturesAreRefusedByName() {
    run(
        source,
        "USE d",
        "CREATE LIBRARY l LANGUAGE JAVASCRIPT AS $$ export const a = 1 $$",
        "CREATE PROCEDURE js() LANGUAGE JAVASCRIPT AS $$ return $$",
        "CREATE PROCEDURE odd() LANGUAGE JAVASCRIPT AS $$ return // it's all $$",
        "CREATE PROCEDURE tag() SELECT ETAG(1)",
        "CREATE FUNCTION sha1(a INT) RETURNS INT NO SQL RETURN a",
        "CREATE JSON DUALITY VIEW doc AS SELECT JSON_DUALITY_OBJECT('_id': id) FROM p",
        "SET sql_mode = INTERPRET_UTF8_AS_UTF8MB4",
        "CREATE PROCEDURE wide() SELECT _utf8'a'");
    assertThat(migrateFrom(source, "--no-accounts").failed())
        .containsPattern("problem.*library d.l: ")
        .containsPattern("problem.*procedure d.js: .*JAVASCRIPT")
        .containsPattern("problem.*procedure d.odd: ")
        .containsPattern("problem.*procedure d.tag: .*ETAG")
        .containsPattern("problem.*function d.sha1: .*built-in")
        .containsPattern("problem.*view d.doc: .*DUALITY")
        .containsPattern("problem.*procedure d.wide: .*INTERPRET_UTF8_AS_UTF8MB4");
  }

  @Test
  void accountsKeepTheirPasswordsAndActiveRoles() throws SQLException {
    run(
        source,
        "CREATE ROLE staff, own",
        "CREATE USER ann IDENTIFIED BY 'secret' DEFAULT ROLE own",
        "CREATE USER bob IDENTIFIED BY 'secret'",
        "GRANT CREATE_SPATIAL_REFERENCE_SYSTEM ON *.* TO ann",
        "SET GLOBAL mandatory_roles = 'staff'");
    assertThat(migrateFrom(source).done())
        .contains("`ann`@`%` does not get CREATE_SPATIAL_REFERENCE_SYSTEM");
    for (String user : List.of("ann", "bob")) {
      try (Client here = new Client(TestNode.connect(port, user, "secret"), false);
          Client there = new Client(TestNode.connect(source, user, "secret"), true)) {
        assertThat(here.value("SELECT CURRENT_ROLE()"))
            .contains("staff")
            .isEqualTo(there.value("SELECT CURRENT_ROLE()"));
      }
    }
  }

  @Test
  void unfilteredChannelAppliesPrivilegesOrNamesThem() {
    run(
        port,
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_USER = 'root', SOURCE_PORT = "
            + source
            + ", "
            + Servers.end(source).fileOptions(),
        "START REPLICA");
    run(source, "CREATE USER eve IDENTIFIED BY 'secret'");
    for (String privilege : List.of("INDEX", "CREATE VIEW", "TRIGGER", "EVENT", "LOCK TABLES")) {
      run(source, "GRANT " + privilege + " ON other.* TO eve");
    }
    run(
        source,
        "REVOKE INDEX ON other.* FROM eve",
        "GRANT CREATE_SPATIAL_REFERENCE_SYSTEM ON *.* TO eve");
    assertThat(Servers.awaitStop(port)).contains("CREATE_SPATIAL_REFERENCE_SYSTEM");
    assertThat(Servers.column(port, "SHOW GRANTS FOR eve"))
        .contains("GRANT LOCK TABLES, CREATE VIEW, EVENT, TRIGGER ON `other`.* TO `eve`@`%`");
  }

  /** PolarJ reads the transactions of both versions from the upgraded server. */
  @Test
  @Tag("nightly")
  void eachTransactionOfAnUpgradedSourceKeepsItsMeaning() throws IOException, SQLException {
    try (PrivateMysql upgraded = PrivateMysql.startWithBinlog(MysqlRelease.V8_4, 1, Map.of())) {
      int from = upgraded.port();
      createSchema(from);
      migrateFrom(from, "--no-accounts").done();
      run(port, "STOP REPLICA");
      run(from, "CREATE TABLE d.earlier (p INT REFERENCES p (id))", "REPLACE INTO d.p VALUES (1)");
      upgraded.upgradeTo(MysqlRelease.V9_6);
      run(from, "CREATE TABLE d.later (p INT REFERENCES p (id))", "REPLACE INTO d.p VALUES (2)");
      run(port, "START REPLICA");
      migrate(port, "verify").done();
      assertSameAs(from);
      assertThat(Servers.column(port, "SELECT id FROM d.c ORDER BY id"))
          .containsExactly("2", "3", "4");
    }
  }

  @Test
  void untestedSourceNeedsAnOption(@TempDir Path directory) throws Exception {
    try (PrivateMariadb newer =
        new PrivateMariadb(
            directory, Map.of(), "--version=11.0.2-MariaDB", "--binlog-row-image=MINIMAL")) {
      int from = newer.port();
      createSchema(from);
      assertThat(migrateFrom(from, "--no-accounts").failed())
          .containsPattern("problem.*11.0.2.*--allow-untested-source");
      assertThat(migrateFrom(from, "--no-accounts", "--allow-untested-source").done())
          .containsPattern("warning.*11.0.2")
          .contains("binlog_row_image = MINIMAL");

      run(
          port,
          "STOP REPLICA",
          "CHANGE REPLICATION SOURCE TO SOURCE_ALLOW_UNTESTED = 0",
          "START REPLICA");
      assertThat(Servers.awaitStop(port)).contains("1593", "11.0.2", "SOURCE_ALLOW_UNTESTED = 1");
      run(port, "CHANGE REPLICATION SOURCE TO SOURCE_ALLOW_UNTESTED = 1", "START REPLICA");
      node.restart();
      run(from, "DELETE FROM d.p WHERE id = 1");
      catchUp(port, from);
      assertSameAs(from);

      run(
          port,
          "STOP REPLICA",
          "CHANGE REPLICATION SOURCE TO SOURCE_PORT = " + source,
          "CHANGE REPLICATION SOURCE TO SOURCE_PORT = " + from,
          "START REPLICA");
      assertThat(Servers.awaitStop(port)).contains("SOURCE_ALLOW_UNTESTED = 1");
    }
  }
}
