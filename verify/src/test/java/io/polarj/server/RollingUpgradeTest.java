package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.MysqlVersion;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.testbed.site.Sandbox;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades three hosts from an earlier release under a verified load on all proxies. {@code
 * .ci/rolling-upgrade} builds that release and runs this test.
 */
@Tag("upgrade")
@Tag("exclusive")
final class RollingUpgradeTest implements Sandbox.Scenario {
  private static final String PREVIOUS = "previous";
  private static final String PREVIOUS_LEVEL = "previous-level";

  private final List<String> schemas = new ArrayList<>();
  private TestSite site;
  private TransferLoad load;
  private PostgresServer postgres;
  private Path previous;
  private String previousLevel;
  private Path topology;
  private String version;

  @Test
  void hostsAreUpgradedOneByOneAndCanGoBackUntilTheEnd(@TempDir Path root) throws Exception {
    String unpacked = System.getProperty("polarj.previous", "");
    assertThat(unpacked).as("-Dpolarj.previous, the package of a release").isNotEmpty();
    Files.createSymbolicLink(root.resolve(PREVIOUS), Path.of(unpacked).toAbsolutePath());
    Files.writeString(root.resolve(PREVIOUS_LEVEL), System.getProperty("polarj.previous.level"));
    Sandbox.run(RollingUpgradeTest.class, root);
  }

  @Override
  public void run(Path root) throws Exception {
    site = new TestSite(root);
    previous = root.resolve(PREVIOUS);
    previousLevel = Files.readString(root.resolve(PREVIOUS_LEVEL));
    topology = root.resolve("topology.conf");
    try {
      startPreviousRelease();
      load =
          new TransferLoad(
              site.hosts().stream().map(host -> site.url(host, Site.PROXY_PORT)).toList());
      version = versionAt(Site.PORT);
      useSql("created");
      SiteHost first = site.hosts().getFirst();
      restart(first, "upgraded", first::useCurrentRelease);
      mixedClusterKeepsTheOldLevel(first);
      restart(first, "rolled back", () -> first.useRelease(previous));
      site.makePrimary(first);
      useSql("reverted");
      for (SiteHost host : site.hosts()) {
        restart(host, "upgraded", host::useCurrentRelease);
        site.makePrimary(host);
        useSql("upgraded_" + host.name());
      }
      finalizeAndLeavePostgres();
      load.stop();
    } catch (Exception | AssertionError e) {
      site.printLogs();
      throw e;
    }
  }

  private void startPreviousRelease() throws Exception {
    postgres = new PostgresServer(site.root().resolve("postgres"), Site.OUTSIDE);
    StringBuilder text =
        new StringBuilder("cluster.id = 3d\n" + Tool.SMALL_SIZES + Site.SHARED_MACHINE)
            .append("ctrl.database = ")
            .append(postgres.createDatabase("polarctrl"));
    for (int i = 0; i < 3; i++) {
      SiteHost host = site.addHost();
      host.useRelease(previous);
      installCertificate(host);
      text.append(
              "\n[host %s]\nid = %d\naddress = %s"
                  .formatted(host.name(), host.id(), host.address()))
          .append("\nroles = polarctrl, storage, database, proxy\n");
    }
    PrivateFiles.write(topology, text.toString());
    for (SiteHost host : site.hosts()) {
      host.start("--topology", topology.toString());
    }
    for (SiteHost host : site.hosts()) {
      host.awaitReady();
    }
    site.awaitHealthy(site.hosts().getFirst());
    site.log("release " + previousLevel + " runs on all hosts");
  }

  private void installCertificate(SiteHost host) throws IOException, InterruptedException {
    Path authority = site.root().resolve("ca");
    Program.run(
        previous.resolve("bin/polarj").toString(),
        "certs",
        "--dir",
        authority.toString(),
        host.name() + "=" + host.address());
    PrivateFiles.createDirectories(host.data());
    Program.run("cp", "-a", authority + "/" + host.name(), host.data() + "/security");
  }

  /** The host has the primary when it stops, which is the worst case. */
  private void restart(SiteHost host, String step, Runnable change) throws Exception {
    site.makePrimary(host);
    load.awaitEveryWriter();
    long startNanos = System.nanoTime();
    host.stop();
    change.run();
    host.start("--topology", topology.toString());
    host.awaitReady();
    site.awaitHealthy(host);
    verify(host.name() + " " + step, startNanos);
  }

  private void mixedClusterKeepsTheOldLevel(SiteHost upgraded) throws Exception {
    LongWait.until(
        "every role reports",
        () ->
            site.tool(upgraded, "upgrade", "status")
                .out()
                .matches("(?s)(.*\\bproxy +release){3}.*"));
    assertThat(site.tool(upgraded, "upgrade", "status").done().out())
        .containsPattern("10.0.0.1:\\d+ +polarctrl +release " + FormatLevel.NEWEST)
        .containsPattern("10.0.0.2:\\d+ +polarctrl +release " + previousLevel)
        .containsPattern("chunkserver-101 .* release " + FormatLevel.NEWEST)
        .containsPattern("chunkserver-301 .* release " + previousLevel)
        .containsPattern("node-1 .* release " + FormatLevel.NEWEST)
        .containsPattern("node-2 .* release " + previousLevel)
        .contains("the format level is " + previousLevel);
    assertThat(site.tool(upgraded, "upgrade", "finalize").err())
        .contains("chunkserver-201", "node-3")
        .doesNotContain("node-1");
    useSql("old_primary");
    site.makePrimary(upgraded);
    useSql("new_primary");
    assertThat(Program.run(site.hosts().getLast().polarj("status"))).contains("node-1", "node-3");
  }

  private void finalizeAndLeavePostgres() throws Exception {
    SiteHost via = site.hosts().getFirst();
    int instancePort = createInstance("earlier");
    assertThat(versionAt(instancePort)).isEqualTo(version);
    long startNanos = System.nanoTime();
    LongWait.until(
        "the upgrade is finalized", () -> site.tool(via, "upgrade", "finalize").code() == 0);
    LongWait.until(
        "the level has risen",
        () ->
            site.tool(via, "upgrade", "status")
                .out()
                .contains("the format level is " + FormatLevel.NEWEST));
    version = MysqlVersion.CURRENT.text();
    LongWait.until("the instance has followed", () -> versionAt(instancePort).equals(version));
    site.tool(via, "instance", "delete", "earlier", "--purge").done();
    LongWait.until(
        "the store has moved", () -> site.tool(via, "ctl", "store", "migrate").code() == 0);
    postgres.stop();
    verify("finalized and migrated", startNanos);

    PrivateFiles.write(topology, Files.readString(topology).replaceAll("ctrl.database.*", ""));
    restart(site.activePolarCtrl(via), "restarted without PostgreSQL", () -> {});
    useSql("finalized");
  }

  /** Returns the port of its primary. */
  private int createInstance(String name) throws Exception {
    SiteHost host = site.hosts().getFirst();
    Program.run(host.polarj("instance", "create", name, "--hosts=" + host.name()));
    return new InstanceDirectory(host.data(), name).read().orElseThrow().spec().primaryPort();
  }

  private String versionAt(int port) throws SQLException {
    try (SqlSession sql = SqlSession.open(site.url(site.hosts().getFirst(), port))) {
      return sql.run("SELECT VERSION()");
    }
  }

  /** Stores objects of each kind, and reads all earlier ones through every replica and proxy. */
  private void useSql(String name) throws SQLException {
    try (SqlSession sql = site.sql(site.hosts().getFirst())) {
      sql.run(
          "CREATE DATABASE " + name,
          "USE " + name,
          "CREATE TABLE t (id INT PRIMARY KEY, doc JSON NOT NULL, body LONGTEXT, n INT)",
          "CREATE TABLE child (id INT, FOREIGN KEY (id) REFERENCES t (id) ON DELETE CASCADE)",
          "CREATE TRIGGER mark BEFORE INSERT ON t FOR EACH ROW SET NEW.n = 7",
          "INSERT INTO t VALUES (1, '[1]', REPEAT('x', 900000), 0), (2, '[]', REPEAT('y', 900000), 0)",
          "UPDATE t SET body = REPEAT('z', 500000) WHERE id = 1",
          "DELETE FROM t WHERE id = 2",
          "ALTER TABLE t ADD extra INT DEFAULT 3, ADD KEY (n), ALTER n SET DEFAULT 1",
          "CREATE FUNCTION f(x INT) RETURNS INT DETERMINISTIC RETURN x /*!80403 + 5 */ + 1",
          "CREATE VIEW v AS SELECT f(n) + extra + LENGTH(body) AS total FROM t",
          "CREATE USER " + name + " IDENTIFIED BY 'secret'",
          "GRANT ALL ON " + name + ".* TO " + name,
          "ANALYZE TABLE t");
    }
    schemas.add(name);
    for (SiteHost host : site.hosts()) {
      for (int port : List.of(Site.PORT + 1, Site.PROXY_PORT)) {
        readAll(site.url(host, port));
      }
    }
  }

  private void readAll(String rootUrl) throws SQLException {
    for (String schema : schemas) {
      String url = rootUrl.replaceFirst("user=.*", "user=" + schema + "&password=secret");
      try (SqlSession sql = SqlSession.open(url)) {
        sql.run("SET @base = 500000, time_zone = '+02:00', polarj_read_consistency = 'strict'");
        assertThat(sql.run("SELECT total - @base FROM " + schema + ".v")).as(url).isEqualTo("11");
        assertThat(sql.run("SELECT VERSION()")).as(url).isEqualTo(version);
      }
    }
  }

  private void verify(String step, long startNanos) throws SQLException {
    load.awaitEveryWriter();
    try (SqlSession sql = site.sql(site.hosts().get(1))) {
      site.log(
          "%s: the longest pause of writes was %d ms; all %d acknowledged commits are present"
              .formatted(step, load.longestGapAfter(startNanos).toMillis(), load.verify(sql)));
    }
  }
}
