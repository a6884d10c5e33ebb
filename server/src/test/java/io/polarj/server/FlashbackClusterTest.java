package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.embedded.EmbeddedPolarJ;
import io.polarj.sql.flashback.SnapshotOracle;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link SnapshotOracle} on a cluster. Campaigns kill the primary instead of switching. */
@NullMarked
@Tag("heavy")
@Tag("nightly")
class FlashbackClusterTest {
  private static final boolean CAMPAIGN = Boolean.getBoolean("polarj.campaign");
  private static final int FAILOVERS = Integer.getInteger("polarj.rounds", CAMPAIGN ? 10 : 1);

  @ParameterizedTest
  @ValueSource(strings = {"", "storage.mode = log\nlognode.size = 64M\n"})
  void everyNodeReadsThePastAfterFailoversAndARestart(String mode, @TempDir Path data)
      throws Exception {
    SnapshotOracle oracle;
    try (ProxiedCluster cluster = new ProxiedCluster(data, 1, CAMPAIGN, mode);
        SqlSession session = cluster.open("mariadb", "")) {
      session.run(
          "SET PERSIST polarj_flashback_window = 86400",
          "CREATE DATABASE test",
          "INSERT INTO t VALUES (1, 'old')",
          "SET @t = NOW(6)",
          "UPDATE t SET v = 'new'",
          "SET polarj_as_of_timestamp = @t");
      int proxy = cluster.proxyPort();
      oracle = new SnapshotOracle(Long.getLong("polarj.seed", 2), proxy);
      oracle.round(proxy, cluster.replicaPort(1));
      for (int i = 0; i < FAILOVERS; i++) {
        replacePrimary(cluster);
        oracle.round(proxy, proxy, cluster.port(), cluster.replicaPort(1));
        assertThat(session.run("SELECT v FROM t")).isEqualTo("old");
      }
    }
    try (EmbeddedPolarJ restarted = EmbeddedPolarJ.start(data)) {
      oracle.round(restarted.port(), restarted.port());
    }
  }

  private static void replacePrimary(ProxiedCluster cluster) throws Exception {
    if (CAMPAIGN) {
      ProcessHandle primary = cluster.pid("primary").flatMap(ProcessHandle::of).orElseThrow();
      primary.destroyForcibly();
      ProxiedCluster.await()
          .ignoreExceptions()
          .until(() -> cluster.pid("primary").orElseThrow() != primary.pid());
    } else {
      cluster.tool("switchover").done();
    }
    cluster.tool("host", "wait").done();
  }
}
