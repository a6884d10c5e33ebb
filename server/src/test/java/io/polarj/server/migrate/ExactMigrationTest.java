package io.polarj.server.migrate;

import static io.polarj.server.migrate.Servers.column;
import static io.polarj.server.migrate.Servers.error;
import static io.polarj.server.migrate.Servers.migrate;
import static io.polarj.server.migrate.Servers.run;
import static io.polarj.server.migrate.Servers.script;
import static io.polarj.server.migrate.Servers.value;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.polarj.reference.PrivateMysql;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A migration is exact, or the check, the copy or {@code verify} names what is not. */
@Tag("system")
@Tag("nightly")
class ExactMigrationTest {
  enum Product {
    MYSQL,
    MARIADB;

    int port() {
      return this == MYSQL ? mysql.port() : mariadb.port();
    }
  }

  private static final String TABLE =
      """
      (id INT AUTO_INCREMENT PRIMARY KEY, n INT NOT NULL DEFAULT 1, s VARCHAR(9) DEFAULT '🙂',
       b BINARY(2) DEFAULT x'00ff', f FLOAT DEFAULT 1.2345678, e ENUM('a', '👍'), d DATE DEFAULT (CURDATE()),
       bits BIT(3) DEFAULT 5, ts TIMESTAMP NULL DEFAULT '2020-01-01', w TEXT AS (CONCAT(n, 'é')),
       u DATETIME ON UPDATE NOW(), v INT AS (n * 2), j JSON, p INT, UNIQUE k (n, s(3)),
       CONSTRAINT c# CHECK (n > 0), CONSTRAINT f# FOREIGN KEY (p) REFERENCES parent (id)) AUTO_INCREMENT = 50
      """;

  /** Statements on table number #, and a part of the difference that they cause. */
  private static final String DAMAGE =
      """
      ALTER TABLE t# MODIFY n BIGINT NOT NULL DEFAULT 1 | column n has the type
      ALTER TABLE t# MODIFY n INT UNSIGNED NOT NULL DEFAULT 1 | column n has the type
      ALTER TABLE t# MODIFY s VARCHAR(10) DEFAULT '🙂' | column s has the type
      ALTER TABLE t# MODIFY n INT DEFAULT 1 | nullability
      ALTER TABLE t# MODIFY e ENUM('a', '?') | members
      ALTER TABLE t# ALTER n SET DEFAULT 2 | column n has the default
      ALTER TABLE t# ALTER n SET DEFAULT 3 | column n has the listed default
      ALTER TABLE t# MODIFY v INT AS (n + 2) | listed expression
      ALTER TABLE t# DROP CHECK c# | listed check
      ALTER TABLE t# ALTER n DROP DEFAULT | column n has the default
      ALTER TABLE t# ALTER s SET DEFAULT '?' | column s has the default
      ALTER TABLE t# ALTER b SET DEFAULT x'00fe' | column b has the default
      ALTER TABLE t# ALTER f SET DEFAULT 1.23457 | column f has the default
      ALTER TABLE t# ALTER d SET DEFAULT (UTC_DATE()) | column d has the default
      ALTER TABLE t# ALTER bits SET DEFAULT 4 | column bits has the default
      ALTER TABLE t# ALTER ts SET DEFAULT '2020-01-01 01:00' | column ts has the default
      ALTER TABLE t# MODIFY w TEXT AS (CONCAT(n, 'Ã©')) | lacks the characters .é.
      ALTER TABLE t# MODIFY u DATETIME | attributes
      ALTER TABLE t# MODIFY id INT | attributes
      ALTER TABLE t# MODIFY v INT AS (n + 1) | expression
      ALTER TABLE t# MODIFY s VARCHAR(9) COLLATE utf8mb4_bin DEFAULT '🙂' | column s has the collation
      ALTER TABLE t# COLLATE utf8mb4_bin | collation
      ALTER TABLE t# COMMENT 'other' | comment
      ALTER TABLE t# DROP KEY k | key k is missing
      ALTER TABLE t# ADD KEY more (f) | key more is only
      ALTER TABLE t# DROP KEY k, ADD KEY k (n, s(3)) | uniqueness
      ALTER TABLE t# DROP KEY k, ADD UNIQUE k (n, s(4)) | prefixes
      ALTER TABLE t# DROP KEY k, ADD UNIQUE k (n DESC, s(3)) | order
      ALTER TABLE t# DROP PRIMARY KEY, ADD PRIMARY KEY (id, n) | key PRIMARY has the columns
      ALTER TABLE t# ALTER INDEX k INVISIBLE | invisible keys
      ALTER TABLE t# DROP FOREIGN KEY f# | foreign key f# is missing
      ALTER TABLE t# DROP FOREIGN KEY f#; ALTER TABLE t# ADD CONSTRAINT f# FOREIGN KEY (p) REFERENCES parent (id) ON DELETE CASCADE | delete rule
      ALTER TABLE t# DROP CHECK c#, ADD CHECK (n >= 0) | checks
      ALTER TABLE t# ALTER CHECK c# NOT ENFORCED | checks
      ALTER TABLE t# AUTO_INCREMENT = 2 | counter
      ALTER TABLE t# AUTO_INCREMENT = 5000 | counter
      UPDATE t# SET j = '[10.5]', u = u | other values
      UPDATE t# SET f = 1.23457, u = u | other values
      """;

  private static PrivateMysql mysql;
  private static PrivateMariadb mariadb;

  @AutoClose private TestNode node;
  private int port;

  @BeforeAll
  static void startSources(@TempDir Path directory) throws Exception {
    mysql = PrivateMysql.startWithBinlog(1);
    mariadb = new PrivateMariadb(directory, Path.of(value(mysql.port(), "SELECT @@datadir")));
  }

  @AfterAll
  static void stopSources() {
    if (mariadb != null) {
      mariadb.close();
    }
    if (mysql != null) {
      mysql.close();
    }
  }

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = new TestNode(directory);
    port = node.port();
    for (Product product : Product.values()) {
      run(product.port(), "DROP DATABASE IF EXISTS d", "CREATE DATABASE d CHARSET utf8mb4");
    }
  }

  private Servers.Result copy(int source) {
    return migrate(port, "--from=mysql://root@127.0.0.1:" + source, "--databases=d");
  }

  private void assertSame(int source, String query) {
    assertThat(column(port, query)).as(query).isNotEmpty().isEqualTo(column(source, query));
  }

  /** The statements that a report proposes. */
  private static String[] remedies(String report, String start) {
    return Pattern.compile("run (" + start + ".*)")
        .matcher(report)
        .results()
        .map(match -> match.group(1))
        .toArray(String[]::new);
  }

  @ParameterizedTest
  @EnumSource
  void definitionsKeepTheirMeaning(Product product) throws IOException {
    int source = product.port();
    script(source, "definitions");
    assertThat(copy(source).done()).doesNotContain("] in PolarJ");
    run(source, "INSERT INTO d.defaults (id) VALUES (2)");
    migrate(port, "verify").done();
    run(port, "STOP REPLICA");
    String insert = "INSERT INTO d.defaults (id, e) VALUES (3, 3)";
    run(source, insert);
    run(port, "MIGRATION ATTACH", insert);
    assertSame(
        source,
        "SELECT CONCAT_WS('|', a, HEX(b), HEX(vb), f * 1e0, e, s, v, x, tx, HEX(l), HEX(u), r, today > 0) FROM d.defaults ORDER BY id");
    assertSame(source, "SELECT d.is_x('x')");
    assertSame(source, "SELECT day FROM d.computed");
  }

  @ParameterizedTest
  @EnumSource
  void replicatedDefinitionsAreEqual(Product product) throws IOException {
    copy(product.port()).done();
    script(product.port(), "definitions");
    assertThat(migrate(port, "verify").done()).contains("equal");
  }

  @Test
  void programKeepsTheCharacterSetAndModeOfItsSession() {
    int source = mariadb.port();
    run(
        source,
        "SET sql_mode = ANSI",
        "CREATE FUNCTION d.f () RETURNS TEXT DETERMINISTIC RETURN HEX(_binary'é') || HEX('é')",
        "UPDATE mysql.proc SET character_set_client = 'latin1' WHERE db = 'd'",
        "SET NAMES utf8mb3",
        "CREATE FUNCTION d.g () RETURNS TEXT DETERMINISTIC RETURN HEX(_utf8mb4'🙂')");
    copy(source).done();
    migrate(port, "verify").done();
    assertSame(source, "SELECT CONCAT(d.f(), ' ', d.g())");
  }

  @ParameterizedTest
  @EnumSource
  void finishAndVerifyFindAnIndexWithOtherStopwords(Product product) {
    String off = "SET innodb_ft_enable_stopword = OFF";
    copy(product.port()).done();
    run(
        product.port(),
        off,
        "CREATE TABLE d.t (s TEXT, FULLTEXT (s))",
        "INSERT INTO d.t VALUES ('about time')");
    assertThat(migrate(port, "finish").failed()).contains("key s has other stopwords");
    assertThat(migrate(port, "verify").failed()).contains("key s has other stopwords", "= OFF");
    run(port, "MIGRATION ATTACH", off, "DROP INDEX s ON d.t", "CREATE FULLTEXT INDEX s ON d.t (s)");
    assertThat(migrate(port, "verify").done()).contains("equal");
  }

  @Test
  void jsonNumbersKeepTheirDigits() {
    int source = mysql.port();
    String insert =
        "INSERT INTO d.t (j) VALUES (JSON_ARRAY(10.5e0)), (JSON_ARRAY(10.50)), (JSON_ARRAY(123456789012345678.12, 123456789012345678901234567890, 0.00, -0e0, 5e-324, 1234567890123456.7e0, 1e15, 1e-16)), (JSON_ARRAY(DATE '2024-01-02', x'ff'))";
    run(
        source,
        "CREATE TABLE d.t (j JSON, one JSON AS (j->'$[0]') STORED, plain JSON DEFAULT (JSON_ARRAY('2024-01-02')))",
        insert);
    assertThat(copy(source).done())
        .contains(
            "values in the JSON column j",
            "decimals in the JSON column j",
            "decimals in the JSON column one")
        .doesNotContain("JSON column plain");
    run(source, "DELETE FROM d.t WHERE CAST(j AS CHAR) = '[10.50]'", insert);
    migrate(port, "verify").done();
    assertSame(source, "SELECT CONCAT(j, one) FROM d.t ORDER BY 1");
  }

  @Test
  void warningWhileStoringARowFailsTheCopy() {
    run(
        mysql.port(),
        "CREATE TABLE d.t (s CHAR(3), n INT AS (s + 0))",
        "INSERT INTO d.t (s) VALUES ('1x')");
    assertThat(copy(mysql.port()).failed()).contains("cannot store a row of d.t", "1x");
  }

  @ParameterizedTest
  @EnumSource
  void checkNamesTheCodesThatCannotBeStored(Product product) {
    run(
        product.port(),
        "SET sql_mode = ''",
        "CREATE TABLE d.t (a TEXT CHARSET sjis, b CHAR(1) CHARSET cp1251, c TEXT CHARSET cp932, d TEXT CHARSET ucs2, valid TEXT CHARSET sjis)",
        "INSERT INTO d.t VALUES (x'41815F', x'98', x'8790', x'D800', x'82A05C')",
        "CREATE TABLE d.u (e TEXT, valid TEXT)",
        "INSERT INTO d.u VALUES (x'EDA080', NULL), (NULL, '한')");
    // Only MariaDB has stored the surrogate in UTF-8.
    assertThat(copy(product.port()).failed())
        .contains("0xD800 in column `d`", "problems above (" + (product == Product.MARIADB ? 2 : 1))
        .doesNotContain("`a`", "`b`", "`c`", "`valid`");
  }

  @Test
  void invalidDatesAreCopiedAndReplicated() {
    int source = mysql.port();
    String mode = "SET sql_mode = 'ALLOW_INVALID_DATES'";
    run(
        source,
        mode,
        "CREATE TABLE d.t (d DATE PRIMARY KEY, t DATETIME(3))",
        "INSERT INTO d.t VALUES ('2023-02-30', '2024-04-31 01:02:03.456'), ('2023-03-01', NULL)");
    copy(source).done();
    run(
        source,
        mode,
        "INSERT INTO d.t VALUES ('2023-02-31', '2023-02-29')",
        "UPDATE d.t SET t = '2023-06-31' WHERE d = '2023-02-30'");
    migrate(port, "verify").done();
    assertSame(source, "SELECT CONCAT_WS(' ', d, t) FROM d.t ORDER BY d");
  }

  @Test
  void hiddenColumnsDoNotStopReplication() {
    int source = mysql.port();
    run(
        source,
        "SET GLOBAL show_gipk_in_create_table_and_information_schema = OFF",
        "SET sql_generate_invisible_primary_key = ON",
        "CREATE TABLE d.t (a INT, s TEXT, FULLTEXT (s))",
        "CREATE TABLE d.f (a INT, j JSON, KEY ((a + 1)), KEY ((CAST(j AS UNSIGNED ARRAY))))",
        "ALTER TABLE d.f ADD b INT");
    copy(source).done();
    run(
        source,
        "INSERT INTO d.t VALUES (1, 'word')",
        "INSERT INTO d.f VALUES (1, '[1, 2]', 3)",
        "UPDATE d.f SET a = 2, j = '[3]'");
    assertThat(migrate(port, "verify").done()).contains("2 rows");
  }

  @Test
  void memberThatTheAccountCannotReadIsAProblem() {
    run(
        mysql.port(),
        "CREATE TABLE d.t (used ENUM('why?'), unused ENUM('👍'), narrow ENUM('?') CHARSET latin1)",
        "INSERT INTO d.t (used) VALUES (1)",
        "CREATE USER weak",
        "GRANT SELECT, SHOW VIEW, TRIGGER, EVENT, RELOAD, REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO weak");
    assertThat(
            migrate(port, "--from=mysql://weak@127.0.0.1:" + mysql.port(), "--databases=d")
                .failed())
        .contains("`unused`", "CREATE TEMPORARY TABLES", "problems above (1)");
  }

  @Test
  void accountWithTheDocumentedPrivilegesComparesExpressions() {
    run(
        mysql.port(),
        "CREATE TABLE d.t (n INT PRIMARY KEY, v INT AS (n * 2))",
        "CREATE USER reader",
        "GRANT SELECT, SHOW VIEW, TRIGGER, EVENT, RELOAD, REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO reader");
    migrate(port, "--from=mysql://reader@127.0.0.1:" + mysql.port(), "--databases=d").done();
    run(port, "MIGRATION ATTACH", "ALTER TABLE d.t MODIFY v INT AS (n + 1)");
    assertThat(migrate(port, "verify").failed()).containsPattern("differs: table d.t.*expression");
  }

  @Test
  void remediesMakeMariadbsOwnFormatsMigrate() {
    int source = mariadb.port();
    run(
        source,
        "CREATE TABLE d.t (u UUID NOT NULL DEFAULT UUID(), i INET6 DEFAULT '::1', i4 INET4, y YEAR(2), c TEXT COMPRESSED, h VARCHAR(99), UNIQUE (h) USING HASH, KEY (i) IGNORED)",
        "INSERT INTO d.t () VALUES ()",
        "SET GLOBAL mysql56_temporal_format = OFF",
        "CREATE TABLE d.old (t DATETIME)",
        "SET GLOBAL mysql56_temporal_format = ON");
    String report = copy(source).failed();
    assertThat(report)
        .contains(
            "column `u`",
            "column `i`",
            "column `i4`",
            "column `y`",
            "column `c`",
            "key `h`",
            "column `t`");
    run(source, remedies(report, "ALTER TABLE"));
    copy(source).done();
    run(source, "INSERT INTO d.t (c, h) VALUES ('a', 'b')", "INSERT INTO d.old VALUES (NOW())");
    assertThat(migrate(port, "verify").done()).contains("3 rows");
  }

  @ParameterizedTest
  @EnumSource
  void verifyFindsEachKindOfDamage(Product product) {
    int source = product.port();
    List<String> cases = DAMAGE.lines().toList();
    run(
        source,
        "USE d",
        "CREATE TABLE parent (id INT PRIMARY KEY)",
        "CREATE VIEW v AS SELECT id + 1 n FROM parent",
        "CREATE PROCEDURE p () SELECT 'a'",
        "CREATE TRIGGER g BEFORE INSERT ON parent FOR EACH ROW SET @a = 1",
        "CREATE EVENT e ON SCHEDULE AT '2037-01-01' DO SET @a = 1",
        "CREATE TABLE spread (a INT, b INT, e ENUM('x')) PARTITION BY LIST (a) SUBPARTITION BY KEY (a) (PARTITION p VALUES IN (1))",
        "CREATE TABLE parts (n INT) PARTITION BY HASH (n) PARTITIONS 2");
    for (int i = 0; i < cases.size(); i++) {
      run(
          source,
          "USE d",
          ("CREATE TABLE t# " + TABLE).replace("#", "" + i),
          "INSERT INTO t" + i + " (id, j) VALUES (1, JSON_ARRAY(10.50))");
    }
    copy(source).done();
    migrate(port, "verify").done();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < cases.size(); i++) {
      List<String> parts = Splitter.on(" | ").splitToList(cases.get(i).replace("#", "" + i));
      run(port, ("MIGRATION ATTACH; USE d; " + parts.getFirst()).split("; "));
      expected.add("differs: table d.t" + i + "\\b.*" + parts.getLast());
    }
    run(
        port,
        "MIGRATION ATTACH",
        "USE d",
        "ALTER VIEW v AS SELECT id - 1 n FROM parent",
        "DROP PROCEDURE p",
        "CREATE PROCEDURE p () SELECT 'A'",
        "DROP TRIGGER g",
        "CREATE TRIGGER g BEFORE INSERT ON parent FOR EACH ROW SET @a = 2",
        "ALTER EVENT e ON SCHEDULE AT '2037-01-02'",
        "ALTER TABLE spread MODIFY e ENUM('y')",
        "ALTER TABLE spread PARTITION BY LIST (a + 1) SUBPARTITION BY LINEAR KEY (b) (PARTITION p VALUES IN (1))",
        "ALTER TABLE parts COALESCE PARTITION 1",
        "ALTER DATABASE d COLLATE utf8mb4_bin");
    String report = migrate(port, "verify").failed();
    expected.forEach(pattern -> assertThat(report).containsPattern(pattern));
    assertThat(report)
        .contains(
            "view d.v has the text",
            "procedure d.p has the text",
            "trigger d.g has the text",
            "event d.e has the schedule",
            "trigger d.g has the listed text",
            "column e has the listed members",
            "d.spread has the partition expression",
            "d.spread has the subpartition expression",
            "subpartition method",
            "partition p1 is missing",
            "database d has the collation");
  }

  @Test
  void finishWaitsForAVerifyThatPassesAndRaisesTheCounters() throws IOException {
    int source = mysql.port();
    String fill = "INSERT INTO d.t (n) VALUES (1)";
    run(source, "CREATE TABLE d.t (id SERIAL, n INT)", fill, fill);
    copy(source).done();
    run(source, "TRUNCATE d.t", fill, "BEGIN", fill, fill, "ROLLBACK");
    assertThat(migrate(port, "verify").done()).contains("counter 4 on the source and 2 in PolarJ");
    run(port, "MIGRATION ATTACH", "UPDATE d.t SET n = 2");
    migrate(port, "verify").failed();
    node.restart();
    assertThat(migrate(port, "finish").failed()).contains("found differences");
    assertThat(error(port, fill)).isEqualTo(1290);
    run(port, "MIGRATION ATTACH", "UPDATE d.t SET n = 1");
    migrate(port, "verify").done();
    run(source, "BEGIN", "INSERT INTO d.t VALUES (999, 0)", "ROLLBACK");
    migrate(port, "finish").done();
    run(port, fill);
    assertThat(value(port, "SELECT MAX(id) FROM d.t")).isEqualTo("1000");
  }

  @ParameterizedTest
  @EnumSource
  void proposedStatementsCarryTheSettingsOver(Product product) {
    int source = product.port();
    Map<String, String> settings =
        Map.of(
            "time_zone",
            "'+09:00'",
            "sql_mode",
            "'ANSI_QUOTES,PAD_CHAR_TO_FULL_LENGTH'",
            "div_precision_increment",
            "6",
            "lc_time_names",
            "de_DE",
            "auto_increment_increment",
            "2",
            "sql_safe_updates",
            "ON",
            "max_sp_recursion_depth",
            "5",
            "autocommit",
            "OFF",
            "sql_auto_is_null",
            "ON",
            product == Product.MYSQL ? "transaction_isolation" : "tx_isolation",
            "'READ-COMMITTED'");
    settings.forEach((name, setting) -> run(source, "SET GLOBAL " + name + " = " + setting));
    try {
      String report = copy(source).done();
      assertThat(report)
          .contains("PAD_CHAR_TO_FULL_LENGTH, which", "SET PERSIST sql_auto_is_null = 'ON'");
      run(port, remedies(report, "SET PERSIST"));
      assertSame(
          source,
          "SELECT CONCAT_WS(' ', @@global.time_zone, 1 / 3, MONTHNAME('2024-03-01'), @@auto_increment_increment, @@max_sp_recursion_depth, @@group_concat_max_len)");
      assertThat(value(port, "SELECT CONCAT(@@global.sql_mode, ' ', @@transaction_isolation)"))
          .isEqualTo("ANSI_QUOTES READ-COMMITTED");
      assertThat(migrate(port, "finish").done()).doesNotContain("SET PERSIST");
    } finally {
      settings.keySet().forEach(name -> run(source, "SET GLOBAL " + name + " = DEFAULT"));
    }
  }

  @Test
  void zoneIsRecognizedByItsOffsets() {
    try (Client client = TestNode.connect(port)) {
      for (String zone : List.of("Europe/Berlin", "America/New_York", "+05:30", "+00:00")) {
        assertThat(ZoneSamples.of(client, zone).nearestZone()).isEqualTo(zone);
      }
    }
  }

  @Test
  void grantsToEveryAccountAreCopiedOrReported() {
    run(
        mariadb.port(),
        "CREATE USER guest, ''@'%'",
        "GRANT SELECT ON d.* TO PUBLIC",
        "GRANT INSERT ON d.* TO ''@'%'",
        "GRANT SELECT ON mysql.* TO guest");
    assertThat(copy(mariadb.port()).done())
        .contains(
            "no PUBLIC role",
            "GRANT INSERT ON `d`.* TO account",
            "GRANT SELECT ON `mysql`.* TO `guest`");
    assertThat(column(port, "SHOW GRANTS FOR guest"))
        .contains("GRANT SELECT ON `d`.* TO `guest`@`%`");
    migrate(port, "cancel").done();

    run(
        mysql.port(),
        "CREATE USER guest",
        "CREATE ROLE staff",
        "GRANT SELECT ON d.* TO staff",
        "SET GLOBAL mandatory_roles = 'staff', GLOBAL activate_all_roles_on_login = ON");
    try {
      assertThat(copy(mysql.port()).done())
          .contains("no mandatory_roles", "SET PERSIST activate_all_roles_on_login = 'ON'");
      assertThat(column(port, "SHOW GRANTS FOR guest"))
          .contains("GRANT `staff`@`%` TO `guest`@`%`");
    } finally {
      run(
          mysql.port(),
          "SET GLOBAL mandatory_roles = '', GLOBAL activate_all_roles_on_login = OFF");
    }
  }
}
