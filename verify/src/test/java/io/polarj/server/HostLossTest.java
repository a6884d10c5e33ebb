package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.disk.Directories;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.security.ClusterSecurity;
import io.polarj.testbed.site.Sandbox;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three hosts under verified load. Each is lost and each is partitioned while it holds the primary,
 * and the active PolarCtrl where possible. The cluster is then destroyed and restored.
 */
@Tag("system")
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
@Tag("nightly")
final class HostLossTest implements Sandbox.Scenario {
  private static final String CHECKSUM =
      "SELECT CONCAT(COUNT(*), ' ', SUM(CRC32(CONCAT(id, '/', account)))) FROM bank.ledger";

  private TestSite site;
  private TransferLoad load;

  private interface Fault {
    void inject(SiteHost victim, String description) throws Exception;
  }

  @Test
  void theDatabaseOutlivesEveryHostAndThenTheCluster(@TempDir Path root) throws Exception {
    Sandbox.run(HostLossTest.class, root);
  }

  @Override
  public void run(Path root) throws Exception {
    site = new TestSite(root);
    try {
      for (int i = 0; i < 3; i++) {
        site.addHost();
      }
      site.init("backup.archive = " + root.resolve("backups"));
      site.editTopology("\\[host h2]", "$0\nbind = 0.0.0.0");
      site.install(site.hosts());
      site.start(site.hosts());
      site.log("the cluster is up");
      load = site.startLoad();
      strangersAreRefused(site.hosts().getFirst());
      site.tool(site.hosts().getLast(), "backup", "create").done();
      onEachHost(this::lose);
      onEachHost(this::partition);
      load.stop();
      restoreToBeforeADrop();
    } catch (Exception | AssertionError e) {
      site.printLogs();
      throw e;
    }
  }

  private void onEachHost(Fault fault) throws Exception {
    List<SiteHost> remaining = new ArrayList<>(site.hosts());
    while (!remaining.isEmpty()) {
      SiteHost active = site.activePolarCtrl(remaining.getFirst());
      SiteHost victim = remaining.contains(active) ? active : remaining.getFirst();
      remaining.remove(victim);
      site.makePrimary(victim);
      load.awaitEveryWriter();
      String description =
          victim.name() + (victim == active ? " (primary, active PolarCtrl)" : " (primary)");
      SiteHost proxyHost = site.others(victim).getFirst();
      try (SqlSession idle = SqlSession.open(site.url(proxyHost, Site.PROXY_PORT))) {
        idle.run("SET @kept = 7");
        fault.inject(victim, description);
        assertThat(idle.run("UPDATE bank.account SET balance = balance", "SELECT @kept"))
            .as("an idle session of the proxy")
            .isEqualTo("7");
        load.verify(idle);
      }
    }
  }

  private void lose(SiteHost victim, String description) throws Exception {
    long faultNanos = System.nanoTime();
    victim.lose();
    awaitRecovery(victim, "lost " + description, faultNanos);
    site.start(List.of(victim));
  }

  /** Clients still reach the victim, so nothing else stops it. */
  private void partition(SiteHost victim, String description) throws Exception {
    try (SqlSession deposed = SqlSession.open(site.url(victim, Site.PORT))) {
      long faultNanos = System.nanoTime();
      for (SiteHost other : site.others(victim)) {
        victim.dropFrom(other, 100);
        other.dropFrom(victim, 100);
      }
      awaitRecovery(victim, "partitioned " + description, faultNanos);
      deposed.connection().setNetworkTimeout(Runnable::run, 500);
      assertThatThrownBy(() -> deposed.run("SELECT balance FROM bank.account WHERE id = 0"))
          .as("a read on the deposed primary")
          .hasCauseInstanceOf(SQLException.class);
    }
    for (SiteHost host : site.hosts()) {
      host.receiveAll();
    }
    site.awaitHealthy(victim);
  }

  private void awaitRecovery(SiteHost victim, String fault, long faultNanos) throws Exception {
    long injectedNanos = System.nanoTime();
    Duration outage = load.awaitCommitAfter(injectedNanos).plusNanos(injectedNanos - faultNanos);
    load.awaitEveryWriter();
    int commits = 0;
    for (SiteHost survivor : site.others(victim)) {
      try (SqlSession sql = site.sql(survivor)) {
        assertThat(sql.run("SELECT @@read_only")).isEqualTo("0");
        assertThat(sql.run("SELECT USER()")).isEqualTo("root@" + Site.OUTSIDE);
        commits = load.verify(sql);
      }
    }
    site.log(
        "%s: writes resumed after %d ms; all %d acknowledged commits are present"
            .formatted(fault, outage.toMillis(), commits));
  }

  private void strangersAreRefused(SiteHost host) throws IOException {
    ClusterIdentity cluster = ClusterIdentity.read(host.data());
    SSLContext anonymous =
        MutualTls.context(null, ClusterSecurity.tls(site.settings()).orElseThrow().trust());
    for (int port :
        List.of(
            cluster.localPolarCtrl().port(),
            cluster.chunkServer(cluster.localChunkServers().getFirst()).port(),
            cluster.announcer().port(),
            cluster.relayPort())) {
      try (Socket socket = anonymous.getSocketFactory().createSocket(host.address(), port)) {
        assertThatThrownBy(() -> socket.getInputStream().read())
            .as("port %d", port)
            .hasMessageMatching(".*(certificate_required|bad_certificate).*");
      }
    }
    assertThatThrownBy(() ->
            SqlSession.open("jdbc:mariadb://%s:%d/?user=root".formatted(host.address(), Site.PORT)))
        .hasMessageContaining("Access denied");
    String authority = host.data().resolve("security/ca.pem").toString();
    for (SiteHost instance : site.hosts()) {
      assertThat(
              Tool.run(
                      "ctl",
                      "nodes",
                      "--ctrl",
                      instance.address() + ":" + cluster.adminPort(),
                      "--ca",
                      authority)
                  .err())
          .contains("token");
    }
    site.log("peers without a certificate, password or token are refused");
  }

  private void restoreToBeforeADrop() throws Exception {
    SiteHost founder = site.hosts().getFirst();
    String expected;
    Instant beforeDrop;
    try (SqlSession sql = site.sql(founder)) {
      sql.run("UPDATE bank.account SET balance = balance"); // waits for commits in doubt
      expected = sql.run(CHECKSUM);
      beforeDrop = Instant.now();
      LongWait.until(
          "the clock advances", () -> System.currentTimeMillis() > beforeDrop.toEpochMilli());
      sql.run("DROP TABLE bank.ledger");
    }
    LongWait.until(
        "the drop is archived",
        () -> site.tool(founder, "backup", "list", "--ddl").out().contains("bank.ledger"));
    for (SiteHost host : site.hosts()) {
      host.lose();
      Directories.delete(host.data());
      host.useThreads();
    }
    site.init("proxy = off");
    site.install(site.hosts());
    site.tool(
            founder,
            "restore",
            "--from",
            site.root().resolve("backups").toString(),
            "--until",
            beforeDrop.toString())
        .done();
    site.start(site.hosts());
    for (SiteHost host : site.hosts()) {
      try (SqlSession sql = SqlSession.open(site.url(host, Site.PORT + 1))) {
        assertThat(sql.run(CHECKSUM)).isEqualTo(expected);
        load.verify(sql);
      }
    }
    site.log("restored to just before the drop: rows and checksum " + expected + " match");
  }
}
