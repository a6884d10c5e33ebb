package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.Settings;
import io.polarj.server.standby.StandbySetup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sizes and the warming of the caches, as an operator sees them. */
@NullMarked
@Tag("slow")
final class CacheClusterTest {
  private static final String COUNT = "SELECT COUNT(v) FROM t";
  private static final String PAGES = "Innodb_buffer_pool_pages_total";
  private static final String CACHED_PAGES = "Innodb_buffer_pool_pages_data";

  private static long status(SqlSession node, String name) {
    return Long.parseLong(node.run("SHOW GLOBAL STATUS LIKE '" + name + "'"));
  }

  private static void awaitStatus(SqlSession node, String name, long value) {
    ProxiedCluster.await().untilAsserted(() -> assertThat(status(node, name)).isEqualTo(value));
  }

  private static SqlSession replica(ProxiedCluster cluster, int number) {
    String url = ProxiedCluster.url("mariadb", cluster.replicaPort(number), "");
    return ProxiedCluster.await().ignoreExceptions().until(() -> SqlSession.open(url), _ -> true);
  }

  @Test
  void sizesFollowTheVariablesInBothRoles(@TempDir Path data) throws Exception {
    resizeBothRoles(data, "", 0);
  }

  @Test
  @Tag("nightly")
  void sizesFollowTheVariablesInLogMode(@TempDir Path data) throws Exception {
    resizeBothRoles(
        data,
        "storage.mode = log\nlognode.size = 64M\n",
        16); // More rows than the small pool holds.
  }

  @Test
  @Tag("nightly")
  void aStandbyResizesBeforeAndAfterItsPromotion(@TempDir Path east, @TempDir Path west)
      throws Exception {
    Files.writeString(west.resolve(Settings.FILE), Tool.SMALL);
    try (ProxiedCluster source = new ProxiedCluster(east, 0, false, "");
        SqlSession writer = source.direct()) {
      int port = TestPorts.freeBase();
      StandbySetup setup =
          new StandbySetup(new Address("127.0.0.1", source.port()), false, _ -> {});
      try (Cluster _ = new ClusterStart(west, 0, port, false, Optional.of(setup)).run(_ -> {});
          SqlSession standby = SqlSession.open(ProxiedCluster.url("mariadb", port + 99, ""))) {
        fill(writer, 15);
        standby.run("SET polarj_read_consistency = 'strict'");
        for (int mebibytes : List.of(32, 4)) {
          standby.run("SET GLOBAL polarj_replica_buffer_pool_size = " + (mebibytes << 20));
          awaitStatus(standby, PAGES, mebibytes * 64L);
          assertThat(standby.run(COUNT)).isEqualTo("32768");
        }
        writer.run("SET PERSIST innodb_buffer_pool_size = 16 << 20");
        standby.run(COUNT);
        Tool.run("standby", "promote", "--data", west.toString()).done();
        awaitStatus(standby, PAGES, 1024);
        assertThat(standby.run(COUNT)).isEqualTo("32768");
      }
    }
  }

  private static void fill(SqlSession session, int doublings) {
    session.run("INSERT INTO t (v) VALUES (REPEAT('v', 200))");
    for (int i = 0; i < doublings; i++) {
      session.run("INSERT INTO t (v) SELECT v FROM t");
    }
  }

  private static void resizeBothRoles(Path data, String settings, int doublings) throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data, 1, false, settings);
        SqlSession proxy = cluster.open("mariadb", "");
        SqlSession replica = replica(cluster, 1)) {
      fill(proxy, doublings);
      proxy.run("SET GLOBAL innodb_buffer_pool_size = 8 << 20, polarj_column_cache_size = 0");
      ProxiedCluster.await()
          .until(() -> proxy.run("SHOW STATUS LIKE 'Innodb_buffer_pool_resize_status'").isEmpty());
      assertThat(status(proxy, PAGES)).isEqualTo(512);
      assertThat(status(proxy, "Polarj_column_cache_size")).isZero();

      assertThat(
              proxy.fails(1231, "SET PERSIST wait_timeout = 9, innodb_buffer_pool_size = 1 << 60"))
          .contains("host or cgroup");
      assertThat(proxy.run("SELECT @@global.wait_timeout")).isEqualTo("28800");
      assertThat(replica.run("SET GLOBAL innodb_buffer_pool_size = 4 << 20", "SHOW WARNINGS"))
          .contains("polarj_replica_buffer_pool_size");

      proxy.run(
          "SET PERSIST polarj_replica_buffer_pool_size = 16 << 20, innodb_buffer_pool_size = 64 << 20");
      awaitStatus(replica, PAGES, 1024);
      cluster.tool("switchover").done();
      awaitStatus(proxy, PAGES, 4096);
      assertThat(proxy.run(COUNT)).isEqualTo("%d", 1 << doublings);

      // The promoted node's reader keeps a part of the pool, until the node is a replica again.
      proxy.run("SET PERSIST polarj_replica_buffer_pool_size = 1 << 30");
      awaitStatus(replica, PAGES, 4096);
      cluster.tool("switchover").done();
      awaitStatus(replica, PAGES, 65536);
    }
  }

  @Test
  @Tag("nightly") // The primary first saves its list after a minute.
  void aNewReplicaAndASuccessorLoadThePrimarysPages(@TempDir Path data) throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data, 1, false, "");
        SqlSession proxy = cluster.open("mariadb", "")) {
      fill(proxy, 15);
      awaitStatus(proxy, "Innodb_buffer_pool_pages_dirty", 0);
      ProxiedCluster.await()
          .pollInterval(Duration.ofSeconds(5))
          .until(() -> cluster.tool("pfs", "ls", "/").done().out().contains("hot-pages"));
      cluster.tool("switchover").done();
      ProxiedCluster.await().until(() -> status(proxy, CACHED_PAGES) > 400);
      cluster.tool("reader", "add").done();
      try (SqlSession added = replica(cluster, 2)) {
        ProxiedCluster.await().until(() -> status(added, CACHED_PAGES) > 400);
        assertThat(added.run(COUNT)).isEqualTo("32768");
      }
      cluster.tool("check").done();
    }
  }
}
