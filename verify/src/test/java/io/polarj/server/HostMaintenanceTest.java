package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.testbed.site.Sandbox;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An operator's planned changes to a multi-host cluster, under verified load. */
@Tag("system")
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
@Tag("nightly")
final class HostMaintenanceTest implements Sandbox.Scenario {
  private TestSite site;
  private TransferLoad load;

  @Test
  void hostsAreRestartedAddedAndDrainedOnline(@TempDir Path root) throws Exception {
    Sandbox.run(HostMaintenanceTest.class, root);
  }

  @Override
  public void run(Path root) throws Exception {
    site = new TestSite(root);
    try {
      for (int i = 0; i < 3; i++) {
        site.addHost();
      }
      site.others(site.hosts().getFirst()).forEach(SiteHost::useThreads);
      site.init("proxy = off");
      site.install(site.hosts());
      site.start(site.hosts());
      load = site.startLoad();
      toolsWorkOnEveryHost();
      aBranchRunsOn(site.hosts().getLast());
      rollingRestart();
      replace(site.hosts().getFirst());
      load.stop();
      restartAll(site.hosts());
    } catch (Exception | AssertionError e) {
      site.printLogs();
      throw e;
    }
  }

  private void toolsWorkOnEveryHost() throws SQLException {
    for (SiteHost host : site.hosts()) {
      assertThat(site.tool(host, "status").done().out()).contains("active", "standby", "node-3");
      assertThat(site.tool(host, "pfs", "ls", "/").done().out()).isNotBlank();
      assertThat(site.tool(host, "ctl", "nodes").done().out()).contains("101", "201", "301");
      assertThat(site.tool(host, "sql", "-N", "-e", "SELECT @@read_only").done().out())
          .isEqualTo("0\n");
      try (SqlSession plain = site.sql(host)) { // The relay's TLS must not pass for the client's.
        assertThat(plain.run("SHOW STATUS LIKE 'Ssl_cipher'")).isEmpty();
        plain.fails(1227, "STANDBY state");
      }
      try (SqlSession sql = SqlSession.open(site.url(host, Site.PORT) + "&sslMode=trust")) {
        String large = "x".repeat(4 << 20);
        assertThat(sql.run("SELECT '" + large + "' AS large").equals(large)).isTrue();
      }
      String admin = host.address() + ":" + ClusterIdentity.read(host.data()).adminPort();
      try (CtlClient console = CtlClient.of(admin, site.settings())) {
        JsonNode database = console.get("/v1/database");
        assertThat(database.path("nodes").path(0).path("address").asText())
            .endsWith(":" + Site.PORT);
        assertThat(database.path("nodes")).hasSize(3);
      }
    }
    assertThat(site.tool(site.hosts().getFirst(), "host", "drain", "h2").err())
        .contains("add a host first");
    assertThat(site.tool(site.hosts().getFirst(), "reader", "add").err()).contains("add a host");
  }

  private void aBranchRunsOn(SiteHost host) throws Exception {
    int port = Site.PORT + 10;
    Program.run(host.polarj("branch", "create", "trial", "--port", "" + port));
    try (SqlSession branch = SqlSession.open(site.url(host, port))) {
      assertThat(branch.run("SELECT COUNT(*) FROM bank.account")).isEqualTo("3");
      branch.run("DROP DATABASE bank");
    }
    site.tool(host, "branch", "delete", "trial").done();
  }

  private void rollingRestart() throws Exception {
    long startNanos = System.nanoTime();
    for (SiteHost host : site.hosts()) {
      site.makePrimary(host);
      host.stop();
      assertThat(host.output()).doesNotContain("did not stop");
      load.awaitEveryWriter();
      site.start(List.of(host));
    }
    verify("rolling restart", startNanos);
  }

  /** The old hosts keep their copies of the topology, which lack the new one. */
  private void replace(SiteHost old) throws Exception {
    long startNanos = System.nanoTime();
    SiteHost added = site.addHost();
    Path disk = Files.createDirectory(site.root().resolve("disk"));
    site.init(List.of(added), "--disk", disk.toString());
    site.install(List.of(added));
    site.start(List.of(added));
    assertThat(disk.resolve("chunkserver-401/disk.img")).exists();

    site.makePrimary(old);
    assertThat(site.tool(added, "host", "drain", old.name()).done().out()).contains("is drained");
    assertThat(replicasOn(101, added)).isZero();
    assertThat(replicasOn(401, added)).isEqualTo(4);
    old.stop();
    site.removeHost(old);
    site.editTopology("\\[host h1][^\\[]*", "");
    site.install(site.hosts());
    site.awaitHealthy(added);
    site.makePrimary(added);
    verify("h1 replaced by h4", startNanos);
  }

  private void restartAll(List<SiteHost> hosts) throws Exception {
    for (SiteHost host : hosts) {
      host.stop();
      site.log(host.name() + " has stopped");
    }
    assertThat(site.tool(hosts.getLast(), "check").done().out())
        .contains("chunkserver 401", "disks are valid");
    site.start(hosts);
    try (SqlSession sql = site.sql(hosts.getFirst())) {
      site.log("full restart: all " + load.verify(sql) + " acknowledged commits are present");
    }
  }

  private int replicasOn(int node, SiteHost via) throws IOException {
    return new ObjectMapper()
        .readTree(site.tool(via, "ctl", "nodes", "--json").done().out())
        .valueStream()
        .filter(row -> row.path("node").asInt() == node)
        .mapToInt(row -> row.path("replicas").asInt())
        .sum();
  }

  private void verify(String step, long startNanos) throws Exception {
    load.awaitEveryWriter();
    try (SqlSession sql = site.sql(site.hosts().get(1))) {
      site.log(
          "%s: the longest pause of writes was %d ms; all %d acknowledged commits are present"
              .formatted(step, load.longestGapAfter(startNanos).toMillis(), load.verify(sql)));
    }
  }
}
