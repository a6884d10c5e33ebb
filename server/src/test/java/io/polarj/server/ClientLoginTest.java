package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mysql.cj.jdbc.JdbcConnection;
import com.mysql.cj.jdbc.JdbcStatement;
import io.polarj.server.security.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a login negotiates and proves, on every port of a cluster and through its proxy. */
@NullMarked
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("slow")
final class ClientLoginTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final int DENIED = 1045;

  @AutoClose private static ProxiedCluster cluster;
  private static Path files;
  private static TestAuthority authority;
  private static Path ann;
  private static Path bob;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    files = directory;
    authority = new TestAuthority(files, "clients");
    ann = authority.issue("ann", DAY);
    bob = authority.issue("bob", DAY);
    Path trusted = Files.writeString(files.resolve("clients.pem"), authority.pem());
    cluster =
        new ProxiedCluster(files.resolve("cluster"), 1, false, "tls.client.ca = " + trusted + "\n");
    try (SqlSession root = cluster.direct()) {
      root.run(
          "CREATE USER plain",
          "CREATE USER anyone REQUIRE X509",
          "CREATE USER ann REQUIRE SUBJECT '/CN=ann' AND ISSUER '/CN=clients'",
          "CREATE USER bob REQUIRE SUBJECT '/CN=bob'",
          "CREATE USER partner REQUIRE ISSUER '/CN=partners'",
          "CREATE USER older REQUIRE CIPHER 'ECDHE-ECDSA-AES128-GCM-SHA256'");
    }
  }

  private static String url(String driver, int port, String user, @Nullable Path keys) {
    boolean mysql = driver.equals("mysql");
    String url =
        "jdbc:%s://127.0.0.1:%d/?user=%s&sslMode=%s"
            .formatted(driver, port, user, mysql ? "REQUIRED" : "trust");
    if (keys == null) {
      return url;
    }
    return url
        + (mysql
            ? "&clientCertificateKeyStoreUrl=file:" + keys + "&clientCertificateKeyStorePassword="
            : "&keyStore=" + keys + "&keyStorePassword=")
        + TestAuthority.PASSWORD;
  }

  private static boolean admits(String url) {
    return error(url) == null;
  }

  private static @Nullable Integer error(String url) {
    try (SqlSession _ = SqlSession.open(url)) {
      return null;
    } catch (SQLException e) {
      return e.getErrorCode();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"mysql", "mariadb"})
  void everyPortComparesTheVerifiedCertificate(String driver) throws Exception {
    Path forged = new TestAuthority(files, "clients").issue("ann", DAY);
    Path expired = authority.issue("ann", Duration.ofHours(-1));
    for (int port :
        List.of(
            cluster.port(), cluster.replicaPort(1), cluster.replicaPort(2), cluster.proxyPort())) {
      ProxiedCluster.await().until(() -> admits(url(driver, port, "ann", ann)));
      assertThat(error(url(driver, port, "plain", null))).isNull();
      assertThat(error(url(driver, port, "anyone", bob))).isNull();
      assertThat(error(url(driver, port, "anyone", null))).isEqualTo(DENIED);
      assertThat(error(url(driver, port, "ann", bob))).isEqualTo(DENIED);
      assertThat(error(url(driver, port, "partner", ann))).isEqualTo(DENIED);
      assertThat(admits(url(driver, port, "ann", forged))).isFalse();
      assertThat(admits(url(driver, port, "ann", expired))).isFalse();
    }
  }

  @Test
  void cipherHasItsNameInOpenSsl() {
    String suite = "&tlsVersions=TLSv1.2&tlsCiphersuites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
    for (int port : List.of(cluster.port(), cluster.proxyPort())) {
      assertThat(error(url("mysql", port, "older", ann) + suite)).isNull();
      assertThat(error(url("mysql", port, "older", ann))).isEqualTo(DENIED);
    }
  }

  @Test
  void changedAuthoritiesApplyWithoutARestart() throws Exception {
    TestAuthority partners = new TestAuthority(files, "partners");
    String url = url("mysql", cluster.proxyPort(), "partner", partners.issue("eve", DAY));
    Path trusted = files.resolve("clients.pem");
    Files.writeString(trusted, authority.pem() + partners.pem());
    assertThat(admits(url)).isTrue();
    Files.writeString(trusted, "half a copy");
    assertThat(admits(url)).isTrue();
    Files.writeString(trusted, authority.pem());
    assertThat(admits(url)).isFalse();
  }

  @Test
  void certificateAndExpiryFollowAProxiedSessionToTheNextPrimary() throws Exception {
    try (SqlSession root = cluster.open("mariadb", "")) {
      root.run("CREATE USER lapsed PASSWORD EXPIRE");
    }
    try (SqlSession session = SqlSession.open(url("mysql", cluster.proxyPort(), "anyone", ann));
        SqlSession lapsed =
            SqlSession.open(
                url("mysql", cluster.proxyPort(), "lapsed", null)
                    + "&disconnectOnExpiredPasswords=false")) {
      cluster.tool("switchover").done();

      JdbcConnection connection = session.connection().unwrap(JdbcConnection.class);
      connection.changeUser("ann", "");
      assertThat(session.run("SELECT CURRENT_USER()")).isEqualTo("ann@%");
      assertThatThrownBy(() -> connection.changeUser("bob", "")).hasMessageContaining("denied");
      assertThat(error(url("mariadb", cluster.port(), "ann", ann))).isNull();
      assertThat(error(url("mariadb", cluster.port(), "ann", bob))).isEqualTo(DENIED);
      lapsed.fails(1820, "SELECT 1");
      lapsed.fails(1820, "SET @a = 1");
      assertThat(lapsed.run("SET PASSWORD = 'new'", "SELECT 1")).isEqualTo("1");
    }
  }

  @Test
  void effectsOfInitConnectReachAReplica() throws Exception {
    try (SqlSession root = cluster.direct()) {
      root.run("SET GLOBAL init_connect = 'SET @greeting = 7, div_precision_increment = 1'");
      try (SqlSession session = SqlSession.open(url("mysql", cluster.proxyPort(), "plain", null))) {
        String primary = root.run("SELECT @@server_id");
        ProxiedCluster.await().until(() -> !session.run("SELECT @@server_id").equals(primary));
        assertThat(session.run("SELECT @greeting / 2")).isEqualTo("3.5");
      } finally {
        root.run("SET GLOBAL init_connect = ''");
      }
    }
  }

  @Test
  void queryAttributesReachEachNodeThatRunsAPartOfTheCommand() throws Exception {
    String read = "SELECT @@server_id, mysql_query_attribute_string('trace')";
    try (SqlSession root = cluster.direct();
        SqlSession session = cluster.open("mysql", "&allowMultiQueries=true");
        Statement statement = session.connection().createStatement()) {
      String primary = root.run("SELECT @@server_id");
      ProxiedCluster.await().until(() -> !session.run("SELECT @@server_id").equals(primary));
      statement.unwrap(JdbcStatement.class).setAttribute("trace", "t-1");

      statement.execute(
          read + "; INSERT INTO t (v) VALUES (mysql_query_attribute_string('trace'))");

      ResultSet first = statement.getResultSet();
      assertThat(first.next()).isTrue();
      assertThat(first.getString(1)).isNotEqualTo(primary);
      assertThat(first.getString(2)).isEqualTo("t-1");
      assertThat(root.run("SELECT v FROM t")).isEqualTo("t-1");
    }
  }
}
