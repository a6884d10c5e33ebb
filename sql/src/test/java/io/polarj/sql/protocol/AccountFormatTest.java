package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.ObjectKey;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The privileges that release 0.2 lacks, before and after the format level is raised. */
class AccountFormatTest {
  private ServerFixture server;
  private RawClient root;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory, FormatLevel.V0_2);
    root = RawClient.connect(server.port);
    root.run("CREATE USER admin, other");
    root.run("GRANT ALL ON *.* TO admin");
  }

  @AfterEach
  void stop() throws IOException {
    root.close();
    server.close();
  }

  private List<String> newPrivileges(String user) throws IOException {
    return root.run(
            "SELECT privilege_type FROM information_schema.user_privileges WHERE grantee LIKE '_"
                + user
                + "_@%' AND privilege_type IN ('SYSTEM_USER', 'ALLOW_NONEXISTENT_DEFINER')")
        .values();
  }

  private void assertFormerFormat() {
    assertThat(server.engine.catalog().objects().definitions().values())
        .isNotEmpty()
        .allSatisfy(json ->
            assertThat(json)
                .doesNotContain("SYSTEM_USER", "ALLOW_NONEXISTENT", "version", "attribute"));
  }

  @Test
  void accountOfTheFormerFormatGetsTheNewPrivileges() throws IOException {
    server.engine.changeObjects(
        objects ->
            objects.with(
                new ObjectKey(ObjectKey.Kind.ACCOUNT, "", "`old`@`%`"),
                """
                {"name":{"user":"old","host":"%"},"login":{"credentials":{"sha1":"","sha256":""},
                "requireSsl":false,"locked":false},"grants":[{"privilege":"SET_ANY_DEFINER",
                "on":{"level":"GLOBAL","schema":"","name":"","column":""}}],
                "roles":[],"defaultRoles":[]}\
                """),
        1);
    assertFormerFormat();
    assertThat(newPrivileges("old")).containsExactly("ALLOW_NONEXISTENT_DEFINER");
    assertThat(newPrivileges("admin")).contains("SYSTEM_USER");
  }

  @Test
  void formerLevelStoresOnlyTheFormerFormat() throws IOException {
    assertThat(root.query("GRANT SYSTEM_USER ON *.* TO other").message())
        .contains("SYSTEM_USER", "polarj upgrade finalize");
    assertThat(root.query("REVOKE SYSTEM_USER ON *.* FROM admin").error()).isEqualTo(1235);
    assertThat(root.query("ALTER USER other COMMENT 'c'").message()).contains("comment", "0.5");
    root.run("GRANT SET_ANY_DEFINER ON *.* TO other");
    root.run("REVOKE FILE ON *.* FROM admin");
    root.run("RENAME USER other TO renamed");
    assertFormerFormat();
    assertThat(newPrivileges("admin")).doesNotContain("SYSTEM_USER");
  }

  @Test
  void loginRulesAndGrantorsWaitForTheLevelOfRelease06() throws IOException {
    List<String> statements =
        List.of(
            "ALTER USER other REQUIRE X509",
            "ALTER USER other PASSWORD EXPIRE",
            "ALTER USER other PASSWORD EXPIRE INTERVAL 9 DAY",
            "UPDATE mysql.user SET ssl_type = 'SPECIFIED' WHERE user = 'other'",
            "UPDATE mysql.user SET password_lifetime = 8 WHERE user = 'other'",
            "SET GLOBAL default_password_lifetime = 7",
            "SET PERSIST init_connect = 'DO 1'");
    server.engine.raiseFormatLevel(FormatLevel.V0_5);
    for (String sql : statements) {
      assertThat(root.query(sql).message()).as(sql).contains("0.6", "polarj upgrade finalize");
    }
    root.run("CREATE ROLE r");
    root.run("CREATE TABLE t (a INT)");
    root.run("GRANT SELECT ON t TO other");
    root.run("UPDATE mysql.tables_priv SET Grantor = 'x@y'");
    root.run("ALTER USER admin IDENTIFIED BY 'a' PASSWORD EXPIRE NEVER");
    root.run("ALTER USER r PASSWORD EXPIRE ACCOUNT LOCK");
    assertThat(root.run("SELECT @@warning_count").values()).containsExactly("1");
    assertThat(server.engine.catalog().objects().definitions().values())
        .allSatisfy(json -> assertThat(json).doesNotContain("certificate", "xpiry", "grantors"));

    server.engine.raiseFormatLevel(FormatLevel.V0_6);
    for (String sql : statements) {
      root.run(sql);
    }
  }

  @Test
  void raisedLevelKeepsThePrivilegesAndSeparatesThem() throws IOException {
    server.engine.raiseFormatLevel(FormatLevel.V0_3);
    root.run("REVOKE FILE, ALLOW_NONEXISTENT_DEFINER ON *.* FROM admin");
    root.run("GRANT ALL ON *.* TO other");
    root.run("REVOKE SYSTEM_USER ON *.* FROM other");
    assertThat(newPrivileges("admin")).containsExactly("SYSTEM_USER");
    assertThat(newPrivileges("other")).containsExactly("ALLOW_NONEXISTENT_DEFINER");
  }
}
