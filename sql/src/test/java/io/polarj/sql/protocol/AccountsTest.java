package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.buffer.ByteBuf;
import io.polarj.sql.protocol.auth.AuthPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Logins, roles, SHOW GRANTS and the hiding of objects, as clients see them. */
class AccountsTest {
  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;
  private RawClient root;
  private RawClient app;

  @BeforeAll
  static void start() throws Exception {
    server =
        ServerFixture.start(
            Files.createDirectory(directory.resolve("data")),
            AuthPlugin.SHA2,
            SelfSigned.context(directory));
    try (RawClient setup = RawClient.connect(server.port)) {
      setup.run("CREATE TABLE staff (id INT PRIMARY KEY, pay INT)");
      setup.run("INSERT INTO staff VALUES (1, 900)");
      setup.run("CREATE DATABASE hidden_db");
      setup.run(
          "CREATE TABLE hidden_table (hidden_id INT PRIMARY KEY, CHECK (hidden_id > 0), FOREIGN KEY (hidden_id) REFERENCES staff (id))");
    }
  }

  @BeforeEach
  void connect() throws IOException {
    root = RawClient.connect(server.port);
    root.run("DROP USER IF EXISTS app");
    root.run("CREATE USER app");
    root.run("GRANT SELECT (id) ON staff TO app");
    app = RawClient.connect(server.port, "app", "test");
  }

  @AfterEach
  void disconnect() throws IOException {
    app.close();
    root.close();
  }

  @Test
  void histogramsNeedSelectAndInsertAndShowOnlyPermittedColumns() throws IOException {
    assertThat(app.query("ANALYZE TABLE staff UPDATE HISTOGRAM ON pay").error()).isEqualTo(1142);
    root.run("ANALYZE TABLE staff UPDATE HISTOGRAM ON pay");
    String shown = "SELECT COUNT(*) FROM information_schema.COLUMN_STATISTICS";
    assertThat(app.run(shown).values()).containsExactly("0");
    root.run("GRANT INSERT ON staff TO app");
    assertThat(app.run(shown).values()).containsExactly("0");
    root.run("GRANT SELECT (pay) ON staff TO app");
    assertThat(app.run(shown).values()).containsExactly("1");
    root.run("GRANT SELECT ON staff TO app");
    assertThat(app.run(shown).values()).containsExactly("1");
    app.run("ANALYZE TABLE staff DROP HISTOGRAM ON pay");
    assertThat(root.run(shown).values()).containsExactly("0");
  }

  /** Returns CURRENT_USER(), or the error code. */
  private static String logIn(String user, String password, String options) {
    try (var connection =
            DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:" + server.port + "/" + options, user, password);
        var statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT CURRENT_USER()")) {
      rows.next();
      return rows.getString(1);
    } catch (SQLException e) {
      return String.valueOf(e.getErrorCode());
    }
  }

  @Test
  void loginChecksHostPasswordTlsAndLock() throws IOException {
    root.run(
        "CREATE USER bo IDENTIFIED BY 'far', bo@'127.0.0.0/8' IDENTIFIED BY 'near', remote@'10.%'");
    assertThat(logIn("bo", "near", "")).isEqualTo("bo@127.0.0.0/8");
    assertThat(logIn("bo", "near", "hidden_db")).isEqualTo("1044");
    assertThat(List.of(logIn("bo", "far", ""), logIn("bo", "", ""), logIn("remote", "", "")))
        .containsOnly("1045");
    root.run("CREATE USER bo@localhost IDENTIFIED BY 'tls' REQUIRE SSL");
    assertThat(logIn("bo", "tls", "")).isEqualTo("1045");
    assertThat(logIn("bo", "tls", "?sslMode=trust")).isEqualTo("bo@localhost");
    root.run("ALTER USER bo@localhost ACCOUNT LOCK");
    assertThat(logIn("bo", "tls", "?sslMode=trust")).isEqualTo("3118");
  }

  @Test
  void theLogSaysThatARefusedAccountRequiresTls() throws IOException {
    root.run("CREATE USER tess IDENTIFIED BY 'tls' REQUIRE SSL");
    Logger logger = (Logger) LoggerFactory.getLogger(Handshake.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    try {
      assertThat(logIn("tess", "tls", "")).isEqualTo("1045");
    } finally {
      logger.detachAppender(log);
    }
    assertThat(log.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .anyMatch(line -> line.contains("tess") && line.contains("requires TLS"));
  }

  @Test
  void configuredUsersKeepWorkingAndCannotBeReplaced() throws IOException {
    assertThat(root.query("CREATE USER ann@localhost").message()).contains("polarj.conf");
    assertThat(root.query("RENAME USER app TO ann").error()).isEqualTo(1396);
    assertThat(logIn("ann", ServerFixture.PASSWORD, "hidden_db")).isEqualTo("ann@localhost");
  }

  @Test
  void shownStatementsRecreateTheAccount() throws IOException {
    app.run("SET PASSWORD = 'mine'");
    root.run("GRANT ALL ON `shop\\_%`.* TO app WITH GRANT OPTION");
    root.run("GRANT DELETE, UPDATE (pay, id) ON staff TO app");
    List<String> grants = app.run("SHOW GRANTS").values();
    assertThat(grants)
        .containsExactly(
            "GRANT USAGE ON *.* TO `app`@`%`",
            "GRANT ALL PRIVILEGES ON `shop\\_%`.* TO `app`@`%` WITH GRANT OPTION",
            "GRANT SELECT (`id`), UPDATE (`id`, `pay`), DELETE ON `test`.`staff` TO `app`@`%`");
    String create = root.run("SHOW CREATE USER app").values().getFirst();
    root.run("DROP USER app");
    assertThat(app.query("SELECT id FROM staff").error()).isEqualTo(1142);
    root.run(create);
    for (String grant : grants) {
      root.run(grant);
    }
    assertThat(root.run("SHOW GRANTS FOR app").values()).isEqualTo(grants);
    assertThat(logIn("app", "mine", "")).isEqualTo("app@%");
  }

  @Test
  void failedStatementChangesNoAccount() throws IOException {
    assertThat(root.query("GRANT SELECT ON *.* TO app, absent").error()).isEqualTo(1410);
    assertThat(app.query("SELECT pay FROM staff").error()).isEqualTo(1143);
  }

  @Test
  void cachedAndPreparedPlansFollowPrivilegesAndRoles() throws IOException {
    String read = "SELECT pay FROM staff WHERE id = 1";
    root.run("CREATE ROLE reader, manager");
    root.run("GRANT SELECT ON test.* TO reader");
    root.run("GRANT reader TO manager");
    root.run("GRANT manager TO app");
    assertThat(root.query("GRANT manager TO reader").error()).isEqualTo(4027);
    root.run(read);
    assertThat(app.query(read).error()).isEqualTo(1143);
    assertThat(app.query("SET ROLE reader").error()).isEqualTo(3530);
    app.run("SET ROLE manager");
    ByteBuf execute =
        RawClient.command(RawClient.EXECUTE)
            .writeIntLE(app.prepare(read))
            .writeByte(0)
            .writeIntLE(1);
    assertThat(app.call(execute.copy()).error()).isZero();
    app.run("SET ROLE NONE");
    assertThat(app.call(execute.copy()).error()).isEqualTo(1143);
    app.run("SET ROLE ALL");
    assertThat(app.run(read).values()).containsExactly("900");
    root.run("DROP ROLE reader");
    assertThat(app.query(read).error()).isEqualTo(1143);
    assertThat(app.call(execute).error()).isEqualTo(1143);
  }

  @Test
  void grantCannotWidenADatabasePattern() throws IOException {
    root.run("GRANT SELECT ON `h_`.* TO app WITH GRANT OPTION");
    app.run("GRANT SELECT ON ha.* TO app");
    assertThat(app.query("GRANT SELECT ON `h%`.* TO app").error()).isEqualTo(1044);
  }

  @Test
  void derivedTableWithTheSameAliasDoesNotExposeAColumn() throws IOException {
    assertThat(
            app.run(
                    "SELECT pay FROM (SELECT t.* FROM staff t RIGHT JOIN (SELECT 1 id, 0 pay) t USING (id)) x")
                .values())
        .containsExactly("0");
  }

  @Test
  void showAndInformationSchemaHideOtherObjects() throws Exception {
    assertThat(app.run("SHOW DATABASES").values())
        .containsExactly("information_schema", "performance_schema", "test");
    assertThat(app.run("SHOW TABLES").values()).containsExactly("staff");
    assertThat(app.run("DESCRIBE staff").values()).containsExactly("id");
    assertThat(app.query("SELECT * FROM absent").error()).isEqualTo(1142);
    List<String> views =
        app.run(
                "SELECT table_name FROM information_schema.tables WHERE table_schema = 'information_schema' AND table_name NOT LIKE 'INNODB%' AND table_name <> 'ST_SPATIAL_REFERENCE_SYSTEMS'")
            .values();
    assertThat(views).contains("COLUMNS", "PROCESSLIST", "USER_PRIVILEGES");
    try (var connection =
            DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:" + server.port + "/", "app", "");
        var statement = connection.createStatement()) {
      for (String view : views) {
        ResultSet rows = statement.executeQuery("SELECT * FROM information_schema.`" + view + "`");
        while (rows.next()) {
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            assertThat(String.valueOf(rows.getString(i)))
                .as(view)
                .doesNotContain("hidden_", "pay", "root");
          }
        }
      }
    }
  }

  @Test
  void grantTablesListPrivileges() throws IOException {
    root.run("GRANT LOCK TABLES ON test.* TO app");
    assertThat(root.run("SELECT Column_priv FROM mysql.tables_priv WHERE User = 'app'").values())
        .containsExactly("Select");
    assertThat(
            root.run(
                    "SELECT CONCAT(Select_priv, Lock_tables_priv) FROM mysql.db WHERE User = 'app'")
                .values())
        .containsExactly("NY");
    assertThat(app.run("SELECT column_name FROM information_schema.column_privileges").values())
        .containsExactly("id");
  }
}
