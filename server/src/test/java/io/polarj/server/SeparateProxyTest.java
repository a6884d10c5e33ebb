package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A proxy in its own process, which fetches the commit positions of strict reads. */
@NullMarked
@Timeout(600)
@Tag("exclusive")
@Tag("nightly")
final class SeparateProxyTest {
  @Test
  void strictReadsSeeEveryCommitWithoutTheReplicasOwnRequests(@TempDir Path data) throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data, 1, true, "drain.timeout = 5m\n");
        SqlSession reader = cluster.open("mariadb", "")) {
      readUntilNoRequestIsNeeded(cluster, reader, cluster.replicaPort(1));
      cluster.tool("switchover").done();
      readUntilNoRequestIsNeeded(cluster, reader, cluster.replicaPort(1));
    }
  }

  private static void readUntilNoRequestIsNeeded(
      ProxiedCluster cluster, SqlSession reader, int replicaPort) throws SQLException {
    try (SqlSession writer = cluster.direct();
        SqlSession replica = SqlSession.open(ProxiedCluster.url("mariadb", replicaPort, ""))) {
      long before = readsWithoutRequest(replica);
      ProxiedCluster.await()
          .until(() -> {
            for (int i = 0; i < 20; i++) {
              String id = writer.run("INSERT INTO t (v) VALUES ('')", "SELECT LAST_INSERT_ID()");
              assertThat(reader.run("SELECT COUNT(*) FROM t WHERE id = " + id)).isEqualTo("1");
            }
            return readsWithoutRequest(replica) > before + 20;
          });
    }
  }

  /** With a single reader, no request is shared. */
  private static long readsWithoutRequest(SqlSession replica) throws SQLException {
    return counter(replica, "strict_reads") - counter(replica, "position_requests");
  }

  private static long counter(SqlSession replica, String name) throws SQLException {
    return Long.parseLong(
        replica.run(
            "SELECT variable_value FROM performance_schema.global_status"
                + " WHERE variable_name = 'Polarj_replica_"
                + name
                + "'"));
  }
}
