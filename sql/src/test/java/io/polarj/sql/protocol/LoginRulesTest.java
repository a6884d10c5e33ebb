package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.packet.Capabilities;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Password expiry, init_connect, and the stored form of what an account demands of a login. */
@NullMarked
class LoginRulesTest {
  private static final int RESET_CONNECTION = 0x1f;

  private ServerFixture server;
  private RawClient root;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory);
    root = RawClient.connect(server.port);
    root.run("CREATE USER app");
    root.run("GRANT ALL ON test.* TO app");
  }

  @AfterEach
  void stop() throws IOException {
    root.close();
    server.close();
  }

  /** The error of a login by a client that cannot handle an expired password, or 0. */
  private int loginError() {
    try (Connection _ =
        DriverManager.getConnection("jdbc:mysql://127.0.0.1:" + server.port + "/test?user=app")) {
      return 0;
    } catch (SQLException e) {
      return e.getErrorCode();
    }
  }

  private RawClient restricted() throws IOException {
    root.run("ALTER USER app PASSWORD EXPIRE");
    return RawClient.connect(server.port, "app", "test", Capabilities.CAN_HANDLE_EXPIRED_PASSWORDS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET PASSWORD = ''", "ALTER USER USER() IDENTIFIED BY ''"})
  void expiredPasswordAllowsOnlyItsChange(String change) throws IOException {
    root.run("GRANT CREATE USER ON *.* TO app");
    root.run("CREATE USER other");
    try (RawClient current = RawClient.connect(server.port, "app", "test")) {
      current.run("SELECT 1"); // The plan is now cached for the account.
    }
    try (RawClient app = restricted()) {
      assertThat(loginError()).isEqualTo(1862);
      for (String sql :
          List.of(
              "SELECT 1",
              "SET @a = 1",
              "BEGIN",
              "SHOW TABLES",
              "CREATE TABLE t (a INT)",
              "PREPARE s FROM 'DO 1'",
              "ALTER USER app PASSWORD EXPIRE NEVER",
              "SET PASSWORD FOR other = 'x'")) {
        assertThat(app.query(sql).error()).as(sql).isEqualTo(1820);
      }
      int id = app.prepare("SELECT 1");
      assertThat(
              app.call(
                      RawClient.command(RawClient.EXECUTE)
                          .writeIntLE(id)
                          .writeByte(0)
                          .writeIntLE(1))
                  .error())
          .isEqualTo(1820);
      assertThat(app.call(RawClient.command(RESET_CONNECTION)).error()).isEqualTo(1820);

      app.run(change);

      app.run("SELECT 1");
      assertThat(loginError()).isZero();
    }
  }

  @Test
  void passwordExpiresAfterItsOwnLifetimeOrTheDefault() throws IOException {
    root.run(
        "UPDATE mysql.user SET password_last_changed = NOW() - INTERVAL 10 DAY WHERE user = 'app'");
    assertThat(loginError()).isZero();
    root.run("SET GLOBAL default_password_lifetime = 9");
    assertThat(loginError()).isEqualTo(1862);
    root.run("ALTER USER app PASSWORD EXPIRE INTERVAL 11 DAY");
    assertThat(loginError()).isZero();
    root.run("ALTER USER app PASSWORD EXPIRE NEVER");
    assertThat(loginError()).isZero();
    root.run("SET GLOBAL default_password_lifetime = 0");
    root.run("ALTER USER app PASSWORD EXPIRE INTERVAL 9 DAY");
    assertThat(loginError()).isEqualTo(1862);
    root.run("SET PASSWORD FOR app = ''");
    assertThat(loginError()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "REQUIRE X509",
        "REQUIRE SUBJECT '/CN=o\\'x\\\\xC3' ISSUER '/CN=é' CIPHER 'c'",
        "REQUIRE NONE PASSWORD EXPIRE",
        "REQUIRE SSL PASSWORD EXPIRE NEVER",
        "REQUIRE ISSUER 'i' PASSWORD EXPIRE INTERVAL 5 DAY"
      })
  void optionsAreShownAndSurviveAWriteToTheGrantTable(String options) throws IOException {
    root.run("ALTER USER app REQUIRE SUBJECT 'replaced'");
    root.run("ALTER USER app " + options);
    root.run("UPDATE mysql.user SET account_locked = 'Y' WHERE user = 'app'");

    assertThat(root.run("SHOW CREATE USER app").values().getFirst())
        .endsWith("' " + options + " ACCOUNT LOCK");
  }

  @Test
  void initConnectRunsForClientsOtherThanAdministrators() throws IOException {
    root.run("CREATE TABLE visits (name TEXT)");
    root.run(
        "SET GLOBAL init_connect = 'SET NAMES latin1; SELECT 1; INSERT INTO visits VALUES (USER())'");
    try (RawClient app = RawClient.connect(server.port, "app", "test");
        RawClient administrator = RawClient.connect(server.port)) {
      assertThat(app.run("SELECT @@character_set_client").values()).containsExactly("latin1");
      assertThat(administrator.run("SELECT * FROM visits").values())
          .containsExactly("app@localhost");
    }
  }

  @Test
  void failureOfInitConnectRefusesTheClientUnlessItMustChangeItsPassword() throws IOException {
    root.run("SET GLOBAL init_connect = 'SELECT * FROM mysql.user'");
    assertThat(loginError()).isEqualTo(1184);
    try (RawClient app = restricted()) {
      app.run("SET PASSWORD = ''");
    }
  }

  @Test
  void accountThatNeedsACertificateRefusesAClientWithoutTls() throws IOException {
    root.run("ALTER USER app REQUIRE X509");
    assertThat(loginError()).isEqualTo(1045);
  }
}
