package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The largest cluster, with a process for each node. */
@NullMarked
@Tag("exclusive")
@Tag("nightly")
final class FifteenReplicasTest {
  private static final int REPLICAS = 15;
  private static final String CONTENTS =
      "SELECT COUNT(*), SUM(id), SUM(c%1$d), SUM(CRC32(v)) FROM t FORCE INDEX (i%1$d)";

  @Test
  void allFollowWritesDdlASwitchoverAndACrash(@TempDir Path data) throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data, REPLICAS, true, "");
        SqlSession client = cluster.open("mariadb", "")) {
      int processors = Math.max(2, Runtime.getRuntime().availableProcessors());
      assertThat(cluster.startSteps())
          .filteredOn(step -> step.startsWith("replica-"))
          .hasSize(Math.ceilDiv(REPLICAS, processors));
      client.run("INSERT INTO t (v) VALUES ('a'), ('b'), ('c'), ('d')");
      changeAndCompare(cluster, client, 1);

      cluster.tool("switchover").done();
      changeAndCompare(cluster, client, 2);

      long primary = cluster.pid("primary").orElseThrow();
      ProcessHandle.of(primary).orElseThrow().destroyForcibly();
      LongWait.until(
          "a new primary", () -> cluster.pid("primary").filter(pid -> pid != primary).isPresent());
      changeAndCompare(cluster, client, 3);
    }
  }

  private static void changeAndCompare(ProxiedCluster cluster, SqlSession client, int round)
      throws IOException, SQLException {
    LongWait.until("all replicas serve", () -> replicaAddresses(cluster).size() == REPLICAS);
    for (int i = 0; i < 4; i++) {
      client.run("INSERT INTO t (v) SELECT SHA2(CONCAT(v, id), 256) FROM t");
    }
    client.run(
        "ALTER TABLE t ADD c%1$d INT, ADD INDEX i%1$d (c%1$d), FORCE".formatted(round),
        "UPDATE t SET c%d = CRC32(id) %% 1000".formatted(round),
        "DELETE FROM t WHERE id % 7 = " + round);
    String expected = client.run(CONTENTS.formatted(round));
    LongWait.until("all replicas serve", () -> replicaAddresses(cluster).size() == REPLICAS);
    for (String address : replicaAddresses(cluster)) {
      try (SqlSession replica = SqlSession.open("jdbc:mariadb://" + address + "/shop?user=root")) {
        replica.run("SET polarj_read_consistency = 'strict'");
        assertThat(replica.run("SELECT @@innodb_read_only")).as(address).isEqualTo("1");
        assertThat(replica.run(CONTENTS.formatted(round))).as(address).isEqualTo(expected);
      }
    }
  }

  private static List<String> replicaAddresses(ProxiedCluster cluster) throws IOException {
    return cluster
        .status()
        .path("nodes")
        .valueStream()
        .filter(node -> node.get("role").asText().equals("replica"))
        .map(node -> node.get("address").asText())
        .toList();
  }
}
