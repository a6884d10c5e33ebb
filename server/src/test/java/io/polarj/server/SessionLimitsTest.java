package io.polarj.server;

import static io.polarj.server.ProxiedCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The connection limit and the timeout of idle transactions, directly and through the proxy. */
@Tag("heavy")
final class SessionLimitsTest {
  private static final String LIMIT_REACHED = "connection limit reached 3";
  private static final String CONNECTIONS = "SHOW GLOBAL STATUS LIKE 'Threads_connected'";

  @TempDir static Path data;
  private static ProxiedCluster cluster;
  private static SqlSession root;
  private final List<AutoCloseable> opened = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    cluster = new ProxiedCluster(data, 1, false, "transaction.idle.timeout = 1h\n");
    root = cluster.direct();
    root.run(
        "CREATE USER app, operator",
        "GRANT ALL ON shop.* TO app, operator",
        "GRANT CONNECTION_ADMIN ON *.* TO operator",
        "SET GLOBAL max_connections = 3, GLOBAL connect_timeout = 3600");
    awaitConnections(1);
  }

  @AfterAll
  static void stop() throws SQLException {
    try (ProxiedCluster _ = cluster) {
      root.close();
    }
  }

  @AfterEach
  void disconnect() throws Exception {
    for (AutoCloseable connection : opened) {
      connection.close();
    }
    opened.clear();
    awaitConnections(1);
  }

  private static void awaitConnections(int count) {
    await().until(() -> Integer.parseInt(root.run(CONNECTIONS)) == count);
  }

  private static int port(boolean proxied) {
    return proxied ? cluster.proxyPort() : cluster.port();
  }

  private SqlSession connect(boolean proxied, String user) throws SQLException {
    SqlSession session =
        SqlSession.open("jdbc:mariadb://127.0.0.1:" + port(proxied) + "/shop?user=" + user);
    opened.add(session);
    return session;
  }

  private void assertRefused(boolean proxied, String user) {
    assertThatThrownBy(() -> connect(proxied, user))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getErrorCode()).isEqualTo(1040));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAdministratorConnectsPastSilentSocketsAndAFullNode(boolean proxied) throws Exception {
    for (int i = 0; i < 140; i++) {
      Socket silent = new Socket(InetAddress.getLoopbackAddress(), port(proxied));
      opened.add(silent);
      silent.setSoTimeout(60_000);
      assertThat(silent.getInputStream().read()).isPositive();
    }
    awaitConnections(1 + 128);
    connect(proxied, "app");
    connect(proxied, "app");
    assertRefused(proxied, "app");
    await().until(() -> cluster.tool("status").out().contains(LIMIT_REACHED));

    assertThat(connect(proxied, "operator").run("SELECT 1")).isEqualTo("1");
    assertRefused(proxied, "operator");
    disconnect();
    await().until(() -> !cluster.tool("status").out().contains(LIMIT_REACHED));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyASessionThatIsIdleInATransactionIsEnded(boolean proxied) throws Exception {
    SqlSession outside = connect(proxied, "app");
    assertThat(outside.run("SELECT @@polarj_idle_transaction_timeout")).isEqualTo("3600");
    outside.run("SET polarj_idle_transaction_timeout = 1");
    connect(proxied, "app")
        .run(
            "BEGIN",
            "INSERT INTO t (v) VALUES ('idle')",
            "SET polarj_idle_transaction_timeout = 2");
    awaitConnections(2);
    assertThat(outside.run("SELECT COUNT(*) FROM t WHERE v = 'idle' FOR UPDATE")).isEqualTo("0");
  }

  @Test
  void aTransactionOnAReplicaIsEndedAlsoAfterAStatementOnThePrimary() throws Exception {
    String node = "SELECT @@server_id FROM (SELECT COUNT(*) FROM t) n";
    SqlSession reader = connect(true, "app");
    await()
        .until(() ->
            !reader.run("COMMIT", "START TRANSACTION READ ONLY", node).equals(root.run(node)));
    reader.run("SET @locked = GET_LOCK('on the primary', 0), polarj_idle_transaction_timeout = 1");
    awaitConnections(1);
  }
}
