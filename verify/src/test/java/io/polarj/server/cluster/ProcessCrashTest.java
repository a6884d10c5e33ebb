package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.JvmCaches;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills each role of a cluster in turn with SIGKILL under a write load. The others keep serving,
 * and the role restarts. Then storage is paused, and the database waits for it.
 */
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
final class ProcessCrashTest {
  @TempDir Path data;

  @Test
  @Timeout(value = 8, unit = TimeUnit.MINUTES)
  void rolesThatAreKilledInTurnLoseNothingAndComeBack() throws Exception {
    try (ClusterUnderWriters cluster = new ClusterUnderWriters(data, 2, "")) {
      replicasWarmUp(cluster);
      for (String role : List.of("chunkserver-1", "polarctrl", "replica-1", "primary")) {
        cluster.kill(role);
        if (role.startsWith("replica")) {
          cluster.execute("CREATE TABLE app.made_without_a_replica (id INT PRIMARY KEY)");
        }
        cluster.awaitCommits();
        cluster.awaitReadyAgain(role);
      }
      cluster.awaitCommits();
      databaseWaitsForStorage(cluster);
      cluster.endAndCheck();
    }
  }

  private static void replicasWarmUp(ClusterUnderWriters cluster) throws Exception {
    cluster.execute("CREATE DATABASE filler");
    cluster.execute("CREATE TABLE filler.t (id INT PRIMARY KEY, content LONGBLOB)");
    ClusterUnderWriters.await()
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> {
          cluster.execute("REPLACE filler.t VALUES (1, REPEAT(RANDOM_BYTES(1024), 1024))");
          assertThat(cluster.log("replica-2")).contains("ran 300 of 300 transactions");
        });
  }

  /** The database outlasts the tools' storage timeout, and resumes without a restart. */
  private static void databaseWaitsForStorage(ClusterUnderWriters cluster) throws Exception {
    int starts = cluster.timesReady("primary");
    List<String> majority = List.of("chunkserver-1", "chunkserver-2");
    for (String server : majority) {
      cluster.stop(server);
    }
    assertThat(cluster.fail("pfs", "ls"))
        .contains("has not completed the request", "`polarj status` shows");
    for (String server : majority) {
      cluster.resume(server);
    }
    cluster.awaitCommits();
    assertThat(cluster.timesReady("primary")).isEqualTo(starts);
  }
}
