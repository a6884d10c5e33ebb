package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.sql.audit.AuditLog.OnFailure;
import io.polarj.sql.audit.TestAudit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Disguises statements whose meaning the generator knows, and sends them by every route. Their
 * records must have that action and those objects, the value 70707, and never the secret qzx.
 */
@NullMarked
final class AuditDisguiseTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int ROUNDS = Boolean.getBoolean("polarj.campaign") ? 100 : 4;
  private static final int MORE_RESULTS = 8;
  private static final int LONG = 70_000;

  /** In {@code sql}, ~name is an identifier, and WHERE may get a further condition. */
  private record Meaning(String sql, String action, String... objects) {}

  private static final List<Meaning> MEANINGS =
      List.of(
          new Meaning("DELETE FROM ~pay WHERE id = 70707", "DELETE", "table test.pay"),
          new Meaning(
              "WITH ~users AS ( SELECT 1 ) DELETE FROM ~test . ~pay WHERE id = 70707",
              "DELETE",
              "table test.pay"),
          new Meaning(
              "UPDATE ~pay AS password SET password . id = 1 WHERE password . id = 70707",
              "UPDATE",
              "table test.pay"),
          new Meaning(
              "SELECT password FROM ~users WHERE ( ( id = 70707 AND password = 'qzx' ) )",
              "SELECT",
              "table test.users"),
          new Meaning(
              "SELECT f ( ) , ( SELECT MAX(id) FROM ~paid WHERE id = 70707 )",
              "SELECT",
              "table test.pay",
              "table test.paid",
              "function test.f"),
          new Meaning(
              "REPLACE ~users ( password , id ) VALUES ( SHA2 ( 'qzx' , 256 ) , 70707 )",
              "REPLACE",
              "table test.users"),
          new Meaning(
              "INSERT IGNORE ~users VALUES ( 70707 , 'qzx' )", "INSERT", "table test.users"),
          new Meaning(
              "INSERT ~pay SELECT id FROM ~missing WHERE id = 70707",
              "INSERT",
              "table test.pay",
              "table test.missing"),
          new Meaning(
              "DO ( SELECT 1 FROM ~pay WHERE id = 70707 ) , AES_ENCRYPT ( 1 , 'qzx' )",
              "DO",
              "table test.pay"),
          new Meaning(
              "DROP TABLE IF EXISTS ~a , ~b . ~c", "DROP TABLE", "table test.a", "table b.c"),
          new Meaning(
              "ALTER TABLE ~pay DROP ~gone", "ALTER TABLE", "table test.pay", "column gone"),
          new Meaning("RENAME TABLE ~a TO ~b", "RENAME TABLE", "table test.a", "table test.b"),
          new Meaning("DROP SCHEMA IF EXISTS ~a", "DROP DATABASE", "database a"),
          new Meaning("ALTER USER ~app IDENTIFIED BY 'qzx'", "ALTER USER", "account app@%"),
          new Meaning(
              "GRANT DELETE ON ~pay TO ~app",
              "GRANT",
              "account app@%",
              "table test.pay",
              "privilege DELETE"),
          new Meaning("SELECT 70707 , 'qzx' INTO @a , @b", "SELECT"),
          new Meaning(
              "ALTER TABLE ~users ALTER COLUMN ~password SET DEFAULT 'qzx'",
              "ALTER TABLE",
              "table test.users",
              "column password"),
          new Meaning(
              "ALTER TABLE ~a ADD FOREIGN KEY ( id ) REFERENCES ~users ( id )",
              "ALTER TABLE",
              "table test.a",
              "table test.users"),
          new Meaning(
              "UPDATE ~users JOIN ( SELECT 70707 id , 'qzx' p ) d USING ( id ) SET password = d . p",
              "UPDATE",
              "table test.users"),
          new Meaning(
              "UPDATE ~renamed SET p = 'qzx' WHERE id = 70707",
              "UPDATE",
              "table test.users",
              "table test.renamed"),
          new Meaning("SELECT ~login ( 'qzx' ) , 70707", "SELECT", "function test.login"),
          new Meaning("CALL ~store ( 70707 , 'qzx' )", "CALL", "procedure test.store"),
          new Meaning("CALL ~relay ( 'qzx' )", "CALL", "procedure test.relay"),
          new Meaning(
              "CALL ~dbms_recycle . ~restore_table ( 'qzx' , 1 )",
              "CALL",
              "procedure dbms_recycle.restore_table"),
          new Meaning("CALL ~keep ( 70707 )", "CALL", "procedure test.keep"),
          new Meaning("CALL ~enrol ( 0 , 'qzx' )", "CALL", "procedure test.enrol"),
          new Meaning("CALL ~enrol ( 1 , 'table\tqzx' )", "CALL", "procedure test.enrol"),
          new Meaning("CALL ~enrol ( 'qzx' )", "CALL", "procedure test.enrol"),
          new Meaning("CALL ~missing ( 'qzx' )", "CALL", "procedure test.missing"));

  private static final List<String> SEPARATORS =
      List.of(
          "\n",
          " /* aes_ ' */ ",
          " /* IDENTIFIED BY 'qzx' */ ",
          " -- password \"\n",
          " # DROP TABLE x;\n",
          " /*!50000 */ ",
          " /*!99999 SELECT password */ ",
          " /*" + "x".repeat(LONG) + "*/ ",
          " ".repeat(LONG));

  private static final List<String> CONDITIONS =
      List.of(
          "'aes_' = 'aes_'",
          "AES_ENCRYPT(1, 'qzx') IS NOT NULL",
          "'" + "x".repeat(LONG) + "' <> ''",
          "EXISTS (SELECT 1 AS password)");

  private enum Route {
    TEXT,
    CACHED_PLAN,
    MULTI_STATEMENT,
    NAMED,
    BINARY,
    ROUTINE
  }

  @AutoClose private static ServerFixture fixture;

  private final Random random = new Random(SEED);

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    fixture = ServerFixture.start(directory);
    try (RawClient root = RawClient.connect(fixture.port())) {
      root.run("CREATE TABLE pay (id INT PRIMARY KEY)");
      root.run("CREATE TABLE users (id INT PRIMARY KEY, password VARCHAR(99))");
      root.run("CREATE VIEW paid AS TABLE pay");
      root.run("CREATE VIEW renamed AS SELECT id, password p FROM users");
      root.run("CREATE TABLE staff (name TEXT, password TEXT)");
      root.run("CREATE USER app");
      root.run(
          "CREATE FUNCTION login(x TEXT) RETURNS INT RETURN EXISTS (SELECT 1 FROM staff WHERE password = x)");
      root.run("CREATE PROCEDURE store(n INT, x TEXT) REPLACE users VALUES (n, x)");
      root.run("CREATE PROCEDURE relay(x TEXT) DO login(x)");
      root.run("CREATE FUNCTION f() RETURNS INT RETURN 1");
      root.run("CREATE PROCEDURE keep(n INT) BEGIN END");
      root.run(
          """
          CREATE PROCEDURE enrol(n INT, p TEXT) IF n > 0 THEN
            SIGNAL SQLSTATE '45000';
          ELSEIF n < 0 THEN
            SET @s = CONCAT('CREATE USER u IDENTIFIED BY ', QUOTE(p));
          END IF\
          """);
    }
  }

  @Test
  void noDisguiseChangesTheActionOrTheObjectsOrRevealsASecret() throws IOException {
    try (AuditedNode node = new AuditedNode(fixture, "all", OnFailure.DROP)) {
      for (int round = 0; round < ROUNDS; round++) {
        for (Meaning meaning : MEANINGS) {
          for (Route route : Route.values()) {
            check(node, meaning, route);
          }
        }
      }
    }
  }

  private void check(AuditedNode node, Meaning meaning, Route route) throws IOException {
    String mode = pick(List.of("", "ANSI_QUOTES", "NO_BACKSLASH_ESCAPES"));
    String charset = pick(List.of("utf8mb4", "latin1", "binary"));
    node.after("SET sql_mode = '" + mode + "', NAMES " + charset);
    String sql = disguise(meaning.sql, mode.equals("ANSI_QUOTES") ? "\"" : "`");
    send(node.root, sql, route);

    List<JsonNode> records = node.audit.flush();
    String context = "seed %d, %s, %s: %s".formatted(SEED, route, mode, brief(sql + records));
    assertThat(records.toString().contains("qzx")).as(context).isFalse();
    List<JsonNode> own =
        records.stream()
            .filter(record -> record.path("depth").asInt() == (route == Route.ROUTINE ? 1 : 0))
            .filter(record -> record.get("action").asText().equals(meaning.action))
            .toList();
    assertThat(own.size()).as(context).isPositive();
    for (JsonNode record : own) {
      assertThat(record.path("objects").valueStream().map(JsonNode::asText))
          .as(context)
          .containsExactlyInAnyOrder(meaning.objects);
      assertThat(record.get("statement").asText().contains("70707"))
          .as(context)
          .isEqualTo(sql.contains("70707"));
    }
  }

  private static String brief(String text) {
    return text.replaceAll("x{20,}", "x…").replaceAll(" {20,}", " … ");
  }

  private String disguise(String template, String quote) {
    List<String> words = new ArrayList<>();
    for (String word : template.split(" ", -1)) {
      if (word.startsWith("~")) {
        String mark = pick(List.of("", "`", quote));
        words.add(mark + word.substring(1) + mark);
      } else if (word.matches("[A-Z]+") && random.nextInt(4) == 0) {
        words.add(pick(List.of("/*!%s*/", "/*!80000 %s */")).formatted(word));
      } else {
        words.add(random.nextBoolean() ? word : word.toLowerCase(Locale.ROOT));
      }
      if (word.equals("WHERE") && random.nextBoolean()) {
        words.add(pick(CONDITIONS) + " AND");
      }
    }
    return words.stream()
        .map(word -> (random.nextInt(5) == 0 ? pick(SEPARATORS) : " ") + word)
        .collect(Collectors.joining());
  }

  private static void send(RawClient client, String sql, Route route) throws IOException {
    switch (route) {
      case TEXT -> client.query(sql);
      case CACHED_PLAN -> {
        client.query(sql);
        client.query(sql);
      }
      case MULTI_STATEMENT -> {
        drain(client, client.query("BEGIN; " + sql));
        client.run("COMMIT");
      }
      case NAMED -> {
        client.query("PREPARE s FROM '" + sql.replace("'", "''") + "'");
        if (client.query("EXECUTE s").error() == 1243) {
          client.query(sql); // It cannot be prepared.
        }
      }
      case BINARY -> {
        if (sql.contains("missing") && sql.contains("pay")) { // It cannot be prepared.
          client.call(RawClient.command(RawClient.PREPARE).writeBytes(sql.getBytes(UTF_8)));
        } else {
          int id = client.prepare(sql);
          client.call(RawClient.command(RawClient.EXECUTE).writeIntLE(id).writeZero(5));
        }
      }
      case ROUTINE -> {
        client.run("DROP PROCEDURE IF EXISTS wrapper");
        client.run("CREATE PROCEDURE wrapper() BEGIN " + sql + "; END");
        drain(client, client.query("CALL wrapper()"));
      }
    }
  }

  private static void drain(RawClient client, RawClient.Reply first) throws IOException {
    for (var reply = first; (reply.status() & MORE_RESULTS) != 0; ) {
      reply = client.reply();
    }
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Test
  void paddingWithClausesDisplacesNoObject() throws IOException {
    List<String> names = IntStream.range(0, 1200).mapToObj(i -> "t".repeat(56) + i).toList();
    try (AuditedNode node = new AuditedNode(fixture, "all", OnFailure.DROP)) {
      node.root.run("DROP TABLE IF EXISTS " + String.join(",", names));
      JsonNode drop = node.audit.flush().getFirst();
      assertThat(drop.get("objects").valueStream().map(JsonNode::asText))
          .isEqualTo(names.stream().map(name -> "table test." + name).toList());

      String padding = "SELECT 1 IN (" + "'padding padding',".repeat(4000) + "1)";
      node.root.run("WITH w AS (" + padding + ") DELETE FROM pay WHERE id = 7");
      assertThat(TestAudit.show(node.audit.flush(), "action", "objects", "truncated"))
          .containsExactly("DELETE [\"table test.pay\"] true");
    }
  }

  @Test
  void noIndirectionRevealsASecret() throws IOException {
    List<String> sources =
        List.of(
            "(SELECT %s v) d",
            "(SELECT %s) d (v)", "(VALUES ROW(%s)) d (v)", "(SELECT CONCAT(%s) AS v) d");
    List<String> uses =
        List.of(
            "UPDATE staff, %s SET password = v",
            "SELECT 7 FROM staff JOIN %s ON v = password",
            "INSERT staff (password) SELECT v FROM %s",
            "SELECT login(v) FROM %s",
            "SELECT @x := v FROM %s",
            "SELECT v FROM %s INTO @x",
            "SELECT v FROM %s INTERSECT SELECT password FROM staff");
    List<String> forms =
        new ArrayList<>(
            List.of(
                "SELECT %s INTO @x",
                "UPDATE staff SET name = %s, password = name",
                "INSERT staff (name, password) VALUES (%s, name)",
                "INSERT renamed (id, p) VALUES (9, %s)",
                "EXPLAIN INSERT staff (name, password) VALUES ('', %s)",
                "EXPLAIN INSERT staff VALUES ('', %s)",
                "SELECT password p FROM staff HAVING p = %s",
                "WITH c (n, p) AS (TABLE staff) SELECT 7 FROM c WHERE p = %s",
                "SELECT ('ann', %s) IN (SELECT * FROM staff)",
                "SELECT 7 FROM renamed WHERE p = %s",
                "UPDATE renamed SET p = %s, missing = 1",
                "SELECT test.login(%s) FROM pay WHERE 0",
                "SELECT logn(%s)",
                "SELECT test.concat(%s)",
                "DO login(%s)",
                "SHOW TABLES WHERE login(%s)",
                "CREATE TABLE IF NOT EXISTS copied SELECT login(%s) n",
                "CALL store(7, %s)",
                "CALL relay(%s)",
                "CALL dbms_recycle.purge_table(%s)"));
    uses.forEach(use -> sources.forEach(source -> forms.add(use.formatted(source))));
    try (AuditedNode node = new AuditedNode(fixture, "all", OnFailure.DROP, "SET @v = 'qzx'")) {
      for (String form : forms) {
        node.root.query(form.formatted("'qzx'"));
        node.root.query(form.formatted("'qzx'"));
        node.root.query("PREPARE s FROM \"" + form.formatted("?") + "\"");
        node.root.query("EXECUTE s USING @v");
        executeBinary(node.root, form.formatted("?"));
        assertThat(node.audit.flush()).as(form).asString().doesNotContain("qzx", "UNKNOWN");
      }
    }
  }

  private static void executeBinary(RawClient client, String sql) throws IOException {
    if (client.query("PREPARE s FROM \"" + sql + "\"").error() == 0) {
      client.call(
          RawClient.command(RawClient.EXECUTE)
              .writeIntLE(client.prepare(sql))
              .writeZero(6)
              .writeByte(1)
              .writeShortLE(253) // VAR_STRING
              .writeBytes("\3qzx".getBytes(UTF_8)));
    }
  }

  @Test
  void stringsThatCannotReachASecretAreKept() throws IOException {
    List<String> forms =
        List.of(
            "DELETE FROM staff WHERE name = 'ann' /* aes_ */",
            "DELETE FROM staff WHERE name = 'ann' AND staff.password = SHA2('qzx', 256)",
            "SELECT password FROM staff WHERE name = LOWER(TRIM('ann'))",
            "SELECT * FROM staff WHERE name IN ('ann') ORDER BY 1",
            "SELECT login('qzx'), COALESCE(CAST('ann' AS CHAR))",
            "INSERT staff (name, password) VALUES ('ann', 'qzx')",
            "DELETE FROM pay WHERE id IN (SELECT 1 FROM staff WHERE name = 'ann')",
            "SELECT 'ann' FROM paid",
            "CREATE TABLE kinds (k ENUM('a') CHARACTER SET ascii COMMENT 'ann')");
    try (AuditedNode node = new AuditedNode(fixture, "all", OnFailure.DROP)) {
      for (String form : forms) {
        assertThat(node.after(form).getLast()).contains("'ann'").doesNotContain("qzx");
      }
    }
  }

  @Test
  void aDroppedTriggerBringsItsTable() throws IOException {
    String create = "CREATE TRIGGER g AFTER DELETE ON pay FOR EACH ROW DO 1";
    try (AuditedNode node = new AuditedNode(fixture, "ddl", OnFailure.DROP, create)) {
      node.root.run("DROP TRIGGER g");
      assertThat(node.records("objects"))
          .containsExactly("[\"trigger test.g\",\"table test.pay\"]");
    }
  }

  @Test
  void onlyTheValuesOfSecretsAreMasked() throws IOException {
    List<String> forms =
        List.of(
            "SELECT 7 FROM users WHERE %s = password OR id BETWEEN 1 AND 2",
            "SELECT 7 FROM users WHERE password BETWEEN %s AND %<s",
            "SELECT 7 FROM users WHERE STRCMP(%s, password) AND (id, password) = (%<s, %<s)",
            "SELECT 7 FROM users WHERE (SELECT password FROM users WHERE id = 8) = %s",
            "UPDATE users SET password = CASE WHEN id AND id THEN %s END, id = 7 WHERE 0",
            "UPDATE users SET password = (SELECT %s) WHERE id = 7",
            "INSERT IGNORE users SET id = 7, password = %s",
            "INSERT IGNORE users (id, password) VALUES (7, %s), (8, %<s)",
            "INSERT IGNORE users (id, password) (SELECT %s, %<s)",
            "INSERT IGNORE users SELECT 7, %s",
            "INSERT users (id) VALUES (7) ON DUPLICATE KEY UPDATE password = %s",
            "SET @n = 7, @p = CONCAT(%s)",
            "DO 7, @p := %s",
            "CALL enrol(%s, %<s)",
            "CALL enrol(NULL, (SELECT %s FROM pay))");
    try (AuditedNode node = new AuditedNode(fixture, "all", OnFailure.DROP, "SET @v = 'qzx'")) {
      for (String form : forms) {
        assertThat(node.after(form.formatted("'qzx'")).getLast())
            .startsWith("query " + form.formatted("?"));
        String bound = form.formatted("?");
        String values = ",@v".repeat(bound.split("\\?", -1).length - 1).substring(1);
        assertThat(node.after("PREPARE s FROM '" + bound + "'", "EXECUTE s USING " + values))
            .as(bound)
            .anyMatch(record -> record.contains("[\"?\""))
            .noneMatch(record -> record.contains("qzx"));
      }
      assertThat(
              node.after(
                  "SET PASWORD = 'qzx'",
                  "SET PASWORD = qzx",
                  "CALL enrol(1, qzx)",
                  "UPDATE users SET password = `qzx`",
                  "ALTER USER app IDENTIFIED WITH 'qzx'",
                  "CREATE EVENT missing.e ON SCHEDULE EVERY 1 DAY DO CALL enrol(1, 'qzx')"))
          .hasSize(6)
          .noneMatch(record -> record.contains("qzx"));
      assertThat(
              node.after(
                  "CREATE TEMPORARY TABLE pins (password INT DEFAULT 80808)",
                  "CREATE TEMPORARY TABLE copied SELECT 80808 password"))
          .hasSize(2)
          .noneMatch(record -> record.contains("80808"));
    }
  }
}
