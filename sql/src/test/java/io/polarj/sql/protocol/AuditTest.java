package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.polarj.sql.audit.AuditLog.OnFailure;
import io.polarj.sql.scheduler.EventScheduler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients leave in the audit log. */
@NullMarked
final class AuditTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);

  @AutoClose private static ServerFixture fixture;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    fixture = ServerFixture.start(directory);
    try (RawClient root = RawClient.connect(fixture.port())) {
      root.run("CREATE TABLE t (n INT)");
      root.run("CREATE USER app");
      root.run("GRANT SELECT, INSERT, EXECUTE ON test.* TO app");
    }
  }

  private static void beginChangeUser(RawClient client, String user) throws IOException {
    client.send(0, RawClient.command(0x11).writeBytes(user.getBytes(UTF_8)).writeZero(3));
    client.read();
  }

  @Test
  void loginsAreRecordedHoweverTheyEnd() throws IOException {
    try (AuditedNode node = new AuditedNode(fixture, "login", OnFailure.DROP)) {
      node.logIn("app".getBytes(UTF_8));
      node.logIn("ann".getBytes(UTF_8));
      try (RawClient client = RawClient.connect(node.port)) {
        for (String user : List.of("app", "nobody")) {
          beginChangeUser(client, user);
          client.send(2, Unpooled.buffer());
          client.reply();
        }
      }
      node.awaitSessions(1);
      node.root.run("SELECT 1");
      beginChangeUser(node.root, "ann");
      node.sessions.killAsOperator(1, true);
      node.awaitSessions(0);
      assertThat(node.records("connection", "event", "user", "address", "account", "error"))
          .containsExactly(
              "2 login app 127.0.0.1 app@% 0",
              "2 logout app 127.0.0.1",
              "3 login ann 127.0.0.1 1045",
              "4 login root 127.0.0.1 root@localhost 0",
              "4 change_user app 127.0.0.1 app@% 0",
              "4 change_user nobody 127.0.0.1 1045",
              "4 logout app 127.0.0.1",
              "1 kill",
              "1 change_user ann 127.0.0.1 1043",
              "1 logout root 127.0.0.1");
    }
  }

  @Test
  void textAndPreparedStatementsAreRecordedOnce() throws Exception {
    try (AuditedNode node = new AuditedNode(fixture, "query,ddl", OnFailure.DROP)) {
      node.root.query("DO 1; DROP TABLE missing; DO 3");
      node.root.reply();
      assertThat(node.after()).containsExactly("query DO 1 0", "ddl DROP TABLE missing 1051");

      assertThat(
              node.after("PREPARE s FROM 'SELECT ?, ?'", "SET @a = 'x'", "EXECUTE s USING @a, @b"))
          .containsExactly(
              "query PREPARE s FROM 'SELECT ?, ?' 0",
              "query SET @a = ? 0",
              "query SELECT ?, ? [\"x\",null] 0");

      int id = node.root.prepare("DELETE FROM t WHERE n = ?");
      node.root.call(
          RawClient.command(RawClient.EXECUTE)
              .writeIntLE(id)
              .writeZero(6)
              .writeByte(1)
              .writeShortLE(8)
              .writeLongLE(-7));
      node.root.call(
          RawClient.command(RawClient.PREPARE).writeBytes("TABLE missing".getBytes(UTF_8)));
      node.root.call(RawClient.command(0x02).writeBytes("test".getBytes(UTF_8)));
      node.root.call(RawClient.command(0x0c).writeIntLE(999));
      assertThat(node.after())
          .containsExactly(
              "query DELETE FROM t WHERE n = ? [\"-7\"] 0",
              "query TABLE missing 1146",
              "query USE `test` 0",
              "query KILL 999 1094");
    }
  }

  @Test
  void malformedAndDeniedStatementsAreRecorded() throws IOException {
    try (AuditedNode node =
            new AuditedNode(
                fixture,
                "query,ddl,account",
                OnFailure.DROP,
                "CREATE USER limited WITH MAX_QUERIES_PER_HOUR 3",
                "CREATE TABLE texts (v TEXT, FULLTEXT (v))",
                "INSERT INTO texts VALUES ('word')");
        RawClient limited = RawClient.connect(node.port, "limited", "")) {
      for (String sql :
          List.of("DROP USER app", "TABLE test.t", "DELETE FROM mysql.db", "SELECT 4")) {
        limited.query(sql);
      }
      assertThat(node.records("statement", "error"))
          .containsExactly(
              "DROP USER app 1227",
              "TABLE test.t 1142",
              "DELETE FROM mysql.db 1142",
              "SELECT 4 1226");

      String search = "SELECT v FROM texts WHERE MATCH (v) AGAINST ('++' IN BOOLEAN MODE)";
      node.root.send(0, RawClient.command(0x1b).writeShortLE(1)); // multi-statements off
      node.root.read();
      assertThat(node.after("DROP TABLE", "CREATE USER 'u", "SELECT )", "DO 1; DO 2", search))
          .containsExactly(
              "ddl DROP TABLE 1064",
              "account CREATE USER 1064",
              "query SELECT 1064",
              "query DO 1064",
              "query " + search + " 1064");
    }
  }

  @Test
  void storedProgramsAreRecordedUnderTheirDefiner() throws IOException {
    try (AuditedNode node =
            new AuditedNode(
                fixture,
                "query",
                OnFailure.DROP,
                "CREATE TABLE fired (n INT)",
                "CREATE FUNCTION f() RETURNS INT RETURN (SELECT COUNT(*) FROM t)",
                "CREATE TRIGGER g AFTER INSERT ON fired FOR EACH ROW DO f()",
                "CREATE PROCEDURE p() IF 1 < 2 THEN INSERT INTO fired VALUES (1); END IF",
                "CREATE EVENT e ON SCHEDULE AT NOW() DO DELETE FROM fired");
        RawClient app = RawClient.connect(node.port, "app", "test");
        EventScheduler scheduler = new EventScheduler(node.server, Runnable::run)) {
      app.run("CALL p()");
      scheduler.poll();
      assertThat(node.records("depth", "user", "account", "database", "statement"))
          .containsExactly(
              "3 app root@localhost test (SELECT COUNT(*) FROM t)",
              "2 app root@localhost test DO f()",
              "1 app root@localhost test INSERT INTO fired VALUES (1)",
              "app app@% test CALL p()",
              "1 root root@localhost test DELETE FROM fired",
              "root root@localhost EVENT `test`.`e`");
    }
  }

  @Test
  void ddlAndAccountChangesAreRecordedInAnyDisguise() throws IOException {
    try (AuditedNode node =
        new AuditedNode(
            fixture, "ddl,account", OnFailure.DROP, "CREATE PROCEDURE indirect() EXECUTE s")) {
      assertThat(
              node.after(
                  "SELECT 1",
                  "SHOW GRANTS",
                  "PREPARE s FROM 'CREATE VIEW v AS SELECT 1'",
                  "CALL indirect()",
                  "/* IDENTIFIED BY */ /*!50000 DROP */ VIEW v",
                  "/*" + "x".repeat(100_000) + "*/ TRUNCATE t",
                  "CREATE USER 'a'@'%' IDENTIFIED BY 'x', 'b' IDENTIFIED BY 'y' ACCOUNT LOCK",
                  "DELETE FROM mysql.user WHERE user = 'b'"))
          .containsExactly(
              "1 ddl CREATE VIEW v AS SELECT 1 0",
              "ddl DROP VIEW v 0",
              "ddl TRUNCATE t 0",
              "account CREATE USER 'a'@'%' IDENTIFIED BY ?, 'b' IDENTIFIED BY ? ACCOUNT LOCK 0",
              "account DELETE FROM mysql.user WHERE user = 'b' 0");
      assertThat(
              node.after(
                  "CALL dbms_rule.limit_concurrency(NULL, 'TABLE t', 9)",
                  "CALL dbms_rule.refuse(NULL, 'UPDATE u SET password = 70707')"))
          .containsExactly(
              "ddl CALL dbms_rule.limit_concurrency(NULL, 'TABLE t', 9) 0",
              "ddl CALL dbms_rule.refuse(NULL, ?) 0");
      assertThat(
              node.after("CALL dbms_recycle.purge_table('x')", "CALL dbms_recycle.show_tables()"))
          .containsExactly("ddl CALL dbms_recycle.purge_table(?) 1146");
    }
  }

  @Test
  void noPasswordSurvivesAnyQuotingOrTypingError() throws IOException {
    List<String> forms =
        List.of(
            "CREATE USER app IDENTIFIED BY %s , app IDENTIFIED WITH mysql_native_password BY %<s",
            "ALTER USER nobody IDENTIFIED BY %s REPLACE %<s",
            "ALTER USER nobody IDENTIFIED WITH caching_sha2_password AS %s",
            "SET PASSWORD FOR nobody = %s",
            "SET PASSWORD FOR nobody = PASSWORD ( %s )",
            "GRANT USAGE ON *.* TO nobody IDENTIFIED BY %s",
            "CHANGE MASTER TO MASTER_PASSWORD = %s",
            "START REPLICA USER = 'u' PASSWORD = %s",
            "CREATE PROCEDURE missing.p ( ) CREATE USER u IDENTIFIED BY %s");
    List<String> passwords =
        List.of(
            "'qzx'",
            "\"qzx\"",
            "qzx",
            "`qzx`",
            "'qzx",
            "'a''qzx'",
            "'a\\'qzx'",
            "'a'qzx'",
            "'a' 'qzx'",
            "_utf8'qzx'");
    List<String> separators = List.of(" ", " ", "\n", "/**/", " -- '\n", " /*!50000 */ ");
    List<String> modes = List.of("", "ANSI_QUOTES", "NO_BACKSLASH_ESCAPES");
    Random random = new Random(SEED);
    try (AuditedNode node = new AuditedNode(fixture, "all", OnFailure.DROP)) {
      for (int i = 0; i < 1000; i++) {
        List<String> words = new ArrayList<>(List.of(pick(random, forms).split(" ")));
        int typo = random.nextInt(2 * words.size());
        if (typo < words.size() && !words.get(typo).startsWith("%")) {
          words.set(typo, words.get(typo).substring(1));
        }
        String sql =
            String.join(pick(random, separators), words).formatted(pick(random, passwords));
        sql = random.nextBoolean() ? sql : sql.toLowerCase(Locale.ROOT);
        node.after("SET sql_mode = '" + pick(random, modes) + "'");
        node.root.query(sql);
        node.root.query("PREPARE s FROM '" + sql.replace("\\", "\\\\").replace("'", "''") + "'");
        node.root.query("EXECUTE s");
        assertThat(node.audit.flush())
            .as("seed %d: %s", SEED, sql)
            .hasSize(3)
            .asString()
            .doesNotContain("qzx");
      }
    }
  }

  private static String pick(Random random, List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Test
  void passwordsThatArePassedAsValuesAreRedacted() throws IOException {
    try (AuditedNode node =
        new AuditedNode(
            fixture,
            "all",
            OnFailure.DROP,
            "SET @p = 'qzx'",
            """
            CREATE PROCEDURE enroll(p TEXT) BEGIN
              SET @s = CONCAT('CREATE USER enrolled IDENTIFIED BY ', QUOTE(p));
              PREPARE s FROM @s;
              EXECUTE s;
            END\
            """)) {
      assertThat(
              node.after(
                  "CALL enroll('qzx')",
                  "PREPARE s FROM 'SELECT ?'",
                  "EXECUTE s USING @s",
                  "PREPARE s FROM 'SELECT AES_ENCRYPT(1, ?)'",
                  "EXECUTE s USING @p",
                  "UPDATE mysql.user SET authentication_string = 'qzx' WHERE user = 'nobody'",
                  "INSERT INTO mysql.user VALUES ('%', 'u', 'qzx')",
                  "SET @s = CONCAT('ALTER USER enrolled IDENTIFIED BY ', QUOTE('a''qzx'))",
                  "PREPARE s FROM @s",
                  "SET sql_mode = 'NO_BACKSLASH_ESCAPES'",
                  "EXECUTE s"))
          .contains("query CALL enroll(?) 0", "account ALTER USER enrolled IDENTIFIED BY ? 0")
          .noneMatch(record -> record.contains("qzx"));
    }
  }

  @Test
  void noStatementOrUserNameForgesARecord() throws IOException {
    Random random = new Random(SEED);
    try (AuditedNode node = new AuditedNode(fixture, "all", OnFailure.DROP)) {
      for (int i = 0; i < 60; i++) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        random.ints(20, 1, 256).filter(c -> c != '*').forEach(text::write);
        text.writeBytes(
            pick(random, List.of("\"}\n{\"event\":\"x", "\\\",\"event\":\"x", "\\"))
                .getBytes(UTF_8));
        node.after("SET NAMES " + pick(random, List.of("utf8mb4", "latin1", "binary")));
        node.root.call(
            RawClient.command(RawClient.QUERY)
                .writeBytes("SELECT 1 /* ".getBytes(UTF_8))
                .writeBytes(text.toByteArray())
                .writeBytes(" */".getBytes(UTF_8)));
        node.logIn(text.toByteArray());
        assertThat(node.records("event", "error"))
            .as("seed %d", SEED)
            .containsExactly("query 0", "login 1045");
      }
    }
  }

  @Test
  void aFullDiskRefusesClientsButNotAdministrators() throws IOException {
    try (AuditedNode node =
            new AuditedNode(
                fixture,
                "all",
                OnFailure.REFUSE,
                "CREATE TABLE refused (n INT)",
                "CREATE USER exempt");
        RawClient app = RawClient.connect(node.port, "app", "test")) {
      node.audit.full = true;
      assertThat(node.after()).isEmpty();
      assertThat(app.query("INSERT INTO refused VALUES (1)").error()).isEqualTo(3164);
      app.run("ROLLBACK");
      assertThat(node.logIn("exempt".getBytes(UTF_8))).isEqualTo(3164);
      node.root.run("GRANT AUDIT_ABORT_EXEMPT ON *.* TO exempt");
      assertThat(node.logIn("exempt".getBytes(UTF_8))).isZero();

      node.audit.full = false;
      assertThat(node.records("event", "user", "lost", "refused"))
          .containsExactly(
              "login app", "query app", "account root", "login exempt", "logout exempt", "gap 0 2");
      assertThat(app.run("SELECT COUNT(*) FROM refused").values()).containsExactly("0");
    }
  }

  @Test
  void aFullDiskRefusesTheAdministratorOfAnInstance() throws IOException {
    try (AuditedNode node =
            new AuditedNode(
                fixture, "all", OnFailure.REFUSE, "CREATE USER team", "GRANT ALL ON *.* TO team");
        RawClient team = RawClient.connect(node.port, "team", "test")) {
      node.server.context().services().globals().confine();
      node.audit.full = true;
      node.audit.flush();
      assertThat(team.query("SELECT 1").error()).isEqualTo(3164);
      assertThat(node.logIn("team".getBytes(UTF_8))).isEqualTo(3164);
      assertThat(node.logIn("root".getBytes(UTF_8))).isZero();
    }
  }

  @Test
  void aFullDiskRefusesNothingThatMayBeDroppedOrIsNotAudited() throws IOException {
    for (OnFailure policy : OnFailure.values()) {
      try (AuditedNode node =
              new AuditedNode(fixture, policy == OnFailure.DROP ? "all" : "login,ddl", policy);
          RawClient app = RawClient.connect(node.port, "app", "test")) {
        node.audit.full = true;
        node.audit.flush();
        assertThat(
                app.run("SHOW STATUS WHERE Variable_name = 'Polarj_audit_failing' AND Value = 1")
                    .values())
            .hasSize(1);
      }
    }
  }
}
