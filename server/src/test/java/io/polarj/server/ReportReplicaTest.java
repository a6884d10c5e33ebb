package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.ClusterIdentity;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code proxy.report.replicas} with real nodes and drivers. */
@NullMarked
@Timeout(600)
final class ReportReplicaTest {
  private static final String READ = "SELECT @@server_id FROM digits WHERE n = 1";
  private static final String JOIN = " FROM digits a, digits b, digits c, digits d, digits e";
  private static final String REPORT = "SELECT COUNT(*), @@server_id" + JOIN;

  @Test
  @Tag("slow")
  void thePrimaryKeepsReadsAndReturnsReports(@TempDir Path data) throws Exception {
    try (ProxiedCluster cluster = start(data, 1, false)) {
      String primary = serverId(cluster.port());
      String reserved = serverId(cluster.replicaPort(1));
      assertRouting(cluster, primary, reserved);
      try (SqlSession session = cluster.open("mariadb", "&allowMultiQueries=true")) {
        assertThat(session.run("/* FORCE_PRIMARY */ " + REPORT)).isEqualTo(primary);
        assertThat(session.run("BEGIN", REPORT)).isEqualTo(primary);
        assertThat(session.run("COMMIT", REPORT + " FOR UPDATE")).isEqualTo(primary);
        assertThat(session.run("SELECT @@max_connections, COUNT(*), @@server_id" + JOIN))
            .isEqualTo(primary);
        session.run("SELECT 1; SET @id = (SELECT MAX(@@server_id + a.n * 0)" + JOIN + ")");
        assertThat(session.run("SELECT @id")).isEqualTo(primary);
        session.run("SET @runs = 0", "SELECT @runs := @runs + 1, COUNT(*)" + JOIN);
        assertThat(session.run("SELECT @runs")).isEqualTo("1");
      }
      try (CtlClient admin = CtlClient.local(data)) {
        String counter = "polarj_proxy_reports.proxy=\"proxy\",target=\"report_replica\". [1-9].*";
        ProxiedCluster.await()
            .until(() -> admin.text("/metrics").lines().anyMatch(line -> line.matches(counter)));
      }
      assertThat(cluster.tool("status").out()).containsPattern("[1-9]\\d* reports on report");
    }
  }

  @Test
  @Tag("exclusive")
  @Tag("nightly")
  void reportsFallBackWhenTheirReplicaIsRemoved(@TempDir Path data) throws Exception {
    try (ProxiedCluster cluster = start(data, 2, true)) {
      String other = serverId(cluster.replicaPort(2));
      assertRouting(cluster, other, serverId(cluster.replicaPort(1)));
      cluster.tool("reader", "remove", "replica-1").done();
      assertRouting(cluster, other, other);
    }
  }

  @Test
  void aNameOfAnotherKindOfClusterIsRefusedBeforeAnythingStarts(@TempDir Path data) {
    assertThatThrownBy(() -> new ProxiedCluster(data, 1, true, "proxy.report.replicas = node-1\n"))
        .hasMessageContaining("cannot have a replica named 'node-1'");
    assertThat(ClusterIdentity.read(data)).isNull();
  }

  private static ProxiedCluster start(Path data, int readers, boolean processes) throws Exception {
    ProxiedCluster cluster =
        new ProxiedCluster(data, readers, processes, "proxy.report.replicas = replica-1\n");
    try (SqlSession direct = cluster.direct()) {
      direct.run(
          "CREATE TABLE digits (n INT PRIMARY KEY)",
          "INSERT INTO digits VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9), (10)");
    }
    return cluster;
  }

  /** A replica that lags for a moment changes the route, so each route is awaited. */
  private static void assertRouting(ProxiedCluster cluster, String reads, String reports)
      throws SQLException {
    for (String driver : ProxiedCluster.DRIVERS) {
      try (SqlSession session = cluster.open(driver, "");
          PreparedStatement report =
              session
                  .connection()
                  .prepareStatement(
                      "SELECT COUNT(*), @@server_id, (SELECT v FROM t WHERE id = ?)" + JOIN)) {
        ProxiedCluster.await().until(() -> session.run(REPORT).equals(reports));
        ProxiedCluster.await().until(() -> session.run(READ).equals(reads));
        for (int execution = 0; execution < 2; execution++) {
          ProxiedCluster.await().until(() -> readLatestWrite(session, report).equals(reports));
        }
      }
    }
  }

  /** Returns the node that has answered. */
  private static String readLatestWrite(SqlSession session, PreparedStatement report)
      throws SQLException {
    report.setString(1, session.run("INSERT INTO t (v) VALUES ('new')", "SELECT LAST_INSERT_ID()"));
    try (ResultSet row = report.executeQuery()) {
      assertThat(row.next()).isTrue();
      assertThat(row.getLong(1)).isEqualTo(11 * 11 * 11 * 11 * 11);
      assertThat(row.getString(3)).isEqualTo("new");
      return row.getString(2);
    }
  }

  private static String serverId(int port) throws SQLException {
    try (SqlSession node = SqlSession.open("jdbc:mariadb://127.0.0.1:" + port + "/?user=root")) {
      return node.run("SELECT @@server_id");
    }
  }
}
